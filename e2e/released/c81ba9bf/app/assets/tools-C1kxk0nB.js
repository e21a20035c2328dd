const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./shell-BdsZ6Iyj.css"])))=>i.map(i=>d[i]);
import{$n as e,$t as t,Hn as n,Jn as r,Qn as i,Wn as a,Xn as o,Zt as s,an as c,ar as l,c as u,en as d,fr as f,gn as p,hn as ee,ir as m,l as te,lr as h,n as g,nr as _,or as v,rr as y,tr as b,u as ne,zn as x,zt as re}from"./shell-B0KDLczM.js";import{t as S}from"./live-Ce2057r8.js";import{t as C}from"./all-icons-CIKNqJvd.js";import{t as ie}from"./name-field-DxynKY2K.js";import{T as w,k as ae}from"./first-BZXdbCuX.js";import{n as T,r as E,t as D}from"./words-YCLN0c11.js";import{B as oe,d as se,f as O}from"./editor-BkNaZlC9.js";import{t as k}from"./save-file-nqn37Sha.js";import{a as A,i as j,n as ce,r as le,t as M}from"./commands-NP2MmAuS.js";import{i as N,n as ue,r as de}from"./vault-watch-Bzgxh3vT.js";import"./ws-switch-CudzCCl5.js";import{t as P}from"./dialog.styles-D9NHyQ3N.js";import{r as F}from"./back-Bkoi00sH.js";import{t as fe}from"./templates-Bo7E2G9a.js";import{t as I}from"./words-DNcMmyR9.js";var pe=f` :host{contain:layout style paint;display:block;height:100%;overflow-y:auto;scrollbar-color:var(--line) transparent;} .sheet{max-width:calc(var(--measure) + 48px);margin:0 auto;padding:48px 24px 64px;} h2{margin-bottom:8px;font:600 32px/40px var(--read);letter-spacing:-0.012em;} section{padding:20px 0 24px;border-top:1px solid var(--line);} .sheet > section:first-of-type, summary + section{border-top:0;} section > h3{margin-bottom:4px;font:600 18px/28px var(--read);} details{border-top:1px solid var(--line);} summary{width:max-content;padding:16px 0;color:var(--ink-2);font:600 18px/28px var(--read);cursor:pointer;} p{text-wrap:pretty;} .quiet{color:var(--ink-3);font-size:14px;line-height:20px;} .field{--avatar:44px;display:flex;align-items:end;gap:16px;margin:16px 0;} .field label, .field label span{display:block;} .field label{flex:0 1 320px;min-width:0;} .field label span, legend{padding:0 0 4px;color:var(--ink-2);font-size:13px;line-height:20px;} .text{width:100%;min-height:36px;padding:0 10px;border:1px solid var(--line-control);border-radius:var(--radius);background:var(--paper);} fieldset{min-width:0;margin:0;padding:0;border:0;} .hues{display:grid;grid-template-columns:repeat(auto-fill, 36px);gap:4px;max-width:480px;} .hues legend{grid-column:1 / -1;} .hue{appearance:none;display:grid;place-items:center;width:36px;height:36px;margin:0;border-radius:50%;cursor:pointer;} .hue::before{content:'';width:26px;height:26px;border-radius:50%;background:var(--c);} .hue:checked{box-shadow:inset 0 0 0 2px var(--c);} .choices{display:flex;flex-wrap:wrap;gap:4px 24px;margin-top:4px;} .choices label{display:flex;align-items:center;gap:8px;min-height:32px;cursor:pointer;} .choices input{width:16px;height:16px;margin:0;accent-color:var(--thread);} .row{display:flex;align-items:start;justify-content:space-between;gap:24px;margin-bottom:8px;} .row ws-switch{flex:none;} .facts{margin:8px 0 0;} .facts div + div{margin-top:16px;} .facts dt{display:flex;align-items:center;gap:10px;font-weight:600;} .facts dt .icon{color:var(--safe);} .facts div + div dt .icon{color:var(--waiting);} .facts dd{padding-left:27px;color:var(--ink-2);font-size:14px;line-height:20px;text-wrap:pretty;} .limits{margin:12px 0 16px;padding-left:20px;list-style:disc;color:var(--ink-2);} .limits li{margin:4px 0;text-wrap:pretty;} .limits li::marker{color:var(--ink-3);} @media (pointer:coarse), (max-width:699px){.hues{grid-template-columns:repeat(6, 44px);} .hue{width:44px;height:44px;} .choices label, .text{min-height:44px;} } @media (max-width:699px){.sheet{padding-bottom:48px;} h2{font-size:27px;line-height:34px;} } `,me=f` :host{display:block;font-size:15px;line-height:22px;} p{margin:8px 0;text-wrap:pretty;} b{font-weight:600;} .safe{color:var(--safe);} .waiting{color:var(--waiting);} .quiet{color:var(--ink-3);font-size:14px;line-height:20px;} meter{display:block;width:100%;max-width:360px;height:10px;margin:8px 0 12px;} .actions, ul{display:flex;flex-wrap:wrap;gap:8px;margin:16px 0 8px;padding:0;list-style:none;} label.button{cursor:pointer;} label.button:focus-within{outline:2px solid var(--thread);outline-offset:2px;} .link{flex:1 1 240px;min-width:0;padding:7px 10px;border:1px solid var(--line-control);border-radius:var(--radius);background:var(--sheet);color:inherit;font:inherit;} .cleared{display:flex;gap:10px;align-items:start;padding:10px 12px;border:1px solid var(--line);border-radius:var(--radius-2);background:var(--sheet);} .said:empty{display:none;} `,he=()=>navigator.vendor.startsWith(`Apple`)&&!matchMedia(`(display-mode: standalone)`).matches,L=class extends l{constructor(...e){super(...e),this.said=``,this.busy=!1,this.needsLink=!1}static{this.styles=[r,me]}firstUpdated(){this.#e()}async#e(){this.reading=await this.session?.storage.read()}async#t(e){if(!this.busy){this.busy=!0,this.said=``;try{this.said=await e()}catch(e){this.said=D.failed(g(e))}this.busy=!1,await this.#e()}}#n(e,t,n=!1){let{session:r}=this;r!==void 0&&(this.foreign=void 0,this.needsLink=!1,this.#t(async()=>{let i=await e(),a=this.#r(r,t,`peerloom`);return k(a,i),this.needsLink=n,D.savedAs(a,i.size)}))}#r(e,t,n){return oe(t(N(e).slice(0,50),de(new Date)),n)}#i(e){let t=D.linkFile(N(e),e.shareLink(),e.isReader);k(this.#r(e,D.linkName,`txt`),new Blob([t],{type:`text/plain`}))}#a(e){let t=[...e.files??[]];e.value=``;let n=t.find(({name:e})=>e.endsWith(`.txt`)),r=t.find(e=>e!==n),{session:i}=this;r!==void 0&&i!==void 0&&(this.needsLink=!1,this.foreign=void 0,this.#t(async()=>{let e=await i.storage.take(r);return e.ok||e.reason!==`another-space`||(this.foreign=r,n===void 0)?T(e):D.carried[await i.storage.carry(r,await n.text())]}))}#o(e,t){let n=this.link?.value??``;this.#t(async()=>D.carried[await e.storage.carry(t,n)])}#s({usedBytes:e,quotaBytes:t,isProtected:n}){let r=t===0?0:e/t,[i,a]=n?D.safe:D.atRisk;return h`<p>
${D.used(e,t)}
<b class=${n?`safe`:`waiting`}>${i}</b> ${a}
</p>
${n||!he()?v:h`<p>${D.sevenDays}</p>`}
<meter
aria-label=${D.meter}
min="0"
max="1"
high="0.9"
value=${r}
title=${D.usedOf(e,t)}
></meter>
${n?v:h`<button
type="button"
class="button"
?disabled=${this.busy}
@click=${()=>void this.#t(async()=>await this.session?.storage.protect()===!0?D.granted:D.refused)}
>
${D.ask}
</button>`}`}#c(e){let t=e.status().devices.filter(({lacks:e})=>e!==0);if(t.length===0)return v;let n=e.met();return h`<p class="quiet">${D.carry}</p>
<ul>
${t.map(({deviceId:t,lacks:r})=>{let i=ee(n.get(t)?.profile.name??``);return h`<li>
<button
type="button"
class="button"
?disabled=${this.busy}
@click=${()=>{this.#n(()=>e.storage.changesFor(t),D.changesName)}}
>
${C.download}${D.forPerson(i,r)}
</button>
</li>`})}
</ul>`}render(){let{session:e,reading:t}=this;return e===void 0?v:h`${e.storage.wasCleared?h`<p class="cleared" role="status">
${C.warning}<span>${A.title} ${A.body}</span>
</p>`:v}
${t===void 0?v:this.#s(t)}
<div class="actions">
<button
type="button"
class="button"
?disabled=${this.busy}
@click=${()=>{this.#n(()=>e.storage.wholeSpace(),D.backupName,!0)}}
>
${C.download}${D.backUp}
</button>
<label class="button">
${C.upload}${D.restore}
<input
class="sr-only"
type="file"
multiple
accept=".peerloom,.whole,.part,.txt,application/octet-stream"
?disabled=${this.busy}
@change=${e=>{this.#a(e.currentTarget)}}
/>
</label>
</div>
<p class="said" role="status">${this.said}</p>
${this.#u(e)}
<p class="quiet">${D.aboutBackup}</p>
${this.#c(e)}
<div class="actions">
<button type="button" class="button" @click=${()=>void this.#l(e)}>
${D.remove}
</button>
</div>`}async#l(e){try{this.said=await(await ae(async()=>{let{removeSpace:e}=await peerloomImport(`./remove-space-BdGeITNB.js`);return{removeSpace:e}},__vite__mapDeps([0]),import.meta.url)).removeSpace(e)}catch(e){this.said=D.failed(g(e))}}#u(e){let{foreign:t}=this;return t===void 0?this.needsLink?h`<p>${D.needsLink}</p>
<div class="actions">
<button type="button" class="button" @click=${()=>this.#i(e)}>
${C.download}${D.saveLink}
</button>
</div>`:v:h`<form
class="actions"
@submit=${n=>{n.preventDefault(),this.#o(e,t)}}
>
<input
class="link"
aria-label=${D.linkOf}
placeholder=${D.linkOf}
autocomplete="off"
spellcheck="false"
required
/>
<button class="button" ?disabled=${this.busy}>${D.openBackup}</button>
</form>`}};x([y({attribute:!1})],L.prototype,`session`,void 0),x([_()],L.prototype,`reading`,void 0),x([_()],L.prototype,`said`,void 0),x([_()],L.prototype,`busy`,void 0),x([_()],L.prototype,`needsLink`,void 0),x([_()],L.prototype,`foreign`,void 0),x([b(`input.link`)],L.prototype,`link`,void 0),L=x([m(`ws-storage`)],L);var R=class extends l{static{this.styles=[r,o,pe]}constructor(){super(),this.theme=te(),this.isOpen=!1;let e=()=>{location.hash===`#/settings/connection`&&this.#e()};this.addController({hostConnected:()=>{addEventListener(`hashchange`,e),e()},hostDisconnected:()=>removeEventListener(`hashchange`,e)})}#e(){this.isOpen=!0,this.updateComplete.then(()=>this.renderRoot.querySelector(`#network`)?.scrollIntoView())}#t(t){let n=e=>p(this,`profile-changed`,{...this.session?.profile()??t,colour:e});return h`<section aria-labelledby="you">
<h3 id="you">${E.you}</h3>
<p class="quiet">${E.aboutYou}</p>
<div class="field">
<ws-avatar name=${t.name} colour=${t.colour}></ws-avatar>
<label>
<span>${E.name}</span>
${ie(this.session,`text`)}
</label>
</div>
<fieldset class="hues">
<legend>${E.colour}</legend>
${e.map((e,r)=>h`<input
class="hue ${i(r+1)}"
type="radio"
name="hue"
aria-label=${e}
title=${e}
.checked=${S(t.colour===r+1)}
@change=${()=>n(r+1)}
/>`)}
</fieldset>
</section>`}#n(){return h`<section aria-labelledby="appearance">
<h3 id="appearance">${E.appearance}</h3>
<fieldset class="choices">
<legend class="sr-only">${E.appearance}</legend>
${ne.map(e=>h`<label>
<input
type="radio"
name="theme"
.checked=${S(this.theme===e)}
@change=${()=>{this.theme=e,u(e)}}
/>${E.themes[e]}
</label>`)}
</fieldset>
</section>`}#r({networkSwitch:e,status:t}){return h`<section aria-labelledby="network">
<h3 id="network">${E.network}</h3>
<div class="row">
<p>${E.aboutNetwork}</p>
<ws-switch
label=${E.networkSwitch}
.checked=${S(e)}
@change=${e=>p(this,`network-switched`,e.currentTarget.checked)}
></ws-switch>
</div>
<p class="quiet">
${e?t.signaling===`connected`?E.connected:E.unreachable:E.off}
</p>
<ws-doctor .session=${this.session}></ws-doctor>
</section>`}#i(){let e=(e,[t,n])=>h`<div>
<dt>${e}${t}</dt>
<dd>${n}</dd>
</div>`;return h`<section aria-labelledby="keys-here">
<h3 id="keys-here">${E.keys}</h3>
<dl class="facts">${e(C.check,E.ownKeys)} ${e(C.warning,E.secret)}</dl>
</section>`}render(){let{view:e,session:t}=this;return e===void 0||t===void 0?v:h`<div class="sheet">
<h2>${E.title}</h2>
${this.#t(e.profile)} ${this.#n()}
<section aria-labelledby="backup">
<h3 id="backup">${E.backup}</h3>
<ws-storage .session=${t}></ws-storage>
</section>
<section aria-labelledby="vault">
<h3 id="vault">${E.vault}</h3>
<ws-vault .session=${t}></ws-vault>
</section>
<details
.open=${this.isOpen}
@toggle=${e=>this.isOpen=e.currentTarget.open}
>
<summary>${E.advanced}</summary>
${this.#r(e)} ${this.#i()}
<section aria-labelledby="about">
<h3 id="about">${E.about}</h3>
<p>${E.aboutApp}</p>
<ul class="limits">
${E.limits.map(e=>h`<li>${e}</li>`)}
</ul>
<p class="quiet">${E.licence}</p>
</section>
</details>
</div>`}};x([y({attribute:!1})],R.prototype,`session`,void 0),x([y({attribute:!1})],R.prototype,`view`,void 0),x([_()],R.prototype,`theme`,void 0),x([_()],R.prototype,`isOpen`,void 0),R=x([m(`ws-settings`)],R);var ge=[`Shift`,`Meta`,`Alt`,`Control`],z=typeof navigator==`object`?navigator.platform:``,B=/Mac|iPod|iPhone|iPad/.test(z),_e=B?`Meta`:`Control`,ve=z===`Win32`?[`Control`,`Alt`]:B?[`Alt`]:[];function V(e,t){return typeof e.getModifierState==`function`&&(e.getModifierState(t)||ve.includes(t)&&e.getModifierState(`AltGraph`))}function H(e){return e.trim().split(` `).map(function(e){var t=e.split(/\b\+/),n=t.pop(),r=n.match(/^\((.+)\)$/);return r&&(n=RegExp(`^(?:`+r[1]+`)$`,`iv`)),[t=t.map(function(e){return e===`$mod`?_e:e}),n]})}function ye(e,t){var n=t[0],r=t[1];return!((r instanceof RegExp?!r.test(e.key)&&!r.test(e.code):r.toUpperCase()!==e.key.toUpperCase()&&r!==e.code)||n.find(function(t){return!V(e,t)})||ge.find(function(t){return!n.includes(t)&&r!==t&&V(e,t)}))}function be(e,t){t===void 0&&(t={});var n=t.timeout??1e3,r=Object.keys(e).map(function(t){return[H(t),e[t]]}),i=new Map,a=null;return function(e){e instanceof KeyboardEvent&&(r.forEach(function(t){var n=t[0],r=t[1],a=i.get(n)||n;ye(e,a[0])?a.length>1?i.set(n,a.slice(1)):(i.delete(n),r(e)):V(e,e.key)||i.delete(n)}),a&&clearTimeout(a),a=setTimeout(i.clear.bind(i),n))}}var xe=class{#e;#t;#n=!1;#r=!1;constructor(e,t){this.#e=t,e.addController(this)}hostConnected(){addEventListener(`beforeprint`,this.#o),addEventListener(`afterprint`,this.#s)}hostDisconnected(){removeEventListener(`beforeprint`,this.#o),removeEventListener(`afterprint`,this.#s)}hostUpdated(){let e=this.#e()?.document.kind;e===void 0||e===this.#t?.kind||this.#n||(this.#n=!0,re(()=>{this.#n=!1,this.#i().catch(()=>void 0)}))}async#i(){let e=this.#e()?.document.kind;if(e===void 0||e===this.#t?.kind)return;let[t,n]=await Promise.all([w.paper(),s(e)]);this.#t={kind:e,paper:t,content:n}}#a(){let e=this.#e(),{kind:t,paper:n,content:r}=this.#t??{};e!==void 0&&r!==void 0&&t===e.document.kind&&n?.layOut(e.session,e.document,r)}#o=()=>{this.#r||this.#a()};#s=()=>{this.#r=!1,this.#t?.paper.clearSheet()};async print(){await this.#i(),this.#a(),await this.#t?.paper.decoded(),this.#r=!0,print()}},U={title:`Export`,close:`Close`,what:`What`,document:`This document`,noDocument:`None is open`,space:`The whole space`,documents:e=>n(e,`document`),as:`Format`,formats:{markdown:[`Markdown`,`Plain text with formatting. Images come as separate files.`],html:[`HTML`,`A page for any browser, images included.`],json:[`JSON`,`Plain data, for other programs.`],xlsx:[`Excel`,`Cards, votes and bookings as a spreadsheet.`],csv:[`CSV`,`The same for other programs. A ’ keeps text that looks like a formula from being one.`]},about:`You get the current version with its attached files, without its history. To restore a space later, make a backup in Settings.`,noRows:`For boards, polls and bookings.`,saving:`Saving…`,adding:(e,t)=>`Adding file ${String(e+1)} of ${String(t)}…`,missing:e=>`Saved without ${a(e)}: no device that is online has ${e.length===1?`it`:`them`}, or there is no room (a zip file holds 4 GB). Download ${e.length===1?`it`:`them`} from Files.`,failed:`That didn’t work. Try again.`,save:`Save`},Se=f` h2{font:600 21px/28px var(--read);} fieldset{min-width:0;margin:0 0 16px;padding:0;border:0;} legend{padding:0 0 4px;color:var(--ink-3);font-size:13px;line-height:20px;} label{display:flex;gap:12px;align-items:start;padding:6px 8px;margin:0 -8px;border-radius:var(--radius);cursor:pointer;} label:hover{background:var(--line-soft);} label.disabled{color:var(--ink-3);cursor:default;background:none;} input{flex:none;width:16px;height:16px;margin:3px 0 0;accent-color:var(--thread);} small{display:block;color:var(--ink-3);font-size:13px;line-height:18px;overflow-wrap:anywhere;} .quiet{color:var(--ink-3);font-size:13px;line-height:18px;} .actions{display:flex;align-items:center;justify-content:space-between;gap:16px;margin-top:16px;} .actions p{color:var(--ink-2);font-size:14px;} `,Ce=Object.entries(U.formats),W=e=>e===`xlsx`||e===`csv`,G=class extends l{constructor(...e){super(...e),this.whole=!1,this.format=`markdown`,this.said=``}static{this.styles=[r,P,Se]}show(){this.said=``,this.whole=this.#e===void 0,F(this.dialog),this.updateComplete.then(()=>this.renderRoot.querySelector(`input:checked`)?.focus())}get#e(){let{view:e}=this;return e!==void 0&&!e.atHome&&!e.atSettings&&e.current.kind!==`unknown`?e.current:void 0}get#t(){return(this.whole?this.view?.documents??[]:[this.#e]).some(e=>e!==void 0&&e.kind!==`unknown`&&d[e.kind].hasRows)}get#n(){return W(this.format)&&!this.#t?`markdown`:this.format}async#r(){let{session:e,view:t}=this,n=this.#n,r=this.#e;if(e===void 0||t===void 0||this.saving!==void 0)return;let{signal:i}=this.saving=new AbortController;this.said=U.saving;try{let{attachedTo:a,exportDocument:o,exportSpace:s,withAttachments:c}=await w.files(),l=t.name||(t.documents[0]?.shown??`space`),u=this.whole||r===void 0?await s(e,l,t.documents,n):await o(e,r,n),d=await a(e,this.whole?void 0:r,n),f=u&&await c(u,d,i,e=>void(this.said=U.adding(e,d.length)));f!==void 0&&k(f.name,f.blob),f!==void 0&&f.missing.length>0?this.said=U.missing(f.missing):this.dialog.close()}catch(e){i.aborted||console.error(e),this.said=i.aborted?``:U.failed}this.saving=void 0}render(){let e=this.#e,t=(e,t,n,r=!1)=>h`<label class=${r?`disabled`:``}>
<input
type="radio"
name="what"
?disabled=${r}
.checked=${this.whole===e}
@change=${()=>this.whole=e}
/>
<span>${t}<small>${n}</small></span>
</label>`;return h`<dialog closedby="any" aria-labelledby="title" @close=${()=>this.saving?.abort()}>
<div class="head">
<h2 id="title">${U.title}</h2>
<button type="button" class="close" @click=${()=>this.dialog.close()}>
${C.close}<span class="sr-only">${U.close}</span>
</button>
</div>
<fieldset>
<legend>${U.what}</legend>
${t(!1,U.document,e?.shown??U.noDocument,e===void 0)}
${t(!0,U.space,U.documents(this.view?.documents.length??0))}
</fieldset>
<fieldset>
<legend>${U.as}</legend>
${Ce.map(([e,[t,n]])=>{let r=W(e)&&!this.#t;return h`<label class=${r?`disabled`:``}>
<input
type="radio"
name="format"
?disabled=${r}
.checked=${this.#n===e}
@change=${()=>this.format=e}
/>
<span>${t}<small>${r?U.noRows:n}</small></span>
</label>`})}
</fieldset>
<p class="quiet">${U.about}</p>
<div class="actions">
<p role="status">${this.said}</p>
<button type="button" class="button primary" @click=${()=>void this.#r()}>
${C.download}${U.save}
</button>
</div>
</dialog>`}};x([y({attribute:!1})],G.prototype,`session`,void 0),x([y({attribute:!1})],G.prototype,`view`,void 0),x([_()],G.prototype,`whole`,void 0),x([_()],G.prototype,`format`,void 0),x([_()],G.prototype,`saving`,void 0),x([_()],G.prototype,`said`,void 0),x([b(`dialog`)],G.prototype,`dialog`,void 0),G=x([m(`ws-export`)],G);var K=f` .keys{display:inline-flex;flex:none;gap:3px;} kbd{min-width:20px;padding:0 5px;border:1px solid var(--line);border-radius:4px;background:var(--paper);color:var(--ink-3);font:500 12px/18px var(--ui);text-align:center;white-space:nowrap;} `,we=[K,f` dialog{width:560px;margin:12vh auto auto;padding:0;overflow:hidden;background:var(--sheet);} .field{display:flex;align-items:center;gap:12px;padding:0 16px;border-bottom:1px solid var(--line);color:var(--ink-3);} input{flex:1;min-width:0;height:52px;padding:0;border:0;background:none;color:var(--ink);font-size:17px;} input::placeholder{color:var(--ink-3);opacity:1;} input:focus-visible{outline:none;} [role='listbox']{max-height:min(56vh, 460px);padding:4px 8px 8px;overflow-y:auto;overscroll-behavior:contain;scrollbar-color:var(--line) transparent;} [role='listbox']:focus{outline:none;} [role='presentation']{padding:10px 8px 2px;color:var(--ink-3);font-size:12px;line-height:20px;} [role='option']{display:flex;align-items:center;gap:12px;min-height:36px;padding:0 8px;border-radius:var(--radius);font-size:15px;cursor:pointer;scroll-margin:32px;} [role='option'] .icon{color:var(--ink-3);} [role='option']:hover{background:var(--line-soft);} [role='option'][aria-selected='true']{background:var(--thread-soft);} .label{flex:1;min-width:0;overflow:hidden;text-overflow:ellipsis;white-space:nowrap;} @media (pointer:coarse), (max-width:699px){dialog{width:100vw;margin-top:16px;} [role='option']{min-height:44px;} .keys{display:none;} } `],Te=6,q=50,J=class extends l{constructor(...e){super(...e),this.documents=[],this.open=!1,this.typed=``,this.chosen=0,this.actions={},this.listed=[]}static{this.styles=[r,P,we]}show(e){this.open=!0,this.actions=e,this.listed=this.documents,this.typed=``,this.chosen=0,this.input.value=``,F(this.dialog),this.input.focus()}get#e(){let{typed:e}=this,n=[...this.listed.map(e=>({section:I.palette.documents,label:e.shown,icon:C[t(e.kind)],run:()=>p(this,`document-chosen`,e)})),...[...M].sort((e,t)=>j.indexOf(e.section)-j.indexOf(t.section)).flatMap(({id:e,label:t,section:n,icon:r,keys:i,also:a})=>{let o=this.actions[e];return o===void 0||e===`palette`?[]:[{section:n,label:t,icon:C[r],keys:i,also:a,run:o}]}),...(this.actions[`new-page`]===void 0?[]:fe).map(e=>({section:I.palette.create,label:e.label,also:`new template ${e.about}`,icon:C[t(e.kind)],run:()=>p(this,`template-chosen`,e)}))];if(e===``){let e=n.filter(({section:e})=>e!==I.palette.documents);return[...n.filter(({section:e})=>e===I.palette.documents).slice(0,Te),...Y(e)]}return[...Y(Ee(n.map((t,n)=>({item:t,place:n,rank:le(e,t.label,t.also)})).filter(({rank:e})=>e!==void 0).sort((e,t)=>(e.rank??0)-(t.rank??0)||e.place-t.place).map(({item:e})=>e))),{section:I.palette.everywhere,label:I.palette.searchFor(e),icon:C.search,run:()=>p(this,`search-chosen`,e)}]}#t(e){e!==void 0&&(this.dialog.close(),e.run())}#n(e,t){if(e.isComposing)return;let n={ArrowDown:this.chosen+1,ArrowUp:this.chosen-1+t.length,PageDown:Math.min(this.chosen+8,t.length-1),PageUp:Math.max(this.chosen-8,0)}[e.key];if(e.key===`Enter`)this.#t(t[this.chosen]);else if(c(e,`K`)&&(e.ctrlKey||e.metaKey))this.dialog.close();else if(n!==void 0&&t.length>0)this.#r(n%t.length);else return;e.preventDefault()}async#r(e){this.chosen=e,await this.updateComplete,this.renderRoot.querySelector(`[aria-selected=true]`)?.scrollIntoView({block:`nearest`})}render(){let e=this.open?this.#e:[],t=``;return h`<dialog closedby="any" aria-label=${I.palette.label} @close=${()=>this.open=!1}>
<div class="field">
${C.search}
<input
role="combobox"
aria-label=${I.palette.field}
aria-expanded="true"
aria-controls="list"
aria-autocomplete="list"
aria-activedescendant=${e.length===0?v:`item-${String(this.chosen)}`}
placeholder=${I.palette.placeholder}
autocomplete="off"
spellcheck="false"
@input=${e=>{this.typed=e.currentTarget.value.trim(),this.chosen=0}}
@keydown=${t=>this.#n(t,e)}
/>
</div>
<div id="list" role="listbox" aria-label=${I.palette.label} tabindex="-1">
${e.map((n,r)=>{let i=n.section===t?v:h`<p role="presentation">${n.section}</p>`;return t=n.section,h`${i}
<div
role="option"
id="item-${r}"
aria-selected=${r===this.chosen?`true`:`false`}
@click=${()=>this.#t(n)}
@keydown=${t=>this.#n(t,e)}
>
${n.icon}<span class="label">${n.label}</span>${De(n.keys)}
</div>`})}
</div>
</dialog>`}};x([y({attribute:!1})],J.prototype,`documents`,void 0),x([_()],J.prototype,`open`,void 0),x([_()],J.prototype,`typed`,void 0),x([_()],J.prototype,`chosen`,void 0),x([_()],J.prototype,`actions`,void 0),x([_()],J.prototype,`listed`,void 0),x([b(`dialog`)],J.prototype,`dialog`,void 0),x([b(`input`)],J.prototype,`input`,void 0),J=x([m(`ws-palette`)],J);function Ee(e){let t=e.filter(({section:e})=>e===I.palette.documents);if(t.length<=q)return e;let n=I.palette.firstOf(q,t.length),r=new Set(t.slice(0,q));return e.filter(e=>e.section!==I.palette.documents||r.has(e)).map(e=>r.has(e)?{...e,section:n}:e)}function Y(e){let t=new Map;for(let n of e)t.set(n.section,[...t.get(n.section)??[],n]);return[...t.values()].flat()}function De(e){let[t]=e===void 0?[]:O(e);return t===void 0?v:h`<span class="keys" aria-hidden="true">${t.map(e=>h`<kbd>${e}</kbd>`)}</span>`}function X(e,t){let n=O(e).map(e=>h`<span class="keys">${e.map(e=>h`<kbd>${e}</kbd>`)}</span>`);return h`<div>
<dt>${t}</dt>
<dd>${n}</dd>
  </div>`}function Z(e,t){return t.length===0?v:h`<section>
<h3>${e}</h3>
<dl>${t}</dl>
  </section>`}function Oe(){return h`<div class="shortcuts">
${j.map(e=>Z(e,M.flatMap(({section:t,keys:n,label:r})=>t===e&&n!==void 0?[X(n,r)]:[])))}
${ce.map(({place:e,keys:t})=>Z(e,t.map(e=>X(e.keys,e.does))))}
  </div>`}var ke=[f`
  ${K}
  .shortcuts {
columns: 2 280px;
column-gap: 40px;
font-size: 14px;
line-height: 20px;
  }
  .shortcuts section {
break-inside: avoid;
margin-bottom: 16px;
  }
  .shortcuts h3 {
padding-bottom: 4px;
color: var(--ink-3);
font-size: 12px;
line-height: 20px;
font-weight: 400;
  }
  .shortcuts dl > div {
display: flex;
align-items: center;
justify-content: space-between;
gap: 16px;
min-height: 30px;
border-top: 1px solid var(--line-soft);
  }
  .shortcuts dd {
display: flex;
flex: none;
gap: 8px;
  }
`,f` dialog{width:760px;} h2{font:600 21px/28px var(--read);} `],Q=class extends l{static{this.styles=[r,P,ke]}show(){F(this.dialog),this.dialog.focus()}render(){return h`<dialog closedby="any" aria-labelledby="title" tabindex="-1">
<div class="head">
<h2 id="title">${I.shortcuts}</h2>
<button type="button" class="close" @click=${()=>this.dialog.close()}>
${C.close}<span class="sr-only">${I.close}</span>
</button>
</div>
${Oe()}
</dialog>`}};x([b(`dialog`)],Q.prototype,`dialog`,void 0),Q=x([m(`ws-shortcuts`)],Q);function Ae(e){return e instanceof HTMLElement&&(e.isContentEditable||e.matches(`input:not([type=checkbox], [type=radio]), textarea, select`))}var $=class extends l{#e;constructor(){super(),this.actions=()=>({}),this.#e=new xe(this,()=>this.#i());let e=M.flatMap(e=>this.#t(e)),t=be(Object.fromEntries(e)),n=e=>{(e.ctrlKey||e.metaKey||!Ae(e.composedPath()[0]))&&t(e)};this.addController({hostConnected:()=>addEventListener(`keydown`,n),hostDisconnected:()=>removeEventListener(`keydown`,n)})}updated(e){e.has(`session`)&&(this.session?.loadMailbox?.(),this.session!==void 0&&ue(this.session,e=>p(this,`remark-made`,e)),this.session?.storage.takeCarried()?.then(e=>p(this,`remark-made`,T(e)),e=>console.error(e)))}#t({id:e,keys:t,former:n}){if(n!==void 0)return[[`$mod+Alt+Key${n}`,t=>se(t,n)&&this.#n(t,e)]];if(t===void 0)return[];let r=t=>this.#n(t,e);if(t===`?`)return[t,`Shift+${t}`].map(e=>[e,r]);let i=/\+([A-Z])$/.exec(t)?.[1];if(i===void 0)return[[t,r]];let a=t.replace(/.$/,`Key$&`);return[[t,r],[a,e=>c(e,i)&&r(e)]]}#n(e,t){if(e.defaultPrevented||e.isComposing||e.getModifierState(`AltGraph`)||e.composedPath().some(e=>e instanceof HTMLDialogElement))return;let n=this.#r()[t];n!==void 0&&(e.preventDefault(),n())}#r(){return{...this.actions(),palette:()=>this.palette.show(this.#r()),shortcuts:()=>this.shortcuts.show(),export:()=>this.exporter.show(),files:()=>void w.attachments().then(({showFiles:e})=>this.session&&e(this.session)),print:this.#a(),light:()=>u(`light`),dark:()=>u(`dark`),system:()=>u(`system`)}}#i(){let{session:e,view:t}=this;if(!(e===void 0||t===void 0||t.atHome||t.atSettings))return{session:e,document:t.current}}#a(){if(this.#i()!==void 0)return()=>void this.#e.print().catch(e=>console.error(e))}run(e){this.#r()[e]?.()}render(){return h`<ws-palette .documents=${this.view?.documents??[]}></ws-palette>
<ws-shortcuts></ws-shortcuts>
<ws-export .session=${this.session} .view=${this.view}></ws-export>`}};x([y({attribute:!1})],$.prototype,`actions`,void 0),x([y({attribute:!1})],$.prototype,`session`,void 0),x([y({attribute:!1})],$.prototype,`view`,void 0),x([b(`ws-export`)],$.prototype,`exporter`,void 0),x([b(`ws-palette`)],$.prototype,`palette`,void 0),x([b(`ws-shortcuts`)],$.prototype,`shortcuts`,void 0),$=x([m(`ws-tools`)],$);