@import dev.paysaga.console.page.Frame
@import gg.jte.Content
@param Frame frame
@param String title
@param Content content
<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title} – Paysaga console</title>
<link rel="icon" type="image/svg+xml" href="${frame.resource("/assets/icon.svg")}">
<link rel="stylesheet" href="${frame.resource("/webjars/uplot/dist/uPlot.min.css")}">
<link rel="stylesheet" href="${frame.resource("/assets/console.css")}">
<meta name="htmx-config" content="{&quot;allowEval&quot;:false,&quot;allowScriptTags&quot;:false,&quot;includeIndicatorStyles&quot;:false,&quot;selfRequestsOnly&quot;:true,&quot;historyCacheSize&quot;:0}">
<script src="${frame.resource("/webjars/htmx.org/dist/htmx.min.js")}" defer></script>
<script src="${frame.resource("/webjars/uplot/dist/uPlot.iife.min.js")}" defer></script>
<script src="${frame.resource("/assets/console.js")}" defer></script>
</head>
<body data-root="${frame.root()}/">
<a class="skip" href="#main">Skip to content</a>
<header class="top">
<a class="brand" href="${frame.root()}/">Paysaga</a>
@if(frame.operator() != null)
<button type="button" class="quiet menu" popovertarget="menu">Menu</button>
<nav id="menu" aria-label="Pages" popover>
@for(var group : frame.menu())
<div role="group" aria-label="${group.label()}"><span aria-hidden="true">${group.label()}</span>
@for(var link : group.links())
<a href="${frame.root()}${link.address()}" aria-current="${frame.isCurrent(link) ? "page" : null}" data-key="${link.key()}">${link.label()}</a>
@endfor
</div>
@endfor
</nav>
<form class="find" method="post" action="${frame.root()}/find" role="search">
@template.part.formFields(frame = frame)
<input id="find" name="q" type="search" aria-label="Search for an order, event or work order" placeholder="Order, reference, e-mail or id" autocomplete="off" spellcheck="false">
<button class="quiet">Search</button>
</form>
<form class="person" method="post" action="${frame.root()}/sign-out">
@template.part.formFields(frame = frame)
<span title="Signed in as ${frame.operator().subject()}${frame.mayAct() ? "" : " (read-only)"}">${frame.operator().subject()}${frame.mayAct() ? "" : " (read-only)"}</span>
@if(frame.operator().passkey() != null)<a href="${frame.root()}/passkeys">Passkeys</a>@endif
<button class="quiet">Sign out</button>
</form>
@endif
</header>
<main id="main" tabindex="-1">
<h1>${title}</h1>
${content}
</main>
<footer>
<label><input type="checkbox" id="utc"> Times in UTC</label>
<span class="keys">Shortcuts: <kbd>/</kbd> search; <kbd>j</kbd>&nbsp;<kbd>k</kbd>&nbsp;rows; <kbd>g</kbd> then@for(var group : frame.menu())@for(var link : group.links()) &nbsp;<kbd>${link.key()}</kbd>&nbsp;${link.label()}@endfor@endfor</span>
</footer>
</body>
</html>
