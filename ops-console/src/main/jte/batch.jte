@import dev.paysaga.console.pages.BatchPages.Content
@import dev.paysaga.console.pages.Frame
@param Frame frame
@param Content page
@template.layout(frame = frame, title = "Several at once", content = @`
<p class="lead">They are carried out one after the other. You can leave this page: what was started goes on.</p>
<div hx-get="${frame.root()}/actions/several/${page.batch().toString()}/progress" hx-trigger="every 1s" hx-swap="innerHTML">
@template.part.batch(frame = frame, page = page)
</div>
`)
