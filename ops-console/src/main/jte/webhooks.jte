@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.page.Text
@import dev.paysaga.console.webhook.WebhookPages.ListContent
@param Frame frame
@param ListContent page
@template.layout(frame = frame, title = "Webhooks", refresh = 5, content = @`
<p class="lead">Failing endpoints, and webhooks that have not reached their merchant.</p>
@template.part.missing(missing = page.missing())
@template.part.suspended(suspended = page.suspended())
@if(page.endpoints().isEmpty())
@if(page.missing().isEmpty() && page.suspended().isEmpty())<p class="empty">All endpoints are healthy.</p>@endif
@else
<div class="scroll" tabindex="0" role="region" aria-label="Endpoints">
<table class="stack">
<caption>${Text.count(page.endpoints().size(), "endpoint")} with problems</caption>
<thead><tr><th scope="col">Merchant</th><th scope="col">Endpoint</th><th scope="col">State</th><th scope="col">Failing since</th><th scope="col" class="number">Retrying</th><th scope="col" class="number">Failed or held</th></tr></thead>
<tbody>
@for(var item : page.endpoints())
<tr>
<td data-label="Merchant"><a href="${frame.root()}/webhooks?merchantId=${Text.encoded(item.merchantId())}">${item.owner()}</a></td>
<td data-label="Endpoint">${item.endpoint().name()}<div class="more">${item.address()}</div></td>
<td data-label="State"><span class="state ${item.isDisabled() ? "bad" : "warn"}">${item.trouble()}</span>@if(item.isDisabled())@template.part.enableEndpoint(frame = frame, item = item)@endif</td>
<td data-label="Failing since">@template.part.time(at = item.endpoint().failingSince())</td>
<td data-label="Retrying" class="number">${item.endpoint().waiting()}</td>
<td data-label="Failed or held" class="number">${item.givenUp()}</td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
<h2>Deliveries</h2>
<form class="filter" method="get" action="${frame.root()}/webhooks">
<label>Merchant <input name="merchantId" value="${page.filter().merchantId()}"></label>
<label>Status <select name="status">
<option value="UNDELIVERED" selected="${page.filter().status().equals("UNDELIVERED")}">Not delivered</option>
<option value="EXHAUSTED" selected="${page.filter().status().equals("EXHAUSTED")}">Failed</option>
<option value="HELD" selected="${page.filter().status().equals("HELD")}">Held</option>
<option value="PENDING" selected="${page.filter().status().equals("PENDING")}">Retrying</option>
<option value="DELIVERED" selected="${page.filter().status().equals("DELIVERED")}">Delivered</option>
<option value="ALL" selected="${page.filter().status().equals("ALL")}">All</option>
</select></label>
<button>Apply</button>
</form>
@if(page.deliveries().isEmpty())
<p class="empty">@if(page.missing().isEmpty())No matching deliveries.@else The deliveries are unavailable.@endif</p>
@else
<div class="scroll" tabindex="0" role="region" aria-label="Deliveries">
<table class="rows stack">
<caption>${Text.count(page.deliveries().size(), "webhook")}, oldest first</caption>
<thead><tr><th scope="col"><span class="hidden">Select</span></th><th scope="col">Created</th><th scope="col">Type</th><th scope="col">Order</th><th scope="col">Merchant</th><th scope="col">Endpoint</th><th scope="col" class="number">Attempts</th><th scope="col">Status</th></tr></thead>
<tbody>
@for(var delivery : page.deliveries())
<tr>
<td data-label="Select">@if(frame.mayAct() && page.mayResend(delivery))<input type="checkbox" name="row" value="notification:${delivery.deliveryId().toString()}" form="several" aria-label="Select ${delivery.type()}">@endif</td>
<td data-label="Created">@template.part.time(at = delivery.createdAt())</td>
<td data-label="Type"><a class="open" href="${frame.root()}/webhooks/${delivery.deliveryId().toString()}">${delivery.type()}</a><div class="more">${delivery.lastProblem()}</div></td>
<td data-label="Order">@if(page.orders().containsKey(delivery.orderId()))<a href="${frame.root()}/orders/${delivery.orderId().toString()}">${page.orders().get(delivery.orderId())}</a>@else${Text.shortId(delivery.orderId())}@endif</td>
<td data-label="Merchant">${delivery.merchantId()}</td>
<td data-label="Endpoint">${delivery.endpoint()}</td>
<td data-label="Attempts" class="number">${delivery.attempts()}</td>
<td data-label="Status"><span class="state ${delivery.isGivenUp() ? "bad" : delivery.status().equals("DELIVERED") ? "good" : "warn"}">${Text.deliveryStatus(delivery.status())}</span></td>
</tr>
@endfor
</tbody>
</table>
</div>
@if(frame.mayAct() && page.deliveries().stream().anyMatch(page::mayResend))
<form id="several" method="get" action="${frame.root()}/webhooks/several">
<button>Resend selected</button>
</form>
@endif
@template.part.paging(frame = frame, next = page.next())
@endif
`)
