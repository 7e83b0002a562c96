@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.signin.SignInPage.Content
@import dev.paysaga.console.page.Text
@param Frame frame
@param Content page
@template.layout(frame = frame, title = "Sign in", content = @`
@if(page.signedOut())
<div class="note good" role="status"><p>You are signed out.</p></div>
@endif
@if(page.problem() != null)
<div class="note bad" role="alert"><p>${page.problem()}</p></div>
@endif
@if(page.needsHttps())
<div class="note warn" role="status"><p>Open the console over HTTPS. Session cookies work over plain HTTP only on localhost.</p></div>
@endif
@if(page.passkeyUrl() != null)
<div class="note bad" role="alert" id="passkey-problem" hidden><p></p></div>
<form method="post" action="${frame.root()}/sign-in/passkey" id="passkey" data-url="${page.passkeyUrl()}">
<input type="hidden" name="_csrf" value="${frame.csrf()}">
<input type="hidden" name="to" value="${page.to()}">
<p><button>Sign in with a passkey</button></p>
</form>
<p id="passkey-elsewhere" hidden><a class="button" href="${frame.root()}/sign-in?to=${Text.encoded(page.to())}">Sign in with a passkey at ${page.passkeyUrl()}</a></p>
<p class="more">Lost your passkey, or has this address changed? Your administrator gets a new link with <code>./paysaga operators recover --name NAME</code>.</p>
<script src="${frame.resource("/assets/passkeys.js")}" defer></script>
@endif
@for(var issuer : page.issuers())
<p><a class="button" href="${frame.root()}${issuer.address()}?to=${Text.encoded(page.to())}">Sign in with ${issuer.name()}</a></p>
@endfor
<form class="card" method="post" action="${frame.root()}/sign-in" id="sign-in">
<input type="hidden" name="_csrf" value="${frame.csrf()}">
<input type="hidden" name="to" value="${page.to()}">
<p><label for="token">Access token with the scope <code>ops</code>, or <code>ops:read</code> for read-only access</label>
<textarea id="token" name="token" rows="5" required spellcheck="false" autocomplete="off" autocapitalize="off"></textarea></p>
<p><button>Sign in</button></p>
@if(page.passkeyUrl() == null || page.passkeyUrl().startsWith("http:"))
<p class="more">On a local stack, <code>./paysaga console</code> prints a link that signs you in.</p>
@endif
</form>
`)
