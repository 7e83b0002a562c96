@import dev.paysaga.console.order.OrderItem
@import dev.paysaga.console.order.OrderRows
@import dev.paysaga.console.page.Text
@import dev.paysaga.events.Amounts
@param OrderItem item
!{var order = item.order();}
!{String currency = order.currency();}
<div class="scroll" tabindex="0" role="region" aria-label="Lines">
<table class="stack">
<caption>Lines</caption>
<thead><tr><th scope="col">Item</th><th scope="col">Kind</th><th scope="col" class="number">Quantity</th><th scope="col" class="number">Unit price</th><th scope="col" class="number">Total</th></tr></thead>
<tbody>
@for(var line : order.lines())
<tr>
<td data-label="Item">${line.sku()} <span class="more">${line.description()}</span></td>
<td data-label="Kind">${line.kind() != null ? Text.words(line.kind()) : "Stocked"}</td>
<td class="number" data-label="Quantity">${line.quantity()}</td>
<td class="number" data-label="Unit price">${Amounts.format(line.unitPrice(), currency)}</td>
<td class="number" data-label="Total">${Amounts.format(line.total(), currency)}</td>
</tr>
@endfor
</tbody>
</table>
</div>
@if(!item.refunds().isEmpty() || !item.unlistedRefunds().isEmpty())
<div class="scroll" tabindex="0" role="region" aria-label="Refunds">
<table class="stack">
<caption>Refunds</caption>
<thead><tr><th scope="col">Requested</th><th scope="col">Number</th><th scope="col" class="number">Amount</th><th scope="col">State</th><th scope="col">Restock</th></tr></thead>
<tbody>
@for(var refund : item.refunds())
<tr>
<td data-label="Requested">@template.part.time(at = refund.createdAt())</td>
<td data-label="Number">${Text.number(refund.refundNo())}</td>
<td class="number" data-label="Amount">${Amounts.format(refund.amount(), currency)}</td>
<td data-label="State">${Text.refundState(refund.state())} <span class="more">${refund.failure() == null ? null : Text.words(refund.failure())}</span>@template.part.refundPurpose(item = item, purpose = item.purpose(refund))</td>
<td data-label="Restock">${OrderRows.Units.text(refund.restock())}@if(item.restockOutcome(refund) != null) <span class="more">${item.restockOutcome(refund)}</span>@endif</td>
</tr>
@endfor
@for(var unlisted : item.unlistedRefunds().entrySet())
<tr><td></td><td data-label="Number">${Text.number(unlisted.getKey())}</td><td></td><td data-label="State">Made in the provider's dashboard @template.part.refundPurpose(item = item, purpose = unlisted.getValue())</td><td></td></tr>
@endfor
</tbody>
</table>
</div>
@endif
@if(!order.captures().isEmpty())
<div class="scroll" tabindex="0" role="region" aria-label="Captures">
<table class="stack">
<caption>Captures</caption>
<thead><tr><th scope="col">Number</th><th scope="col">Lines</th><th scope="col" class="number">Amount</th><th scope="col">State</th></tr></thead>
<tbody>
@for(var capture : order.captures())
<tr>
<td data-label="Number">${Text.number(capture.captureNo())}</td>
<td data-label="Lines">@for(var line : capture.lines())<span class="by">${line.quantity()} × ${line.sku()} <span class="more">${Amounts.format(line.total(), currency)}</span></span> @endfor</td>
<td class="number" data-label="Amount">${Amounts.format(capture.lines().stream().mapToLong(OrderRows.Line::total).sum(), currency)}</td>
<td data-label="State">${Text.words(capture.status())} <span class="more">${capture.failure() == null ? null : Text.words(capture.failure())}</span></td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
@if(order.metadata() != null && !order.metadata().isEmpty())
<h2>Metadata</h2>
<dl class="facts">
@for(var entry : order.metadata().entrySet())
<div><dt>${entry.getKey()}</dt><dd>${entry.getValue()}</dd></div>
@endfor
</dl>
@endif
