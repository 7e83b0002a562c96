@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.page.Text
@import dev.paysaga.console.webhook.WebhookPages.OneContent
@param Frame frame
@param OneContent page
!{var delivery = page.details().delivery();}
@template.layout(frame = frame, title = "Webhook " + delivery.type(), content = @`
<dl class="facts">
<div><dt>Status</dt><dd><span class="state ${delivery.isGivenUp() ? "bad" : delivery.status().equals("DELIVERED") ? "good" : "warn"}">${Text.deliveryStatus(delivery.status())}</span></dd></div>
<div><dt>Merchant</dt><dd>${delivery.merchantId()}</dd></div>
<div><dt>Endpoint</dt><dd>${delivery.endpoint()}</dd></div>
@if(page.order() != null)<div><dt>Order</dt><dd><a href="${frame.root()}/orders/${delivery.orderId().toString()}">${page.order()}</a></dd></div>
@else<div><dt>Subject</dt><dd>@template.part.id(frame = frame, id = delivery.orderId(), address = "/find?q=" + delivery.orderId())</dd></div>@endif
<div><dt>Created</dt><dd>@template.part.time(at = delivery.createdAt())</dd></div>
@if(delivery.nextAttemptAt() != null)<div><dt>Next attempt</dt><dd>@template.part.time(at = delivery.nextAttemptAt())</dd></div>@endif
</dl>
@if(page.suspended().holdsUp(delivery))
@template.part.suspended(suspended = page.suspended())
@elseif(page.disabled() != null)
<div class="note warn" id="disabled"><p><strong>${page.disabled().trouble()}.</strong> The endpoint gets no webhooks until it is enabled.@if(page.disabled().mayBeEnabled()) Have its receiver repaired first. All its failed and held webhooks are then resent.@endif</p>
@template.part.enableEndpoint(frame = frame, item = page.disabled())</div>
@elseif(frame.mayAct())
<h2>Resend</h2>
<form class="card narrow" method="post" action="${frame.root()}/webhooks/${delivery.deliveryId().toString()}">
<p>Sends the webhook now and restarts the retry schedule. Its id stays the same, so the receiver can detect a duplicate.</p>
@template.part.formFields(frame = frame)
<input type="hidden" name="key" value="${frame.newKey()}">
<p><label>Note <input name="note" maxlength="1000"></label></p>
<p><button>Resend</button></p>
</form>
@endif
@if(page.details().attempts().isEmpty())
<p class="empty">No attempts yet.</p>
@else
<div class="scroll" tabindex="0" role="region" aria-label="Attempts">
<table class="stack">
<caption>Attempts</caption>
<thead><tr><th scope="col">Time</th><th scope="col" class="number">Duration</th><th scope="col">HTTP status</th><th scope="col">Problem</th><th scope="col">Response</th></tr></thead>
<tbody>
@for(var attempt : page.details().attempts())
<tr>
<td data-label="Time">@template.part.time(at = attempt.startedAt())</td>
<td data-label="Duration" class="number">${attempt.tookMs()} ms</td>
<td data-label="HTTP status">@if(attempt.httpStatus() != null)${attempt.httpStatus()}@else none@endif</td>
<td data-label="Problem">${attempt.problem()}</td>
<td data-label="Response"><code class="key">${attempt.answer()}</code></td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
<h2>Payload</h2>
<pre tabindex="0" aria-label="Payload of the webhook">${page.details().body()}</pre>
@if(!page.history().isEmpty())
@template.part.actions(frame = frame, actions = page.history(), caption = "Console actions")
@endif
`)
