@import dev.paysaga.console.order.Receipts
@import dev.paysaga.console.page.Frame
@import dev.paysaga.events.Amounts
@import java.util.List
@param Frame frame
@param List<Receipts.Invoice> invoices
@param boolean offersMark = true
@if(invoices == null)
<div class="note warn"><p>Bank transfers cannot be shown, because account-service did not respond.</p></div>
@else
@for(var invoice : invoices)
<div class="note received ${invoice.difference() == null ? "plain" : "warn"}">
<p><strong>@if(invoice.orderId() == null)${invoice.reference()}@else<a href="${frame.root()}/orders/${invoice.orderId().toString()}">${invoice.reference()}</a>@endif: ${invoice.progress()} by transfer.</strong>@if(invoice.orderId() == null) No order with exactly this reference has asked for a payment yet.@elseif("ALSO_PAID_ONLINE".equals(invoice.difference())) The order itself is paid online, too.@endif</p>
<ul>
@for(var share : invoice.shares())
<li><a href="${frame.root()}/work-orders/account/${share.workOrderId().toString()}">${Amounts.format(share.amount(), invoice.currency())}</a>, assigned @template.part.time(at = share.assignedAt())</li>
@endfor
</ul>
@if(offersMark && invoice.needsMark() && frame.mayAct() && frame.mayMoveMoney())
<p>It can still be paid online. <a class="button" href="${frame.root()}/orders/${String.valueOf(invoice.orderId())}/paid-another-way">Mark as paid outside Paysaga…</a></p>
@endif
</div>
@endfor
@endif
