@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.page.Text
@import dev.paysaga.console.provider.ProviderPage.Attention
@import dev.paysaga.events.Amounts
@import java.util.List
@import java.util.Objects
@param Frame frame
@param List<Attention> rows
@param String caption
@param String time
@if(!rows.isEmpty())
<div class="scroll" tabindex="0" role="region" aria-label="${caption}">
<table class="rows stack">
<caption>${caption}${rows.size() < 200 ? "" : " (the first 200)"}</caption>
<thead><tr><th scope="col">Order</th><th scope="col" class="number">Amount</th><th scope="col">${time}</th><th scope="col">Status</th><th scope="col">Merchant</th></tr></thead>
<tbody>
@for(var row : rows)
<tr>
<td><a class="open" href="${frame.root()}/orders/${row.orderId().toString()}">${row.orderName()}</a></td>
<td data-label="Amount" class="number">${Amounts.format(row.amount(), row.currency())}</td>
<td data-label="${time}">@if(row.at() != null)@template.part.time(at = row.at())@endif</td>
<td data-label="Status"><span class="state warn">${Text.words(Objects.requireNonNullElse(row.status(), "open"))}</span></td>
<td data-label="Merchant">${row.merchantId()}</td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
