<#ftl output_format="HTML">
<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${title}</title>
<style>
:root { color-scheme: light dark; --text: #1f2328; --soft: #59636e; --line: #d1d9e0; --band: #f6f8fa; --page: #fff; --good: #2da44e; --slow: #d4a72c; --bad: #cf222e; --rest: #afb8c1; --chain: #0969da }
@media (prefers-color-scheme: dark) { :root { --text: #e6edf3; --soft: #9198a1; --line: #3d444d; --band: #151b23; --page: #0d1117; --good: #3fb950; --slow: #d29922; --bad: #f85149; --rest: #57606a; --chain: #1f6feb } }
body { font: 15px/1.5 system-ui, sans-serif; color: var(--text); background: var(--page); max-width: 1100px; margin: 2em auto; padding: 0 1em }
h1 { font-size: 1.5em; margin: 0 }
h1 b { color: var(--<#if passed>good<#else>bad</#if>) }
svg.time { width: 100%; height: auto; margin: 1em 0 }
svg text { font-size: 12px; fill: var(--text) }
svg .soft { fill: var(--soft); font-size: 11px }
svg .name { fill: #fff; font-size: 11px; pointer-events: none }
.band { fill: var(--band) } .grid { stroke: var(--line) } .arrow { stroke: var(--chain); fill: none; stroke-width: 1.5 }
.good { fill: var(--good) } .slow { fill: var(--slow) } .bad { fill: var(--bad) } .stop { fill: var(--text) } .rest { fill: var(--rest) } .chain { fill: var(--chain) }
.h0 { fill: #0969da } .h1 { fill: #8250df } .h2 { fill: #1b7c83 } .h3 { fill: #bc4c00 } .h4 { fill: #bf3989 } .h5 { fill: #4d7c0f } .h6 { fill: #6e7781 }
table { border-collapse: collapse; width: 100% } th { text-align: left; font-weight: 600 } td, th { border-bottom: 1px solid var(--line); padding: .3em .6em .3em 0 }
.soft, p.facts { color: var(--soft) } li, td.problem { color: var(--bad); white-space: pre-wrap; overflow-wrap: anywhere } .key { width: .8em; height: .8em }
</style>
</head>
<body>
<h1>${title}<#if verdict?has_content>: <b>${verdict}</b></#if></h1>
<#list limits![] as limit><p>${limit}</p></#list><p class="facts">${facts}</p>
<#if problems?has_content><ul><#list problems as problem><li>${problem}</li></#list></ul></#if>
<#assign top = bands?has_content?then(0, floor - 6)>
<svg class="time" viewBox="0 ${top} 1000 ${height - top}" role="img" aria-label="Time line">
<#list bands as b><#if b.shaded><rect class="band" x="${b.x}" y="0" width="${b.width}" height="${height - 18}"/></#if></#list>
<#list bands as b><text class="soft" x="${b.left + 3}" y="${b.y}">${b.text}</text>
</#list>
<#list marks as m><line class="grid" x1="${m.x}" x2="${m.x}" y1="${floor}" y2="${height - 16}"/><text class="soft" x="${m.x}" y="${height - 3}" text-anchor="middle">${m.text}</text>
</#list>
<#list rows as row><text x="0" y="${row.y + 15}">${row.name}</text>
<#list row.bars as b><rect class="${b.kind}" x="${b.x}" y="${row.y + row.height - b.height}" width="${b.width}" height="${b.height}" rx="${b.round}"><title>${b.title}</title></rect><#if b.text?has_content><text class="name" x="${b.x + 4}" y="${row.y + 15}">${b.text}</text></#if>
</#list></#list>
<#list arrows as a><path class="arrow" d="M${a.x1} ${a.y1} L${a.x2} ${a.y2}"/>
</#list></svg>
<p class="soft"><#list legend as l><svg class="key" viewBox="0 0 10 10"><rect class="${l.kind}" width="10" height="10"/></svg> ${l.text}<#sep> &nbsp; </#list></p>
<table>
<tr><#list head as h><th>${h}</th></#list></tr>
<#list lines as l><tr><#list l.cells as c><td>${c}</td></#list></tr>
<#if l.problem?has_content><tr><td class="problem" colspan="${head?size}">${l.problem}</td></tr></#if></#list>
</table>
</body>
</html>
