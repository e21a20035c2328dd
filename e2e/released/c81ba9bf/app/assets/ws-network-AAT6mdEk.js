import{n as e}from"./rolldown-runtime-XKyaHtl9.js";import{Gn as t,Jn as n,Qn as r,Un as i,Vn as a,Xn as o,ar as s,fr as c,gn as l,hn as u,ir as d,lr as f,mn as p,nr as m,or as h,pn as g,qn as _,rr as v,tr as y,ur as b,zn as x}from"./shell-B0KDLczM.js";import{t as ee}from"./all-icons-CIKNqJvd.js";import{E as te,j as S}from"./first-BZXdbCuX.js";import{t as C}from"./leads-Bagonmb-.js";import{n as ne,t as re}from"./fingerprint-vHmrIMws.js";import{t as w}from"./live-Ce2057r8.js";import{t as ie}from"./repeat-BzFDXDE6.js";import"./ws-switch-CudzCCl5.js";var ae=class{#e;#t;#n;#r=0;constructor(e){this.#e=e,e.addController(this)}follow(e){e!==this.#t&&(this.#t=e,this.sample=void 0,this.read())}hostConnected(){this.#n=window.setInterval(()=>{document.hidden||this.read()},500)}hostDisconnected(){window.clearInterval(this.#n)}read(){if(this.#t===void 0)return;let e=performance.now(),t=Math.max(.05,(e-this.#r)/1e3);this.#r=e;let n=this.#t.status(),r=this.#t.network.read(),i=new Map;for(let{replicaId:e,state:a,phi:o}of n.peers){let n=this.sample?.histories.get(e)?.phi??[],s=o??(a===`connected`?0:1/0);i.set(e,{phi:[...n,s].slice(-120),bytesPerS:oe(this.sample?.reading,r,e)/t})}this.sample={status:n,reading:r,histories:i},this.#e.requestUpdate()}};function oe(e,t,n){let r=t.links.get(n),i=e?.links.get(n);if(r===void 0||i===void 0)return 0;let a=r.inBytes+r.outBytes,o=a-i.inBytes-i.outBytes;return o<0?a:o}function T(e,t){return t?e.linkOn?e.state===`through`?`gone`:e.state:`cut`:`off`}function E(e,n,r){let i=T(e,n);switch(i){case`connected`:return r===`slowed`?{state:i,tone:`waiting`,words:`Relayed, slowed`}:{state:i,tone:`safe`,words:r===void 0?`Connected`:`Relayed`};case`silent`:return{state:i,tone:`waiting`,words:`Silent ${t(e.silentMs)}`};case`gone`:return e.state===`through`?{state:i,tone:`calm`,words:`Through others`}:{state:i,tone:`broken`,words:Number.isFinite(e.silentMs)?`No link, ${t(e.silentMs)}`:`No link`};case`cut`:return{state:i,tone:`calm`,words:`Cut here`};case`off`:return{state:i,tone:`calm`,words:`Tab is off`};default:return S(i)}}function D({ahead:e,behind:t,state:n}){return n===`through`?`Not said here`:e===0?t===0?`Same as here`:`Lacks ${a(t)}`:t===0?`Has ${a(e)} more`:`Lacks ${String(t)}, has ${String(e)} more`}function se(e,t,n=()=>!1){if(e.length===0)return`Nobody else has been here yet.`;if(!t)return`This tab is off: no link passes anything.`;let r=e.filter(e=>T(e,t)===`connected`),i=r.filter(n).length,a=i===0?``:`, ${String(i)} relayed by the server`;return`${String(r.length)} of ${String(e.length)} links connected${a}.`}function O(e){let t=[`B`,`kB`,`MB`,`GB`],n=e,r=0;for(;n>=999.5&&r<t.length-1;)n/=1e3,r++;let i=+(r>0&&n<9.95);return`${n.toFixed(i)} ${t[r]??``}`}function ce({role:e,votes:t}){switch(e){case`leader`:return`Leads`;case`candidate`:return`Stands for election`;case`follower`:return t?`Follows, votes`:`Listens, no vote`;case`none`:return`Not a member yet`;default:return S(e)}}function le(e){if(e===void 0||e.voters.length===0)return``;let{voters:t,reachable:n,majority:r}=e,i=`${String(n)} of ${String(t.length)} voters reachable`;return n>=r?i:`${i}, ${String(r)} needed`}var ue={name:``,colour:1},k=({people:e},t)=>e.find(e=>e.replicaId===t),A=(e,t)=>k(e,t)?.profile??ue;function j({status:e,devices:t}){let n=new Map([...t.ownTabs,...t.others.flatMap(({tabs:e})=>e)].map((e,t)=>[e.replicaId,t]));return e.peers.toSorted((e,t)=>(n.get(e.replicaId)??1/0)-(n.get(t.replicaId)??1/0))}var M=e=>e<999.5?`${e.toFixed(0)} ms`:i(e);function de({session:e,view:t}){if(e.isReader)return f`<p class="empty">A reader takes no part in it.</p>`;let n=e.group.view();if(n===void 0||n.state===`none`)return f`<p class="empty">No device confirms bookings yet.</p>`;let r=C(n.standings,t.status.peers),i=[{who:`You`,id:t.people.find(e=>e.self)?.replicaId,isGone:!1},...j(t).map(({replicaId:e,state:n})=>({who:u(A(t,e).name),id:e,isGone:n===`gone`}))].flatMap(({who:e,id:t,isGone:i})=>{let a=t===void 0?void 0:n.standings.get(t);if(a===void 0)return[];let o=a.role===`leader`&&t!==r;return[{who:e,standing:a,role:i?`Away`:o?`Led before`:ce(a)}]});return f`<table class="clocks agreement">
<caption class="sr-only">
Role, term and commit index in Raft
</caption>
<thead>
<tr>
<th scope="col"><span class="sr-only">Tab</span></th>
<th scope="col">Role</th>
<th scope="col" class="figure">Term</th>
<th scope="col" class="figure">Commit</th>
</tr>
</thead>
<tbody>
${i.map(({who:e,standing:t,role:n})=>f`<tr>
<th scope="row">${e}</th>
<td>${n}</td>
<td class="figure">${t.term}</td>
<td class="figure">${t.commitIndex}</td>
</tr>`)}
</tbody>
  </table>`}var fe={column:2,place:0,title:`Agreement`,note:({session:e})=>le(e.group.view()),draw:de,styles:c`
  .agreement td:not(.figure) {
padding: 0 10px 0 0;
text-align: left;
  }
`};function pe({clock:e,clocks:t}){let n=new Set(e.keys());for(let e of t.values())for(let t of e.keys())n.add(t);let r=n=>[...t.values()].some(t=>(t.get(n)??0)!==(e.get(n)??0)),i=e=>t.has(e),a=e=>r(e)?0:i(e)?1:2,o=[...n].sort((e,t)=>a(e)-a(t)||(e<t?-1:1)).slice(0,8).sort();return{logs:o,more:n.size-o.length}}var me=c` :host{display:flex;align-items:center;gap:12px;} svg{width:48px;height:48px;} .weft{fill:var(--thread);} .warp{fill:var(--peer-5);} p{font:500 13px/18px var(--mono);color:var(--ink-2);} `,N=6,P=.8,F=class extends s{static{this.styles=[n,me]}render(){if(this.fingerprint===void 0)return h;let[e,t,n,r]=ne(this.fingerprint),i=8*N;return f`<svg viewBox="0 0 ${i} ${i}" aria-hidden="true" focusable="false">
${re(this.fingerprint).map((e,t)=>{let n=t%8*N,r=Math.floor(t/8)*N,[i,a]=e?[0,P]:[P,0];return b`<rect class=${e?`weft`:`warp`} x=${n+i} y=${r+a}
width=${N-2*i} height=${N-2*a}/>`})}
</svg>
<p>${e} ${t}<br />${n} ${r}</p>`}};x([v({attribute:!1})],F.prototype,`fingerprint`,void 0),F=x([d(`ws-weave`)],F);function I({view:e,sample:{reading:t,status:n}}){let{logs:i,more:a}=pe(t),o=(e,n,r)=>f`<tr>
<th scope="row">${e}</th>
${i.map(e=>{let[r,i]=[t.clock.get(e)??0,n.get(e)??0];return f`<td class="figure ${i<r?`less`:i>r?`greater`:``}">
${i}
</td>`})}
<td class="copy">${r}</td>
</tr>`;return f`<ws-weave .fingerprint=${t.fingerprint}></ws-weave>
<p class="gloss">Same pattern on another screen = same content.</p>
<table class="clocks">
<caption class="sr-only">
How many changes of whose log each copy has
</caption>
<thead>
<tr>
<th scope="col"><span class="sr-only">Copy</span></th>
${i.map(t=>{let n=k(e,t),i=n===void 0?t.slice(0,3):p(n.profile.name);return f`<th
scope="col"
class="figure ${n===void 0?`past`:r(n.profile.colour)}"
>
${i}
</th>`})}
<td class="copy" title="Logs that are equal everywhere">
${a===0?h:`+${String(a)} equal`}
</td>
</tr>
</thead>
<tbody>
${o(`You`,t.clock,`This copy`)}
${j({...e,status:n}).map(n=>o(u(A(e,n.replicaId).name),t.clocks.get(n.replicaId)??new Map,D(n)))}
</tbody>
</table>`}var L={column:2,place:1,title:`Copies`,note:()=>`as each said last`,draw:I,styles:c`
  .gloss {
margin: 6px 0 8px;
color: var(--ink-3);
  }
  .clocks .past {
font-family: var(--mono);
font-weight: 400;
  }
  .less {
color: var(--waiting);
font-weight: 700;
  }
  .greater {
color: var(--thread);
font-weight: 700;
  }
  .copy {
width: 99%;
padding: 0 0 0 4px;
color: var(--ink-3);
  }
`},R={column:2,place:2,title:`Lecture`,note:()=>``,draw:()=>f`<p>
Put the room on the wall. With everybody’s consent, part it by rows: both sides write and book, and then
it heals.
<button
type="button"
class="lecture"
@click=${e=>l(e.currentTarget,`lecture-asked`)}
>
Hold a lecture here
</button>
</p>`,styles:c`
.lecture {
display: block;
padding: 4px 0;
color: var(--thread);
text-decoration: underline;
text-decoration-thickness: 1px;
text-underline-offset: 3px;
}
@media (pointer: coarse), (max-width: 899px) {
.lecture {
min-height: 44px;
}
}
  `},z=c` :host{display:block;height:30px;} svg{width:100%;height:100%;} path, line{vector-effect:non-scaling-stroke;} .under{fill:var(--c);fill-opacity:0.16;} .line{fill:none;stroke:var(--c);stroke-width:1.6;stroke-linejoin:round;} .threshold{stroke:var(--broken);stroke-width:1;stroke-dasharray:3 4;} `,B=119,V=30,H=class extends s{constructor(...e){super(...e),this.phi=[],this.threshold=8,this.colour=1}static{this.styles=[n,o,z]}#e(e){let t=Math.log1p(e)/Math.log1p(3*this.threshold);return 29-Math.min(1,t)*28}render(){let e=B-(this.phi.length-1),t=this.phi.map((t,n)=>`${n===0?`M`:`L`}${String(e+n)} ${this.#e(t).toFixed(1)}`).join(``),n=this.#e(this.threshold);return f`<svg viewBox="0 0 ${B} ${V}" preserveAspectRatio="none" aria-hidden="true">
<g class=${r(this.colour)}>
${this.phi.length<2?``:b`<path class="under" d="${t}L${B} ${V}L${e} ${V}Z"/><path class="line" d=${t}/>`}
<line class="threshold" x1="0" x2=${B} y1=${n} y2=${n} />
</g>
</svg>`}};x([v({attribute:!1})],H.prototype,`phi`,void 0),x([v({type:Number})],H.prototype,`threshold`,void 0),x([v({type:Number})],H.prototype,`colour`,void 0),H=x([d(`ws-phi`)],H);var he=[0,50,200,1e3,3e3];function ge(e,t){if(e===void 0)return[`–`,``];let n=`phi ${e>=99.5?`above 99`:e.toFixed(1)}, of ${String(t)}`;return[e<1?`steady`:e<t?`quiet`:`gone`,n]}function _e(e){return e<1e3?`${String(e)} ms`:`${String(e/1e3)} s`}function ve(e,{session:t,view:n,sample:r,read:i}){let{replicaId:a}=e,{name:o,colour:s}=A(n,a),c=e.sameDevice?`${u(o)}, other tab`:u(o),d=r.status.peers.find(e=>e.replicaId===a)??e,p=r.reading.links.get(a),{tone:m,words:h}=E(e,n.status.online,p?.relayed),[g,_]=ge(d.phi,r.status.phiThreshold);return f`<tr>
<th scope="row">
<ws-avatar
name=${o}
colour=${s}
?away=${e.state===`gone`}
?doubted=${e.state===`silent`}
></ws-avatar>
<span class="who"><span class="name">${c}</span> <span class="words ${m}">${h}</span></span>
</th>
<td class="strip">
<ws-phi
.phi=${r.histories.get(a)?.phi??[]}
threshold=${r.status.phiThreshold}
colour=${s}
></ws-phi>
</td>
<td class="figure">${d.roundTripMs===void 0?`–`:M(d.roundTripMs)}</td>
<td class="phi" title=${_}>${g}</td>
<td class="figure passed">
<span
>${O(p?.inBytes??0)}<span aria-hidden="true"> ↓</span
><span class="sr-only"> in, </span></span
>
<span
>${O(p?.outBytes??0)}<span aria-hidden="true"> ↑</span
><span class="sr-only"> out</span></span
>
</td>
<td class="delay">
<select
aria-label="Delay to and from ${c}"
.value=${w(String(p?.delayMs??0))}
@change=${e=>{t.network.setDelay(a,Number(e.currentTarget.value)),i()}}
>
${he.map(e=>f`<option value=${e}>${e===0?`none`:_e(e)}</option>`)}
</select>
</td>
<td class="switch">
<ws-switch label="Link to ${c}" .checked=${w(e.linkOn)} @change=${e=>{let t=e.currentTarget;l(t,`link-switched`,{replicaId:a,on:t.checked}),i()}}></ws-switch>
</td>
  </tr>`}function ye(e){let t=j(e.view);return t.length===0?f`<p class="empty">
Nobody else has been here yet. Share the link, or open this space in a second tab.
</p>`:f`<table class="links">
<caption class="sr-only">
Links of this tab
</caption>
<thead>
<tr>
<th scope="col">Device</th>
<td class="strip">Silence, last minute</td>
<th scope="col" class="figure">Round trip</th>
<th scope="col" class="phi">Signal</th>
<th scope="col" class="figure passed">Data</th>
<th scope="col">Delay</th>
<th scope="col" class="switch">Link</th>
</tr>
</thead>
<tbody>
${ie(t,e=>e.replicaId,t=>ve(t,e))}
</tbody>
  </table>`}var be={column:1,place:1,title:`Links`,note:()=>`above the dashed line: probably gone`,draw:ye,styles:c`
  .links tbody th {
width: 36%;
max-width: 0;
white-space: nowrap;
  }
  th ws-avatar {
--avatar: 26px;
vertical-align: middle;
  }
  .who {
display: inline-block;
width: calc(100% - 34px);
margin-left: 6px;
vertical-align: middle;
  }
  .name,
  .words {
display: block;
overflow: hidden;
text-overflow: ellipsis;
  }
  .name {
font-weight: 600;
  }
  .safe {
color: var(--safe);
  }
  .waiting {
color: var(--waiting);
  }
  .broken {
color: var(--broken);
  }
  .calm {
color: var(--ink-3);
  }
  .strip {
width: 30%;
  }
  .passed span {
display: block;
  }
  .passed .sr-only,
  .passed [aria-hidden] {
display: inline;
  }
  .passed .sr-only {
position: absolute;
  }
  .delay {
width: 1px;
  }
  select {
height: 28px;
padding: 0 4px;
border: 1px solid var(--line);
border-radius: var(--radius);
background: var(--sheet);
color: var(--ink);
font: inherit;
  }
  .switch {
width: 1px;
padding-right: 0;
  }
  @media (pointer: coarse), (max-width: 899px) {
select {
height: 44px;
}
  }
  /* Three columns with little room: the names matter more than the bytes. */
  @container (min-width: 880px) and (max-width: 1099px) {
.links .passed {
display: none;
}
.links tbody th {
min-width: 120px;
}
  }
  @container (max-width: 559px) {
.strip,
.phi,
h2.links em {
display: none;
}
.links tbody th {
width: 99%;
}
  }
`},xe={column:1,place:2,title:`Loom`,note:()=>`the last minute, as this tab knows it`,draw:({session:e})=>(customElements.get(`ws-loom`)===void 0&&te(`loom`),f`<ws-loom .session=${e}></ws-loom>`),styles:c``},Se={width:320,height:220,radius:17,lettersMax:14,margin:{x:46,top:26,bottom:54},isRing:!1},Ce={width:400,height:220,radius:13,lettersMax:11,margin:{x:90,top:32,bottom:32},isRing:!0},we=6,U=e=>e>we?Ce:Se;function Te(e){let{width:t,height:n,radius:r,margin:i,isRing:a}=U(e),o={x:t/2,y:(i.top+n-i.bottom)/2},s={x:0,y:r+18,anchor:`middle`};if(e===1)return[{...o,name:s}];let c=t/2-i.x,l=(n-i.top-i.bottom)/2;return Array.from({length:e},(t,n)=>{let i=Math.PI+n*2*Math.PI/e,[u,d]=[G(Math.cos(i)),G(Math.sin(i))];return{x:G(o.x+c*Math.cos(i)),y:G(o.y+l*Math.sin(i)),name:a?Ee(r,u,d):s}})}function Ee(e,t,n){let r=Math.sign(t),i=r===0?`middle`:r<0?`end`:`start`;return Math.abs(t)>=.4?{x:r*(e+8),y:4,anchor:i}:{x:r*-4,y:n<0?-e-6:e+14,anchor:i}}function W(e,t,n){return{x:G(e.x+(t.x-e.x)*n),y:G(e.y+(t.y-e.y)*n)}}function De(e){return G(Math.min(6,1.5+Math.max(0,Math.log(Math.max(1,e)/100)/Math.log(4))))}function G(e){return Math.round(e*10)/10}var Oe=c` :host{display:block;min-height:0;} svg{width:100%;height:100%;} line{stroke-linecap:round;} .other{stroke:var(--line);stroke-width:1;} .connected line{stroke:var(--safe);} .silent line{stroke:var(--waiting);stroke-dasharray:3 6;} .gone line{stroke:var(--broken);stroke-dasharray:0.1 7;} .cut line, .off line{stroke:var(--ink-3);stroke-dasharray:7 5;} text{font:500 11px var(--ui);text-anchor:middle;fill:var(--ink-2);font-variant-numeric:tabular-nums;} .link text, .name{paint-order:stroke;stroke:var(--shade);stroke-width:4px;stroke-linejoin:round;} .name.start{text-anchor:start;} .name.end{text-anchor:end;} .ringed .link text, .many .name{display:none;} .many .node:hover .name{display:block;} .disc{fill:var(--c);} .ring{fill:var(--shade);stroke:var(--thread);stroke-width:2;} .initials{font-size:12px;font-weight:600;fill:var(--on-peer);} .away .disc{fill:var(--shade);stroke:var(--c);stroke-width:1.5;} .away .initials{fill:var(--c);} .run{fill:var(--c);stroke:var(--shade);stroke-width:1;} `,ke=14,K=.44,Ae=.56,je=360,Me=24,Ne=3e3,q=class extends s{constructor(...e){super(...e),this.nodes=[],this.sentence=``,this.colourOf=()=>1,this.#e=new Map,this.#t=new _(this,e=>e.subscribeBatches(({type:e,peer:t,author:n})=>this.#n(t,e,this.colourOf(n))))}static{this.styles=[n,o,Oe]}#e;#t;willUpdate(e){if(this.network!==void 0&&this.#t.follow(this.network),!e.has(`nodes`))return;let t=Te(this.nodes.length);this.#e=new Map(this.nodes.flatMap(({id:e},n)=>t.slice(n,n+1).map(t=>[e,t])))}#n(e,t,n){let i=this.nodes[0],a=this.nodes.find(({id:t})=>t===e),o=i&&this.#e.get(i.id),s=this.#e.get(e);if(a?.link===void 0||o===void 0||s===void 0||this.runs.childElementCount>=Me||matchMedia(`(prefers-reduced-motion: reduce)`).matches)return;let c=a.link.state===`cut`||a.link.state===`off`,[l,u]=t===`out`?[o,c?W(o,s,K):s]:[s,o],d=document.createElementNS(`http://www.w3.org/2000/svg`,`circle`);d.setAttribute(`r`,`3.5`),d.setAttribute(`class`,`run ${r(n)}`),this.runs.append(d);let f=Math.min(Ne,je+(t===`out`&&!c?a.link.delayMs:0)),p=({x:e,y:t})=>`translate(${String(e)}px, ${String(t)}px)`,m=d.animate([{transform:p(l)},{transform:p(u)}],{duration:f}),h=()=>{d.remove()};m.finished.then(h,h)}#r(){let e=new Map;for(let{id:t,link:n}of this.nodes)if(n?.state===`connected`)for(let r of n.linkedWith){let[n,i]=[this.#e.get(t),this.#e.get(r)];n!==void 0&&i!==void 0&&e.set([t,r].sort().join(),b`<line class="other" x1=${n.x} y1=${n.y} x2=${i.x} y2=${i.y}/>`)}return[...e.values()]}#i({id:e,link:t}){let n=this.nodes[0],r=n&&this.#e.get(n.id),i=this.#e.get(e);if(t===void 0||r===void 0||i===void 0)return h;let{state:a,label:o,bytesPerS:s}=t,c=W(r,i,.5),l=a===`cut`||a===`off`?[[r,W(r,i,K)],[W(r,i,Ae),i]]:[[r,i]];return b`<g class="link ${a}">
${l.map(([e,t])=>b`<line x1=${e.x} y1=${e.y} x2=${t.x} y2=${t.y} stroke-width=${a===`connected`?De(s):2}/>`)}
<text x=${c.x} y=${c.y-6}>${o}</text>
</g>`}#a({id:e,name:t,colour:n,leads:i,link:a},o){let s=this.#e.get(e);if(s===void 0)return h;let{radius:c,lettersMax:l,isRing:u}=U(this.nodes.length),d=a===void 0||a.state===`connected`||a.state===`silent`;return b`<g class="node ${r(n)} ${d?``:`away`}" transform="translate(${s.x} ${s.y})">
<title>${t}</title>
${a===void 0?b`<circle class="ring" r=${c+4}/>`:h}
<circle class="disc" r=${c}/>
<text class="initials" y="4.5">${o}</text>
<text class="name ${s.name.anchor}" x=${s.name.x} y=${s.name.y}>${a===void 0?`You`:Pe(t,l)}</text>
${i===void 0||u?h:b`<text class="name" y=${s.name.y+13}>${a===void 0?`lead`:`leads`}, term ${i}</text>`}
</g>`}render(){let e=g(this.nodes.map(({name:e})=>e)),t=this.nodes.length,{width:n,height:r,isRing:i}=U(t);return f`<svg
class="${i?`ringed`:``} ${t>ke?`many`:``}"
viewBox="0 0 ${n} ${r}"
role="img"
aria-label=${this.sentence}
>
<g>${this.#r()}</g>
<g>${this.nodes.map(e=>this.#i(e))}</g>
<g class="runs"></g>
<g>${this.nodes.map(t=>this.#a(t,e(t.name)))}</g>
</svg>`}};x([v({attribute:!1})],q.prototype,`nodes`,void 0),x([v()],q.prototype,`sentence`,void 0),x([v({attribute:!1})],q.prototype,`network`,void 0),x([v({attribute:!1})],q.prototype,`colourOf`,void 0),x([y(`.runs`)],q.prototype,`runs`,void 0),q=x([d(`ws-mesh`)],q);function Pe(e,t){let n=Array.from(e);return n.length<=t?e:`${n.slice(0,t-1).join(``).trimEnd()}…`}var J=({view:{status:e},sample:t})=>se(e.peers,e.online,e=>t.reading.links.get(e.replicaId)?.relayed!==void 0);function Y({session:e,view:t,sample:n}){let r=t.people.find(e=>e.self),i=e.group.view()?.standings,a=C(i,t.status.peers),o=e=>e!==void 0&&e===a?i?.get(e)?.term:void 0,s=t.status.peers.map(e=>{let{state:r,words:i}=E(e,t.status.online),a=n.reading.links.get(e.replicaId),s=A(t,e.replicaId),{roundTripMs:c}=n.status.peers.find(t=>t.replicaId===e.replicaId)??e,l=c===void 0?``:M(c),d=a?.relayed===void 0?l:`relayed`;return{id:e.replicaId,name:u(s.name),colour:s.colour,leads:o(e.replicaId),link:{state:r,label:r===`connected`?d:r===`off`?``:i.toLocaleLowerCase(),bytesPerS:n.histories.get(e.replicaId)?.bytesPerS??0,delayMs:a?.delayMs??0,linkedWith:a?.linkedWith??[]}}});return[{id:r?.replicaId??`self`,...t.profile,leads:o(r?.replicaId)},...s]}var Fe={column:0,place:1,title:`Mesh`,note:J,draw:e=>f`<ws-switch
class="tab"
label="Network of this tab"
labelled
.checked=${w(e.view.networkSwitch)}
@change=${e=>{let t=e.currentTarget;l(t,`network-switched`,t.checked)}}
></ws-switch>
<ws-mesh
.nodes=${Y(e)}
.network=${e.session.network}
.colourOf=${t=>A(e.view,t).colour}
sentence=${J(e)}
></ws-mesh>
<a class="lab" href="lab.html" target="_blank">Break a whole cluster, in the Lab</a>`,styles:c`
  ws-mesh {
flex: 1;
  }
  .tab {
align-self: start;
margin: -6px 0;
  }
  .lab {
color: var(--thread);
text-decoration-thickness: 1px;
text-underline-offset: 3px;
  }
  @container (max-width: 879px) {
ws-mesh {
height: 240px;
}
  }
`},Ie=e({agreement:()=>fe,copies:()=>L,lecture:()=>R,links:()=>be,loom:()=>xe,mesh:()=>Fe}),Le=c` :host{contain:layout style paint;display:block;min-height:0;container-type:inline-size;} section{position:relative;display:grid;grid-template-columns:minmax(220px, 0.8fr) minmax(430px, 1.45fr) minmax(230px, 0.9fr);height:100%;background:var(--shade);font-size:13px;line-height:18px;} .column{display:flex;flex-direction:column;min-width:0;min-height:0;padding:10px 14px;overflow:auto;scrollbar-color:var(--line) transparent;} .column + .column{border-left:1px solid var(--line);} .column:focus-visible{outline-offset:-2px;} h2{display:flex;flex-wrap:wrap;align-items:baseline;gap:0 8px;margin-bottom:8px;font-size:13px;line-height:18px;font-weight:600;} .column:nth-of-type(3) h2{padding-right:32px;} em{margin-left:auto;font-style:normal;font-weight:400;color:var(--ink-3);} .close{position:absolute;z-index:1;top:4px;right:6px;display:grid;place-items:center;width:28px;height:28px;border-radius:var(--radius);color:var(--ink-3);} .close:hover{color:var(--ink);background:var(--line-soft);} table{width:100%;border-collapse:collapse;font-variant-numeric:tabular-nums;} th, td{padding:0 8px 0 0;text-align:left;font-weight:400;} thead{color:var(--ink-3);} thead th, thead td{padding-bottom:2px;font-size:12px;white-space:nowrap;} tbody tr{height:44px;border-top:1px solid var(--line-soft);} .figure{font-family:var(--mono);font-size:12px;text-align:right;white-space:nowrap;} thead .figure{font-family:var(--ui);} .clocks tbody tr{height:24px;} .clocks th{max-width:9ch;overflow:hidden;text-overflow:ellipsis;white-space:nowrap;} .clocks thead th{font-weight:600;color:var(--ink-2);border-bottom:2px solid var(--c, transparent);} h2:not(:first-child){margin-top:18px;} .clocks td.figure{border-radius:3px;} .empty{max-width:40ch;margin:auto;color:var(--ink-2);text-align:center;text-wrap:balance;} .grip{position:absolute;inset:0 48px auto 0;height:6px;cursor:ns-resize;touch-action:none;} .grip:hover{background:var(--line);} @media (max-width:899px){.grip{display:none;} } @media (pointer:coarse), (max-width:899px){.close{width:44px;height:44px;top:0;right:0;} tbody tr{height:56px;} } @container (max-width:879px){section{display:block;height:100%;overflow-y:auto;overscroll-behavior:contain;} .column{overflow:visible;padding:14px 16px;} .column + .column{border-left:0;border-top:1px solid var(--line);} .column:nth-child(2) h2{padding-right:36px;} .close{position:sticky;z-index:1;float:right;margin:0 0 -44px;} .column:nth-of-type(3) h2{padding:0;} } `,X=Object.entries(Ie).sort(([,e],[,t])=>e.place-t.place),[Z,Q]=[20,80],$=class extends s{constructor(...e){super(...e),this.heightPercent=34,this.#e=new ae(this)}static{this.styles=[n,o,Le,...X.map(([,e])=>e.styles)]}#e;focusFirst(){this.closeButton?.focus()}willUpdate(e){e.has(`session`)&&this.session!==void 0&&this.#e.follow(this.session)}#t(e){this.heightPercent=Math.round(Math.min(Q,Math.max(Z,100*e/innerHeight))),this.style.setProperty(`--dock-height`,`${String(this.heightPercent)}vh`)}#n(){return f`<div
class="grip"
role="separator"
tabindex="0"
aria-label="Height of the network view"
aria-valuemin=${Z}
aria-valuemax=${Q}
aria-valuenow=${this.heightPercent}
@pointerdown=${({target:e,pointerId:t})=>e.setPointerCapture(t)}
@pointermove=${({target:e,pointerId:t,clientY:n})=>{e.hasPointerCapture(t)&&this.#t(innerHeight-n)}}
@keydown=${({key:e})=>{(e===`ArrowUp`||e===`ArrowDown`)&&this.#t(this.offsetHeight+(e===`ArrowUp`?48:-48))}}
></div>`}#r(e,t){let n=X.filter(([,t])=>t.column===e),r=n.map(([e,{title:n,note:r,draw:i}])=>f`<h2 class=${e}>${n} <em>${r(t)}</em></h2>
${i(t)}`);return e>0?f`<div
class="column"
tabindex="0"
role="group"
aria-label=${n.map(([,{title:e}])=>e).join(` and `)}
>
${r}
</div>`:f`<div class="column">${r}</div>`}render(){let{view:e,session:t}=this,{sample:n}=this.#e;if(e===void 0||t===void 0||n===void 0)return h;let r={view:e,session:t,sample:n,read:()=>this.#e.read()};return f`<section aria-label="Network view">
<button type="button" class="close" @click=${()=>l(this,`network-view-closed`)}>
${ee.close}<span class="sr-only">Close the network view</span>
</button>
${this.#r(0,r)} ${this.#r(1,r)} ${this.#r(2,r)} ${this.#n()}
</section>`}};x([v({attribute:!1})],$.prototype,`view`,void 0),x([v({attribute:!1})],$.prototype,`session`,void 0),x([y(`.close`)],$.prototype,`closeButton`,void 0),x([m()],$.prototype,`heightPercent`,void 0),$=x([d(`ws-network`)],$);export{$ as WsNetwork};