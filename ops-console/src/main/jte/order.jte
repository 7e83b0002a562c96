@import dev.paysaga.console.pages.Frame
@import dev.paysaga.console.pages.OrderPages.OneContent
@param Frame frame
@param OneContent page
@template.layout(frame = frame, title = page.seen() == null || page.seen().outTradeNo() == null ? "Order" : "Order " + page.seen().outTradeNo(), content = @`
<div hx-get="${frame.root()}/orders/${page.id().toString()}/progress" hx-trigger="every 2s" hx-swap="innerHTML">
@template.part.progress(frame = frame, page = page)
</div>
`)
