@import dev.paysaga.console.system.Instance.Status
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.system.SystemPage.Content
@import dev.paysaga.console.page.Text
@param Frame frame
@param Content page
@if(page.traffic() != null)@template.part.traffic(frame = frame, traffic = page.traffic())@endif
<div class="scroll" tabindex="0" role="region" aria-label="Services">
<table class="stack">
<caption>Services</caption>
<thead><tr><th scope="col">Service</th><th scope="col">State</th>@if(page.isLocal())<th scope="col">Process</th>@endif<th scope="col">Relay</th><th scope="col">Consumers</th><th scope="col" class="number">Parked events</th><th scope="col">Version</th></tr></thead>
<tbody>
@for(var row : page.rows())
!{var instance = row.instance();}
<tr id="${row.anchor()}">
<th scope="row">${instance.service()}@if(instance.address() != null) <span class="more">${instance.address()}</span>@endif</th>
<td data-label="State">
@if(instance.status() == Status.UP)
<span class="state good">Healthy</span>
@elseif(instance.status() == Status.IMPAIRED)
<span class="state warn">Degraded</span>
@elseif(row.stoppedGuest())
<span class="state plain">Not running</span>
@else
<span class="state bad">Down</span>
@endif
@for(String problem : instance.problems())
<div class="more problem">${problem}</div>
@endfor
</td>
@if(page.isLocal())
<td data-label="Process">@if(row.process() != null)@template.part.process(frame = frame, process = row.process())@endif</td>
@endif
<td data-label="Relay">@if(instance.relay() != null)${Text.relay(instance.relay())}@endif@if(instance.relayLagSeconds() != null && instance.relayLagSeconds() >= 1)<div class="more">${Text.seconds(instance.relayLagSeconds())} behind</div>@endif</td>
<td data-label="Consumers">
@for(var lane : instance.lanes().entrySet())
<div>${Text.lane(lane.getKey(), lane.getValue())}</div>
@endfor
</td>
<td data-label="Parked events" class="number">@if(instance.parked() != null && instance.parked() > 0)<a href="${frame.root()}/parked-events?service=${instance.service()}">${instance.parked()}</a>@elseif(instance.parked() != null)0@endif</td>
<td data-label="Version">${instance.version()}</td>
</tr>
@endfor
</tbody>
</table>
</div>
<div class="columns">
@if(page.isLocal())
<div class="scroll" tabindex="0" role="region" aria-label="Servers">
<table>
<caption>Infrastructure</caption>
<thead><tr><th scope="col">Server</th><th scope="col">State</th><th scope="col">Process</th></tr></thead>
<tbody>
@for(var server : page.servers())
<tr>
<th scope="row">${server.name()} <span class="more">127.0.0.1:${server.port()}</span></th>
<td><span class="state ${server.isRunning() ? "good" : "bad"}">${server.isRunning() ? "Healthy" : "Down"}</span></td>
<td>@template.part.process(frame = frame, process = server)</td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
<div class="scroll" tabindex="0" role="region" aria-label="Consumer groups">
<table>
<caption>Consumer lag</caption>
<thead><tr><th scope="col">Consumer group</th><th scope="col" class="number">Events</th></tr></thead>
<tbody>
@for(var group : page.lag().entrySet())
<tr><th scope="row">${group.getKey()}</th><td class="number">${group.getValue()}</td></tr>
@endfor
</tbody>
</table>
</div>
</div>
@if(page.lag().isEmpty())
<p>No measurement in the last minute. The console measures every 10 seconds while Kafka is available.</p>
@endif
