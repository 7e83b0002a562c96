@import dev.paysaga.console.recording.FeedPage.Content
@import dev.paysaga.console.page.Frame
@param Frame frame
@param Content page
@if(page.events().isEmpty())
<p class="empty">No events in the last 10 minutes.</p>
@else
<div class="scroll" tabindex="0" role="region" aria-label="Events">
<table class="rows stack">
<caption>Latest events</caption>
<thead><tr><th scope="col">Time</th><th scope="col">Event</th><th scope="col">From</th><th scope="col">Topic</th><th scope="col">Key</th></tr></thead>
<tbody>
@for(var event : page.events())
<tr>
<td data-label="Time">@template.part.time(at = event.time())</td>
<td data-label="Event"><a class="open" href="${frame.root()}/find?q=${event.id().toString()}">${event.type().isBlank() ? "No type" : event.type()}</a></td>
<td data-label="From">${event.service()}</td>
<td data-label="Topic">${event.topic()}</td>
<td data-label="Key"><code class="key">${event.key()}</code></td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
