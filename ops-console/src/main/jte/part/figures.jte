@import dev.paysaga.console.overview.DailyFigures
@import dev.paysaga.console.overview.DailyFigures.Day
@import dev.paysaga.events.Amounts
@import java.util.List
@param DailyFigures figures
@param String currency
@param List<Day> days
!{var total = days.stream().reduce(Day::plus).orElseThrow();}
!{var best = days.stream().map(Day::revenue).max(Comparable::compareTo).orElseThrow();}
!{boolean disputed = days.stream().anyMatch(day -> day.chargebacks().signum() != 0);}
<section class="card figures" id="figures-${currency}" aria-label="Figures in ${currency}">
<dl class="facts">
<div><dt>Revenue</dt><dd>${Amounts.format(total.revenue(), currency)}</dd></div>
@for(var sum : figures.receivedByTransfer())
@if(sum.currency().equals(currency))<div><dt>Received by transfer</dt><dd>${Amounts.format(sum.amount(), currency)}</dd></div>@endif
@endfor
<div><dt>Refunds</dt><dd>${Amounts.format(total.refunds(), currency)}</dd></div>
@if(disputed)<div><dt>Chargebacks</dt><dd>${Amounts.format(total.chargebacks(), currency)}</dd></div>@endif
<div><dt>Fees</dt><dd>${Amounts.format(total.fees(), currency)}</dd></div>
<div><dt>Net</dt><dd>${Amounts.format(total.net(), currency)}</dd></div>
<div><dt>Payments</dt><dd>${total.payments()}</dd></div>
<div><dt>Declines</dt><dd>${total.declines()}</dd></div>
</dl>
<div class="columns">
<figure>
<figcaption class="more">Revenue by day; the highest is ${Amounts.format(best, currency)}</figcaption>
<svg viewBox="0 0 ${10 * figures.position(figures.lastDay()) + 10} 1000" preserveAspectRatio="none" aria-hidden="true">
@for(var day : days)
!{long height = day.revenue().signum() == 0 ? 0 : Math.max(5, Math.round(1000 * day.revenue().doubleValue() / best.doubleValue()));}
<rect x="${10 * figures.position(day.date()) + 1}" y="${1000 - height}" width="8" height="${height}"><title>${day.date().toString()}: ${Amounts.format(day.revenue(), currency)}</title></rect>
@endfor
</svg>
<p class="more"><span>${figures.firstDay().toString()}</span> <span>Today</span></p>
</figure>
<div class="scroll" tabindex="0" role="region" aria-label="Days in ${currency}">
<table>
<thead><tr><th scope="col">Day</th><th scope="col" class="number">Revenue</th><th scope="col" class="number">Refunds</th>@if(disputed)<th scope="col" class="number">Chargebacks</th>@endif<th scope="col" class="number">Fees</th><th scope="col" class="number">Declines</th></tr></thead>
<tbody>
@for(var day : days.reversed())
<tr><th scope="row" class="id">${day.date().toString()}</th><td class="number">${day.number(day.revenue())}</td><td class="number">${day.number(day.refunds())}</td>@if(disputed)<td class="number">${day.number(day.chargebacks())}</td>@endif<td class="number">${day.number(day.fees())}</td><td class="number">${day.declines()}</td></tr>
@endfor
</tbody>
</table>
</div>
</div>
</section>
