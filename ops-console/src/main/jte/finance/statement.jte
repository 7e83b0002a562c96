@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.finance.LedgerPages
@import dev.paysaga.console.finance.ReportPages.StatementContent
@import dev.paysaga.console.page.Text
@import dev.paysaga.events.Amounts
@param Frame frame
@param StatementContent page
!{var statement = page.reply() == null ? null : page.reply().value();}
@template.finance.page(frame = frame, title = "Account statement", content = @`
<p class="lead">An account's opening balance, transfers and closing balance for a period, by posting date: a line of December that you import in January counts in January. For the statements' dates, use the <a href="${frame.root()}/finance/trial-balance">trial balance</a>. Find accounts in the <a href="${frame.root()}/ledger">ledger</a>; the merchant of its own accounts is <code>~</code>.</p>
<form class="filter" method="get" action="${frame.root()}/finance/statement">
<label>Merchant <input name="merchantId" required size="14" value="${page.merchantId()}"></label>
<label>Account <input name="accountId" required value="${page.accountId()}"></label>
@template.finance.period(period = page.period())
<button>Apply</button>
</form>
@template.finance.problem(problem = page.reply() == null ? null : page.reply().isAnswered() ? page.reply().problem() : "account-service " + page.reply().problem())
@if(statement != null)
!{String currency = statement.currency();}
<dl class="facts">
<div><dt>Opening balance</dt><dd>${Amounts.format(statement.opening(), currency)}</dd></div>
<div><dt>Closing balance</dt><dd><strong>${Amounts.format(statement.closing(), currency)}</strong></dd></div>
<div><dt>Period</dt><dd><span class="state ${statement.isFinal() ? "good" : "warn"}">${statement.isFinal() ? "Final" : "Not final"}</span></dd></div>
</dl>
@if(statement.merchantId().equals("~"))<p class="more">Balances are credits less debits, so money at a bank or provider is negative here.</p>@endif
@if(statement.lines().isEmpty())
<p class="empty">No transfers were posted in this period.</p>
@else
<div class="scroll" tabindex="0" role="region" aria-label="Transfers">
<table class="stack">
<caption>@if(statement.hasMore())The first ${statement.lines().size()} transfers. The CSV file has all of them.@else${Text.count(statement.lines().size(), "transfer")}@endif</caption>
<thead><tr><th scope="col">Time</th><th scope="col" class="number">Amount</th><th scope="col" class="number">Balance</th><th scope="col">Kind</th><th scope="col">Other account</th><th scope="col">Cause</th></tr></thead>
<tbody>
@for(var line : statement.lines())
<tr>
<td data-label="Time">@template.part.time(at = line.createdAt())</td>
<td class="number" data-label="Amount">${Text.change(line.amount(), currency)}</td>
@template.finance.amount(value = line.balance(), currency = currency, label = "Balance")
<td data-label="Kind">${Text.words(line.kind())} ${Text.number(line.refundNo())}@if(line.providerRef() != null) <code class="more">${line.providerRef()}</code>@endif</td>
<td data-label="Other account"><a href="${frame.root()}${LedgerPages.address(line.counterpartyMerchantId(), line.counterparty())}">${line.counterparty()}</a></td>
<td data-label="Cause">@if(line.orderId() != null)<a href="${frame.root()}/orders/${line.orderId().toString()}">Order ${line.reference() != null ? line.reference() : line.outTradeNo() != null ? line.outTradeNo() : Text.shortId(line.orderId())}</a>@elseif(line.workOrderId() != null)<a href="${frame.root()}/work-orders/account/${line.workOrderId().toString()}">Work order</a>@endif</td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
<p><a href="${frame.root()}${page.csv()}">Download as CSV</a></p>
@endif
`)
