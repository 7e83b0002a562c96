@import dev.paysaga.console.client.WorkOrderItem
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.workorder.SuspendedLine
@import dev.paysaga.events.Amounts
@param Frame frame
@param WorkOrderItem order
@param SuspendedLine line
!{String here = "/work-orders/account/" + order.id();}
!{boolean mayAct = frame.mayAct() && frame.mayMoveMoney();}
<h2>Invoices that it names</h2>
<div class="choices" id="invoices">
@for(var invoice : line.candidates().invoices())
!{String address = "/orders/" + invoice.orderId();}
<form class="card" method="post" action="${frame.root()}${invoice.awaitsLine() ? here + "/review" : address + "/paid-another-way"}">
<h3><a href="${frame.root()}${address}">${invoice.reference()}</a></h3>
<p><strong>${Amounts.format(invoice.amount(), String.valueOf(order.currency()))}</strong>, ${invoice.account()}</p>
@if(order.amount() != invoice.amount())<p><span class="state warn">Different amount</span> The line has ${order.money()}.</p>@endif
@if(invoice.transferred() > 0)<p>Earlier lines with this reference paid ${Amounts.format(invoice.transferred(), String.valueOf(order.currency()))}.</p>@endif
@template.part.formFields(frame = frame)
<input type="hidden" name="key" value="${frame.newKey()}">
@if(invoice.awaitsLine())
<p><span class="state good">${invoice.state().equals("HELD") ? "Paid in another way" : "Order refunded"}</span> If this line pays the invoice, credit it to the merchant.</p>
<input type="hidden" name="action" value="PAY_OUT">
<input type="hidden" name="account" value="${invoice.account()}">
<input type="hidden" name="amount" value="${order.money()}">
<input type="hidden" name="note" value="${invoice.reference()}">
@if(mayAct)<p><button>Assign ${order.money()} to the merchant…</button></p>@endif
@elseif(invoice.state().equals("TRANSFERRED"))
<p><span class="state bad">Already transferred</span> This line would overpay the invoice. If it is a second payment, send it back, and assign this line and that of the return to no account.</p>
@elseif(invoice.state().equals("PAID"))
<p><span class="state bad">Already paid</span> The payer has paid its order, or is paying it. If this line is a second payment, refund or cancel that order first; during a dispute, wait for the decision. Or send the transfer back, and assign this line and that of the return to no account.</p>
@elseif(line.isPending(invoice))
<p hx-get="${frame.root()}${here}" hx-trigger="every 2s" hx-select="#invoices" hx-target="#invoices" hx-swap="outerHTML">Waiting for confirmation that it can take no further payment.</p>
@else
<p>If this line pays it, record that first. Paysaga closes its payment page, releases its stock and refuses further payments for it. This cannot be undone. Correct the stock when you ship.</p>
<input type="hidden" name="workOrder" value="${order.id().toString()}">
@if(mayAct)<p><button>Paid in another way</button></p>@endif
@endif
</form>
@endfor
</div>
