@import dev.paysaga.console.keys.ApiKeyPages
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.page.Text
@import java.util.List
@param Frame frame
@param ApiKeyPages.Content page
!{var list = page.list().value(); var form = page.form(); var created = page.created();}
@template.layout(frame = frame, title = "API keys", content = @`
<p class="lead">A merchant sends its key as a bearer token. A revoked key stops working within a minute.</p>
@template.part.suspended(suspended = page.suspended())
@if(page.problem() != null)
<div class="note bad" role="alert"><p>${page.problem()}</p></div>
@endif
@if(created != null)
<div class="note good" role="status" id="created">
<p><strong>Copy the key ${created.key().label()} now.</strong> It is not shown again.</p>
<p><code class="key">${created.secret()}</code> <button type="button" class="copy" data-copy="${created.secret()}" hidden>Copy<span class="hidden"> the key</span></button></p>
@if(created.key().status().equals("AWAITING_APPROVAL"))<p>It can move money, so it works only after another operator has approved it on this page.</p>@endif
</div>
@if(created.notice() != null)<div class="note warn" role="status"><p>${created.notice()}</p></div>@endif
@endif
@if(frame.returnTo().startsWith("/setup"))<p><a class="button" href="${frame.root()}${frame.returnTo()}">Back to set-up</a></p>@endif
<form class="filter" method="get" action="${frame.root()}/api-keys">
<label>Merchant <input name="merchantId" value="${page.merchantId()}"></label>
<button class="quiet">Filter</button>
</form>
@if(list == null)
@template.part.missing(missing = List.of(page.list()))
@elseif(list.keys().isEmpty())
<p class="empty">No API keys.</p>
@else
<div class="scroll" tabindex="0" role="region" aria-label="API keys">
<table class="stack">
<caption>Newest first</caption>
<thead><tr><th scope="col">Key</th><th scope="col">Status</th><th scope="col">Scopes</th><th scope="col">Created</th><th scope="col">Last used</th><th scope="col">Expires</th></tr></thead>
<tbody>
@for(var key : list.keys())
<tr>
<td>${key.label()}<div class="more"><code>psk_…${key.lastFour()}</code></div>
@if(frame.mayAct())
@if(key.needsApproval() && frame.operator().mayApprove() && !key.createdBy().equals(frame.operator().subject()))
@template.part.apiKeyAction(frame = frame, key = key, action = "approval", label = "Approve", effect = "Its holder can then move this merchant's money without a limit.")
@endif
@if(!key.hasEnded())
@template.part.apiKeyAction(frame = frame, key = key, action = "revocation", label = "Revoke", effect = "This cannot be undone.")
@endif
@endif
</td>
!{String status = page.suspended().has(key.id()) ? "SUSPENDED" : key.status();}
<td data-label="Status"><span class="state ${key.hasEnded() ? "plain" : status.equals("ACTIVE") ? "good" : "warn"}">${Text.words(status)}</span>
@if(key.revokedBy() != null)<div class="more">by ${key.revokedBy()}</div>@elseif(key.approvedBy() != null)<div class="more">approved by ${key.approvedBy()}</div>@endif</td>
<td data-label="Scopes">${String.join(", ", key.scopes())}</td>
<td data-label="Created">@template.part.time(at = key.createdAt())<div class="more">by ${key.createdBy()}</div></td>
<td data-label="Last used">@if(key.lastUsedAt() == null)Never@endif@template.part.time(at = key.lastUsedAt())</td>
<td data-label="Expires">@if(key.expiresAt() == null)Never@endif@template.part.time(at = key.expiresAt())</td>
</tr>
@endfor
</tbody>
</table>
</div>
@if(list.next() != null)<p><a rel="next" href="${frame.root()}${frame.after(list.next())}">Next page</a></p>@endif
@endif
@if(frame.mayAct() && frame.mayMoveMoney())
<h2>New key</h2>
<form id="new-key" class="card fields" method="post" action="${frame.root()}/api-keys">
@template.part.formFields(frame = frame)
<input type="hidden" name="key" value="${frame.newKey()}">
<p><label>Merchant <input name="merchantId" required value="${form.merchantId()}"></label> <span class="more">Its id, such as acme.</span></p>
<p><label>Name <input name="name" required autocomplete="off" value="${form.name()}"></label> <span class="more">Where the key is used, such as shop.</span></p>
<p><label>Expires <input name="expiresAt" type="date" value="${form.expiresAt()}"></label> <span class="more">At 00:00 UTC. Empty for never.</span></p>
<div class="whole buttons" role="group" aria-labelledby="scopes"><span id="scopes">Scopes</span>
@for(String scope : ApiKeyPages.SCOPES)
<label class="check"><input type="checkbox" name="scope" value="${scope}" checked="${form.scopes().contains(scope)}"> ${scope}</label>
@endfor
</div>
<p class="whole"><button>Create key</button></p>
</form>
@endif
`)
