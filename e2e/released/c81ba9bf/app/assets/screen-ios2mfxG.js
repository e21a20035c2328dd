const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./shell-BdsZ6Iyj.css"])))=>i.map(i=>d[i]);
import{Hn as e,Jn as t,Ut as n,Xn as r,cn as i,fn as a,fr as o,gn as s,hn as c,ir as l,lr as u,nr as d,or as f,qn as p,un as m,zn as h}from"./shell-B0KDLczM.js";import{t as g}from"./guard-CY1wRJrY.js";import{i as _,n as v,r as y}from"./dates-Ds14n3vG.js";import{n as b}from"./add-slots-_F5myqhD.js";import{i as x,n as ee,r as te,t as ne}from"./takes-lists-DtqoHpZL.js";import{r as re,t as ie}from"./field-Be6jGKew.js";import{n as ae,r as oe,s as S,t as se}from"./items-B5mn_tlC.js";import{A as ce,C,M as le,N as w,S as ue,_ as de,b as T,c as fe,d as pe,f as me,g as he,h as ge,i as _e,l as ve,m as ye,o as be,p as xe,s as Se,u as E,v as Ce,w as D,x as we,y as O}from"./agreement-BP9KvKOr.js";import{t as Te}from"./repeat-BzFDXDE6.js";import{k as Ee}from"./first-BZXdbCuX.js";import{t as k}from"./all-icons-CIKNqJvd.js";import{n as De}from"./ask-Dfe-h6_p.js";import{n as Oe}from"./device-name-KacnQ3dQ.js";import{r as ke}from"./back-Bkoi00sH.js";import{h as Ae}from"./edits-BwV4D0WV.js";import{n as je,t as Me}from"./requests-D9SMj6C2.js";import{t as Ne}from"./dialog.styles-D9NHyQ3N.js";import{i as Pe,r as A}from"./editing-D711ixmH.js";import"./ws-menu-BtNLlNc0.js";var j=12;function Fe(e,t,n,r){let a=n===`slot`?1:j,o=ne(`bookings`,async(r,{lineOf:i})=>{let o=r.map(i);n!==`seats`&&r.every(({places:e})=>e===void 0)&&y(o)&&await b(e,t,a,o)!==`text`||await t.addAll(()=>{for(let e of r){let r=e.places??a,o={title:i(e),kind:n===`slot`&&r>1?`tickets`:n,places:r};t.values.transact(e=>void E(e,o))}})}),s=`${t.documentId}/new`,c=(e,r)=>t.add(t=>E(t,{title:e,kind:n,places:r})),l=async(n,r)=>{let a=await b(e,t,r,[n]);a===`text`&&c(n,r),a!==void 0&&i(s,``),e.requestUpdate()};return u`<form
class="new"
@submit=${e=>{e.preventDefault();let t=e.currentTarget,r=n===`slot`?1:Number(new FormData(t).get(`places`)??1),i=t.querySelector(`textarea`),a=i?.value.trim()??``;n!==`seats`&&y([a])?l(a,r):re(i,e=>c(e,r))}}
  >
${ie(s,{label:S.add.title,className:`add`,placeholder:S.add.placeholder,pasted:o})}
<select
aria-label=${S.add.kind}
@change=${e=>r(e.currentTarget.value)}
>
${xe.map(e=>u`<option value=${e}>${S.add.kinds[e]}</option>`)}
</select>
${n===`slot`?f:u`<input
class="places"
name="places"
type="number"
aria-label=${S.add.howMany}
min="1"
max=${400}
value=${j}
/>`}
<button type="submit" class="button">${S.add.add}</button>
<button type="button" class="button" @click=${()=>void b(e,t,a)}>
${S.add.dates}
</button>
  </form>`}var M=le(),N=new Map;function P(e){let t=[e.startMs,e.endMs,e.zone,e.isAllDay].join(),n=N.get(t)??ce(e,M);return N.set(t,n),n}var F=({when:e},t=Date.now())=>e!==void 0&&e.endMs<=t;function I({title:e,when:t}){if(t===void 0)return u`<span class="title">${e||S.untitled}</span>`;let{hours:n,elsewhere:r}=P(t);return u`<span class="title"
><span class="hours">${n}</span> ${t.label} ${r&&u`<small>${r}</small>`}</span
  >`}function L(e){let t=new Map;for(let n of e){if(n.when===void 0)continue;let{date:e,day:r}=P(n.when),i=t.get(e)??{date:e,name:r,lines:[]};t.set(e,i),i.lines.push(n)}return new Map([...t].sort(([e],[t])=>e<t?-1:1))}var Ie=class{#e;#t=!1;#n;#r;constructor(e){this.#e=e}include(e){this.#n=void 0,this.#t||=F(e),this.#e.requestUpdate()}async#i(e,t=0){try{let{weekOf:n}=this.#n??await Ee(()=>peerloomImport(`./series-C_DRk9YY.js`),__vite__mapDeps([0]),import.meta.url);this.#n={days:n(e,t),weekOf:n},this.#e.requestUpdate()}catch(e){_(this.#e,e)}}render(e,t){let n=Date.now(),r=e.filter(({when:e})=>e!==void 0),i=x(e.filter(({when:e})=>e===void 0),58,t.line);if(r.length===0)return u`<div class="bookables">${i}</div>`;let a=r.filter(e=>!F(e,n)),o=r.filter(e=>F(e,n)),s=a[0]?.when,c=()=>{this.#n=void 0,this.#e.requestUpdate()},l=()=>void this.#i((s?P(s):w(n,M)).date),d=this.#n!==void 0;return u`<div class="bookables">
${i}
<div class="views">
<span
>${r.some(({when:e})=>e&&P(e).elsewhere!==``)?S.agenda.ownTime(M):f}</span
>
<button type="button" class="button quiet" aria-pressed=${d?`false`:`true`} @click=${c}>
${S.agenda.list}
</button>
<button type="button" class="button quiet" aria-pressed=${d?`true`:`false`} @click=${l}>
${S.agenda.week}
</button>
</div>
${this.#n?this.#o(this.#n.days,r,t):u`${this.#a(o,t)}${R(a,t)}`}
</div>`}#a(e,t){return e.length===0?f:u`<details class="past" .open=${this.#t} @toggle=${({currentTarget:e})=>{this.#t=e.open,this.#e.requestUpdate()}}>
<summary>${S.agenda.past(e.length)}</summary>
${this.#t?R(e,t):f}
</details>`}#o(e,t,n){let r=L(t),[i=``,a=``]=[e[0],e.at(-1)],o=e=>w(Date.parse(e),`UTC`).day,s=e.flatMap(e=>r.get(e)?.lines??[]).find(({key:e})=>e===this.#r),c=(e,t,n)=>u`<button
type="button"
class="button quiet"
aria-label=${t}
@click=${()=>void this.#i(i,e)}
>
${n}
</button>`,l=e=>{let{said:t,state:r}=n.brief(e),i=async()=>{this.#r=e.key,this.#e.requestUpdate(),await this.#e.updateComplete,this.#e.renderRoot.querySelector(`[data-key="${e.key}"]`)?.focus()};return u`<button
type="button"
class="cell ${r}"
aria-pressed=${e===s?`true`:`false`}
@click=${()=>void i()}
>
<b>${e.when&&P(e.when).hours.split(`–`)[0]}</b> ${e.when?.label}
<span>${t}</span>
</button>`};return u`<div class="turn">
${c(-1,S.agenda.before,`‹`)}
<h2 aria-live="polite">${o(i).slice(4)} – ${o(a).slice(4)}</h2>
${c(1,S.agenda.after,`›`)}
</div>
<div class="week">
${e.map(e=>u`<div role="group" aria-label=${o(e)}>
<h3>${o(e).split(` `,2).join(` `)}</h3>
${r.get(e)?.lines.map(l)}
</div>`)}
</div>
${s&&R([s],n)}`}},R=(e,{line:t})=>Te(L(e).values(),({date:e})=>e,({name:e,lines:n})=>u`<div class="day" .style=${`contain-intrinsic-height: auto ${String(40+58*n.length)}px`}>
<h2>${e}</h2>
${x(n,58,t)}
</div>`),Le=o` .day{content-visibility:auto;overflow-clip-margin:12px;} .day h2, .turn h2{padding:12px 0 2px;color:var(--ink-2);font-size:14px;line-height:20px;} .hours{margin-right:4px;font-variant-numeric:tabular-nums;} .title small{color:var(--ink-3);font-size:13px;white-space:nowrap;} .views, .turn{display:flex;align-items:center;gap:4px;} .views span{flex:1;color:var(--ink-3);font-size:13px;} .views .button[aria-pressed='true']{background:var(--line-soft);color:var(--ink);} .past > summary{font-size:14px;} .turn{justify-content:space-between;margin:8px 0;} .turn h2{padding:0;} .turn .button{min-width:44px;font-size:20px;} .week{display:grid;grid-template-columns:repeat(7, minmax(0, 1fr));gap:4px;} .week > div{display:flex;flex-direction:column;gap:4px;} .week h3{padding-bottom:4px;border-bottom:1px solid var(--line);color:var(--ink-3);font-size:13px;font-weight:400;} .cell{min-height:44px;padding:4px 6px;border:1px solid var(--line-control);border-radius:var(--radius);background:var(--sheet);font-size:13px;line-height:17px;text-align:left;overflow-wrap:anywhere;} .cell :is(b, span){display:block;} .cell b{font-weight:600;} .cell.gone{border-color:var(--line);background:var(--shade);color:var(--ink-2);} .cell.mine{border-color:var(--thread);background:var(--thread-soft);} .cell[aria-pressed='true']{box-shadow:0 0 0 2px var(--thread);} @media (max-width:699px){.week{grid-template-columns:1fr;} .week > div{flex-flow:row wrap;} .week h3{flex-basis:100%;padding-top:4px;} } `,Re=e=>e.type===`confirmed`;function ze({isWithdrawn:t,isHeld:n,isWanted:r,place:i},a,o,{agreed:s,owner:c,heldUntil:l=``,hasRoom:u=!0,next:d=z(o,()=>void 0)}){if(a!==void 0&&Re(a)&&!t&&`place`in a)return{tone:`safe`,words:`${i===0?`No. ${String(a.place)}. `:``}Confirmed`,...s>0&&{more:`${String(s)} of ${e(o?.voters.length??s,`device`)} agreed`},actions:[`cancel`]};if(a?.type===`taken`)return{tone:`broken`,words:c===void 0?`Taken`:`Taken by ${c}`,actions:[`put-away`]};if(a?.type===`cancelled`&&!t)return{tone:`broken`,words:`No longer confirmed`,actions:[`put-away`]};if(a?.type===`expired`)return{tone:`broken`,words:`No longer held: the time ran out`,actions:[`put-away`]};if(a?.type===`reserved`&&n&&!r&&!t)return{tone:`waiting`,words:`${i===0?`No. ${String(a.place)}. `:``}Held until ${l}${o?.decides===!0?``:`. You can confirm it when ${d} is online`}`,actions:[`confirm`,`let-go`]};let f=Ve(o);return t?{tone:`calm`,words:a===void 0?`Cancelled`:f?`Cancelling…`:`Cancelling. Waiting for ${d}`,actions:[]}:a===void 0&&!u?{tone:`broken`,words:`This space can’t take more bookings`,actions:[`withdraw`]}:{tone:`waiting`,words:f?`Requesting…`:`Requested. Waiting for ${d}`,actions:[`withdraw`]}}var Be=`This space has reached its limit of ${1024 .toLocaleString(`en`)} different things to book. You can still book what has been booked before. For anything new, start another space.`,Ve=e=>e?.decides===!0||e?.state===`member`&&e.isPaused!==!0&&e.voters.length>0&&e.reachable>=e.majority;function z(e,t){if(e===void 0||e.state===`none`)return`the device that started this space`;let n=e.voters.filter(({isReachable:e})=>!e),r=e.majority-e.reachable;if(n.length===0||r<=0)return`the device that confirms bookings`;let i=[...new Set(n.map(({deviceId:e})=>`${c((e&&t(e))??``)}’s`))];return n.length===1?`${B(i)} device`:r===n.length?`${B(i)} devices`:r>1?`${String(r)} of ${B(i)} devices`:i.length===1?`one of ${B(i)} devices`:`${B(i,`or`)} device`}var He=e=>e!==void 0&&e.voters.length>0&&!e.voters.some(({isAlwaysOn:e})=>e);function Ue(t,n,r=()=>!1){let i=e=>c((e&&n(e))??``);if(t===void 0)return{tone:`calm`,sentence:`Connecting…`,detail:``};let{state:a,voters:o,reachable:s,majority:l,protection:u}=t;if(t.isPaused)return{tone:`waiting`,sentence:`The others went on without this device, so it confirms no bookings.`,detail:`What you see here may be out of date. Open a new link from them, or choose “Go on separately” above.`};let d=o.find(({isReachable:e,deviceId:t})=>!e&&t&&r(t));if(d!==void 0&&s<l)return{tone:`waiting`,sentence:`The always-on copy “${i(d.deviceId)}” needs a new link, so new bookings wait.`,detail:`Get one from Share, and start the copy again with it.`};if(a===`none`||a===`waiting`||o.length===0||u===void 0)return{tone:`waiting`,sentence:`New bookings wait for ${a===`none`?z(t,n):`the devices that confirm them`}.`,detail:`They’re confirmed as soon as it’s online.`};let f=o.filter(({isReachable:e})=>!e).map(({deviceId:e})=>i(e));if(s<l)return We(f,l-s);let p=f.length===0?``:` ${B(f)} ${f.length===1?`is`:`are`} offline now.`,m=`${e(o.length,`device`)} confirm bookings together.`;switch(u.type){case`alone`:{let[e]=o;return e?.isSelf===!0?{tone:`calm`,sentence:`This device confirms bookings.`,detail:`While it’s offline, other people’s bookings wait.`}:{tone:`calm`,sentence:`${i(e?.deviceId)}’s device confirms bookings.`,detail:`While it’s offline, new bookings wait.`}}case`unprotected`:return{tone:`calm`,sentence:m,detail:`All of them have to be online.${p}`};case`protected`:return{tone:`safe`,sentence:m,detail:`${u.spare===1?`Any one`:`Any ${String(u.spare)}`} of them can be offline.${p}`}}}function We(e,t){let[n]=e,r=e.length===1,i=B([...new Set(e)].map(e=>`${e}’s`)),a=r?`it’s back`:t===e.length?`they’re back`:t===1?`one of them is back`:`${String(t)} of them are back`;return{tone:`waiting`,sentence:n===void 0?`New bookings wait.`:`${i} ${r?`device is`:`devices are`} offline, so new bookings wait.`,detail:`They’re confirmed when ${a}.`}}var B=(e,t=`and`)=>e.length<2?e[0]??``:`${e.slice(0,-1).join(`, `)} ${t} ${e.at(-1)??``}`;function Ge(e,t){switch(e.reason){case`not-needed`:return`Enough of them are online. Nothing is lost.`;case`behind`:return`${c(t??``)}’s device knows about later bookings. Do this on that device.`;case`knows-nothing`:return`This device doesn’t know about earlier bookings. Do this on a device that does.`;case`under-way`:return`This device is taking over…`}}var V=({bookable:{title:e,kind:t},place:n})=>`${e||S.untitled}${t===`seats`?` (${S.seat(n)})`:``}`,Ke=class{#e;#t;constructor(e){this.#e=e}placesOf({key:e}){return this.#t?.filter(t=>t.key===e).map(({place:e})=>e)}toggle({key:e},t){let n=this.#t??[],r=n.filter(n=>n.key!==e||n.place!==t);this.#n(r.length<n.length?r:[...r,{key:e,place:t}])}end(){this.#n(void 0)}#n(e){this.#t=e,this.#e.requestUpdate()}checkbox(e){return u`<label class="choose"
><input
type="checkbox"
aria-label=${S.together.select(e.title)}
.checked=${this.placesOf(e)?.includes(1)===!0}
@change=${()=>this.toggle(e,1)}
/>${S.together.selectShort}</label
>`}bar(e,t,n){let r=this.#t!==void 0,i=e.reduce((e,{kind:t,places:n})=>e+(t===`tickets`?0:n),0),a=Math.min(20,t);if(Math.min(i,a)<2&&!r)return f;let o=(this.#t??[]).flatMap(({key:t,place:n})=>e.filter(e=>e.key===t).map(e=>({bookable:e,place:n}))),s=o.length>=2&&o.length<=a,{together:c}=S,l=o.length<2?c.tooFew:c.tooMany(a);return u`<div class="together ${r?`choosing`:``}">
<span aria-live="polite"
>${r?s?c.allOrNone(B(o.map(V))):l:f}</span
>
${r?u`<button type="button" class="button primary" ?disabled=${!s} @click=${({currentTarget:e})=>{e.nextElementSibling.focus(),this.end(),n(o)}}>${c.book}</button>`:f}
<button type="button" class="button quiet" @click=${()=>this.#n(r?void 0:[])}>
${r?c.stop:c.begin}
</button>
</div>`}},qe=3e3,H=4,Je=e=>new Date(e).toLocaleTimeString(`en-GB`),U=class{#e;#t=new Map;#n=new Map;#r;constructor({wishes:e,bookables:t,deleted:n},r=[]){this.#r=new Map([...t,...n].map(e=>[e.resource,e])),this.#e=r;for(let t of e.toSorted(de)){this.#t.set(t.name,t);let e=this.#n.get(t.resource);e===void 0?this.#n.set(t.resource,[t]):e.push(t)}}for({resource:e}){return this.#n.get(e)??[]}isMine(e){return this.#i(this.#t.get(e)?.deviceId)}#i(e){return e!==void 0&&this.#e.includes(e)}isPutAway(e){return this.#t.get(e)?.isPutAway===!0}whoOf(e){return this.#t.get(e)?.who}confirmedOf(e,t){return ge(t,e,e=>this.#t.get(e))}waitingSinceMs(e){for(let t of this.#t.values())if(t.wallMs!==void 0&&!t.isWithdrawn&&e?.wish(t.name)===void 0)return t.wallMs}lineOf(e,t,n,r){let i=0,a=[...O(t,e)].flatMap(([r,a])=>{let o=this.#t.get(a);if(o===void 0&&e.kind===`tickets`)return n?.state===`member`&&he(a)!==this.#e[0]&&i++,[];let s=C(t,o??{name:a,parts:[]}),c=this.#i(o?.deviceId);if(c&&(s===void 0||W(a,t,n)))return[];let l=s?.type===`reserved`,u=t?.canRelease(o?.deviceId)===!0;return[{name:a,place:r,who:o?.who,colour:o?.colour??1,isMine:c,isHeld:l,isReleasable:u}]}),o=e.pool?a.flatMap(({name:e})=>this.#t.get(e)??[]):[],s=[...new Set([...this.for(e),...o])],c=s.filter(({deviceId:e})=>this.#i(e));return{bookable:e,hasRoom:t?.hasRoom((e.pool??e).resource)??!0,owners:a,kept:i,asked:c.filter(e=>G(e,t)&&!W(e.name,t,n)).map(({place:e})=>e),wishes:c.flatMap(e=>this.#o(e,t,n,r)),others:[...t?.tracesOf(s)??[],...this.#a(s,e,t,n)]}}#a(e,{kind:t},n,r){let i=Date.now(),o=new Map,s=[];for(let c of e){let{name:e,place:l,who:u,wallMs:d,deviceId:f}=c;if(c.isHeld&&!c.isWanted||c.isWithdrawn||c.isPutAway||n?.wish(e)!==void 0)continue;o.has(l)||o.set(l,c);let p=r?.decides===!0&&Math.abs(i-(d??0))<qe;if(this.#i(f)||p)continue;let m=t===`seats`&&l>0?`Seat ${String(l)}: `:``,h=o.get(l)===c?` first`:``,g=d===void 0?``:`, ${a(d,i)}`;s.push(`${m}${u} asked${h}${g}`)}let c=s.length-H;return c>1?[...s.slice(0,H),`${String(c)} more asked`]:s}#o(e,t,n,r){let{name:i,place:a,resource:o}=e,s=C(t,e),c=s?.type===`confirmed`||s?.type===`reserved`;if((e.isPutAway||e.isWithdrawn)&&!c)return[];let l=this.#r.get(o)??{resource:o},u=this.#t.get(O(t,l).get(a)??``),d=t?.heldUntilMs(i),f=!e.isWanted&&W(i,t,n);return[{name:i,place:a,together:e.parts.flatMap(e=>{let t=e===i?void 0:this.#t.get(e),n=this.#r.get(t?.resource??``);return t&&n?[V({bookable:n,place:t.place})]:[]}),...ze(e.parts.length>0?{...e,isWanted:!0}:e,f?{type:`expired`}:s,n,{next:r,agreed:t?.agreed(i)??0,owner:u===void 0||u.name===i?void 0:u.who,hasRoom:t?.hasRoom((l.pool??l).resource)??!0,heldUntil:d===void 0?``:Je(d)})}]}};function W(e,t,n){return n?.decides!==!0&&t?.wish(e)?.type===`reserved`&&(t.heldUntilMs(e)??1/0)<Date.now()}function G({name:e,isWithdrawn:t,isPutAway:n},r){let i=r?.wish(e)?.type;return!t&&!n&&(i===void 0||i===`reserved`||i===`confirmed`)}function K(e){let t=e.root.get(`limit`);return typeof t==`number`&&Number.isInteger(t)&&t>0?t:0}var q=e=>t=>{let n=K(t);if(n!==e)return t.root.set(`limit`,e),q(n)};function Ye(e,t,{bookables:n,wishes:r},i,{deviceId:a,directory:o}){let s=ve(e,t).filter(t=>be(e,t,i)).map(e=>({...e,who:o.resolve({...e,name:e.who}).name,isMine:o.isSame(e.deviceId,a)})),c=new Map;for(let e of s)c.set(e.resource,[...c.get(e.resource)??[],e]);let l=K(e);if(l===0)return{limit:l,left:1/0,over:[],waiting:c};let u=new Set(n.filter(e=>!F(e)).map(({resource:e})=>e)),d=new Map;for(let{deviceId:e,who:t,resource:n}of[...r.filter(e=>G(e,i)),...s]){let r=o.personOf(e);u.has(n)&&d.set(r,{who:t,count:(d.get(r)?.count??0)+1})}return{limit:l,left:Math.max(0,l-(d.get(o.personOf(a))?.count??0)),over:[...d.values()].filter(({count:e})=>e>l),waiting:c}}function Xe(e,{group:t},n,{bookables:r},i){let a=n||S.calendar.untitled,o=r.flatMap(e=>{let{when:n,key:r}=e;if(n===void 0)return[];let o=[...i.confirmedOf(e,t).values()];return{...n,uid:r,summary:n.label===``?a:`${a}: ${n.label}`,description:o.length===0?``:S.bookedBy(o.map(e=>i.whoOf(e)??S.someone)),isMine:o.some(e=>i.isMine(e))}});if(o.length===0)return[];let s=o.filter(({isMine:e})=>e);return[{label:S.calendar.mine,disabled:s.length===0,run:()=>v(e,a,s)},{label:S.calendar.all,run:()=>v(e,a,o)}]}var J=864e5;21*J;function Ze({voters:e,reachable:t,majority:n},r){return e.filter(({isReachable:e})=>!e).map(({deviceId:e})=>e&&r(e)).sort((e=0,t=0)=>t-e)[n-t-1]}function Qe(e,t){let n=t===void 0?void 0:Date.now()-t*J;return e===void 0||n===void 0?e??n:Math.max(e,n)}function $e(e,t,n,r){if(e===void 0||t===void 0)return f;let i=n===void 0?void 0:Math.max(n,e.decidedMs??0),a=e.recoverable();if(a?.reason===`not-needed`||a?.reason===`under-way`)return f;let{isRestored:o}=e;if(i===void 0&&!o)return f;let s=Date.now();if(!o&&i!==void 0&&s<i+18144e5)return u`<p class="take-over">${S.takeOver.soon(m(i+18144e5,s))}</p>`;let c=t.state===`none`,l=async t=>{let n=t.currentTarget.parentElement?.querySelector(`dialog`);n&&(n.returnValue=`no`,ke(n),await new Promise(e=>n.addEventListener(`close`,e,{once:!0})),n.returnValue===`yes`&&e.recover(),r())},{takeOver:d}=S;return u`<div class="take-over">
<p>
${o?S.restored.takeOver:c?d.first:d.later} ${d.cost}
</p>
${a===void 0?u`<button type="button" class="button" @click=${e=>void l(e)}>
${d.ask}
</button>`:u`<p class="refused">${Ge(a,void 0)}</p>`}
<dialog aria-label=${d.title}>
<h2>${d.title}</h2>
<p>
${o?S.restored.sure:c?d.sure:d.unseen(m(i??s,s))}
</p>
<p>${d.risk}</p>
<form method="dialog" class="choices">
<button class="button" value="no">${d.wait}</button>
<button class="button primary" value="yes">${d.do}</button>
</form>
</dialog>
  </div>`}function et(e,t,n){if(e.length===0)return f;let r=e=>n(e)??S.someone,i=new Map(t.map(e=>[e.resource,e])),a=e.filter(({resource:e})=>i.has(e));return a.length===0?f:u`<section class="conflicts" aria-label=${S.conflicts.title}>
<h2>${S.conflicts.title}</h2>
<p>${S.conflicts.about}</p>
<ul>
${a.map(({wish:e,resource:t,place:n,owner:a})=>{let o=i.get(t),s=o?.kind===`slot`?``:S.conflicts.place(n);return u`<li>
${o?.title??``}${s}:
${S.conflicts.had(r(e),a===void 0?void 0:r(a))}
</li>`})}
</ul>
  </section>`}function tt(e){let{group:t}=e,r=t.view();if(t.isRestored&&r?.state===`none`)return{tone:`calm`,...S.restored,isUrgent:!0};let i=Ue(r,t=>Oe(e,t),t=>n(e,t)),a=i.tone===`waiting`,o=a&&r?.isPaused!==!0&&e.status().pill.type===`offline`;return{...i,...o&&S.offline,isUrgent:a}}var Y=({tone:e,sentence:t,detail:n})=>u`<p class="promise deciding ${e}"><strong>${t}</strong> ${n}</p>`;async function nt(e){let t=K(e.values.document)||``,n=await De(S.limit.question,u`<label
>${S.limit.field}<input name="limit" type="number" min="1" max=${400} value=${t}
/></label>`);n!==void 0&&e.apply(q(Number(n.get(`limit`))))}var rt=(e,t,n,r)=>[{label:S.limit.menu,run:()=>void nt(t)},...Xe(e,t.session,t.title().read(),n,r)];function it(e,t,n,r,i,a){let{session:o}=t,{group:s}=o,c=s.view(),l=n.bookables.reduce((e,t)=>e+r.confirmedOf(t,s).size,0),d=$e(s,c,c===void 0||c.reachable>=c.majority?void 0:Qe(Ze(c,e=>o.met().get(e)?.metMs)??r.waitingSinceMs(s),s.quietDays()),()=>e.requestUpdate());return u`<div class="foot">
<div class="sum">
<span>${S.booked(l)}</span>
<ws-menu label=${S.options} .items=${a}>${k.settings}</ws-menu>
</div>
<details class="how">
<summary>${S.how}</summary>
${i.isUrgent?f:Y(i)}
<p>${S.enforced}</p>
${He(c)?u`<p>${S.alwaysOn} <a href=${`#/settings`}>${S.settings}</a>.</p>`:f}
${l===0?f:u`<p>${S.howToRelease}</p>`}
</details>
${d===f?f:u`<details>
<summary>${S.lost}</summary>
${d}
</details>`}
  </div>`}var at=8;function ot({bookable:{kind:e},owners:t}){if(e===`slot`||t.length===0)return f;let n=u`<ul class="holders" aria-label=${S.holders.label}>
${t.toSorted((e,t)=>e.place-t.place).map(({place:e,who:t=S.someone,isHeld:n})=>u`<li>${S.holders.one(e,t,n)}</li>`)}
  </ul>`;return t.length<=at?n:u`<details class="others">
<summary>${S.holders.all(t.length)}</summary>
${n}
  </details>`}var X=(e,t)=>n=>{let{deviceId:r,name:i,colour:a}=Ae(e.session),o=crypto.getRandomValues(new Uint8Array(7));return Z(e,t,[Se(n,t,{deviceId:r,who:i,colour:a,wallMs:Date.now()},o)])},Z=(e,t,n)=>r=>{for(let e of n)fe(r,e);return X(e,t)};function Q({bookable:e,owners:t,asked:n},{waiters:r,mayAsk:i}){let a=t.length+r.length>=e.places,o=e.kind===`slot`&&(n.length>0||t.some(({isMine:e})=>e));return a&&!o&&i&&!r.some(({isMine:e})=>e)}var st=({kind:e,when:t},{waiters:n})=>e===`slot`&&t===void 0&&n.length===0;function ct(e,t,n){return!Q(t,n)||!st(t.bookable,n)?[]:[{label:S.waiting.join,run:()=>e.apply(X(e,t.bookable))}]}function lt(e,t,n){let{bookable:r}=t;return!Q(t,n)||st(r,n)?f:u`<button
type="button"
class="button quiet"
aria-label="${S.waiting.join}: ${r.title}"
@click=${()=>e.apply(X(e,r))}
  >
${S.waiting.join}
  </button>`}function ut(e,t,{waiters:n}){if(n.length===0)return f;let r=n.filter(({isMine:e})=>e).map(({name:e})=>e);return u`<p class="wish waiters">
<span class="words"
>${S.waiting.list(n.map(({who:e,isMine:t})=>t?S.waiting.you:e))}</span
>
${r.length===0?f:u`<button
type="button"
class="button quiet"
aria-label="${S.waiting.leave}: ${t.title}"
@click=${()=>e.apply(Z(e,t,r))}
>
${S.waiting.leave}
</button>`}
  </p>`}var dt=1e3,ft=class{#e;constructor(e){this.#e=new p(e,t=>{let n=t.subscribe(()=>e.requestUpdate()),r=window.setInterval(()=>{document.hidden||e.requestUpdate()},dt);return()=>{n(),window.clearInterval(r)}})}get view(){return this.#e.target?.view()}follow(e){this.#e.follow(e)}};function pt(e,t,n,r){let[i,a]=S.reader.about,o=new Map(je(t,n).map(e=>[e.bookable,e])),s=e=>o.get(e)??{bookable:e,owners:[],wishes:[]};return u`<div class="sheet">
${e}
<p class="promise deciding"><strong>${i}</strong> ${a}</p>
${r.render(t.bookables,{line:e=>ht(s(e)),brief:e=>mt(e,s(e).owners)})}
  </div>`}function mt({kind:e,places:t},n){let r=Math.max(0,t-n.length);return n.some(({isMine:e})=>e)?{said:S.yours,state:`mine`}:{said:(e===`slot`?r>0?S.agenda.free:n[0]?.who:S.free(r,t))??S.someone,state:r>0?`free`:`gone`}}function ht(e){let{key:t,kind:n,places:r}=e.bookable;return u`<li class="bookable" data-key=${t} tabindex="-1">
<div class="line">
${I(e.bookable)}
${n===`slot`?f:u`<span class="left">${S.free(Math.max(0,r-e.owners.length),r)}</span>`}
</div>
<p class="others">${Me(e)}</p>
  </li>`}function gt({mailbox:e},t){if(e?.status.isOn!==!0||t===void 0)return f;let{voters:n,majority:r}=t;return u`<p class="promise">
${n.length>1?`Requests and answers wait in the mailbox. To confirm them, ${String(r)} of these ${String(n.length)} devices must still be online at the same time.`:`Requests and answers wait in the mailbox, so you don’t have to be online at the same time.`}
  </p>`}var _t=5;function vt(e,t,n){let r=[...t.confirmedOf(e,n).values()].map(e=>t.isMine(e)?S.deleting.you:t.whoOf(e)??S.someone),i=[...new Set(r)].sort((e,t)=>Number(t===S.deleting.you)-Number(e===S.deleting.you));return i.length>4?[...i.slice(0,3),S.deleting.more(i.length-3)]:i}var yt=e=>`${B(e)} ${e.length>1||e[0]===S.deleting.you?`have`:`has`}`;function bt({deleted:e},t,n,r){let i=[];for(let a of e){let e=[...t.confirmedOf(a,n).values()];if(e.every(e=>t.isPutAway(e)))continue;let o=e.filter(e=>t.isMine(e)),s=a.title||S.untitled;if(i.push(u`<li>
<span
>${S.deleting.who(a.by)} <strong>${s}</strong>.
${yt(vt(a,t,n))} booked it.</span
>
<button
type="button"
class="button"
aria-label=${S.deleting.restoreOne(s)}
@click=${()=>r.restore(a.id)}
>
${S.deleting.restore}
</button>
${o.length===0?f:u`<button
type="button"
class="button quiet"
aria-label=${S.deleting.dismissOne(s)}
@click=${()=>r.values.transact(e=>o.forEach(t=>T(e,t)))}
>
${S.deleting.dismiss}
</button>`}
</li>`),i.length===_t)break}return i.length===0?f:u`<section class="deleted" aria-label=${S.deleting.section}>
<ul>
${i}
</ul>
  </section>`}var xt=o` .deciding{margin-top:8px;padding-left:12px;border-left:3px solid var(--line);} .deciding strong{color:var(--ink-2);font-weight:600;} .deciding.safe{border-color:var(--safe);} .deciding.waiting{border-color:var(--waiting);} .full{margin-top:16px;padding:8px 12px;border-left:3px solid var(--waiting);font-size:14px;line-height:20px;} .bookables{margin:20px 0 4px;} .bookables ul{display:flex;flex-direction:column;gap:8px;padding:4px 0;} .bookable{padding:6px 14px;border:1px solid var(--line);border-radius:var(--radius);background:var(--sheet);} .line{display:flex;flex-wrap:wrap;justify-content:end;align-items:center;gap:8px;min-height:36px;} .line ws-menu{margin-right:-8px;color:var(--ink-3);} .title{flex:1 1 96px;min-width:0;overflow-wrap:anywhere;font-size:15px;line-height:20px;} .owner{display:flex;align-items:center;gap:7px;color:var(--ink-2);font-size:14px;} .owner ws-avatar{--avatar:22px;} .left{color:var(--ink-3);font-size:13px;font-variant-numeric:tabular-nums;white-space:nowrap;} .seats{display:flex;flex-wrap:wrap;gap:4px;margin:4px 8px 8px 0;} .seat{display:grid;place-items:center;min-width:36px;height:32px;padding:0 6px;border:1px solid var(--line-control);border-radius:var(--radius);font:500 13px/1 var(--mono);font-variant-numeric:tabular-nums;} .seat.free:hover{border-color:var(--thread);background:var(--thread-soft);} .seat.asked{border-style:dashed;border-color:var(--waiting);color:var(--waiting);} .seat.mine{border-color:var(--thread);background:var(--thread);color:var(--on-thread);} .seat.chosen{border:2px solid var(--thread);background:var(--thread-soft);} .seat.gone{border-color:var(--line);background:var(--shade);color:var(--ink-3);text-decoration:line-through;} .seat:not(.free, .chosen){cursor:default;} .choose, .together{display:flex;align-items:center;gap:8px;min-height:36px;color:var(--ink-2);font-size:14px;line-height:20px;} .choose input{width:20px;height:20px;accent-color:var(--thread);} .together{flex-wrap:wrap;justify-content:end;margin-bottom:8px;} .together.choosing{position:sticky;bottom:8px;padding:8px 14px;border:1px solid var(--thread);border-radius:var(--radius);background:var(--sheet);} .together.choosing span{flex:1 1 200px;} .together span, .with{min-width:0;overflow-wrap:anywhere;} .with{flex:1;text-align:right;} .wish{display:flex;align-items:center;gap:8px;min-height:32px;padding:2px 0;border-top:1px solid var(--line-soft);color:var(--ink-2);font-size:14px;line-height:20px;} .bookable .trace{margin:2px 0 6px;} .others{padding:2px 0 6px;color:var(--ink-2);font-size:14px;line-height:20px;} .wish .words{flex:1;min-width:0;} .wish .button{min-height:28px;padding:0 10px;} .wish .quiet:last-child{margin-right:-10px;} .dot{flex:none;width:8px;height:8px;border-radius:50%;background:currentColor;} .wish.safe .dot, .wish.safe .words{color:var(--safe);} .wish.waiting .dot, .wish.waiting .words{color:var(--waiting);} .wish.broken .dot, .wish.broken .words{color:var(--broken);} .rename{flex:1;min-width:0;min-height:36px;padding:4px 10px;border:1px solid var(--line-control);border-radius:var(--radius);background:var(--sheet);} .new{display:flex;align-items:center;gap:8px;} .new .add{flex:1;width:auto;min-width:0;min-height:40px;padding:4px 14px;font-size:15px;} .new select, .new .places{min-height:32px;padding:0 8px;border:1px solid var(--line);border-radius:var(--radius);background:var(--sheet);color:var(--ink-2);font:inherit;font-size:14px;} .new .places{width:72px;} .conflicts{margin-top:24px;padding:12px 16px;border-left:3px solid var(--broken);background:var(--broken-soft);font-size:14px;line-height:20px;} .conflicts h2{font-size:15px;line-height:20px;} .conflicts ul{margin-top:6px;padding-left:16px;list-style:disc;} .deleted{margin-top:16px;padding-left:12px;border-left:3px solid var(--waiting);font-size:14px;line-height:20px;} .deleted li{display:flex;flex-wrap:wrap;align-items:center;gap:8px;padding:4px 0;} .deleted span{flex:1 1 200px;overflow-wrap:anywhere;} .foot{display:flex;flex-direction:column;gap:8px;margin-top:20px;padding-top:12px;border-top:1px solid var(--line);color:var(--ink-3);font-size:14px;line-height:20px;} .sum{display:flex;align-items:center;justify-content:space-between;} .how p + p{margin-top:8px;} .how a{color:var(--thread);} .bookable .holders{flex-flow:row wrap;gap:0 16px;padding:0 0 6px;color:var(--ink-2);font-size:14px;line-height:20px;overflow-wrap:anywhere;} summary{width:max-content;min-height:28px;color:var(--ink-2);cursor:pointer;} .take-over{display:flex;flex-direction:column;align-items:flex-start;gap:8px;margin-top:12px;} @media (pointer:coarse), (max-width:699px){.seat{min-width:44px;height:44px;} .choose, .wish .button, .new select, .new .places, summary{min-height:44px;} summary{line-height:44px;} } @media (max-width:699px){.new{flex-wrap:wrap;} .new .add{flex-basis:100%;} .new select{flex:1;} } `,St={confirm:ye,withdraw:D,"let-go":D,cancel:D,"put-away":T},$=class extends ee{constructor(...e){super(...e),this.items=se,this.kind=`slot`,this.#e={bookables:[],deleted:[],wishes:[]},this.#t=!0,this.#i=new U(this.#e),this.#a=new ft(this),this.#o=new Ke(this),this.#s=new Ie(this),this.#c=()=>rt(this,this.editing,this.#e,this.#i)}static{this.styles=[t,r,te,Ne,xt,Le]}#e;#t;#n;#r;#i;#a;#o;#s;#c;get group(){return this.session.group}changed(){this.#t=!0}reveal(e){let t=this.#e.bookables.find(t=>t.key===e);if(t===void 0)return;this.#s.include(t),this.performUpdate();let n=this.renderRoot.querySelector(`[data-key="${e}"]`);n?.scrollIntoView({block:`nearest`}),n?.focus()}willUpdate(e){super.willUpdate(e),e.has(`documentId`)&&this.#o.end();let{group:t}=this,{directory:n}=this.viewer;this.#a.follow(t),(this.#t||t.ours!==this.#r||n!==this.#n)&&(this.#t=!1,this.#r=t.ours,this.#n=n,this.#e=oe(this.session,this.documentId,n),this.#i=new U(this.#e,this.#r))}#l(e){this.editing.values.transact(e)}#u(e,t,n=!1,r){this.editing.apply(this.#d([{bookable:e,place:t}],n,r))}#d(e,t=!1,n){return r=>{let{deviceId:i,name:a,colour:o}=Ae(this.session),s=e.length>1,c=e.map(({bookable:e,place:c})=>{let l=n??crypto.getRandomValues(new Uint8Array(8)),u=me(r,{deviceId:i,who:a,colour:o,random:l,wallMs:Date.now(),bookable:e,place:c,isHeld:t||s});return A(r,e.id,u,this.editing.title(e.id).read()),A(r,void 0,u,this.editing.title().read()),u});return s&&Ce(r,c),this.#f(c[0]??``)}}#f(e){return t=>{let{bookables:n,deleted:r,wishes:i}=ue(t,this.documentId),a=i.find(t=>t.name===e);if(a===void 0||a.isWithdrawn)return;let o=i.filter(e=>e===a||a.parts.includes(e.name));for(let e of o)D(t,e.name);let s=o.flatMap(({resource:e,place:t})=>[...n,...r].filter(t=>t.resource===e).map(e=>({bookable:e,place:t})));return this.#d(s,a.isHeld&&!a.isWanted)}}#p(e){this.group.take(e.resource,t=>this.#u(e,0,!1,t))}#m({title:e},t){s(this,`person-asked`,{type:`release`,title:e,bookings:t,withdraw:(e,t)=>this.#l(n=>D(n,e,t))})}#h(e,t){let{bookable:n,owners:r,hasRoom:i}=e,{kind:a,places:o}=n,s=r.filter(({isReleasable:e})=>e),c=[{label:a===`slot`?S.hold:S.holdOne,disabled:!i||r.length>=o,run:()=>this.#u(n,+(a===`slot`),!0)},...ct(this.editing,e,t),{label:S.rename,run:()=>void this.rename(n.id)},...a===`slot`||o>=400?[]:[{label:S.onePlaceMore,run:()=>this.#l(e=>pe(e,n,1))}],...s.length===0?[]:[{label:S.release,run:()=>this.#m(n,s)}],{label:S.delete,removes:!0,run:()=>void this.editing.delete(n.id)}];return u`<ws-menu label=${S.more(n.title)} .items=${c}>${k.more}</ws-menu>`}#g({bookable:e,owners:[t],asked:n,hasRoom:r},i){let a=this.#o.placesOf(e),o=t===void 0&&n.length===0&&r;if(a!==void 0&&(o||a.length>0))return this.#o.checkbox(e);if(t!==void 0){let{who:e=S.someone,colour:n,isMine:r,isHeld:i}=t;return u`<span class="owner"
><ws-avatar name=${e} colour=${n}></ws-avatar
>${r?i?S.heldForYou:S.yours:i?S.holds(e):e}</span
>`}return n.length>0||i||F(e)?f:u`<button
type="button"
class="button primary"
aria-label=${S.bookOne(e.title)}
?disabled=${!r}
@click=${()=>this.#u(e,1)}
>
${S.book}
</button>`}#_({bookable:e,owners:t,asked:n,hasRoom:r}){let i=new Map(t.map(e=>[e.place,e])),a=new Set(n),o=this.#o.placesOf(e);return u`<div class="seats" role="group" aria-label=${S.seats(e.title)}>
${Array.from({length:e.places},(t,n)=>{let s=n+1,c=i.get(s),l=c===void 0?a.has(s)?`asked`:`free`:c.isMine?`mine`:`gone`,d=o?.includes(s)===!0?`chosen`:l,p=d===`chosen`||d===`free`&&r,m=d===`gone`?S.seatIs.gone(c?.who??S.someone):S.seatIs[d];return u`<button
type="button"
class="seat ${d}"
aria-label="${S.seat(s)}, ${m}"
title=${d===`gone`?c?.who??f:f}
aria-disabled=${p?`false`:`true`}
@click=${()=>{p&&o===void 0?this.#u(e,s):p&&this.#o.toggle(e,s)}}
>
${s}
</button>`})}
</div>`}#v({bookable:e,owners:t,kept:n,hasRoom:r}){let i=Math.max(0,e.places-t.length-n);return u`<span class="left">${S.left(i,e.places,n)}</span>
<button
type="button"
class="button primary"
aria-label=${S.takeOne(e.title)}
?disabled=${i===0||!r}
@click=${()=>this.#p(e)}
>
${S.take}
</button>`}#y(e,{name:t,place:n,tone:r,words:i,more:a,actions:o,together:s}){let{title:c,kind:l}=e,d=l===`seats`&&n>0;return u`<p class="wish ${r}">
<span class="dot" aria-hidden="true"></span
><span class="words" title=${a??f}>${d?`${S.seat(n)}: `:``}${i}</span>
${s.length===0?f:u`<span class="with">${S.together[r===`broken`?`neither`:`with`](B(s))}</span>`}
${o.map(r=>{let i=St[r],a=s.length>0&&i===D?S.together.cancel:S.acts[r];return u`<button
type="button"
class="button ${r===`confirm`?`primary`:`quiet`}"
aria-label="${a}: ${c}${d?`, ${S.seat(n)}`:``}"
@click=${()=>{i===D?t.startsWith(this.session.deviceId)?this.editing.apply(this.#f(t)):this.#m(e,[{name:t}]):this.#l(e=>i(e,t))}}
>
${a}
</button>`})}
</p>`}#b(e,t,n,r){let{bookable:i,owners:a,wishes:o}=e,{kind:s,places:c}=i,l=t.waiters.length>0&&a.length+t.waiters.length>=c,d={...e,hasRoom:e.hasRoom&&t.mayAsk&&!l};return u`<li class="bookable" data-key=${i.key} tabindex="-1">
<div class="line">
${n?this.renameField(i.id,S.bookable):I(i)}
${e.hasRoom?f:u`<span class="left">${S.full}</span>`}
${lt(this.editing,e,t)}
${s===`slot`?this.#g(d,l):f}
${s===`tickets`?this.#v(d):f}
${s===`seats`?u`<span class="left">${S.free(Math.max(0,c-a.length),c)}</span>`:f}
${this.#h(d,t)}
</div>
${s===`seats`?this.#_(d):f} ${ot(e)}
${r.map(e=>u`<p class="trace">${e}</p>`)}
${e.others.map(e=>u`<p class="others">${e}</p>`)}
<div aria-live="polite">
${o.map(e=>this.#y(i,e))}${ut(this.editing,i,t)}
</div>
</li>`}#x(e){let t=e===void 0?this.#e.wishes:this.#i.for(e),{document:n}=this.editing.values;return Pe(n,e??{title:this.name},ae(t,this.group),S.verb,this.viewer)}render(){let e=u`${this.titleField(S.sheetName,S.placeholder)}
${this.#x().map(e=>u`<p class="trace">${e}</p>`)}`;if(this.isReader)return pt(e,this.#e,this.group,this.#s);let{editing:t,group:n,documentId:r}=this,{document:i}=t.values,{bookables:a}=this.#e,{view:o}=this.#a,s=tt(this.session),c=_e(i,r,o?.conflicts??[],e=>n.owners(e)),l=z(o,e=>Oe(this.session,e)),{limit:d,left:p,over:m,waiting:h}=Ye(i,r,this.#e,n,this.viewer),_=e=>this.#i.lineOf(e,n,o,l);return u`<div class="sheet">
${e}
<div role="status">${s.isUrgent?Y(s):f}</div>
${gt(this.session,o)}
${d===0?f:u`<p class="promise">${S.limit.line(d,p)}</p>`}
${m.map(({who:e,count:t})=>u`<p class="trace">${S.limit.over(e,t)}</p>`)}
${this.namePrompt(S.bookAs,a.length>0)}
${n.hasRoom(``)?f:u`<p class="full">${Be}</p>`}
${this.#s.render(a,{brief:e=>mt(e,_(e).owners),line:e=>{let[t,n]=[_(e),this.#x(e)],r={waiters:h.get(e.resource)??[],mayAsk:p>0&&!F(e)},i=this.isRenaming(e.key);return g([JSON.stringify([t,r,n,this.#o.placesOf(e)]),i],()=>this.#b(t,r,i,n))}})}
${this.#o.bar(a,p,e=>t.apply(this.#d(e)))}
${Fe(this,t,this.kind,e=>this.kind=e)}
${bt(this.#e,this.#i,n,t)}
${et(c,c.length===0?[]:we(i,r),e=>this.#i.whoOf(e))}
${it(this,t,this.#e,this.#i,s,this.#c)} ${this.deletedItems()}
</div>`}};h([d()],$.prototype,`kind`,void 0),$=h([l(`ws-bookings`)],$);var Ct=({session:e,documentId:t,title:n})=>u`<ws-bookings
.session=${e}
.documentId=${t}
.name=${n}
.isReader=${e.isReader}
  ></ws-bookings>`;export{Ct as screen};