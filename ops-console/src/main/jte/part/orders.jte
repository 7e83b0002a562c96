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
<thead><tr><th scope="col">Order</th><th scope="col">State</th><th scope="col" class="number">Ordered</th><th scope="col" class="number">Captured</th><th scope="col">Placed</th><th scope="col">Merchant</th><th scope="col">Payer</th><th scope="col">Updated</th></tr></thead>
<tbody>
@for(var order : orders)
!{var figures = order.figures();}
!{String state = figures.state().label();}
<tr>
<td data-label="Order"><a class="open" href="${frame.root()}/orders/${order.orderId().toString()}">${order.name() == null ? order.orderId().toString() : order.name()}</a>@if(order.reference() != null && !"PAID_ANOTHER_WAY".equals(order.reason()))<div class="more">${order.outTradeNo()}</div>@endif</td>
<td data-label="State">@if(figures.atRisk() && !state.equals(figures.risk()))<span class="state bad">${figures.risk()}</span> @endif<span class="state ${figures.state().tone()}">${state}</span>@if(order.isMarkedByAnother())<div class="more">Reference paid outside Paysaga</div>@endif</td>
<td class="number" data-label="Ordered">@if(order.amount() != null && order.currency() != null)${Amounts.format(order.amount(), order.currency())}@endif</td>
<td class="number" data-label="Captured">@if(order.hasAmounts() && order.currency() != null)${Amounts.format(figures.captured(), order.currency())}
@for(var detail : figures.details(order.currency()).entrySet())
<div class="more">${detail.getKey()} ${detail.getValue()}</div>
@endfor
@endif</td>
<td data-label="Placed">@template.part.time(at = order.placedAt())</td>
<td data-label="Merchant">${order.merchantId()}</td>
<td data-label="Payer">@if("".equals(order.payerAccountId()))<span class="more">${"PAID_ANOTHER_WAY".equals(order.reason()) ? "outside Paysaga" : "via provider"}</span>@else${order.payerAccountId()}@endif</td>
<td class="more" data-label="Updated">@template.part.time(at = order.lastAt())</td>
</tr>
@endfor
</tbody>
</table>
</div>
