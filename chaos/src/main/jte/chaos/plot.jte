@import dev.paysaga.chaos.page.Plot
@param Plot plot
!{int top = plot.rows() * Plot.ROW + 12;}
<figure>
<svg role="img" aria-label="Orders and faults over time" viewBox="-56 -${top} ${Plot.WIDTH + 72} ${top + Plot.HEIGHT + 42}">
@for(var tick : Plot.DURATIONS)
<path class="grid" d="M0 ${tick.at()}H${Plot.WIDTH}"/><text class="note" text-anchor="end" x="-8" y="${tick.at() + 4}">${tick.text()}</text>
@endfor
@for(var tick : plot.times())
<path class="grid" d="M${tick.at()} ${Plot.HEIGHT}v5"/><text class="note" text-anchor="middle" x="${tick.at()}" y="${Plot.HEIGHT + 19}">${tick.text()}</text>
@endfor
<text class="note" text-anchor="middle" x="${Plot.WIDTH / 2}" y="${Plot.HEIGHT + 37}">minutes into the run; each dot stands where its order was first requested</text>
<g class="band">
@for(var band : plot.bands())
<path d="M${band.from()} ${band.y()}H${band.to()}V${Plot.HEIGHT}H${band.from()}"/>
@endfor
</g>
<path class="fault" d="@for(var band : plot.bands())M${band.from()} ${band.y()}H${band.to()}@endfor"/>
<path class="recovery" d="@for(var band : plot.bands())M${band.to()} ${band.y()}H${band.until()}@endfor"/>
@for(var band : plot.bands())
<text x="${band.labelAt()}" y="${band.y() - 6}">${band.label()}</text>
@endfor
@for(var dots : plot.dots().entrySet())
<path class="dot ${dots.getKey()}" d="${dots.getValue()}"/>
@endfor
</svg>
</figure>
