@import dev.paysaga.console.action.RecordedAction.Outcome
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.setup.Progress.Step
@import dev.paysaga.console.setup.SetupPage
@param Frame frame
@param SetupPage.Content page
!{var progress = page.progress(); var stripe = progress.provider(); String id = page.merchantId();}
@template.layout(frame = frame, title = "Set up " + id, content = @`
<div class="narrow setup">
@template.part.suspended(suspended = progress.suspended())
<p id="missing"><strong>${progress.takesPayments() ? "Ready for payments." : "Not ready for payments yet."}</strong>
@if(!progress.missing().isEmpty())Still missing:@endif
@for(Step step : progress.missing())<a href="#${step.name()}">${step.title()}</a>${step == progress.missing().getLast() ? "." : ","} @endfor</p>
@template.setup.step(progress = progress, step = Step.CURRENCY, content = @`
<p>${progress.currencies().isEmpty() ? "Enter the currency of your prices, such as EUR. This creates the merchant." : "You sell in " + String.join(", ", progress.currencies()) + "."}</p>
@template.part.merchantForm(frame = frame, merchantId = id, action = "/setup/currency", button = "Add currency", fields = @`
<label>Currency <input name="currency" required size="6" pattern="\s*[A-Za-z]{3}\s*" title="Three letters, such as EUR" autocomplete="off"></label>`)
`)
@template.setup.step(progress = progress, step = Step.STRIPE, content = @`
@if(stripe != null)
<p>Card payments go to <code class="key">${stripe.externalId()}</code>, in ${stripe.live() ? "live" : "test"} mode. A new key must belong to the same account.</p>
@if(stripe.keyRejected())<div class="note bad"><p>Stripe rejects the stored key. Enter a new one.</p></div>@endif
@for(String warning : stripe.warnings())<div class="note warn"><p>${warning}</p></div>@endfor
@else
@for(var inactive : progress.providers())
<div class="note warn"><p><code class="key">${inactive.externalId()}</code> is not active. If you have just connected it, a second person must approve its <a href="${frame.root()}/work-orders?service=account">work order</a>.</p></div>
@endfor
<p>Copy a secret key (sk_…) or a restricted key (rk_…) from “API keys” in Stripe's dashboard. If it lacks a permission, this page names it.</p>
<p class="more">Connecting also creates a webhook endpoint at Stripe, and a settlement source that opens with your Stripe balance.</p>
@endif
@if(frame.mayMoveMoney())
@template.part.merchantForm(frame = frame, merchantId = id, action = "/setup/stripe", button = stripe == null ? "Connect Stripe" : "Replace key", fields = @`
<label>Stripe key <input name="apiKey" type="password" required autocomplete="off"></label>`)
@endif
`)
@template.setup.step(progress = progress, step = Step.CALLBACKS, content = @`
<p>Stripe reports payments, refunds and disputes to a webhook endpoint. Without one, they show up late.</p>
@if(stripe != null)
@if(stripe.hasWebhookSecret())<p>Last update: @if(stripe.lastCallbackAt() == null)none yet. The first payment sends one.@endif@template.part.time(at = stripe.lastCallbackAt())</p>@endif
<details open="${!stripe.hasWebhookSecret()}">
<summary>${stripe.hasWebhookSecret() ? "Replace" : "Create"} the endpoint</summary>
@if(stripe.callbackUrl() != null)
<p>If your key has write access to Webhook Endpoints, Paysaga does it for you.</p>
@template.part.merchantForm(frame = frame, merchantId = id, action = "/setup/callbacks", button = "Create endpoint at Stripe")
@endif
<p>To do it by hand, open “Webhooks” in Stripe's dashboard and add a destination for your account, with the snapshot payload style:</p>
!{String url = stripe.callbackUrl() != null ? stripe.callbackUrl() : page.apiUrl() + stripe.callbackPath();}
<ol>
<li>Select these events: <span class="more">${String.join(", ", stripe.callbackEvents())}</span></li>
<li>Enter the URL <code class="key">${url}</code><button type="button" class="copy" data-copy="${url}" hidden>Copy<span class="hidden"> the URL</span></button></li>
<li>Paste its signing secret (whsec_…) here.</li>
</ol>
@template.part.merchantForm(frame = frame, merchantId = id, action = "/setup/callback-secret", button = "Store secret", fields = @`
<label>Signing secret <input name="secret" type="password" required autocomplete="off"></label>`)
</details>
@endif
`)
@template.setup.step(progress = progress, step = Step.KEY, content = @`
<p>Your shop's server sends this key with each order. <a href="${frame.root()}/api-keys?merchantId=${id}">API keys</a> lists, approves and revokes keys.</p>
@for(var key : progress.keys())<p>${key.name()} <code>psk_…${key.lastFour()}</code>${key.status().equals("ACTIVE") ? "" : " works once a second person has approved it."}</p>@endfor
@if(!progress.keys().isEmpty())<p class="more">A key is shown once. If you have not copied it, revoke it and create another.</p>@endif
@if(progress.keys().isEmpty() && frame.mayMoveMoney())
@template.part.merchantForm(frame = frame, merchantId = id, action = "/api-keys", button = "Create key", fields = @`
<input type="hidden" name="scope" value="orders:read"><input type="hidden" name="scope" value="orders:write">
<label>Key name <input name="name" required value="website" autocomplete="off"></label>`)
@endif
`)
@template.setup.step(progress = progress, step = Step.WEBHOOK, content = @`
<p>Paysaga calls this address when an order is paid, canceled or refunded. Ask your shop's developer for it.</p>
@for(var endpoint : progress.webhooks().endpoints())<p><code class="key">${endpoint.address()}</code>${endpoint.status().equals("ENABLED") ? "" : " is disabled."}</p>@endfor
@if(page.webhook() != null && (page.webhook().outcome() == Outcome.PROPOSED || page.webhook().outcome() == Outcome.APPROVED) && !frame.query().contains(page.webhook().id().toString()))@template.part.outcome(frame = frame, action = page.webhook())@endif
@if(progress.webhooks().mayBeSetUp() && !progress.webhooks().endpoints().isEmpty())<p class="more">Its signing secret was shown once. If you have not copied it, replace the webhook.</p>@endif
@if(progress.webhooks().mayBeSetUp() && !frame.mayMoveMoney())
@template.part.notAllowed(frame = frame)
@elseif(progress.webhooks().mayBeSetUp())
@template.part.merchantForm(frame = frame, merchantId = id, action = "/setup/webhook", button = progress.webhooks().endpoints().isEmpty() ? "Create webhook" : "Replace webhook and secret", fields = @`
<label>Webhook URL <input name="url" required inputmode="url" placeholder="https://shop.example/hooks" autocomplete="off"></label>`)
@else
<p class="more">It is in use, so only your shop can change it, through the API.</p>
@endif
`)
@template.setup.step(progress = progress, step = Step.STOCK, content = @`
<p>An order for goods needs units in stock. Digital products need none. <a href="${frame.root()}/stock?merchantId=${id}">Add stock</a></p>
`)
@template.setup.step(progress = progress, step = Step.BOOKS, content = @`
<p>Fees and payouts reach your books through two sources: one for Stripe, and one for the bank account that Stripe pays out to.</p>
<p class="more">If you activate PayPal in Stripe's dashboard, choose to settle on Stripe. Money that stays at PayPal cannot be checked.</p>
@for(String currency : progress.currencies())
!{var source = progress.source(currency);}
@if(source != null)
<p>Stripe's source in ${currency} is <a href="${frame.root()}/finance/sources/${source.name()}">${source.name()}</a>.
@if(source.paysTo() != null)It pays to ${source.paysTo()}.@else<a href="${frame.root()}/finance/sources?currency=${currency}#source">Create the bank source</a> if you have none, then enter its name under “Pays to” in Stripe's source.@endif</p>
@elseif(stripe != null && frame.mayMoveMoney())
@if(progress.mayHaveFileSource(currency))<div class="note warn"><p>If you already import this Stripe account's reports as files, skip this: a second source would count its money twice.</p></div>@endif
@template.part.merchantForm(frame = frame, merchantId = id, action = "/setup/source", button = "Create Stripe's source in " + currency, fields = @`<input type="hidden" name="currency" value="${currency}">`)
@endif
@endfor
`)
@if(progress.takesPayments())
<section class="card" id="first-order">
<h2>Your first order</h2>
<p>Your shop's server sends this request, with the API key in <code>$KEY</code>. <button type="button" class="copy" data-copy="${page.firstOrder()}" hidden>Copy<span class="hidden"> the request</span></button></p>
<pre tabindex="0" role="region" aria-label="Request">${page.firstOrder()}</pre>
<p>Open <code>nextAction.url</code> of the response, and pay${stripe.live() ? "" : " with the test card 4242 4242 4242 4242"}. The payment then appears under <a href="${frame.root()}/orders">Orders</a>. Each further order needs its own <code>outTradeNo</code> and <code>Idempotency-Key</code>.</p>
</section>
@endif
</div>
`)
