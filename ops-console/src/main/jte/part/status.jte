@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.status.StatusPage.Content
@param Frame frame
@param Content page
@if(page.status() != null)
!{var status = page.status();}
!{var disk = status.disk();}
!{var backups = status.backups();}
@if(!status.problems().isEmpty())
<div class="note bad"><p><strong>The status check failed at @template.part.time(at = status.at()).</strong> ${String.join(" ", status.problems())} For advice, run <code>${page.doctor()}</code>.</p></div>
@endif
@if(disk != null || backups != null)
<p>
@if(disk != null)
Disk: <span class="state ${disk.isNearlyFull() ? "bad" : disk.isLow() ? "warn" : "good"}">${disk.text()}</span><br>
@endif
@if(backups != null)
Last backup: <span class="state ${backups.isOverdue() ? "bad" : backups.isHealthy() ? "good" : "warn"}">@if(backups.succeededAt() == null)none yet@else@template.part.time(at = backups.succeededAt())@endif</span>
@endif
</p>
@endif
@endif
