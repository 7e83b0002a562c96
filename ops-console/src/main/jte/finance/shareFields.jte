@import dev.paysaga.console.workorder.ShareForm
@param ShareForm form
!{var rows = form.rows();}
<table class="shares">
<caption>Invoices that this line pays, if any. Type each reference exactly, even if it has no order yet.</caption>
<thead><tr><th scope="col">Reference</th><th scope="col">Share</th></tr></thead>
<tbody>
@for(int row = 0; row < rows.size(); row++)
<tr><td><input name="reference${row}" aria-label="Reference ${row + 1}" autocomplete="off" value="${rows.get(row).reference()}"></td><td><input name="share${row}" aria-label="Share ${row + 1}" autocomplete="off" value="${rows.get(row).amount()}"></td></tr>
@endfor
</tbody>
</table>
