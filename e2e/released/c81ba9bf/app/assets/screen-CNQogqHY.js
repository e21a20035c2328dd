const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./shell-BdsZ6Iyj.css"])))=>i.map(i=>d[i]);
import{Jn as e,Xn as t,fr as n,hn as r,ir as i,lr as a,nr as o,or as s,zn as c}from"./shell-B0KDLczM.js";import{t as l}from"./guard-CY1wRJrY.js";import{t as u}from"./all-icons-CIKNqJvd.js";import{t as d}from"./ask-Dfe-h6_p.js";import{i as f,n as p,r as m,t as ee}from"./takes-lists-DtqoHpZL.js";import{t as h}from"./field-Be6jGKew.js";import{h as g}from"./edits-BwV4D0WV.js";import{i as te,r as _}from"./editing-D711ixmH.js";import{A as v,E as y,M as b}from"./agreement-BP9KvKOr.js";import{i as x,n as S,r as C,t as w}from"./dates-Ds14n3vG.js";import{t as ne}from"./repeat-BzFDXDE6.js";import{a as T,c as re,i as E,l as ie,n as ae,o as D,r as O,s as k,t as A,u as j}from"./items-DBGUnIvX.js";import{k as M}from"./first-BZXdbCuX.js";import{a as N,c as P,d as F,i as I,l as L,o as R,s as z,t as B,u as V}from"./poll-DMMj26nu.js";import"./ws-menu-BtNLlNc0.js";var H={yes:u.check,maybe:a`(${u.check})`,no:u.close},U=b();function W({when:e,title:t}){if(e===void 0)return t||O.untitled;let{day:n,hours:r}=v(e,U);return[e.label,n,r].filter(Boolean).join(`, `)}function G({when:e,title:t}){if(e===void 0)return a`${t||O.untitled}`;let{day:n,hours:r,elsewhere:i}=v(e,U);return a`${n} <small>${[r,e.label].filter(Boolean).join(` · `)}</small>
<small>${i}</small>`}function K({answers:e,people:t,own:n,reply:r,renamed:i,menu:o,traces:c}){let l=r===void 0?t:t.filter(e=>e!==n),u=E(e,t),d=e=>re.map(t=>{let i=n?.replies.get(e.key)===t;return a`<button
type="button"
class="reply ${t}"
title=${O.dates.replies[t]}
aria-label="${O.dates.replies[t]}: ${W(e)}"
aria-pressed=${i?`true`:`false`}
@click=${()=>r?.(e,i?void 0:t)}
>
${H[t]}
</button>`}),f=e=>a`<td>
${e&&a`<span class="reply ${e}" role="img" aria-label=${O.dates.replies[e]}>${H[e]}</span>`}
</td>`;return a`<div class="grid" role="region" aria-label=${O.dates.grid} tabindex="0">
<table>
<thead>
<tr>
<th scope="col">${O.dates.date}</th>
${r&&a`<th scope="col">${O.dates.you}</th>`}
${l.map(({name:e})=>a`<th scope="col">${e}</th>`)}
<td></td>
</tr>
</thead>
<tbody>
${ne(e,({key:e})=>e,e=>{let[n,p]=[T(t,e,`yes`),T(t,e,`maybe`)];return a`<tr data-key=${e.key} class=${u.includes(e)?`best`:``}>
<th scope="row">
${i(e)??G(e)}
${n+p===0?s:a`<small class="sum">${O.dates.sum(n,p,u.includes(e))}</small>`}
${c(e).map(e=>a`<p class="trace">${e}</p>`)}
</th>
${r&&a`<td><div class="replies">${d(e)}</div></td>`}
${l.map(t=>f(t.replies.get(e.key)))}
<td>${o(e)}</td>
</tr>`})}
</tbody>
</table>
  </div>`}var q=n` .grid{position:relative;margin:20px 0 8px;overflow-x:auto;border:1px solid var(--line);border-radius:var(--radius);background:var(--sheet);} table{width:100%;border-spacing:0;font-size:15px;line-height:20px;} th, td{padding:6px;font-weight:400;} thead th{max-width:96px;overflow:hidden;color:var(--ink-2);font-size:13px;text-overflow:ellipsis;white-space:nowrap;} tbody :is(th, td){border-top:1px solid var(--line-soft);} tr > th:first-child{position:sticky;left:0;width:100%;min-width:136px;padding-left:12px;background:var(--sheet);text-align:left;overflow-wrap:anywhere;} th small{display:block;color:var(--ink-3);font-size:13px;line-height:18px;} .best .sum{color:var(--safe);font-weight:600;} td ws-menu{color:var(--ink-3);} .replies{display:flex;gap:2px;} .reply{display:flex;align-items:center;justify-content:center;width:40px;height:36px;margin:auto;color:var(--ink-3);} button.reply{border:1px solid var(--line);border-radius:var(--radius);} button.reply:hover{border-color:var(--line-control);} button.reply[aria-pressed='true']{border:2px solid;} .reply.yes:not([aria-pressed='false']){color:var(--safe);} .reply.maybe:not([aria-pressed='false']){color:var(--waiting);} .reply.no[aria-pressed='true']{color:var(--ink);} .closed{margin-top:16px;padding:12px 14px;border-radius:var(--radius);background:var(--shade);font-size:14px;line-height:20px;} .closed div, .new{display:flex;align-items:center;gap:8px;} .closed div{flex-wrap:wrap;margin-top:8px;} .closed div strong{flex:1 1 200px;} .missing{margin-top:8px;color:var(--ink-3);font-size:14px;overflow-wrap:anywhere;} @media (pointer:coarse), (max-width:699px){button.reply{width:44px;height:44px;} } `;function J(e,t,{when:n,key:r}){if(n===void 0)return[];let i=t.title().read()||O.untitled,a=n.label===``?i:`${i}: ${n.label}`,o={label:O.dates.calendar,run:()=>S(e,i,[{...n,uid:r,summary:a}])};return t.session.isReader?[o]:[o,{label:O.dates.toSlot,run:()=>{M(async()=>{let{makeSlot:e}=await peerloomImport(`./to-slot-hphC_7D4.js`);return{makeSlot:e}},__vite__mapDeps([0]),import.meta.url).then(({makeSlot:e})=>e(t,n)).catch(t=>x(e,t))}}]}var oe=3;function se(e,t,{by:n,late:r},i){return a`<section class="closed" aria-label=${O.closing.result}>
<p>${O.closing.closedBy(n)} ${r.length===0?s:O.closing.late(r)}</p>
${i.slice(0,oe).map(n=>a`<div>
<strong>${W(n)}</strong>
${J(e,t,n).map(({label:e,run:t})=>a`<button type="button" class="button" @click=${t}>${e}</button>`)}
</div>`)}
  </section>`}function ce(e,t,n){let r=e.group.view()?.voters.flatMap(({isAlwaysOn:e,deviceId:t})=>e&&t?[t]:[]),i=[...t.map(({deviceId:e})=>e),...r??[]],o=new Set(e.status().devices.map(({deviceId:e})=>e)).add(e.deviceId);for(let t of e.lockState()?.removed??[])o.delete(t);let c=n.everyone().filter(({deviceId:e})=>n.devicesOf(e).some(e=>o.has(e))).filter(({deviceId:e})=>!i.some(t=>n.isSame(t,e)));return t.length===0||c.length===0||e.isReader?s:a`<p class="missing">${O.missing(c.map(({name:e})=>e))}</p>`}var le=n` .answers{margin:20px -4px 4px;} .answers ul{display:flex;flex-direction:column;gap:8px;padding:4px;} .answers li{display:flex;flex-wrap:wrap;align-items:center;gap:0 4px;} li .trace{flex-basis:100%;margin-top:4px;} li ws-menu{color:var(--ink-3);} .ballot, .counter{position:relative;display:flex;flex:1;align-items:center;gap:12px;min-width:0;min-height:48px;padding:8px 14px 8px 12px;border:1px solid var(--line);border-radius:var(--radius);background:var(--sheet);overflow:hidden;text-align:left;font-size:15px;line-height:20px;isolation:isolate;} .ballot[aria-disabled]{cursor:default;} .ballot:not([aria-disabled]):hover{border-color:var(--line-control);} .ballot[aria-pressed='true']{border-color:var(--thread);box-shadow:inset 0 0 0 1px var(--thread);} .bar{position:absolute;inset:auto 0 0;z-index:-1;width:100%;height:4px;} .bar rect{fill:var(--line-control);transition:width var(--quick) ease-out;} [aria-pressed='true'] .bar rect{fill:var(--thread);} .mark{display:grid;flex:none;place-items:center;width:18px;height:18px;border:1.5px solid var(--line-control);border-radius:50%;} .several .mark{border-radius:4px;} [aria-pressed='true'] .mark{border-color:var(--thread);background:var(--thread);color:var(--on-thread);} .mark .icon{width:12px;height:12px;stroke-width:3;} .title{flex:1;min-width:0;overflow-wrap:anywhere;} .faces{display:flex;align-items:center;gap:2px;color:var(--ink-2);font-size:12px;} .faces ws-avatar{--avatar:22px;} .count{min-width:2ch;font:500 15px/20px var(--mono);font-variant-numeric:tabular-nums;text-align:right;} .counter{padding:4px 6px 4px 14px;} .counter .count{min-width:4ch;text-align:center;} .step{display:grid;place-items:center;width:36px;height:36px;border:1px solid var(--line);border-radius:var(--radius);color:var(--ink-2);} .step:hover{border-color:var(--line-control);color:var(--ink);} .rename{flex:1;min-width:0;min-height:48px;padding:8px 14px;border:1px solid var(--line-control);border-radius:var(--radius);background:var(--sheet);} .add{min-height:40px;padding:4px 14px;font-size:15px;} .undecided{margin-top:16px;padding:10px 14px;border-left:3px solid var(--waiting);background:var(--shade);font-size:14px;line-height:20px;} .foot{display:flex;align-items:center;justify-content:space-between;margin-top:16px;padding-top:8px;border-top:1px solid var(--line);color:var(--ink-3);font-size:14px;} @media (pointer:coarse), (max-width:699px){.step{width:44px;height:44px;} } `,Y=6,X=50,Z=({by:e,several:t,answers:n})=>e===`votes`&&t&&n.some(({when:e})=>e!==void 0),Q=class extends p{constructor(...e){super(...e),this.items=A,this.hasVoted=!1,this.#e=!1,this.#t=ee(`poll`,async(e,{addItems:t,lineOf:n})=>{let r=e.map(n);C(r)&&await this.#n(r)!==`text`||await this.editing.addAll(()=>t(this.editing.values,`poll`,e))})}static{this.styles=[e,t,m,le,q]}#e;changed(){}reveal(e){let t=this.renderRoot.querySelector(`[data-key="${e}"] button`);t?.scrollIntoView({block:`nearest`}),t?.focus()}#t;async#n(e){let t=await w(this,{lines:e,warning:e=>e>X?O.dates.tooMany(X):void 0});if(typeof t!=`object`)return t;let{editing:n}=this,{answers:r,several:i,voted:a}=z(n.values.document),o=new Set(r.map(({title:e})=>e));!i&&a>0?this.#o(`several`)():i||n.values.transact(e=>V(e,!0)),await n.addAll(()=>{for(let e of t.dates.filter(e=>!o.has(y(e))))n.values.transact(t=>void B(t,y(e),e))})}#r({id:e,title:t},n){if(this.#i)return;let r=g(this.session);this.editing.apply(i=>(_(i,e,r.deviceId,t),_(i,void 0,r.deviceId,this.editing.title().read()),n(r)(i))),this.hasVoted=!0}get#i(){return this.isReader||this.#e}async#a(e,{by:t,answers:n}){let r={...O.changeRules,text:O.rules[e].effect},i=t===`tally`&&n.some(e=>e.count!==0)?r:this.editing.question(void 0,r);await d(i)&&this.editing.record(this.#o(e)())}#o(e){let{editing:t}=this;return()=>{if(t.did(n=>I(n,e,g(t.session))))return t.tell(void 0,`${O.rules[e].did} ${O.rules[e].effect}`),this.#o(L[e])}}#s(e){return a`<ws-menu ?hidden=${this.isReader} label=${O.more(e.title)} .items=${()=>[...J(this,this.editing,e),{label:O.rename,run:()=>void this.rename(e.id)},{label:O.delete,removes:!0,run:()=>void this.editing.delete(e.id)}]}
>${u.more}</ws-menu
>`}#c({deviceId:e}){return this.viewer.directory.isSame(e,this.session.deviceId)}#l(e){return a`<span class="faces" aria-hidden="true"
>${e.slice(0,Y).map(({name:e,colour:t})=>a`<ws-avatar name=${e} colour=${t}></ws-avatar>`)}${e.length>Y?a`<span>+${e.length-Y}</span>`:s}</span
>`}#u(e,t){let{voters:n}=e,r=n.some(e=>this.#c(e)),i=t.voted===0?0:n.length/t.voted,o=n.map(({name:e})=>e).join(`, `);return a`<button
type="button"
class="ballot ${t.several?`several`:``}"
aria-pressed=${r?`true`:`false`}
aria-disabled=${this.#i?`true`:s}
aria-label=${O.answerWith(e.title,n.length,o)}
@click=${()=>this.#r(e,t=>F(t,e.key,this.viewer.directory))}
>
<svg class="bar" aria-hidden="true" focusable="false" preserveAspectRatio="none" viewBox="0 0 1 1">
<rect width=${i} height="1" />
</svg>
<span class="mark" ?hidden=${this.isReader}>${r?u.check:s}</span>
<span class="title">${e.title||O.untitled}</span>
${this.#l(n)}
<span class="count">${n.length}</span>
</button>`}#d(e,t,n){let{by:r,several:i,voted:o}=t,s=this.isRenaming(e.key),c=this.#f(e,n,e.key),u=JSON.stringify([e,r,i,o,s,c,this.#i]);return l([u,this.viewer.directory],()=>a`<li data-key=${e.key}>
${s?this.renameField(e.id,O.answer):r===`votes`?this.#u(e,t):this.#p(e)}
${this.#s(e)} ${c.map(e=>a`<p class="trace">${e}</p>`)}
</li>`)}#f(e,t,n){return te(this.editing.values.document,e,ae(t,n),O.verb,this.viewer)}#p(e){let t=t=>()=>this.editing.apply(N(e.key,t));return a`<div class="counter">
<span class="title">${e.title||O.untitled}</span>
<button
type="button"
class="step"
?hidden=${this.#i}
aria-label=${O.less(e.title)}
@click=${t(-1)}
>
${u.minus}
</button>
<output class="count" aria-label=${e.title}>${e.count}</output>
<button
type="button"
class="step"
?hidden=${this.#i}
aria-label=${O.oneMore(e.title)}
@click=${t(1)}
>
${u.plus}
</button>
</div>`}render(){let{document:e}=this.editing.values,{directory:t}=this.viewer,[n,i]=[z(e,t),R(e,t)],o=new Set(n.answers.map(({key:e})=>e)),c=k(e,t),l=c.filter(({replies:e})=>[...e.keys()].some(e=>o.has(e))),u=D(e,c,t);this.#e=u!==void 0;let d=Z(n),p=n.by===`tally`?O.byTally:n.several?O.byVotesSeveral:O.byVotes;return a`<div class="sheet">
${this.titleField(O.pollName,O.placeholder)}
<p class="promise" ?hidden=${this.#i}>${d?O.dates.promise:p}</p>
${this.#f({title:this.name},i).map(e=>a`<p class="trace">${e}</p>`)}
${u&&se(this,this.editing,u,d?E(n.answers,l):[])}
${d?this.#m(n,l,i):a`<div class="answers">
${f(n.answers,56,e=>this.#d(e,n,i))}
</div>`}
${this.#i?s:this.#h(n)}
${n.by===`votes`?ce(this.session,l,t):s}
${this.namePrompt(O.voteAs,this.hasVoted)}
${this.#g(n).map(e=>a`<p class="undecided">${e}</p>`)}
${P(e,t).slice(-3).map(({change:e,name:t})=>a`<p class="trace">${r(t)} ${O.rules[e].did}</p>`)}
${this.#_(n,l.length)} ${this.deletedItems()}
</div>`}#m({answers:e},t,n){return K({answers:e,people:t,own:t.find(e=>this.#c(e)),reply:this.#i?void 0:(e,t)=>this.#r(e,n=>ie(n,e.key,t,this.viewer.directory)),renamed:({id:e,key:t})=>this.isRenaming(t)?this.renameField(e,O.answer):void 0,menu:e=>this.#s(e),traces:e=>this.#f(e,n,e.key)})}#h({by:e,answers:t}){return a`<div class="new">
${h(`${this.documentId}/new`,{label:O.addAnswer,className:`add`,placeholder:t.length===0?O.addFirst:O.addAnswer,pasted:this.#t},e=>this.editing.add(t=>B(t,e)))}
<button type="button" class="button" ?hidden=${e===`tally`} @click=${()=>void this.#n()}>
${O.dates.add}
</button>
</div>`}#g({by:e,answers:t,voted:n,undecided:r}){return e===`tally`?n+r.length===0?[]:[O.keptVotes(n+r.length)]:[...r.map(({voter:e,chosen:n})=>O.undecided(this.#c(e)?void 0:e.name,t.filter(({key:e})=>n.includes(e)).map(({title:e})=>e||O.untitled))),...t.some(e=>e.count!==0)?[O.keptCounts]:[]]}#_(e,t){let{by:n,several:r,voted:i}=e,o=r?O.people(i):O.votes(i);return a`<div class="foot">
<span role="status"
>${Z(e)?O.dates.answered(t):n===`votes`?o:``}</span
>
<ws-menu ?hidden=${this.isReader} label=${O.options} .items=${this.#v(e)}
>${u.settings}</ws-menu
>
</div>`}#v(e){let t=t=>({label:O.rules[t].label,run:()=>void this.#a(t,e)});return[{...t(e.several?`single`:`several`),disabled:e.by===`tally`},t(L[e.by]),{label:this.#e?O.closing.reopen:O.closing.close,run:()=>this.editing.apply(j(g(this.session),!this.#e,this.viewer.directory))}]}};c([o()],Q.prototype,`hasVoted`,void 0),Q=c([i(`ws-poll`)],Q);var $=({session:e,documentId:t,title:n})=>a`<ws-poll
.session=${e}
.documentId=${t}
.name=${n}
.isReader=${e.isReader}
  ></ws-poll>`;export{$ as screen};