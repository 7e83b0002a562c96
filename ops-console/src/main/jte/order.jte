@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.order.OrderPages.Whole
@param Frame frame
@param Whole page
!{var order = page.order();}
!{String number = order.statement().item() != null ? order.statement().item().number() : order.seen() == null ? null : order.seen().name();}
@template.layout(frame = frame, title = number == null ? "Order" : "Order " + number, content = @`
@template.part.outcome(frame = frame, action = page.history().done())
<div hx-get="${frame.root()}/orders/${order.id().toString()}/progress" hx-trigger="every 2s" hx-swap="innerHTML">
@template.part.progress(frame = frame, page = order)
</div>
@if(!page.history().actions().isEmpty())
@template.part.actions(frame = frame, actions = page.history().actions(), caption = "Console actions")
@endif
`)
