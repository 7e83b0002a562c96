@import dev.paysaga.console.pages.Frame
@import dev.paysaga.console.pages.SystemPage.Content
@param Frame frame
@param Content page
@template.layout(frame = frame, title = "System", content = @`
@if(page.isLocal())
<p class="lead">This is the stack of this machine: kill a process while orders are on their way, and start it again. No order is lost,
and none is paid twice.</p>
@endif
<div hx-get="${frame.root()}/system/state" hx-trigger="every 2s" hx-swap="innerHTML">
@template.part.system(frame = frame, page = page)
</div>
`)
