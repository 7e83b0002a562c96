@import dev.paysaga.console.finance.LedgerPages
@import dev.paysaga.events.internal.ManualPayment
@import dev.paysaga.events.WorkOrderKind
@import dev.paysaga.console.workorder.domain.WorkOrderActions.Input
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.page.Text
@import dev.paysaga.console.workorder.WorkOrderPages.OneContent
@param Frame frame
@param OneContent page
!{var order = page.order();}
!{String money = order.money();}
!{boolean aboutLine = order.kind().equals("LINE_SUSPENDED");}
!{String subject = (aboutLine ? "/finance/lines/" : "/find?q=") + order.about();}
!{var text = page.text();}
!{var story = page.story();}
!{var asked = story.asked();}
!{boolean severalDebts = story.refunds().debts().size() > 1;}
@template.layout(frame = frame, title = Text.words(order.kind()), refusal = story::refusal, content = @`
@if(page.problem() != null)
<div class="note bad" role="alert"><p>${page.problem()}</p></div>
@endif
<p class="lead" id="what"><strong>${text.what()}</strong></p>
@if(story.problem() != null)
<div class="note warn" role="status"><p><strong>The payer, the refunds and the disputes cannot be shown.</strong> account-service ${story.problem()}</p></div>
@endif
@if(asked != null && asked.hasFailed())
<div class="note warn" id="not-paid"><p><strong>${asked.wasWithheld() ? "Paysaga did not send " + asked.name() + ", because it could have repaid the payer twice." : Text.capitalized(asked.name()) + " did not reach the payer."}</strong> If you answer that it is a new return, nothing is sent. The money is then owed, and a new work order lets you repay it.</p></div>
@endif
@if(order.isOpen() && order.isRequest() && !order.isVoid() && order.proposal() != null && (!frame.operator().mayApprove() || frame.operator().subject().equals(order.proposal().proposer())))
<div class="note plain" id="advice"><p><strong>What to do.</strong> Ask ${frame.operator().mayApprove() ? "another" : "an"} approver to check this.</p></div>
@elseif(order.isOpen() && (!order.awaitsApproval() || order.isRequest()))
<div class="note plain" id="advice"><p><strong>What to do.</strong> ${text.advice()}</p></div>
@elseif(!order.isOpen() && "PAY_OUT".equals(order.action()) && ManualPayment.settles(WorkOrderKind.of(order.kind())) && !text.advice().isEmpty())
<div class="note plain" id="advice"><p><strong>What to do.</strong> ${frame.operator().subject().equals(order.actor()) ? text.advice() : "Send nothing yourself. That colleague sends the money."}</p></div>
@endif
@template.part.received(frame = frame, invoices = page.shares().received())
<dl class="facts">
@if(page.number() != null)<div><dt>Order</dt><dd>@if(order.kind().equals("PAYMENT_LOST"))${page.number()}@else<a href="${frame.root()}/orders/${String.valueOf(order.about())}">${page.number()}</a>@endif</dd></div>@endif
@if(asked != null)<div><dt>In question</dt><dd>${Text.capitalized(asked.name())}</dd></div>@endif
@if(story.amount() != null)<div><dt>Amount</dt><dd>${story.amount()}</dd></div>@endif
<div><dt>Status</dt><dd><span class="state ${order.isOpen() ? "warn" : "good"}">${Text.words(order.status())}</span></dd></div>
@if(order.merchantId() != null && !aboutLine)<div><dt>Merchant</dt><dd>${order.merchantId()}</dd></div>@endif
<div><dt>Opened</dt><dd>@template.part.time(at = order.openedAt())</dd></div>
@if(!order.isOpen())
<div><dt>Resolution</dt><dd>${story.resolution()}, @template.part.time(at = order.resolvedAt())</dd></div>
@if(order.note() != null)<div><dt>Note</dt><dd>${order.note()}</dd></div>@endif
@endif
</dl>
@if(story.payment() != null)@template.part.refundStory(story = story, payment = story.payment())@endif
<details id="technical" open="${text.needsDetail()}">
<summary>Technical details</summary>
@if(!story.hasMisleadingDetail())<p>${page.detail()}</p>@endif
<dl class="facts">
@if(money != null)<div><dt>Money in suspense</dt><dd>${money}</dd></div>@endif
@if(order.refundNo() != null)<div><dt>Refund</dt><dd>${Text.number(order.refundNo())}</dd></div>@endif
@if(order.about() != null)<div><dt>Subject</dt><dd>@template.part.id(frame = frame, id = order.about(), address = subject)</dd></div>@endif
<div><dt>Service</dt><dd>${page.service()}</dd></div>
</dl>
</details>
@if(page.line().stored())<div id="statement-line" hx-preserve hx-get="${frame.root()}${subject}" hx-trigger="load" hx-select="#line"></div>@endif
@if(!page.requests().isEmpty())@template.part.actions(frame = frame, actions = page.requests(), caption = "The proposer's requests for this order")@endif
@template.part.proposal(frame = frame, service = page.service(), story = story)
@for(var other : page.line().candidates().otherMoney().stream().distinct().toList())
<div class="note warn"><p>${other.actor()} has recorded that this line is other money than the account's open items: ${other.note()}</p></div>
@endfor
@if(order.isOpen() && !page.line().candidates().invoices().isEmpty())@template.finance.invoices(frame = frame, order = order, line = page.line())@endif
@if(!order.isOpen() && !page.shares().account().isEmpty() && frame.mayAct() && frame.mayMoveMoney())
<h2>Correct the shares</h2>
<div class="choices">
<form id="shares" class="card" method="post" action="${frame.root()}/work-orders/account/${order.id().toString()}/shares">
<p>This moves no money: ${money} stays with ${page.shares().account()}.</p>
@template.part.formFields(frame = frame)
<input type="hidden" name="account" value="${page.shares().account()}">
<input type="hidden" name="seen" value="${page.shares().seen()}">
@template.finance.shareFields(form = page.shares().form())
<p><button class="quiet">Save the shares</button></p>
</form>
</div>
@endif
@if(aboutLine && order.isOpen())@template.finance.candidates(frame = frame, order = order, line = page.line())@endif
@if(order.isOpen() && !page.offer().options().isEmpty())
<h2>Resolve</h2>
@if(order.awaitsApproval())<p>A new decision replaces the proposal.</p>@endif
@if(!frame.mayAct())
@template.part.notAllowed(frame = frame)
@else
<div class="choices">
@for(var option : page.offer().options())
@if((option.needsMoneyScope() || money != null) && !frame.mayMoveMoney())
<div class="card"><h3>${option.label()}</h3>@template.part.notAllowed(frame = frame)</div>
@elseif(page.offer().refusing().containsKey(option))
!{var account = page.offer().refusing().get(option);}
<div class="card"><h3>${option.label()}</h3><p>This is not possible while the account <a class="refusing" href="${frame.root()}${LedgerPages.address(account.merchantId(), account.accountId())}">${account.name()}</a> is ${Text.words(account.status()).toLowerCase()}.</p></div>
@elseif(story.problem() != null && story.choosesRefund())
<div class="card"><h3>${option.label()}</h3><p>This action is available when the refunds can be shown.</p></div>
@else
!{var form = page.form(option);}
<form class="card" method="post" action="${frame.root()}/work-orders/${page.service()}/${order.id().toString()}">
<h3>${option.label()}</h3>
@if(option.action().equals(text.recommended()))<p><span class="state good">Recommended</span></p>@endif
<p>${option.effect(option.input() == Input.DEBT && severalDebts ? "the amount that you choose" : order.stake())}</p>
@template.part.formFields(frame = frame)
<input type="hidden" name="key" value="${frame.newKey()}">
<input type="hidden" name="action" value="${option.action()}">
@template.part.refundChoice(story = story, input = option.input(), form = form)
@if(option.input() == Input.POSTING)
<p><label>Account <input name="account" required placeholder="merchant/account" value="${form.account()}"></label></p>
<p><label>Currency <input name="currency" required pattern="[A-Z]{3}" maxlength="3" size="4" value="${form.currency()}"></label></p>
<p><label>Excess amount <input name="amount" required autocomplete="off" value="${form.amount()}"></label> <span class="more">Negative for a shortfall.</span></p>
@endif
@if(option.input() == Input.ACCOUNT)
<datalist id="accounts">@for(String name : page.accounts())<option value="${name}"></option>@endfor</datalist>
<p><label>Account <input name="account" list="accounts" autocomplete="off" placeholder="merchant/account" value="${form.account()}"></label> <span class="more">@if(!page.accounts().isEmpty())Choose from the list, such as <strong>${page.accounts().getFirst()}</strong>, or enter a wallet as merchant/wallet. @endif${aboutLine ? "Leave empty if the money is unrelated business, or already counted." : "Leave empty for money outside the ledger."}</span></p>
@if(page.shares().form() != null)@template.finance.shareFields(form = page.shares().form())@endif
@endif
<p><label>Note <input name="note" maxlength="1000" value="${form.note()}"></label></p>
@if(option.input().confirmsAmount() && money != null)
<p><label>Type <strong>${money}</strong> to confirm <input name="amount" required autocomplete="off" value="${form.amount()}"></label></p>
@endif
<p><button class="${option.action().equals(text.recommended()) ? "" : "quiet"}">${option.label()}${option.movesMoney() ? "…" : ""}</button></p>
</form>
@endif
@endfor
@if(order.isOpenDebt() && story.problem() == null && frame.mayMoveMoney())
<div class="card"><h3>Retry the refund</h3><p>Sends the money to the payer's payment method again. The form asks which refund you retry.</p><p><a id="retry-refund" class="button quiet" href="${frame.root()}/orders/${order.aggregateId().toString()}/refund">Open the refund form</a></p></div>
@endif
</div>
@endif
@endif
@if(!page.history().isEmpty())
@template.part.actions(frame = frame, actions = page.history(), caption = "Console actions")
@endif
`)
