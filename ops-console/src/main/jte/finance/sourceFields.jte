@import dev.paysaga.console.finance.SourceForm
@param SourceForm form
@param boolean provider
@param boolean bank
<p><label>Account numbers <input name="accountNumbers" value="${form.get("accountNumbers")}"></label> <span class="more">As in the bank's files, separated by commas.</span></p>
<input type="hidden" name="shownOpening" value="${form.get("shownOpening")}">
<p><label>Opening balance <input name="openingBalance" inputmode="decimal" autocomplete="off" value="${form.get("openingBalance")}"></label> <span class="more">At the beginning of the start date.</span></p>
<p><label>Charset <input name="charset" value="${form.get("charset")}"></label> <span class="more">Needed only if the files are not in UTF-8. Western European banks often use windows-1252.</span></p>
@if(provider)
<p><label>Pays to <input name="paysTo" value="${form.get("paysTo")}"></label> <span class="more">For a provider: the bank source that receives its payouts.</span></p>
<p><label>Payout text <input name="payoutText" value="${form.get("payoutText")}"></label> <span class="more">For a provider: a word in the bank's lines, such as STRIPE.</span></p>
@endif
<p class="whole"><label>Unrelated business <textarea name="unrelatedTexts" rows="3" spellcheck="false">${form.get("unrelatedTexts")}</textarea></label> <span class="more">@if(bank)For a bank: one text per line, such as Rent. Outgoing payments with that text or payee need no decision. @endif@if(provider)For a provider: one category per line, such as financing_paydown. Its lines need no decision.@endif</span></p>
<p class="whole"><label>Column mapping <textarea name="mapping" rows="3" spellcheck="false">${form.get("mapping")}</textarea></label> <span class="more">JSON. Needed only for CSV files other than Stripe's.</span></p>
