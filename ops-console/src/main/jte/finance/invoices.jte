@import dev.paysaga.console.client.WorkOrderItem
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.workorder.SuspendedLine
@import dev.paysaga.console.order.Receipts
@param Frame frame
@param WorkOrderItem order
@param SuspendedLine line
<h2>Invoices that it names</h2>
<ul id="invoices">
@for(var invoice : line.candidates().invoices())
<li><a href="${frame.root()}/orders/${invoice.orderId().toString()}">${invoice.reference()}</a>, ${invoice.account()}@if(invoice.received() != null): ${Receipts.progress(invoice.received(), invoice.amount(), String.valueOf(order.currency()))} by transfer so far@endif
@if(invoice.state().equals("PAID"))<span class="state warn">Paid online</span>@endif</li>
@endfor
</ul>
