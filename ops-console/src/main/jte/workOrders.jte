@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.page.Text
@import dev.paysaga.console.workorder.WorkOrderPages.ListContent
@param Frame frame
@param ListContent page
@template.layout(frame = frame, title = "Work orders", content = @`
<p class="lead">Cases that need an operator's decision, oldest first.</p>
<form class="filter" method="get" action="${frame.root()}/work-orders">
<label>Service <select name="service"><option value="">All</option>
@for(var service : page.services())
<option selected="${service.equals(page.filter().service())}">${service}</option>
@endfor
</select></label>
<label>Kind <select name="kind"><option value="">All</option>
@for(String kind : page.kinds())
<option value="${kind}" selected="${kind.equals(page.filter().kind())}">${Text.words(kind)}</option>
@endfor
</select></label>
<label>Merchant <input name="merchantId" value="${page.filter().merchantId()}"></label>
<label>Status <select name="status">
<option value="OPEN" selected="${page.filter().status().equals("OPEN")}">Open</option>
<option value="RESOLVED" selected="${page.filter().status().equals("RESOLVED")}">Resolved</option>
<option value="ALL" selected="${page.filter().status().equals("ALL")}">All</option>
</select></label>
<button>Apply</button>
</form>
@template.part.missing(missing = page.missing())
@if(page.rows().isEmpty())
<p class="empty">@if(page.missing().isEmpty())No matching work orders.@elseNo work orders in the available services.@endif</p>
@else
<div class="scroll" tabindex="0" role="region" aria-label="Work orders">
<table class="rows stack">
<caption>${Text.count(page.rows().size(), "work order")}@if(!page.sums().isEmpty()), with ${String.join(" and ", page.sums())} in suspense@endif</caption>
<thead><tr><th scope="col"><span class="hidden">Select</span></th><th scope="col">Opened</th><th scope="col">Work order</th><th scope="col" class="number">Amount</th><th scope="col">Merchant</th><th scope="col">Service</th><th scope="col">Status</th></tr></thead>
<tbody>
@for(var row : page.rows())
<tr>
<td>@if(frame.mayAct() && row.item().isOpen() && !row.item().isRequest())<input type="checkbox" name="row" value="${row.service()}:${row.item().id().toString()}" form="several" aria-label="Select ${Text.words(row.item().kind())}">@endif</td>
<td data-label="Opened">@template.part.time(at = row.item().openedAt())</td>
<td><a class="open" href="${frame.root()}/work-orders/${row.service()}/${row.item().id().toString()}">${Text.words(row.item().kind())}</a><div class="more">${row.item().summary()}</div></td>
<td data-label="Amount" class="number">${row.item().stake()}</td>
<td data-label="Merchant">${Text.merchant(row.item().merchantId())}</td>
<td data-label="Service">${row.service()}</td>
<td data-label="Status"><span class="state ${row.item().isOpen() ? "warn" : "good"}">${row.item().awaitsApproval() ? row.item().isVoid() ? "Outdated" : "Awaiting approval" : Text.words(row.item().status())}</span></td>
</tr>
@endfor
</tbody>
</table>
</div>
@if(frame.mayAct())
<form id="several" method="get" action="${frame.root()}/work-orders/several">
<button>Resolve selected</button>
</form>
@endif
@template.part.paging(frame = frame, next = page.next())
@endif
`)
