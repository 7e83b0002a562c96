@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.provider.ProviderPage.Content
@import dev.paysaga.console.page.Text
@import java.util.List
@param Frame frame
@param Content page
!{var providers = page.providers().value();}
@template.layout(frame = frame, title = "Providers", content = @`
<p class="lead">The merchants' accounts at card providers, and the payments that need attention.</p>
@if(providers == null)
@template.part.missing(missing = List.of(page.providers()))
@else
@template.part.suspended(suspended = page.suspended())
@template.part.attention(frame = frame, rows = providers.attention("UNKNOWN_CALL"), caption = "Calls with an unknown outcome", time = "First sent")
@template.part.attention(frame = frame, rows = providers.attention("EXPIRING_AUTHORIZATION"), caption = "Authorizations that expire within 24 hours", time = "Capture before")
@template.part.attention(frame = frame, rows = providers.attention("OPEN_DISPUTE"), caption = "Open disputes", time = "Evidence due")
@if(providers.accounts().isEmpty())
<p class="empty">No merchant has connected Stripe yet. <a href="${frame.root()}/setup">Set one up</a>.</p>
@else
<div class="scroll" tabindex="0" role="region" aria-label="Provider accounts">
<table class="stack">
<caption>Provider accounts</caption>
<thead><tr><th scope="col">Merchant</th><th scope="col">Provider</th><th scope="col">Status</th><th scope="col">Last callback</th><th scope="col">Last poll</th><th scope="col">Last error</th></tr></thead>
<tbody>
@for(var account : providers.accounts())
<tr>
<td data-label="Merchant">${account.merchantId()}</td>
<td data-label="Provider">${Text.words(account.provider())}<div class="more">${account.providerAccountId()}</div></td>
<td data-label="Status">${page.suspended().has(account.providerAccountId()) ? "Suspended" : Text.words(account.status())}@if(!account.problem().isEmpty()) <span class="state bad">${account.problem()}</span>@endif</td>
<td data-label="Last callback">@if(account.lastCallbackAt() == null)Never@endif@template.part.time(at = account.lastCallbackAt())</td>
<td data-label="Last poll">@template.part.time(at = account.changesAt())</td>
<td data-label="Last error">@template.part.time(at = account.lastErrorAt())<div class="more">${account.lastError()}</div></td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
@endif
`)
