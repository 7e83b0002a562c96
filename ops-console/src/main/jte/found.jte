@import dev.paysaga.console.order.FindPage.Content
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.page.MergedList
@import dev.paysaga.console.page.Text
@param Frame frame
@param Content page
!{int shown = Math.min(page.orders().size(), MergedList.SIZE);}
@template.layout(frame = frame, title = page.exact() ? "Orders found" : shown > 0 ? "No exact match" : !page.stock().isEmpty() ? "Products found" : page.missing().isEmpty() ? "Nothing found" : "The search is incomplete", content = @`
<p class="lead">You searched for <code class="key">${page.text()}</code>.</p>
@template.part.missing(missing = page.missing())
@for(var lost : page.lost())
<div class="note warn"><p>${lost.summary()} <a href="${frame.root()}/work-orders/account/${lost.id().toString()}">Open the work order</a></p></div>
@endfor
@for(var stock : page.stock().entrySet())
<p><a href="${frame.root()}${stock.getValue()}">Matching SKUs in the stock of ${stock.getKey()}</a></p>
@endfor
@if(shown > 0)
@template.part.orders(frame = frame, orders = page.orders().subList(0, shown), caption = !page.exact() ? "Orders with a similar reference, number or id (up to 50)" : shown < page.orders().size() ? "The newest " + shown + " orders; there are more" : Text.count(shown, "order") + ", newest first")
@endif
@if(page.payments() > 0)
<p>${Text.count(page.payments(), "payment")} ${page.payments() == 1 ? "has" : "have"} this address.</p>
@template.part.erasePayer(frame = frame, email = page.text())
@endif
@if(!page.exact())
<p>Find an order of any age by its reference, number or id, or the end of one; or by a refund number, a wallet, the payer's e-mail address, a provider's id or a trace id. Erased addresses are not found.
You can also enter a SKU, a merchant, a source, an account such as acme/shop, or the id of an event, work order, parked event, webhook or open item.</p>
@elseif(shown < page.orders().size() && !page.text().contains("@"))
<p><a href="${frame.root()}/orders?q=${Text.encoded(page.text())}">Continue in the order list</a></p>
@endif
`)
