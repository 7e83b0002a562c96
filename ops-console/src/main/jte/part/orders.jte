@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.recording.SeenOrder
@import dev.paysaga.events.Amounts
@import java.util.List
@param Frame frame
@param List<SeenOrder> orders
@param String caption
<div class="scroll" tabindex="0" role="region" aria-label="Orders">
<table class="rows stack">
<caption>${caption}</caption>
<thead><tr><th scope="col">Order</th><th scope="col">State</th><th scope="col" class="number">Amount</th><th scope="col">Placed</th><th scope="col">Merchant</th><th scope="col">Payer</th><th scope="col">Updated</th></tr></thead>
<tbody>
@for(var order : orders)
<tr>
<td data-label="Order"><a class="open" href="${frame.root()}/orders/${order.orderId().toString()}">${order.name() == null ? order.orderId().toString() : order.name()}</a>@if(order.reference() != null)<div class="more">${order.outTradeNo()}</div>@endif</td>
<td data-label="State">@if(order.risk() != null)<span class="state bad">${order.risk()}</span> @endif@if(order.risk() == null || !order.tone().equals("good"))<span class="state ${order.tone()}">${order.state()}</span>@endif</td>
<td class="number" data-label="Amount">@if(order.amount() != null && order.currency() != null)${Amounts.format(order.amount(), order.currency())}@if(order.refunded() != null)<div class="more">${Amounts.format(order.refunded(), order.currency())} refunded</div>@endif@endif</td>
<td data-label="Placed">@template.part.time(at = order.placedAt())</td>
<td data-label="Merchant">${order.merchantId()}</td>
<td data-label="Payer">@if("".equals(order.payerAccountId()))<span class="more">${"PAID_ANOTHER_WAY".equals(order.reason()) ? "outside Paysaga" : "via provider"}</span>@else${order.payerAccountId()}@endif</td>
<td class="more" data-label="Updated">@template.part.time(at = order.lastAt())</td>
</tr>
@endfor
</tbody>
</table>
</div>
