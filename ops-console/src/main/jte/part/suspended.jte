@import dev.paysaga.console.client.Suspended
@import dev.paysaga.console.page.Text
@param Suspended suspended
!{var items = suspended.suspensions(); int shown = Math.min(items.size(), 20);}
@if(!items.isEmpty())
<div class="note bad" id="suspended">
<p><strong>Suspended after a loss of data:</strong></p>
<ul>
@for(var item : items.subList(0, shown))<li>${Text.words(item.kind().replace('-', ' '))}: ${item.name().replace("~ops/", "operators/")}</li>@endfor
@if(items.size() > shown)<li>and ${items.size() - shown} more</li>@endif
</ul>
<p>These work again once an administrator has confirmed them with <code>./paysaga confirm</code>. Webhooks wait until then.</p>
</div>
@endif
