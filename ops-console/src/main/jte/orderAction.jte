@import dev.paysaga.console.order.domain.OrderAction
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.order.OrderActionPages.Content
@import dev.paysaga.console.page.Text
@param Frame frame
@param Content page
!{var order = page.order();}
!{var action = page.action();}
@template.layout(frame = frame, title = Text.words(action.name()) + " order " + order.number(), content = @`
@if(page.problem() != null)
<div class="note bad" role="alert"><p>${page.problem()}</p></div>
@endif
<div class="narrow">
<dl class="facts">
<div><dt>Amount</dt><dd>${order.format(order.charged())}</dd></div>
@if(action == OrderAction.REFUND && page.isPossible())<div><dt>Refundable</dt><dd>${order.format(order.refundable())}</dd></div>@endif
@if(action == OrderAction.REFUND && order.balance().returning() > 0)<div><dt>Already returned or pending</dt><dd>${order.format(order.balance().returning())}</dd></div>@endif
<div><dt>Merchant</dt><dd>${order.merchant()}</dd></div>
<div><dt>Paid with</dt><dd>${order.payer()}</dd></div>
</dl>
@if(action == OrderAction.REFUND && order.hasWaitingRefund())
<p>A refund of this order waits for an answer. Answer its work order “Refund unclear” first. <a href="${frame.root()}/orders/${page.id().toString()}">Back to the order</a></p>
@elseif(!page.isPossible())
<p>This action is not available${action == OrderAction.REFUND ? ": the order has no refundable amount" : " in the order's present state"}. <a href="${frame.root()}/orders/${page.id().toString()}">Back to the order</a></p>
@elseif(!frame.mayAct() || !frame.mayMoveMoney())
@template.part.notAllowed(frame = frame)
@else
<form id="order-action" class="card" method="post" action="${frame.root()}/orders/${page.id().toString()}/${action.path()}">
@template.part.formFields(frame = frame)
<input type="hidden" name="key" value="${frame.newKey()}">
<input type="hidden" name="returning" value="${order.balance().returning()}">
<input type="hidden" name="number" value="${order.numbers(action).next()}">
@if(action == OrderAction.CANCEL)
<p>Releases the reserved stock and any held funds, and notifies the merchant. This cannot be undone.</p>
@if(order.order().processing())<p>The payment is processing and cannot be stopped. The order stays canceling until the provider decides. If the payment succeeds, it is refunded.</p>@endif
@elseif(action == OrderAction.CAPTURE)
<p>Charges <strong>${order.format(order.charged())}</strong> to ${order.payer()} and credits ${order.payee()}. After that, the order can only be refunded.</p>
@else
@if(action == OrderAction.REFUND && order.balance().paidElsewhere() > 0)<div class="note warn" id="paid-elsewhere"><p>Staff have already paid ${order.format(order.balance().paidElsewhere())} to the payer as a manual refund, for a refund that failed. Do not refund that amount again.</p></div>@endif
@if(page.debitWarning() != null)<div class="note warn" id="debit-warning"><p>${page.debitWarning()}</p></div>@endif
!{var retries = page.retries();}
@if(retries.obstacle() != null)<div class="note warn" id="no-retry"><p>${retries.obstacle().text()}</p></div>@endif
@if(retries.warning() != null)<div class="note warn" id="made-good"><p>${retries.warning()}</p></div>@endif
<p>Returns money to the payer and notifies the merchant.</p>
@if(retries.needsChoice())
<fieldset class="options">
<legend>An earlier refund failed. What is this refund for?</legend>
@for(var choice : retries.choices())
@template.part.radio(name = "purpose", value = choice.value(), chosen = page.purpose(), label = choice.label())
@endfor
</fieldset>
@endif
<p><label>Amount <input name="amount" required autocomplete="off" inputmode="decimal" value="${page.amount()}"></label></p>
@for(var note : order.restockNotes())<p>${note}</p>@endfor
!{var products = order.restockable();}
@for(int i = 0; i < products.size(); i++)
@if(products.get(i).quantity() > 0)
<p><label>Restock ${products.get(i).sku()} <span class="more">up to ${products.get(i).quantity()}, once the refund has completed or failed</span> <input name="restock-${i}" autocomplete="off" inputmode="numeric" placeholder="0" value="${page.restock().get("restock-" + i)}"></label></p>
@endif
@endfor
@endif
<p><label>Internal note <input name="note" maxlength="1000" value="${page.note()}"></label></p>
<p class="buttons">
@if(action == OrderAction.CANCEL)<button class="danger">Cancel order</button>
@elseif(action == OrderAction.CAPTURE)<button>Capture ${order.format(order.charged())}</button>
@else<button>Review refund</button>
@endif
<a href="${frame.root()}/orders/${page.id().toString()}">Back to the order</a></p>
</form>
@endif
</div>
`)
