@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.finance.LedgerPages
@import dev.paysaga.console.finance.LedgerPages.OneContent
@import dev.paysaga.console.finance.ReportPages
@import dev.paysaga.console.page.Text
@import dev.paysaga.events.Amounts
@param Frame frame
@param OneContent page
!{var account = page.account();}
!{String currency = account.currency();}
@template.layout(frame = frame, title = "Account " + account.accountId(), content = @`
@template.part.missing(missing = page.missing())
@if(account.isClearing())
<p class="lead">A negative balance is what the <a href="${frame.root()}/providers">provider</a> has collected: charges less refunds and chargebacks. Fees and payouts are included once its statements are imported.</p>
@endif
<dl class="facts">
<div><dt>Balance</dt><dd>${Amounts.format(account.posted(), currency)}</dd></div>
<div><dt>Held for orders</dt><dd>${Amounts.format(account.held(), currency)}</dd></div>
<div><dt>Available</dt><dd>${Amounts.format(account.available(), currency)}</dd></div>
<div><dt>Status</dt><dd><span class="state ${account.isOpen() ? "good" : "warn"}">${Text.words(account.status())}</span>@if(!account.isOpen() && !page.changes().isEmpty()) by ${page.changes().get(0).actor()}, @template.part.time(at = page.changes().get(0).at())@endif</dd></div>
<div><dt>Kind</dt><dd>${account.isClearing() ? "Clearing" : Text.words(account.kind())}</dd></div>
@if(account.isOwnedByMerchant())<div><dt>Merchant</dt><dd><a href="${frame.root()}/ledger?merchantId=${Text.encoded(account.merchantId())}">${account.merchantId()}</a></dd></div>@endif
</dl>
<p><a href="${frame.root()}${ReportPages.statementAddress(account.merchantId(), account.accountId())}">Account statement</a></p>
@if(page.suspense() != null)
!{var suspense = page.suspense();}
<h2>Open items</h2>
@if(!suspense.complete())
<div class="note warn"><p>Could not read all open work orders.</p></div>
@elseif(suspense.unexplained().signum() != 0)
<div class="note bad"><p><strong>${Amounts.format(suspense.unexplained(), currency)} is not covered by an open work order.</strong> One may have just been resolved, so reload this page. If the amount remains, see <a href="${frame.root()}/differences">Differences</a>.</p></div>
@endif
@if(suspense.workOrders().isEmpty())
<p class="empty">No open work orders in ${currency}.</p>
@else
<div class="scroll" tabindex="0" role="region" aria-label="Open work orders">
<table class="rows stack">
<caption>${Text.count(suspense.workOrders().size(), "open work order")} with ${Amounts.format(suspense.explained(), currency)}</caption>
<thead><tr><th scope="col">Opened</th><th scope="col">Work order</th><th scope="col">Merchant</th><th scope="col" class="number">Amount</th></tr></thead>
<tbody>
@for(var order : suspense.workOrders())
<tr>
<td data-label="Opened">@template.part.time(at = order.openedAt())</td>
<td data-label="Work order"><a class="open" href="${frame.root()}/work-orders/account/${order.id().toString()}">${Text.words(order.kind())}</a><div class="more">${order.summary()}</div></td>
<td data-label="Merchant">${Text.merchant(order.merchantId())}</td>
<td class="number" data-label="Amount">@if(order.amount() != null)${Amounts.format(order.amount(), currency)}@endif</td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
@endif
@if(page.transfers().isEmpty())
<p class="empty">No transfers.</p>
@else
<div class="scroll" tabindex="0" role="region" aria-label="Transfers">
<table class="stack">
<caption>Transfers, newest first</caption>
<thead><tr><th scope="col">Time</th><th scope="col">Type</th><th scope="col">Counterparty</th><th scope="col" class="number">Amount</th><th scope="col" class="number">Change</th><th scope="col" class="number">Change in held</th><th scope="col">Source</th><th scope="col">Operator</th></tr></thead>
<tbody>
@for(var transfer : page.transfers())
<tr>
<td data-label="Time">@template.part.time(at = transfer.createdAt())</td>
<td data-label="Type">${Text.words(transfer.kind())} ${Text.number(transfer.refundNo())}@if(transfer.providerRef() != null) <code class="more">${transfer.providerRef()}</code>@endif</td>
<td data-label="Counterparty"><a href="${frame.root()}${LedgerPages.address(transfer.counterpartyMerchantId(), transfer.counterparty())}">${transfer.counterparty()}</a>@if(!transfer.counterpartyMerchantId().equals("~") && !transfer.counterpartyMerchantId().equals(account.merchantId())) <span class="more">${transfer.counterpartyMerchantId()}</span>@endif</td>
<td class="number" data-label="Amount">${Amounts.format(transfer.amount(), transfer.currency())}</td>
<td class="number" data-label="Change">${Text.change(transfer.balanceChange(), transfer.currency())}</td>
<td class="number" data-label="Change in held">${Text.change(transfer.heldChange(), transfer.currency())}</td>
<td data-label="Source">@if(transfer.orderId() != null)<a href="${frame.root()}/orders/${transfer.orderId().toString()}">order ${page.orderNames().apply(transfer.orderId())}</a>@elseif(transfer.workOrderId() != null)<a href="${frame.root()}/work-orders/account/${transfer.workOrderId().toString()}">work order</a>@else merchant request@endif</td>
<td data-label="Operator">${transfer.actor()}</td>
</tr>
@endfor
</tbody>
</table>
</div>
@template.part.paging(frame = frame, next = page.next())
@endif
@if(account.isOwnedByMerchant() && (account.canBeBlocked() || account.status().equals("BLOCKED")) && frame.mayAct())
<h2>${account.canBeBlocked() ? "Block this account" : "Unblock this account"}</h2>
<form class="card narrow" method="post" action="${frame.root()}/ledger/account">
<p>${account.canBeBlocked() ? "Stops new holds, deposits and refunds. Existing holds are still captured." : "Allows holds, deposits and refunds again. An account that was closed stays closed."}</p>
@template.part.formFields(frame = frame)
<input type="hidden" name="key" value="${frame.newKey()}">
<input type="hidden" name="merchantId" value="${account.merchantId()}">
<input type="hidden" name="accountId" value="${account.accountId()}">
<input type="hidden" name="action" value="${account.canBeBlocked() ? "BLOCK" : "UNBLOCK"}">
<p><label>Note <input name="note" maxlength="1000"></label></p>
<p><button class="${account.canBeBlocked() ? "danger" : ""}">${account.canBeBlocked() ? "Block" : "Unblock"}</button></p>
</form>
@endif
@if(!page.changes().isEmpty())
<div class="scroll" tabindex="0" role="region" aria-label="Status history">
<table class="stack">
<caption>Status history</caption>
<thead><tr><th scope="col">Time</th><th scope="col">Status</th><th scope="col">Actor</th></tr></thead>
<tbody>
@for(var change : page.changes())
<tr><td data-label="Time">@template.part.time(at = change.at())</td><td data-label="Status">${Text.words(change.to())}</td><td data-label="Actor">${change.actor()}</td></tr>
@endfor
</tbody>
</table>
</div>
@endif
@if(!page.history().isEmpty())
@template.part.actions(frame = frame, actions = page.history(), caption = "Console actions")
@endif
`)
