import{Jn as e,Qn as t,Xn as n,ar as r,en as i,fn as a,fr as o,gn as s,hn as c,ir as l,lr as u,nr as d,on as ee,or as f,qn as te,qt as ne,rr as p,tn as re,tr as m,vn as h,zn as g}from"./shell-B0KDLczM.js";import{t as _}from"./guard-CY1wRJrY.js";import{t as ie}from"./repeat-BzFDXDE6.js";import{t as v}from"./all-icons-CIKNqJvd.js";import{i as y,n as b,r as x,t as S}from"./takes-lists-DtqoHpZL.js";import{n as C,r as ae,t as w}from"./field-Be6jGKew.js";import{a as oe,c as T,d as se,f as E,g as ce,h as le,l as D,n as ue,o as O,p as k,r as A,t as j,u as M}from"./board-H2nnH-fy.js";import{t as N}from"./words-CMX_TH0U.js";import{Ct as P,mt as F,pt as I}from"./editor-BkNaZlC9.js";import{M as L,N as R}from"./agreement-BP9KvKOr.js";import{n as z,r as B,t as V}from"./items-C82Owsp5.js";import"./ws-menu-BtNLlNc0.js";import{t as H}from"./live-Ce2057r8.js";import{t as U}from"./dialog.styles-D9NHyQ3N.js";import{h as W,i as de,l as fe}from"./edits-BwV4D0WV.js";import{x as pe}from"./first-BZXdbCuX.js";import{t as me}from"./name-field-DxynKY2K.js";import{t as he}from"./notes-BqUNBOuV.js";import{n as ge}from"./ask-Dfe-h6_p.js";import{n as _e}from"./mentions-DnbROGpj.js";import{t as ve}from"./moves-CiRFCxfp.js";import{r as ye}from"./back-Bkoi00sH.js";var be=200,xe=160,Se=class{#e;#t=matchMedia(`(prefers-reduced-motion: reduce)`);#n=new Map;constructor(e){this.#e=e,e.addController(this)}hostUpdate(){this.#n=this.#e.renderRoot===void 0?new Map:this.#i()}played(){let e=this.#n;if(e.size!==0)for(let t of this.#r()){let n=e.get(t.dataset.key??``);if(n===void 0)continue;let r=t.getBoundingClientRect(),[i,a]=[n.left-r.left,n.top-r.top];Math.abs(i)+Math.abs(a)<2||t.animate([{transform:`translate(${String(i)}px, ${String(a)}px)`},{transform:`none`}],{duration:xe,easing:`ease-out`})}}#r(){if(this.#t.matches)return[];let e=this.#e.renderRoot.querySelectorAll(`.card`);return e.length>be?[]:[...e]}#i(){return new Map(this.#r().map(e=>[e.dataset.key??``,e.getBoundingClientRect()]))}},G=N.carrying,K=({cards:e},t)=>G.place(t+1,e.length),Ce=class{#e;#t;constructor(e){this.said=``,this.#e=e}get key(){return this.#t&&h(this.#t.card)}letGo(){this.#t!==void 0&&(this.#t=void 0,this.#e.changed())}#n(e){this.said=e,this.#e.changed()}#r(e){for(let[t,n]of this.#e.board().columns.entries()){let r=n.cards.findIndex(t=>t.key===e),i=n.cards[r];if(i!==void 0)return{column:n,at:t,index:r,card:i}}}pickUpOrDrop(e){let t=this.#r(e.key);t!==void 0&&(this.#t===void 0?(this.#t={card:e.id,column:t.column.id,index:t.index},this.#n(G.pickedUp(e.title))):(this.#t=void 0,this.#n(G.dropped(e.title,t.column.title,K(t.column,t.index)))))}putBack(){let e=this.#t;e!==void 0&&(this.#t=void 0,this.#e.move(e.card,e.column,e.index),this.#n(G.putBack),this.#e.draw(),this.#e.focus(h(e.card)))}arrow(e,t){let n=this.#r(t.key);if(n===void 0)return;let r=e===`ArrowDown`?1:e===`ArrowUp`?-1:0,i=e===`ArrowRight`?1:e===`ArrowLeft`?-1:0,a=this.#e.board().columns[n.at+i];if(a===void 0)return;if(this.#t===void 0){let e=i===0?n.index+r:Math.min(n.index,a.cards.length-1),t=a.cards[e];t!==void 0&&this.#e.focus(t.key);return}let o=i===0?n.index+r:Math.min(n.index,a.cards.length);if(o<0||i===0&&o>=a.cards.length)return;this.#e.move(t.id,a.id,o),this.#e.draw(),this.#e.focus(t.key);let s=this.#r(t.key);s!==void 0&&this.#n(G.at(s.column.title,K(s.column,s.index)))}};function q(e,t){let[n,r]=[0,e.length];for(;n<r;){let i=n+r>>1,a=e[i];a!==void 0&&t(a)?r=i:n=i+1}return n}function we(e){let{top:t,height:n}=e.getBoundingClientRect();return t+n/2}function Te(e,t,{cards:n},r){let i=e.querySelectorAll(`ul`),a=i[q(i,e=>t<e.getBoundingClientRect().bottom)],o=(a?.children[q(a.children,e=>t<we(e))]??a?.nextElementSibling?.firstElementChild)?.querySelector(`.card`)?.dataset.key,s=o===void 0?n.length:n.findIndex(e=>e.key===o),c=n.findIndex(e=>e.key===r.key);return c!==-1&&c<s?s-1:s}var Ee=class{#e;#t;#n;#r=new WeakMap;constructor(e){this.#e=e}set(e,t){(e!==this.#t||t!==this.#n)&&([this.#t,this.#n,this.#r]=[e,t,new WeakMap],this.#e.requestUpdate())}apply({columns:e},t){let[n,r]=[this.#t,this.#n],i=({isArchived:e,tags:i,people:a})=>e!==!0&&(r===void 0||i.includes(r))&&(n===void 0||a.some(e=>T(e,n,t)));return{columns:e.map(e=>{let t=this.#r.get(e)??{...e,cards:e.cards.filter(i)};return this.#r.set(e,t),t})}}bar({columns:e},t){let n=e.flatMap(e=>e.cards.filter(e=>e.people.length+e.tags.length>0)),[r,i]=[this.#t,this.#n];if(n.length===0&&r===void 0&&i===void 0)return f;let a=()=>{let e=({deviceId:e,name:n})=>e?t.personOf(e):n,a=new Map(n.flatMap(t=>t.people.map(t=>[e(t),t]))),o=[...new Set(n.flatMap(e=>e.tags))].sort((e,t)=>e.localeCompare(t));return[...[...a.values()].map(e=>({label:N.filter.person(e.name),run:()=>this.set(e,i)})),...o.map(e=>({label:N.filter.tag(e),run:()=>this.set(r,e)}))]},o=(e,t)=>u`<button type="button" class="button" aria-label=${N.filter.remove(e)} @click=${t}>
${e} ×
</button>`;return u`<div class="filter">
<ws-menu label=${N.filter.label} .items=${a}><span>${N.filter.short}</span></ws-menu>
${r&&o(N.filter.person(r.name),()=>this.set(void 0,i))}
${i===void 0?f:o(N.filter.tag(i),()=>this.set(r))}
</div>`}};function De(e,t,n,r,i){let a=({columns:e})=>(e.find(({key:e})=>e===h(r))?.cards??[]).map(({key:e})=>e).filter(e=>e!==h(n)),o=a(t)[Math.max(0,i)];return o===void 0?a(e).length:a(e).indexOf(o)}var Oe=e=>e.replace(/^ *[-*+] \[([ xX])\] /gm,(e,t)=>t===` `?`☐ `:`☑ `).replace(/^#{1,6} /gm,``).replace(P,(e,t)=>t.replace(/\\(.)/g,`$1`)).replace(/\*\*([^*\n]+)\*\*/g,`$1`),ke=L();function Ae({due:e,commentCount:t=0}){let n=t===0?[]:[{said:N.comments(t),tone:``}];if(e===void 0)return n;let r=R(Date.now(),ke).date,i=R(Date.parse(e),`UTC`).day.replace(` ${r.slice(0,4)}`,``);return[{said:N.due(i,e<r),tone:e<=r?`pressing`:``},...n]}function je({columns:e},t){let n=e.flatMap(({cards:e})=>e.filter(({isArchived:e})=>e));return n.length===0?f:u`<details class="trash archive">
<summary>${N.archived(n.length)}</summary>
<ul>
${n.map(e=>u`<li><button type="button" @click=${()=>t(e)}>${e.title||N.untitled}</button></li>`)}
</ul>
  </details>`}var Me=o` .filter{display:flex;flex-wrap:wrap;align-items:center;gap:8px;margin:4px 0 0 -8px;color:var(--ink-2);font-size:14px;} .filter span{padding:0 8px;} .fact{color:var(--ink-3);font-size:12px;white-space:nowrap;} .fact.pressing{color:var(--waiting);font-weight:600;} .archive button{flex:1;min-height:28px;text-align:left;} :host{display:flex;flex-direction:column;overflow:hidden;} .sheet{flex:none;padding-bottom:20px;} .sheet.below{max-height:45%;padding-block:0;overflow-y:auto;} .below > .undo-notice{position:fixed;inset-inline:0;} .below > :is(.trash, .own-name){margin:0 0 16px;} .columns{display:flex;flex:1;align-items:flex-start;gap:12px;min-height:0;padding:0 24px 24px max(24px, (100% - var(--measure)) / 2);overflow:auto hidden;scrollbar-color:var(--line) transparent;} .column{display:flex;flex:0 1 232px;min-width:204px;flex-direction:column;max-height:100%;padding:8px;border-radius:var(--radius-2);background:var(--shade);} .another{flex:none;padding:6px 0;} .another .add{width:32px;color:var(--ink-2);text-align:center;cursor:pointer;} .another .add:is(:focus, :not(:placeholder-shown)){width:160px;text-align:left;cursor:text;} .head{display:flex;align-items:center;gap:4px;margin-bottom:4px;} .heading{flex:1;min-width:0;min-height:28px;padding:3px 6px;border:1px solid transparent;border-radius:var(--radius);background:none;font-size:14px;line-height:20px;font-weight:600;} .column > .add{flex:none;} .heading:hover{border-color:var(--line);} .heading:focus{background:var(--sheet);} .count{color:var(--ink-3);font-size:13px;font-variant-numeric:tabular-nums;} .head ws-menu{color:var(--ink-3);} .cards{min-height:8px;margin:0 -8px 4px;overflow-y:auto;scrollbar-color:var(--line) transparent;} ul{display:flex;flex-direction:column;gap:6px;padding:3px 8px;} .drop{position:relative;} .card{padding:8px 10px;border:1px solid var(--line);border-radius:var(--radius);background:var(--sheet);font-size:14px;line-height:20px;cursor:pointer;overflow-wrap:anywhere;touch-action:manipulation;} .card:hover{border-color:var(--line-control);} .card.held{border-color:var(--thread);outline:2px solid var(--thread);outline-offset:0;background:var(--thread-soft);cursor:grabbing;} .card.dragged{opacity:0.45;} .card.moved{border-color:var(--c);box-shadow:0 0 0 1px var(--c);} .mover{float:right;max-width:10ch;margin:1px 0 1px 6px;padding:0 6px;overflow:hidden;border-radius:4px;background:var(--c);color:var(--on-peer);font-size:12px;line-height:18px;font-weight:600;text-overflow:ellipsis;white-space:nowrap;} .note{display:-webkit-box;overflow:hidden;-webkit-box-orient:vertical;-webkit-line-clamp:2;color:var(--ink-3);font-size:13px;line-height:18px;white-space:pre-line;} .foot{display:flex;flex-wrap:wrap;align-items:center;gap:4px 6px;margin-top:6px;} .foot ws-avatar{--avatar:20px;} .tag{padding:0 7px;border:1px solid var(--line);border-radius:10px;color:var(--ink-2);font-size:12px;line-height:18px;} .drop::before, .drop-last::after{content:'';display:block;flex:none;height:2px;margin:-1px 0;border-radius:1px;background:var(--thread);} .drop::before{position:absolute;inset:-4px 0 auto;margin:0;} @media (max-width:699px){.columns{padding:0 24px 16px;scroll-snap-type:x proximity;scroll-padding:24px;} .column{flex:none;width:min(272px, 80vw);scroll-snap-align:start;} .heading{min-height:44px;} .card{min-height:44px;} } `,J=N.opened;function Ne(e,t,n,r){let i=ce(e.values.document,t,n);if(r&&i.length===0)return f;let o=W(e.session);return u`<section class="comments" aria-label=${J.comments}>
<ul aria-live="polite">
${i.map(i=>u`<li>
<p class="by">
<strong>${i.by.name}</strong> ${a(i.wallMs,Date.now())}
<button
type="button"
?hidden=${r||!T(i.by,o,n)}
aria-label=${J.removeComment(i.text.slice(0,40))}
@click=${()=>e.apply(le(t,i.id,i))}
>
${J.remove}
</button>
</p>
<p dir="auto">${_e(i.text)}</p>
</li>`)}
</ul>
<form ?hidden=${r} @submit=${n=>{n.preventDefault(),ae(n.currentTarget.querySelector(`textarea`),n=>e.apply(k(t,{by:o,wallMs:Date.now(),text:n})))}}>
${w(`${e.documentId}/${h(t)}/comment`,{label:J.comment,placeholder:J.commentLike,lengthMax:4e3})}
<button class="button">${J.send}</button>
</form>
  </section>`}var Y=({session:e,documentId:t})=>ne(e.catalogue.document,e.firstPage).documents.filter(e=>e.kind===`board`&&e.documentId!==t);async function X(e,t){let{session:n,documentId:r}=e,a=await ge(J.moveQuestion,u`<label
>${J.board}<select name="board">
${Y(e).map(e=>u`<option value=${e.documentId}>${e.title||i.board.untitled}</option>`)}
</select></label
>`),o=(e,t)=>()=>{let r=ve(n,e,t);return r&&o(r,e.documentId)};a!==void 0&&e.record(o({documentId:r,id:t},a.get(`board`))())}var Pe=o` dialog{width:560px;} .head{align-items:start;} .title{flex:1;min-width:0;padding:6px 0;border:0;background:none;font:600 20px/28px var(--read);} .title:focus-visible{outline:none;box-shadow:0 2px 0 var(--thread);} .row{display:grid;grid-template-columns:72px minmax(0, 1fr);align-items:baseline;margin-top:12px;font-size:14px;} .row > span{color:var(--ink-3);} .row > :is(select, textarea, input, .note), .comments textarea{width:100%;min-height:36px;padding:6px 10px;border:1px solid var(--line);border-radius:var(--radius);background:var(--sheet);color:inherit;font:inherit;} .row > :is([readonly], select:disabled){border-color:transparent;background:none;opacity:1;appearance:none;resize:none;} :disabled .face{cursor:default;} .row:has(.note){align-items:start;} .row:has(.note) > span{line-height:36px;} .row > .note{display:block;min-height:102px;padding:0;} .note:focus-within{outline:2px solid var(--thread);outline-offset:2px;} .note > p{padding:6px 10px;white-space:pre-wrap;overflow-wrap:anywhere;} fieldset{display:grid;grid-template-columns:72px 1fr;min-width:0;margin:12px 0 0;padding:0;border:0;font-size:14px;} legend{float:left;padding:0;color:var(--ink-3);line-height:32px;} .faces{display:flex;flex-wrap:wrap;gap:6px;max-height:120px;overflow-y:auto;} .face{display:flex;align-items:center;gap:6px;min-height:32px;margin:0;padding:0 10px 0 4px;border:1px solid var(--line);border-radius:16px;cursor:pointer;} .face ws-avatar{--avatar:24px;} .face input{position:absolute;opacity:0;} .face:hover{border-color:var(--line-control);} .face:has(:checked){border-color:var(--thread);background:var(--thread-soft);} .face:has(:focus-visible){outline:2px solid var(--thread);outline-offset:1px;} .row > input{width:180px;} .comments{margin-top:16px;padding-top:12px;border-top:1px solid var(--line-soft);font-size:14px;line-height:20px;overflow-wrap:anywhere;} .comments li{margin-bottom:10px;} .comments form, .by{display:flex;align-items:center;gap:8px;} .by{color:var(--ink-3);font-size:13px;} .by strong{color:var(--ink-2);} .by button{min-height:24px;margin-left:auto;} .foot{display:flex;flex-wrap:wrap;justify-content:flex-end;margin:16px -14px -8px 0;} .button.removes{color:var(--broken);} .gone{margin:8px 0 16px;} @media (pointer:coarse), (max-width:699px){.row > :is(select, textarea, input, .note), .comments textarea, .by button, .face{min-height:44px;} } `,Z=N.opened,Fe=2e3,Q=class extends r{constructor(...e){super(...e),this.board={columns:[]},this.directory=new fe,this.isReader=!1,this.asksName=!1}static{this.styles=[e,U,Pe]}async show(e){this.key=e,await this.updateComplete,ye(this.dialog),this.titleField?.focus(),s(this,`card-opened`,e)}get#e(){for(let e of this.board.columns){let t=e.cards.find(({key:e})=>e===this.key);if(t!==void 0)return{card:t,column:e}}}#t(){let{key:e}=this;this.dialog.open||(this.key=void 0,this.asksName=!1,e!==void 0&&s(this,`card-closed`,e))}render(){let e=this.#e;return u`<dialog
aria-label=${Z.label}
data-attaches
@files-to-attach=${({detail:e})=>this.#n(e.files)}
@close=${()=>this.#t()}
>
${e===void 0?this.#r():this.#a(e.card,e.column)}
</dialog>`}#n(e){this.renderRoot.querySelector(`ws-note`)?.attach(e)}#r(){let e=de(this.key);if(e===void 0)return f;let t=()=>{let t=this.editing.values.document.tree(`board`).spotOf(e)?.parent;this.editing.restore(typeof t==`object`?t:e)},n=this.editing.values.document.tree(`board`),r=n.spotOf(e)!==void 0&&typeof n.get(e,`movedTo`)==`string`;return u`<p class="gone">${r?Z.moved:Z.gone}</p>
<div class="choices">
<button type="button" class="button" @click=${()=>this.dialog.close()}>${Z.close}</button>
<button type="button" class="button primary" ?hidden=${this.isReader||r} @click=${t}>
${Z.restore}
</button>
</div>`}#i(e){let{editing:t}=this;return{id:`${t.documentId}/${h(e)}/tags`,read:()=>oe(t.values.document)(e).tags.join(`, `),write:(n,r)=>t.apply(O(e,r.previous.split(`,`),n.split(`,`)),r)}}#a(e,t){let{id:n}=e,{editing:r,isReader:i}=this,a=new he(r.session,r.documentId,`board`,n);return u`<div class="head">
${C(r.title(n),{label:Z.title,className:`title`,placeholder:N.untitled,isReadOnly:i,entered:()=>this.dialog.close()})}
<button type="button" class="close" @click=${()=>this.dialog.close()}>
${v.close}<span class="sr-only">${Z.close}</span>
</button>
</div>
<label class="row">
<span>${Z.column}</span>
<select
?disabled=${i}
@change=${e=>{let t=this.board.columns[e.currentTarget.selectedIndex];t!==void 0&&r.apply(D(n,t.id,t.cards.length))}}
>
${this.board.columns.map(e=>u`<option .selected=${H(e.key===t.key)}>${e.title||N.untitled}</option>`)}
</select>
</label>
<div class="row" ?hidden=${i&&e.note===``}>
<span>${Z.note}</span>
${i?u`<div class="note">
<p>${e.note.replace(P,``).trim()}</p>
${_([e.note],()=>[...e.note.matchAll(P)].map(([,e=``,t=``])=>F(t,e)))}
</div>`:ee(a.id,u`<ws-note class="note" label=${Z.note} .note=${a}><p>${e.note}</p></ws-note>`)}
</div>
<label class="row" ?hidden=${i&&e.tags.length===0}>
<span>${Z.tags}</span>
${C(this.#i(n),{placeholder:Z.tagsLike,lengthMax:Fe,isReadOnly:i})}
</label>
<fieldset ?disabled=${i} ?hidden=${i&&e.people.length===0}>
<legend>${Z.people}</legend>
<div class="faces">${this.#o(e).map(t=>this.#s(e,t))}</div>
</fieldset>
${this.asksName?u`<label class="row"><span>${N.workAs}</span>${me(r.session,``)}</label>`:f}
<ws-adding .session=${r.session}></ws-adding>
<label class="row" ?hidden=${i&&e.due===void 0}>
<span>${Z.due}</span>
<input
type="date"
max="9999-12-31"
?readonly=${i}
.value=${e.due??``}
@change=${e=>{let{value:t,validity:i}=e.currentTarget;i.valid&&r.apply(E(n,`due`,t||null))}}
/>
</label>
${Ne(r,n,this.directory,i)}
<div class="foot" ?hidden=${i}>
<button type="button" class="button quiet" @click=${()=>I(e=>this.#n(e))}>
${Z.attach}
</button>
<button
type="button"
class="button quiet"
@click=${()=>{this.dialog.close(),r.apply(E(n,`archived`,e.isArchived!==!0))}}
>
${e.isArchived===!0?Z.unarchive:Z.archive}
</button>
<button
type="button"
class="button quiet"
?hidden=${Y(r).length===0}
@click=${()=>{this.dialog.close(),X(r,n)}}
>
${Z.move}
</button>
<button
type="button"
class="button quiet removes"
@click=${()=>{this.dialog.close(),r.delete(n)}}
>
${Z.delete}
</button>
</div>`}#o({people:e}){if(this.isReader)return e;let{directory:t}=this;return[W(this.editing.session),...t.everyone(),...e].filter((e,n,r)=>r.findIndex(n=>T(e,n,t))===n)}#s({id:e,people:t},n){let{name:r,colour:i}=n,{editing:a,directory:o}=this,s=T(n,W(a.session),o);return u`<label class="face">
<input
type="checkbox"
aria-label=${Z.assign(s?void 0:r)}
.checked=${H(t.some(e=>T(e,n,o)))}
@change=${t=>{let{checked:i}=t.currentTarget;a.apply(A(e,n,i,o)),this.asksName||=s&&i&&pe(r)}}
/>
<ws-avatar name=${r} colour=${i}></ws-avatar>${s?Z.me:r}
</label>`}};g([p({attribute:!1})],Q.prototype,`editing`,void 0),g([p({attribute:!1})],Q.prototype,`board`,void 0),g([p({attribute:!1})],Q.prototype,`directory`,void 0),g([p({attribute:!1})],Q.prototype,`isReader`,void 0),g([d()],Q.prototype,`key`,void 0),g([d()],Q.prototype,`asksName`,void 0),g([m(`dialog`)],Q.prototype,`dialog`,void 0),g([m(`.title`)],Q.prototype,`titleField`,void 0),Q=g([l(`ws-card`)],Q);var Ie=250,Le=2500,$=class extends b{constructor(...e){super(...e),this.items=B,this.hasAdded=!1,this.#e={columns:[]},this.#t=this.#e,this.#n=new Ee(this),this.#r=!0,this.#o=!1,this.#s=new Map,this.#c=new Se(this),this.#l=new Ce({board:()=>this.#t,move:(e,t,n)=>this.#f(e,t,n),draw:()=>{this.isUpdatePending&&this.performUpdate()},focus:e=>this.#h(e)?.focus(),changed:()=>this.requestUpdate()}),this.#u=new te(this,e=>{let t;return e.subscribeDocuments(e=>{re(e,this.documentId)&&(t??=window.setTimeout(()=>{t=void 0,this.#r=!0,this.requestUpdate()},Ie))})})}static{this.styles=[e,n,x,Me]}#e;#t;#n;#r;#i;#a;#o;#s;#c;#l;#u;changed(e,t){this.#r=!0,t!==void 0&&this.#d(e,t)}reveal(e,t=!1){this.#n.set(),this.performUpdate();let n=this.#e.columns.flatMap(({cards:e})=>e).find(t=>t.key===e);n!==void 0&&(t||n.isArchived===!0)&&this.#b(n);let r=this.#h(e);r?.scrollIntoView({block:`nearest`,inline:`nearest`}),r?.focus()}willUpdate(e){super.willUpdate(e),this.#u.follow(this.session);let{directory:t}=this.viewer;(this.#r||t!==this.#i)&&(this.#e=se(this.editing.values.document,this.#e,z(this.session,this.documentId,t))),this.#t=this.#n.apply(this.#e,t),this.#i=t,this.#r=!1}#d(e,t){let n=new Set;for(let{kind:t,changes:r}of e)if(t===`tree`)for(let{node:e}of r)n.add(h(e));for(let e of n)this.#s.set(e,t);window.setTimeout(()=>{for(let e of n)this.#s.get(e)===t&&this.#s.delete(e);this.requestUpdate()},Le)}#f(e,t,n){this.editing.apply(D(e,t,De(this.#e,this.#t,e,t,n)))}#p(e,t){let{key:n}=e;if(n===`Enter`||n===` `&&this.isReader)this.#b(t);else if(n===` `)this.#l.pickUpOrDrop(t);else if(n===`Escape`&&this.#l.key!==void 0)this.#l.putBack();else if(n.startsWith(`Arrow`))this.#l.arrow(n,t);else return;e.preventDefault(),e.stopPropagation()}async#m(e){await this.updateComplete,this.#h(e)?.focus()}#h(e){return this.renderRoot.querySelector(`[data-key="${e}"], .heading[data-field$="/${e}"]`)}#g(e,t){this.#a=t,e.dataTransfer?.setData(`text/plain`,t.title),e.dataTransfer&&(e.dataTransfer.effectAllowed=`move`),this.requestUpdate()}#_(e,t){let n=this.#a;if(n===void 0)return;e.preventDefault();let r=Te(e.currentTarget,e.clientY,t,n);(this.drop?.column!==t.key||this.drop.index!==r)&&(this.drop={column:t.key,index:r})}#v(e,t){let{drop:n}=this,r=this.#a;this.#y(),r!==void 0&&n!==void 0&&(e.preventDefault(),this.#f(r.id,t.id,n.index))}#y(){this.#a=void 0,this.drop=void 0,this.requestUpdate()}async#b(e){this.#l.letGo(),await this.cardDialog.show(e.key)}#x({key:e}){return S(`board`,(t,{addItems:n})=>this.editing.addAll(()=>n(this.editing.values,`board`,t,e)))}#S(e,t){let n=t=>()=>this.editing.apply(M(e.id,t));return[{label:N.moveLeft,disabled:t===0,run:n(t-1)},{label:N.moveRight,disabled:t===this.#t.columns.length-1,run:n(t+1)},{label:N.deleteColumn(this.#e.columns[t]?.cards.length??0),removes:!0,run:()=>void this.editing.delete(e.id)}]}#C(e,t){let n=this.#s.get(e.key),r=this.#l.key===e.key,i=this.#a?.key===e.key;return _([e,n,r,t,i,this.isReader],()=>this.#w(e,n,r,t))}#w(e,n,r,i){let a=Ae(e),o=[e.title||N.untitled,...e.tags,...a.map(({said:e})=>e),...e.people.map(e=>e.name)].join(`, `);return u`<li class="${i?`drop`:``} ${n?`moved`:``}">
<div
class="card ${r?`held`:``} ${n?`moved ${t(n.colour)}`:``} ${this.#a?.key===e.key?`dragged`:``}"
role="button"
tabindex="0"
draggable=${this.isReader?`false`:`true`}
data-key=${e.key}
aria-label=${o}
aria-roledescription=${N.card}
aria-pressed=${this.isReader?f:r?`true`:`false`}
aria-describedby=${this.isReader?f:`keys`}
@click=${()=>void this.#b(e)}
@keydown=${t=>this.#p(t,e)}
@blur=${()=>{this.#o||this.#l.letGo()}}
@dragstart=${t=>this.#g(t,e)}
@dragend=${()=>this.#y()}
>
<p class="title">
${n?u`<span class="mover" title=${N.movedBy(c(n.name))} aria-hidden="true"
>${c(n.name)}</span
>`:f}${e.title||N.untitled}
</p>
${e.note===``?f:u`<p class="note">${Oe(e.note)}</p>`}
${e.tags.length+e.people.length+a.length===0?f:u`<p class="foot">
${e.people.map(({name:e,colour:t})=>u`<ws-avatar name=${e} colour=${t}></ws-avatar>`)}
${e.tags.map(e=>u`<span class="tag">${e} </span>`)}
${a.map(({said:e,tone:t})=>u`<span class="fact ${t}">${e} </span>`)}
</p>`}
</div>
</li>`}#T(e,t){let{cards:n,key:r}=e,i=this.drop?.column===r?this.drop.index:void 0,a=n.findIndex(e=>e.key===this.#a?.key),o=n.find(e=>e.key===this.#l.key),s=this.#s.size===0?[]:n.map(e=>this.#s.get(e.key)),c=t===this.#t.columns.length-1;return _([e,t,c,this.isReader,i,a,o,...s],()=>this.#E(e,t,i,a))}#E(e,t,n,r){let i=n!==void 0&&r!==-1&&n>=r?n+1:n,a=i===e.cards.length,o=i===void 0?void 0:e.cards[i];return u`<section
class="column"
aria-label=${e.title||N.untitledColumn}
@dragover=${t=>this.#_(t,e)}
@drop=${t=>this.#v(t,e)}
>
<div class="head">
${C(this.editing.title(e.id),{label:N.columnName,className:`heading`,placeholder:N.untitled,isReadOnly:this.isReader})}
<span class="count" aria-label=${N.cards(e.cards.length)}>${e.cards.length}</span>
<ws-menu
?hidden=${this.isReader}
label=${N.more(e.title)}
.items=${this.#S(e,t)}
>${v.more}</ws-menu
>
</div>
<div class="cards ${a?`drop-last`:``}">
${y(e.cards,44,e=>this.#C(e,e===o))}
</div>
${this.isReader?f:w(V(this.documentId,e.id),{label:N.addCardTo(e.title),className:`add`,placeholder:N.addCard,pasted:this.#x(e)},t=>{this.editing.add(n=>j(n,e.id,t)),this.#n.set(),this.hasAdded=!0})}
</section>`}render(){let{columns:e}=this.#t;return u`<div class="sheet">
${this.titleField(N.boardName,N.placeholder)}${this.#n.bar(this.#e,this.viewer.directory)}
</div>
<div class="columns">
${ie(e,e=>e.key,(e,t)=>this.#T(e,t))}
<div class="another" title=${N.addColumn} ?hidden=${this.isReader}>
${w(`${this.documentId}/new`,{label:N.addColumn,className:`add`,placeholder:`+`},e=>this.editing.add(t=>ue(t,e)))}
</div>
</div>
<div class="sheet below">
${this.namePrompt(N.workAs,this.hasAdded)}
${je(this.#e,e=>void this.#b(e))} ${this.deletedItems()}
</div>
<p id="keys" hidden>${N.keys}</p>
<p class="sr-only" role="status">${this.#l.said}</p>
<ws-card
.editing=${this.editing}
.board=${this.#e}
.directory=${this.viewer.directory}
.isReader=${this.isReader}
@card-closed=${e=>void this.#m(e.detail)}
></ws-card>`}update(e){this.#o=!0,super.update(e),this.#o=!1;let{key:t}=this.#l;t!==void 0&&this.#h(t)?.focus()}updated(){this.#c.played()}};g([d()],$.prototype,`hasAdded`,void 0),g([d()],$.prototype,`drop`,void 0),g([m(`ws-card`)],$.prototype,`cardDialog`,void 0),$=g([l(`ws-board`)],$);var Re=({session:e,documentId:t,title:n})=>u`<ws-board
.session=${e}
.documentId=${t}
.name=${n}
.isReader=${e.isReader}
  ></ws-board>`;export{Re as screen};