@import dev.paysaga.console.client.Wording
@import dev.paysaga.console.order.domain.OrderAction
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.order.OrderPages.OneContent
@import dev.paysaga.console.page.Text
@import dev.paysaga.events.Amounts
@import dev.paysaga.reconciliation.OrderState
@import dev.paysaga.reconciliation.Standing.Reason
@import java.time.Instant
@param Frame frame
@param OneContent page
!{var standing = page.standing();}
!{var item = page.statement().item();}
!{var order = item == null ? null : item.order();}
!{String currency = order == null ? "" : order.currency();}
!{var figures = page.figures();}
!{String state = figures.state().label();}
!{String reason = order == null || order.reason() == null ? null : page.summary() != null ? page.summary().detail() : Text.words(order.reason()) + ".";}
!{boolean overdue = order != null && order.deadlineAt() != null && order.deadlineAt().isBefore(Instant.now());}
<div class="notes">
@if(standing == null)
<div class="note warn"><p><strong>The state of this order is unknown without order-service.</strong> This page shows what the other services have recorded.</p></div>
@elseif(item.isPaidAnotherWay())
!{boolean fallsShort = page.received() != null && page.received().stream().anyMatch(invoice -> "UNDERPAID".equals(invoice.difference()));}
<div class="note settled ${fallsShort ? "warn" : "good"}" id="standing">
<p><strong>Paid outside Paysaga.</strong> Its payment page is closed, and ${order.reference()} takes no further payment.</p>
@if(fallsShort)<p><strong>Its transfers fall short of the price.</strong> Remove the mark if it is no longer right.</p>
@elseif(page.received() == null || page.received().isEmpty())<p>This mark moves no money. If you import your bank's statements, assign the transfer's line to the merchant under <a href="${frame.root()}/finance/open">Open items</a>, unless you already have.</p>@endif
</div>
@elseif(order.anotherWay() && "ALREADY_PAID".equals(order.reason()))
<div class="note settled bad" id="standing">
<p><strong>Not recorded: the payer had just paid ${order.reference()} on its payment page.</strong> If the other payment has arrived too, return one of the two.</p>
<p><a id="next-step" href="${frame.root()}/orders/${String.valueOf(order.waitsFor())}">Open the paid order</a></p>
</div>
@elseif(standing.reason() == Reason.SETTLED)
<div class="note settled ${figures.state().tone()}" id="standing">
<p><strong>${state}.${state.equals(figures.risk()) ? " Do not ship this order." : ""}</strong> ${reason}</p>
@if(order.waitsFor() != null && "ALREADY_PAID".equals(order.reason()))<p><a id="next-step" href="${frame.root()}/orders/${order.waitsFor().toString()}">Open the paid order</a></p>@endif
</div>
@else
<div class="note ${standing.reason() == Reason.PARKED || standing.reason() == Reason.DECISION ? "bad" : "warn"}" id="standing">
@if(reason != null)<p><strong>${state}.</strong> ${reason}</p>@endif
<p><strong>${Wording.plain(standing.sentence())}</strong></p>
@if(standing.reason() == Reason.PARKED)
<p><a id="next-step" href="${frame.root()}/parked-events/${standing.service()}/${standing.subject().toString()}">Open the parked event</a></p>
@elseif(standing.reason() == Reason.DECISION)
<p><a id="next-step" href="${frame.root()}/work-orders/${standing.service()}/${standing.subject().toString()}">Open the work order</a></p>
@elseif(standing.reason() == Reason.EARLIER_ORDER)
<p><a id="next-step" href="${frame.root()}/orders/${order.waitsFor().toString()}">Open the earlier order</a></p>
@elseif(standing.reason() == Reason.PAYER || standing.reason() == Reason.MERCHANT || standing.reason() == Reason.PROVIDER)
@if(order.deadlineAt() != null && !overdue)
<p>Otherwise ${OrderState.timesOut(order.state()) ? "the order is canceled" : "a work order opens"} at @template.part.time(at = order.deadlineAt())</p>
@endif
@if(standing.reason() == Reason.PROVIDER)<p><a id="next-step" href="${frame.root()}/providers">Check the provider account</a></p>@endif
@elseif(standing.service() != null)
@if(order.deadlineAt() != null && !overdue && OrderState.timesOut(order.state()))
<p>The order is canceled if it is still waiting at @template.part.time(at = order.deadlineAt())</p>
@endif
<p><a id="next-step" href="${frame.root()}/system#${standing.service()}">Check ${standing.service()} on the System page</a></p>
@endif
@if(overdue && standing.reason() != Reason.DECISION)<p id="overdue">Its deadline has passed. After an outage, the services get time to catch up before ${OrderState.timesOut(order.state()) ? "the order is canceled" : "a work order opens"}.</p>@endif
</div>
@endif
@if(page.seen() != null && page.seen().isMarkedByAnother())
<div class="note good" id="marked"><p><strong>${page.seen().reference()} was paid outside Paysaga.</strong> <a href="${frame.root()}/orders/${page.seen().markId().toString()}">Open the mark</a></p></div>
@endif
@for(var proposed : page.proposals())
<div class="note warn"><p><strong>Awaiting approval.</strong> ${proposed.detail().replace(" (" + page.id() + ")", "")}</p><p>Proposed by ${proposed.proposal().proposer()}. <a href="${frame.root()}/work-orders/order/${proposed.id().toString()}">Open the proposal</a></p></div>
@endfor
@for(var payment : page.statement().cardPayments())
@if(payment.review() != null && payment.review().status().equals("OPEN"))
<div class="note warn"><p><strong>The payment is under fraud review.</strong> The merchant should not ship until it is approved in the provider's dashboard.</p></div>
@elseif(payment.review() != null && payment.review().status().equals("REJECTED"))
<div class="note warn"><p><strong>The fraud review ended without an approval.</strong></p></div>
@endif
@for(var dispute : payment.disputes())
!{String disputed = payment.snapshot().currency();}
@if(dispute.open() || dispute.withdrawn() != 0)
<div class="note bad"><p><strong>The payer disputed ${Amounts.format(dispute.amount(), disputed)}.</strong> ${Text.words(dispute.status())}; ${Amounts.format(dispute.withdrawn(), disputed)} withdrawn. The provider may refuse a refund.</p>@if(dispute.open() && dispute.dueBy() != null)<p>Evidence is due in the provider's dashboard by @template.part.time(at = dispute.dueBy())</p>@endif</div>
@endif
@endfor
@endfor
@if(order != null && order.reference() != null)@template.part.received(frame = frame, invoices = page.received(), offersMark = page.mayBeMarked())@endif
@template.part.missing(missing = page.missing())
</div>
<div class="order">
<div class="summary card">
<dl class="facts">
@if(order != null)
!{String payer = !item.isCard() ? order.payerAccountId() : page.payer() == null ? null : page.payer().email();}
<div><dt>State</dt><dd>${state}</dd></div>
<div><dt>Ordered</dt><dd>${item.format(order.amount())}</dd></div>
@if(!order.anotherWay())<div><dt>Captured</dt><dd>${item.format(figures.captured())}</dd></div>@endif
@for(var detail : figures.details(currency).entrySet())
<div><dt>${detail.getKey()}</dt><dd>${detail.getValue()}</dd></div>
@endfor
@if(page.summary() != null && page.summary().paidAgain() > 0)<div><dt>Paid again by a later order</dt><dd>${item.format(page.summary().paidAgain())}</dd></div>@endif
@if(payer != null)<div><dt>Payer</dt><dd>${payer}</dd></div>@endif
<div><dt>Method</dt><dd>${order.anotherWay() ? "Outside Paysaga" : page.payer() != null && !page.payer().paidWith().isEmpty() ? page.payer().paidWith() : !item.isCard() ? "Wallet" : order.payment().isCheckout() ? "Checkout, any method" : "Card"}@if(item.isCard() && "MANUAL".equals(order.payment().capture()))<div class="more">Manual capture</div>@endif</dd></div>
@if(order.reference() != null)<div><dt>Reference</dt><dd>${order.reference()}<div class="more"><a id="attempts" href="${frame.root()}/find?q=${Text.encoded(order.reference())}">All attempts</a></div></dd></div>
<div><dt>Order number</dt><dd>${order.outTradeNo()}</dd></div>@endif
<div><dt>Placed</dt><dd>@template.part.time(at = order.createdAt())</dd></div>
<div><dt>Merchant</dt><dd>${order.merchantId()}</dd></div>
@if(order.deadlineAt() != null)<div><dt>Deadline</dt><dd>@template.part.time(at = order.deadlineAt())@if(overdue)<div class="more">Passed</div>@endif</dd></div>@endif
@elseif(page.seen() != null)
<div><dt>Last known state</dt><dd>${state}</dd></div>
<div><dt>Merchant</dt><dd>${page.seen().merchantId()}</dd></div>
@endif
<div><dt>Order id</dt><dd>@template.part.id(frame = frame, id = page.id())</dd></div>
@if(page.trace() != null)
!{var trace = page.trace();}
<div><dt>Trace id</dt><dd>@if(trace.url() != null)<a id="trace" href="${trace.url()}" rel="noreferrer"><code>${trace.id()}</code></a>@else<code>${trace.id()}</code>@endif<button type="button" class="copy" data-copy="${trace.id()}" hidden>Copy<span class="hidden"> the trace id</span></button></dd></div>
@endif
</dl>
@if(frame.mayAct() && frame.mayMoveMoney() && order != null && (!item.actions().isEmpty() || page.mayBeMarked() || item.isPaidAnotherWay()))
<p class="buttons">
@if(page.mayBeMarked())<a id="paid-another-way" class="button quiet" href="${frame.root()}/orders/${page.id().toString()}/paid-another-way">Mark as paid outside Paysaga…</a>@endif
@if(item.isPaidAnotherWay())<a id="remove-mark" class="button quiet" href="${frame.root()}/orders/${page.id().toString()}/paid-another-way/removal">Remove the mark…</a>@endif
@for(var action : item.actions())
<a id="${action.path()}" class="button ${action == OrderAction.CAPTURE ? "" : "quiet"}" href="${frame.root()}/orders/${page.id().toString()}/${action.path()}">${Text.words(action.name())}${action == OrderAction.CANCEL ? " order" : ""}…</a>
@endfor
</p>
@endif
@if(page.payer() != null && page.payer().email() != null)@template.part.erasePayer(frame = frame, email = page.payer().email())@endif
</div>
<div>
@if(item != null)@template.part.basket(item = item)@endif
<h2 id="saga">How the order was processed</h2>
@template.part.saga(picture = page.picture())
<details id="events">
<summary id="events-summary">Events as a table</summary>
<div class="scroll" tabindex="0" role="region" aria-label="Events">
<table class="stack">
<caption class="hidden">Events</caption>
<thead><tr><th scope="col">Time</th><th scope="col">Event</th><th scope="col">From</th><th scope="col">Handled by</th></tr></thead>
<tbody>
@for(var event : page.statement().events())
<tr id="${event.id().toString()}">
<td data-label="Time">@template.part.time(at = event.at())</td>
<td data-label="Event">${event.type()}@if(event.topic().endsWith(".compensations")) <span class="more">compensation</span>@endif</td>
<td data-label="From">${event.service()}@if(!event.isPublished()) <span class="state warn">not published yet</span>@endif@if(page.redeliveries().containsKey(event.id())) <span class="more">delivered ${page.redeliveries().get(event.id()) + 1} times</span>@endif</td>
<td data-label="Handled by">
@for(var handled : event.handledBy().entrySet())
<span class="by">${handled.getKey()} <span class="more">after ${Text.between(event.at(), handled.getValue())}</span></span>
@endfor
@for(String consumer : event.unhandledBy())
<span class="state warn">${consumer}: ${page.picture().unavailable().contains(consumer) ? "unknown" : "not yet"}</span>
@endfor
</td>
</tr>
@endfor
@if(standing != null)
@for(var awaited : standing.awaited())
<tr class="awaited"><td data-label="Time">awaited</td><td data-label="Event">${String.join(" or ", awaited.events())}</td><td data-label="From">${awaited.service()}</td><td data-label="Handled by">in response to ${awaited.request()}</td></tr>
@endfor
@endif
</tbody>
</table>
</div>
</details>
@if(!page.guestEvents().isEmpty())
<div class="scroll" tabindex="0" role="region" aria-label="Events of your services">
<table class="stack" id="guest-events">
<caption>Events of your services</caption>
<thead><tr><th scope="col">Time</th><th scope="col">Event</th><th scope="col">From</th><th scope="col">Topic</th></tr></thead>
<tbody>
@for(var event : page.guestEvents())
<tr><td data-label="Time">@template.part.time(at = event.at())</td><td data-label="Event">${event.type()}</td><td data-label="From">${event.sender()}</td><td data-label="Topic">${event.topic()}</td></tr>
@endfor
</tbody>
</table>
</div>
@endif
</div>
</div>
@if(!page.listedWorkOrders().isEmpty())
<h2>Work orders</h2>
<ul>
@for(var row : page.listedWorkOrders())
<li><a href="${frame.root()}/work-orders/${row.service()}/${row.item().id().toString()}">${Text.words(row.item().kind())}</a> <span class="state ${row.item().isOpen() ? "warn" : "good"}">${Text.words(row.item().status())}</span> <span class="more">${row.item().summary()}</span></li>
@endfor
</ul>
@endif
@if(!page.parkedEvents().isEmpty())
<h2>Parked events</h2>
<ul>
@for(var row : page.parkedEvents())
<li><a href="${frame.root()}/parked-events/${row.service()}/${row.item().id().toString()}">${row.item().shortType()} in ${row.service()}</a> <span class="state ${row.item().isWaiting() ? "warn" : "good"}">${Text.words(row.item().status())}</span> <span class="more">${row.item().reason()}</span></li>
@endfor
</ul>
@endif
@for(var payment : page.statement().cardPayments())
@template.part.cardPayment(payment = payment, statement = page.statement())
@if(frame.mayAct() && payment.providerRef() != null)
<form method="post" action="${frame.root()}/orders/${page.id().toString()}/inquiries">
@template.part.formFields(frame = frame)
<input type="hidden" name="key" value="${frame.newKey()}">
<p class="buttons"><button id="inquire" class="quiet">Inquire now</button> <span class="more">Reads the payment from the provider and applies any changes.</span></p>
</form>
@endif
@endfor
@if(!page.statement().transfers().isEmpty())
<div class="scroll" tabindex="0" role="region" aria-label="Transfers">
<table class="stack">
<caption>Transfers</caption>
<thead><tr><th scope="col">Time</th><th scope="col">Transfer</th><th scope="col">From</th><th scope="col">To</th><th scope="col" class="number">Amount</th><th scope="col">Operator</th></tr></thead>
<tbody>
@for(var transfer : page.statement().transfers())
<tr>
<td data-label="Time">@template.part.time(at = transfer.createdAt())</td>
<td data-label="Transfer">${Text.words(transfer.kind())} ${Text.number(transfer.refundNo())}@if(transfer.providerRef() != null) <code class="more">${transfer.providerRef()}</code>@endif</td>
<td data-label="From">${transfer.debitAccount()}</td>
<td data-label="To">${transfer.creditAccount()}</td>
<td class="number" data-label="Amount">${Amounts.format(transfer.amount(), transfer.currency())}</td>
<td data-label="Operator">${transfer.actor()}</td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
@for(var reservation : page.statement().reservations())
@if(!reservation.lines().isEmpty())
<div class="scroll" tabindex="0" role="region" aria-label="Stock">
<table class="stack">
<caption>Stock</caption>
<thead><tr><th scope="col">Item</th><th scope="col">State</th><th scope="col" class="number">Quantity</th></tr></thead>
<tbody>
@for(var line : reservation.lines())
<tr><td data-label="Item">${line.sku()}</td><td data-label="State">${Text.reservationState(reservation.state())}</td><td class="number" data-label="Quantity">${line.quantity()}</td></tr>
@endfor
</tbody>
</table>
</div>
@endif
@endfor
@if(!page.statement().notifications().isEmpty())
<div class="scroll" tabindex="0" role="region" aria-label="Notifications">
<table class="stack">
<caption>Notifications</caption>
<thead><tr><th scope="col">Recorded</th><th scope="col">Notification</th><th scope="col">Webhook deliveries</th></tr></thead>
<tbody>
@for(var notification : page.statement().notifications())
!{var deliveries = page.deliveries().of(notification.notificationId());}
<tr>
<td data-label="Recorded">@template.part.time(at = notification.recordedAt())</td>
<td data-label="Notification">${notification.kind()} ${Text.number(notification.refundNo())}</td>
<td data-label="Webhook deliveries">
@for(var delivery : deliveries)
<div><a href="${frame.root()}/webhooks/${delivery.deliveryId().toString()}">${delivery.endpoint()}</a> <span class="state ${delivery.status().equals("DELIVERED") ? "good" : delivery.isGivenUp() ? "bad" : "warn"}">${Text.deliveryStatus(delivery.status())}</span> <span class="more">${Text.count(delivery.attempts(), "attempt")}@if(delivery.lastProblem() != null), last problem: ${delivery.lastProblem()}@endif</span></div>
@endfor
@if(page.deliveries().hasMore())
<span class="more">Could not read all deliveries.</span>
@elseif(deliveries.isEmpty())
<span class="more">No endpoint was subscribed, or the delivery has since been deleted.</span>
@endif
</td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
