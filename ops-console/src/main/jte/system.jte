@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.system.SystemPage.Content
@param Frame frame
@param Content page
@template.layout(frame = frame, title = "System", content = @`
@if(page.isLocal())
<p class="lead">Try an outage: start test traffic, kill a process, and watch the backlog grow. Start the process again, and the backlog drains. No order is lost or paid twice.</p>
@elseif(page.composeDemo())
<p class="lead">Try an outage with these commands, in a terminal in Paysaga's folder. The backlog below grows after the kill, and drains after the start. No order is lost or paid twice.</p>
<pre id="outage" tabindex="0" role="region" aria-label="Commands for an outage">docker compose exec -d saga paysaga traffic --minutes 1   # two orders per second
docker compose kill account                               # the orders wait
docker compose start account                              # they complete
docker compose run --rm paysaga reconcile --wait 180      # nothing was lost</pre>
@endif
<div id="status" hx-get="${frame.root()}/system/status" hx-trigger="load, every 2s" hx-swap="innerHTML"></div>
<div hx-get="${frame.root()}/system/state" hx-trigger="every 2s" hx-swap="innerHTML">
@template.part.system(frame = frame, page = page)
</div>
<figure class="chart" data-series="lag." data-total data-labels="events" data-unit="" data-query="minutes=10&amp;lag=true"><figcaption>Consumer lag in events, last 10 minutes</figcaption><p class="none more" hidden>No measurements yet.</p></figure>
<h2>Last hour</h2>
<div class="charts">
<figure class="chart" data-series="placed,paid" data-labels="placed,paid" data-unit=""><figcaption>Orders per 10 seconds</figcaption><p class="none more" hidden>No data in the last hour.</p></figure>
<figure class="chart" data-series="median,slowest" data-labels="p50,p99" data-unit="s"><figcaption>Seconds from placed to paid, if under an hour</figcaption><p class="none more" hidden>No data in the last hour.</p></figure>
<figure class="chart" data-series="relay" data-labels="oldest unpublished event" data-unit="s"><figcaption>Relay lag in seconds</figcaption><p class="none more" hidden>No data in the last hour.</p></figure>
<figure class="chart" data-series="suspense." data-unit=""><figcaption>Money in suspense</figcaption><p class="none more" hidden>No data in the last hour.</p></figure>
</div>
`)
