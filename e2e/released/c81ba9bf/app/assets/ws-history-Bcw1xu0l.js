import{Et as e,Hn as t,Jn as n,Qn as r,Xn as i,_n as a,ar as o,fn as s,fr as c,gn as l,hn as u,ir as d,lr as f,nr as p,or as m,rr as h,zn as g}from"./shell-B0KDLczM.js";import{t as _}from"./live-Ce2057r8.js";import{t as v}from"./repeat-BzFDXDE6.js";import{Et as y,U as ee}from"./first-BZXdbCuX.js";import{n as b,t as x}from"./values-controller-C7WRc9Bu.js";import{t as S}from"./all-icons-CIKNqJvd.js";import{t as C}from"./panel.styles-61RG4eVN.js";import{r as w,t as T}from"./field-Be6jGKew.js";import{G as E,H as D,T as te,U as O,a as k,i as A,j,n as M,nt as N}from"./editor-BkNaZlC9.js";var P=4096,F=e=>e.map(`versions`);function I(e){return F(e).keys().filter(y).flatMap(t=>{let n=F(e).map(t),r=L(n.get(`version`)),i=a(n.get(`name`)),o=n.get(`at`);return r===void 0||i===``?[]:[{id:t,name:i,version:r,wallMs:typeof o==`number`&&Number.isFinite(o)?o:0}]}).sort((e,t)=>t.wallMs-e.wallMs||(e.id<t.id?-1:1))}function L(e){if(!Array.isArray(e)||e.length>P)return;let t=new Map;for(let n of e){if(!Array.isArray(n))return;let[e,r]=n;if(typeof e!=`string`||!y(e)||typeof r!=`number`||!Number.isInteger(r)||r<0||r>ee)return;t.set(e,r)}return t}function R(e,t,n,r,i){let o=F(e).map(t);o.set(`name`,a(n)),o.set(`version`,[...r].map(([e,t])=>[e,t])),o.set(`at`,i)}function z(e,t){F(e).delete(t)}function B(e){let t=[],n;for(let[r,i]of e.entries()){let e=n?.replicaId===i.replicaId&&Math.abs(i.wallMs-n.wallMs)<6e4,a=t.at(-1);e&&a!==void 0?t[t.length-1]={from:a.from,to:r+1,last:i}:t.push({from:r,to:r+1,last:i}),n=i}return t}function V(e,t,n){let r=[],i=(e,t)=>{t!==``&&r.push({type:e,text:t})},[a,o]=[0,0];for(let{from:r,to:s,insert:c}of n)i(`kept`,t.slice(o,r)),a+=r-o,i(`removed`,e.slice(a,a+s-r)),a+=s-r,i(`added`,c),o=r+c.length;return i(`kept`,t.slice(o)),r}function H(e){let[t,n]=[0,0];for(let{from:r,to:i,insert:a}of e)t+=a.length,n+=i-r;return{added:t,removed:n}}var U=c` .scrub{position:sticky;top:0;z-index:1;display:grid;grid-template-columns:1fr auto;gap:4px 12px;padding:14px 16px 10px;background:var(--paper);line-height:20px;} label{font-weight:600;} .place{color:var(--ink-3);font-variant-numeric:tabular-nums;} input{grid-column:1 / -1;width:100%;height:24px;margin:0;accent-color:var(--thread);} .stretch{display:grid;grid-template-columns:26px 1fr auto;gap:0 10px;align-items:center;width:100%;padding:7px 16px 7px 14px;border-left:2px solid transparent;text-align:left;line-height:18px;} .stretch:hover{background:var(--line-soft);} .stretch:focus-visible{outline-offset:-2px;} [aria-current='true']{border-color:var(--thread);background:var(--thread-soft);} ws-avatar{--avatar:26px;grid-row:span 2;} .name{overflow:hidden;text-overflow:ellipsis;white-space:nowrap;font-weight:600;} .when{grid-column:2 / -1;font-size:13px;color:var(--ink-2);font-variant-numeric:tabular-nums;} .counts{display:flex;gap:8px;font:500 12px/18px var(--mono);} .added{color:var(--safe);} .removed{color:var(--broken);} .named{padding:2px 16px 10px;border-bottom:1px solid var(--line-soft);} .naming{display:flex;gap:8px;} .naming textarea{flex:1;min-width:0;min-height:32px;padding:0 8px;border:1px solid var(--line-control);border-radius:var(--radius);background:var(--sheet);} .named ol{margin:8px -16px 0;} .version{display:flex;align-items:center;padding-right:12px;} .go{display:flex;flex:1;gap:12px;justify-content:space-between;align-items:baseline;min-width:0;min-height:32px;padding:4px 8px 4px 14px;border-left:2px solid transparent;text-align:left;} .go:hover{background:var(--line-soft);} .more{margin:12px 16px;} @media (pointer:coarse), (max-width:699px){input, .naming textarea{min-height:44px;} .stretch{min-height:56px;} } `,W=200,G=class extends E{#e;constructor(e){super(),this.#e=e}eq(e){return e.#e===this.#e}toDOM(){let e=document.createElement(`del`),t=this.#e.replace(/\s+/g,` `);return e.textContent=t.length>W?`${t.slice(0,W)}…`:t,e}},K=D.mark({tagName:`ins`});function q(e){let t=[],n=0;for(let{type:r,text:i}of e)r===`removed`?i.trim()!==``&&t.push(D.widget({widget:new G(i),side:1}).range(n)):(r===`added`&&t.push(K.range(n,n+i.length)),n+=i.length);return O.decorations.of(D.set(t,!0))}var J=O.theme({"& ins":{background:`color-mix(in oklch, var(--c) 16%, transparent)`,textDecoration:`none`},"& del":{color:`var(--ink-3)`,textDecorationThickness:`1px`}});function Y(e,t,n){let r=t.flatMap(({type:e,text:t})=>e===`removed`?[]:[t]).join(``),i=t.findIndex(({type:e})=>e!==`kept`),a=t.slice(0,Math.max(0,i)).reduce((e,{text:t})=>e+t.length,0);return new O({root:e,state:N.create({doc:r,extensions:[N.lineSeparator.of(`
`),N.readOnly.of(!0),N.changeFilter.of(()=>!1),O.editable.of(!1),O.lineWrapping,O.contentAttributes.of({"aria-label":`Text`,tabindex:`0`,lang:navigator.language}),te,n===void 0?[]:A(n),M,k,J,q(t)]}),scrollTo:O.scrollIntoView(a,{y:`nearest`,yMargin:120})})}var X=c` :host{position:absolute;inset:0;z-index:1;background:var(--sheet);} section{display:flex;flex-direction:column;height:100%;} header{display:flex;flex:none;flex-wrap:wrap;align-items:center;gap:8px 12px;padding:8px 24px;border-bottom:1px solid var(--line);background:var(--thread-soft);font-size:14px;line-height:20px;} header p{flex:1;min-width:180px;} b{font-weight:600;} [role='alert']{display:block;color:var(--broken);} .text{flex:1;min-height:0;container-type:inline-size;} `,Z=class extends o{static{this.styles=[n,i,X]}#e;#t;#n;constructor(){super(),this.past=1,this.refused=!1,this.#e=[],this.addController({hostDisconnected:()=>this.#r()})}#r(){this.#t?.destroy(),this.#t=void 0,this.#n?.close(),this.#n=void 0}willUpdate(e){let{history:t,past:n}=this;if(t===void 0||!(e.has(`history`)||e.has(`past`)))return;if(this.refused=!1,typeof n==`object`){this.#e=[{type:`kept`,text:t.versionText(n.version)??``}];return}let{from:r}=this.#i(t)??{from:n-1};this.#e=r===0?[{type:`kept`,text:t.textAt(n)}]:V(t.textAt(r),t.textAt(n),t.changes(r,n))}updated(e){let t=this.renderRoot.querySelector(`.text`);if(t===null||!(e.has(`history`)||e.has(`past`)))return;let{scrollTop:n=0}=this.#t?.scrollDOM??{};this.#t?.destroy(),this.#n??=this.session&&new j(this.session),this.#t=Y(this.renderRoot,this.#e,this.#n),t.append(this.#t.dom),this.#t.scrollDOM.scrollTop=n}#i(e){let t=typeof this.past==`number`?this.past:void 0;return B(e.moments().slice(0,t)).at(-1)}#a(e){let{past:t}=this;(typeof t==`object`?e.restoreVersion(t.version):e.restore(t))?l(this,`past-left`):this.refused=!0}render(){let{history:e}=this,t=e&&this.#i(e)?.last;if(e===void 0||t===void 0)return m;let n=t.self?`you`:u(t.profile.name);return f`<section aria-label="The page as it was">
<header>
<p>
${typeof this.past==`object`?f`Version “<b>${this.past.name}</b>”`:f`Version from <b>${s(t.wallMs,Date.now())}</b>, by ${n}`}
${this.refused?f`<span role="alert">This disk is still writing; try again in a moment.</span>`:m}
</p>
<button type="button" class="button" @click=${()=>l(this,`past-left`)}>
Close this version
</button>
<button
type="button"
class="button primary"
?hidden=${this.session?.isReader}
@click=${()=>this.#a(e)}
>
Restore this version
</button>
</header>
<div class="text ${r(t.profile.colour)}"></div>
</section>`}};g([h({attribute:!1})],Z.prototype,`history`,void 0),g([h({attribute:!1})],Z.prototype,`past`,void 0),g([h({attribute:!1})],Z.prototype,`session`,void 0),g([p()],Z.prototype,`refused`,void 0),Z=g([d(`ws-past`)],Z);var Q=40,ne=1e3,$=class extends o{static{this.styles=[n,C,U]}#e;#t;#n;constructor(){super(),this.isReader=!1,this.naming=!1,this.moments=[],this.shown=Q,this.#e=new Map,this.#t=new x(this),b(this),this.addController({hostConnected:()=>{this.#n=window.setInterval(()=>{document.hidden||this.#r()},ne)},hostDisconnected:()=>window.clearInterval(this.#n)})}willUpdate(e){(e.has(`history`)||e.has(`past`))&&this.#r(),this.values!==void 0&&this.#t.follow(this.values)}#r(){let e=this.history?.moments()??[];e.length!==this.moments.length&&(this.moments=[...e]);let t=this.history?.copiesAt(this.#a);(t?.holding!==this.copies?.holding||t?.known!==this.copies?.known)&&(this.copies=t)}#i(e){let t=e===void 0||typeof e==`number`&&e>=this.moments.length;l(this,`moment-chosen`,t?null:e)}get#a(){return typeof this.past==`number`?this.past:this.moments.length}get#o(){return`${this.documentId??``}/version`}async#s(){this.naming=!0,await this.updateComplete,this.renderRoot.querySelector(`.naming textarea`)?.focus()}async#c(){this.naming=!1,await this.updateComplete,this.renderRoot.querySelector(`.named .button`)?.focus()}#l(e){let{history:t}=this;if(t===void 0)return;let n=Array.from(crypto.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)),r=typeof this.past==`object`?this.past.version:t.versionAt(this.#a);this.values?.transact(t=>R(t,n.join(``),e,r,Date.now()))}#u(e){let t=this.values===void 0?[]:I(this.values.document);return f`<div class="named">
${this.naming?f`<form
class="naming"
@submit=${e=>{e.preventDefault(),w(e.currentTarget.querySelector(`textarea`),e=>this.#l(e)),this.#c()}}
@keydown=${e=>{e.key===`Escape`&&(e.stopPropagation(),this.#c())}}
>
${T(this.#o,{label:`Name of this version`,placeholder:`Before the meeting`})}
<button type="submit" class="button primary">Name</button>
</form>`:f`<button
type="button"
class="button"
?hidden=${this.isReader}
@click=${()=>void this.#s()}
>
Name this version
</button>`}
${t.length===0?m:f`<ol aria-label="Named moments">
${v(t,({id:e})=>e,t=>f`<li class="version">
<button
type="button"
class="go"
aria-current=${typeof this.past==`object`&&this.past.id===t.id?`true`:`false`}
@click=${()=>this.#i(t)}
>
<span class="name">${t.name}</span>
<span class="when">${s(t.wallMs,e)}</span>
</button>
<button
type="button"
class="away"
?hidden=${this.isReader}
title="Take the name away"
aria-label=${`Take the name ${t.name} away`}
@click=${()=>this.values?.transact(e=>z(e,t.id))}
>
${S.close}
</button>
</li>`)}
</ol>`}
</div>`}#d({from:e,to:t}){let n=`${String(e)} ${String(t)}`,r=this.#e.get(n);return r===void 0&&this.#e.set(n,r=H(this.history?.changes(e,t)??[])),r}#f(e,n){let{last:r,from:i,to:a}=e,{added:o,removed:c}=this.#d(e),l=this.#a,d=r.self?`You`:u(r.profile.name);return f`<li>
<button
type="button"
class="stretch"
aria-current=${l>i&&l<=a?`true`:`false`}
@click=${()=>this.#i(a)}
>
<ws-avatar name=${r.profile.name} colour=${r.profile.colour}></ws-avatar>
<span class="name">${d}</span>
<span class="counts">
${o>0?f`<span class="added" title=${`${t(o,`character`)} written`}><span class="sr-only">${t(o,`character`)} written, </span><span aria-hidden="true">+${o}</span></span>`:m}
${c>0?f`<span class="removed" title=${`${t(c,`character`)} deleted`}><span class="sr-only">${t(c,`character`)} deleted, </span><span aria-hidden="true">−${c}</span></span>`:m}
</span>
<span class="when">${s(r.wallMs,n)}</span>
</button>
</li>`}render(){let{moments:t}=this;if(this.history===void 0)return f`<p class="empty">Only pages show their history so far.</p>`;if(t.length===0)return f`<p class="empty">
${this.history.isRead?`Nothing has been written on this page yet.`:`Reading the history…`}
</p>`;let n=Date.now(),r=this.#a,i=t[r-1],a=i===void 0?``:i.self?`You`:u(i.profile.name),{copies:o}=this,c=B(t),l=c.slice(-this.shown).reverse();return f`<div class="scrub">
<label for="moment"
>${r===t.length?`Now`:`${a}, ${s(i?.wallMs??n,n)}`}</label
>
<span class="place">${o===void 0?m:e(o)}</span>
<input
id="moment"
type="range"
min="1"
max=${t.length}
.value=${_(String(r))}
aria-valuetext=${`${a}, ${s(i?.wallMs??n,n)}, change ${String(r)} of ${String(t.length)}`}
@input=${e=>this.#i(Number(e.currentTarget.value))}
/>
</div>
${this.#u(n)}
<ol aria-label="What was written">
${v(l,({from:e})=>e,e=>this.#f(e,n))}
</ol>
${c.length>l.length?f`<button type="button" class="button more" @click=${()=>this.shown+=Q}>
Show earlier
</button>`:m}`}};g([h({attribute:!1})],$.prototype,`history`,void 0),g([h({attribute:!1})],$.prototype,`documentId`,void 0),g([h({attribute:!1})],$.prototype,`values`,void 0),g([h({attribute:!1})],$.prototype,`past`,void 0),g([h({attribute:!1})],$.prototype,`isReader`,void 0),g([p()],$.prototype,`naming`,void 0),g([p()],$.prototype,`moments`,void 0),g([p()],$.prototype,`copies`,void 0),g([p()],$.prototype,`shown`,void 0),$=g([d(`ws-history`)],$);export{$ as WsHistory};