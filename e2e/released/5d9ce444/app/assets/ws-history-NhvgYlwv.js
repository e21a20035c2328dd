import{$n as e,Gt as t,In as n,Jn as r,Kn as i,Kt as a,Mn as o,Nn as s,On as c,Pn as l,Qt as u,Vn as d,Wt as ee,Xn as f,Yn as p,bn as m,jn as h,or as g,qn as _,rr as v}from"./shell-B5sT4Oke.js";import{t as y}from"./live-CdRd-0pX.js";import{t as b}from"./repeat-BWbP57ay.js";import{Cn as x,G as S}from"./first-CD2BkaTb.js";import{n as C,t as w}from"./values-controller-DoxIqX64.js";import{t as T}from"./all-icons-B32MtRhL.js";import{t as E}from"./panel.styles-CWTpQq5S.js";import{D,Q as O,R as k,V as A,o as j,r as M,t as N,x as P,z as F}from"./editor-BxcSiUAk.js";var I=4096,L=e=>e.map(`versions`);function R(e){return L(e).keys().filter(x).flatMap(t=>{let n=L(e).map(t),r=z(n.get(`version`)),i=d(n.get(`name`)),a=n.get(`at`);return r===void 0||i===``?[]:[{id:t,name:i,version:r,wallMs:typeof a==`number`&&Number.isFinite(a)?a:0}]}).sort((e,t)=>t.wallMs-e.wallMs||(e.id<t.id?-1:1))}function z(e){if(!Array.isArray(e)||e.length>I)return;let t=new Map;for(let n of e){if(!Array.isArray(n))return;let[e,r]=n;if(typeof e!=`string`||!x(e)||typeof r!=`number`||!Number.isInteger(r)||r<0||r>S)return;t.set(e,r)}return t}function B(e,t,n,r,i){let a=L(e).map(t);a.set(`name`,d(n)),a.set(`version`,[...r].map(([e,t])=>[e,t])),a.set(`at`,i)}function V(e,t){L(e).delete(t)}var H=v` .scrub { position: sticky; top: 0; z-index: 1; display: grid; grid-template-columns: 1fr auto; gap: 4px 12px; padding: 14px 16px 10px; background: var(--paper); line-height: 20px; } label { font-weight: 600; } .place { color: var(--ink-3); font-variant-numeric: tabular-nums; } input { grid-column: 1 / -1; width: 100%; height: 24px; margin: 0; accent-color: var(--thread); } .stretch { display: grid; grid-template-columns: 26px 1fr auto; gap: 0 10px; align-items: center; width: 100%; padding: 7px 16px 7px 14px; border-left: 2px solid transparent; text-align: left; line-height: 18px; } .stretch:hover { background: var(--line-soft); } .stretch:focus-visible { outline-offset: -2px; } [aria-current='true'] { border-color: var(--thread); background: var(--thread-soft); } ws-avatar { --avatar: 26px; grid-row: span 2; } .name { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; font-weight: 600; } .when { grid-column: 2 / -1; font-size: 13px; color: var(--ink-2); font-variant-numeric: tabular-nums; } .counts { display: flex; gap: 8px; font: 500 12px/18px var(--mono); } .added { color: var(--safe); } .removed { color: var(--broken); } .named { padding: 2px 16px 10px; border-bottom: 1px solid var(--line-soft); } .naming { display: flex; gap: 8px; } .naming input { flex: 1; min-width: 0; height: 32px; padding: 0 8px; border: 1px solid var(--line-control); border-radius: var(--radius); background: var(--sheet); } .named ol { margin: 8px -16px 0; } .version { display: flex; align-items: center; padding-right: 12px; } .go { display: flex; flex: 1; gap: 12px; justify-content: space-between; align-items: baseline; min-width: 0; min-height: 32px; padding: 4px 8px 4px 14px; border-left: 2px solid transparent; text-align: left; } .go:hover { background: var(--line-soft); } .more { margin: 12px 16px; } @media (pointer: coarse), (max-width: 699px) { input { height: 44px; } .stretch { min-height: 56px; } } `,U=200,W=class extends A{#e;constructor(e){super(),this.#e=e}eq(e){return e.#e===this.#e}toDOM(){let e=document.createElement(`del`),t=this.#e.replace(/\s+/g,` `);return e.textContent=t.length>U?`${t.slice(0,U)}…`:t,e}},G=k.mark({tagName:`ins`});function K(e){let t=[],n=0;for(let{type:r,text:i}of e)r===`removed`?i.trim()!==``&&t.push(k.widget({widget:new W(i),side:1}).range(n)):(r===`added`&&t.push(G.range(n,n+i.length)),n+=i.length);return F.decorations.of(k.set(t,!0))}var q=F.theme({"& ins":{background:`color-mix(in oklch, var(--c) 16%, transparent)`,textDecoration:`none`},"& del":{color:`var(--ink-3)`,textDecorationThickness:`1px`}});function J(e,t,n){let r=t.flatMap(({type:e,text:t})=>e===`removed`?[]:[t]).join(``),i=t.findIndex(({type:e})=>e!==`kept`),a=t.slice(0,Math.max(0,i)).reduce((e,{text:t})=>e+t.length,0);return new F({root:e,state:O.create({doc:r,extensions:[O.lineSeparator.of(`
`),O.readOnly.of(!0),O.changeFilter.of(()=>!1),F.editable.of(!1),F.lineWrapping,F.contentAttributes.of({"aria-label":`Text`,tabindex:`0`,lang:navigator.language}),P,n===void 0?[]:M(n),N,j,q,K(t)]}),scrollTo:F.scrollIntoView(a,{y:`nearest`,yMargin:120})})}var Y=v` :host { position: absolute; inset: 0; z-index: 1; background: var(--sheet); } section { display: flex; flex-direction: column; height: 100%; } header { display: flex; flex: none; flex-wrap: wrap; align-items: center; gap: 8px 12px; padding: 8px 24px; border-bottom: 1px solid var(--line); background: var(--thread-soft); font-size: 14px; line-height: 20px; } header p { flex: 1; min-width: 180px; } b { font-weight: 600; } [role='alert'] { display: block; color: var(--broken); } .text { flex: 1; min-height: 0; container-type: inline-size; } `,X=class extends p{static{this.styles=[s,l,Y]}#e;#t;#n;constructor(){super(),this.past=1,this.refused=!1,this.#e=[],this.addController({hostDisconnected:()=>this.#r()})}#r(){this.#t?.destroy(),this.#t=void 0,this.#n?.close(),this.#n=void 0}willUpdate(e){let{history:n,past:r}=this;if(n===void 0||!(e.has(`history`)||e.has(`past`)))return;if(this.refused=!1,typeof r==`object`){this.#e=[{type:`kept`,text:n.versionText(r.version)??``}];return}let{from:i}=this.#i(n)??{from:r-1};this.#e=i===0?[{type:`kept`,text:n.textAt(r)}]:t(n.textAt(i),n.textAt(r),n.changes(i,r))}updated(e){let t=this.renderRoot.querySelector(`.text`);if(t===null||!(e.has(`history`)||e.has(`past`)))return;let{scrollTop:n=0}=this.#t?.scrollDOM??{};this.#t?.destroy(),this.#n??=this.session&&new D(this.session),this.#t=J(this.renderRoot,this.#e,this.#n),t.append(this.#t.dom),this.#t.scrollDOM.scrollTop=n}#i(e){let t=typeof this.past==`number`?this.past:void 0;return a(e.moments().slice(0,t)).at(-1)}#a(e){let{past:t}=this;(typeof t==`object`?e.restoreVersion(t.version):e.restore(t))?o(this,`past-left`):this.refused=!0}render(){let{history:t}=this,r=t&&this.#i(t)?.last;if(t===void 0||r===void 0)return f;let i=r.self?`you`:h(r.profile.name);return e`<section aria-label="The page as it was">
      <header>
        <p>
          ${typeof this.past==`object`?e`Version “<b>${this.past.name}</b>”`:e`Version from <b>${c(r.wallMs,Date.now())}</b>, by ${i}`}
          ${this.refused?e`<span role="alert">This disk is still writing; try again in a moment.</span>`:f}
        </p>
        <button type="button" class="button" @click=${()=>o(this,`past-left`)}>
          Close this version
        </button>
        <button
          type="button"
          class="button primary"
          ?hidden=${this.session?.isReader}
          @click=${()=>this.#a(t)}
        >
          Restore this version
        </button>
      </header>
      <div class="text ${n(r.profile.colour)}"></div>
    </section>`}};m([_({attribute:!1})],X.prototype,`history`,void 0),m([_({attribute:!1})],X.prototype,`past`,void 0),m([_({attribute:!1})],X.prototype,`session`,void 0),m([i()],X.prototype,`refused`,void 0),X=m([r(`ws-past`)],X);var Z=40,Q=1e3,$=class extends p{static{this.styles=[s,E,H]}#e;#t;#n;constructor(){super(),this.isReader=!1,this.naming=!1,this.moments=[],this.shown=Z,this.#e=new Map,this.#t=new w(this),C(this),this.addController({hostConnected:()=>{this.#n=window.setInterval(()=>{document.hidden||this.#r()},Q)},hostDisconnected:()=>window.clearInterval(this.#n)})}willUpdate(e){(e.has(`history`)||e.has(`past`))&&this.#r(),this.values!==void 0&&this.#t.follow(this.values)}#r(){let e=this.history?.moments()??[];e.length!==this.moments.length&&(this.moments=[...e]);let t=this.history?.copiesAt(this.#a);(t?.holding!==this.copies?.holding||t?.known!==this.copies?.known)&&(this.copies=t)}#i(e){let t=e===void 0||typeof e==`number`&&e>=this.moments.length;o(this,`moment-chosen`,t?null:e)}get#a(){return typeof this.past==`number`?this.past:this.moments.length}async#o(){this.naming=!0,await this.updateComplete,this.renderRoot.querySelector(`.naming input`)?.focus()}async#s(){this.naming=!1,await this.updateComplete,this.renderRoot.querySelector(`.named .button`)?.focus()}#c(e){this.#s();let{history:t}=this;if(e.trim()===``||t===void 0)return;let n=Array.from(crypto.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)),r=typeof this.past==`object`?this.past.version:t.versionAt(this.#a);this.values?.transact(t=>B(t,n.join(``),e,r,Date.now()))}#l(t){let n=this.values===void 0?[]:R(this.values.document);return e`<div class="named">
      ${this.naming?e`<form
              class="naming"
              @submit=${e=>{e.preventDefault(),this.#c(e.currentTarget.querySelector(`input`)?.value??``)}}
              @keydown=${e=>{e.key===`Escape`&&(e.stopPropagation(),this.#s())}}
            >
              <input
                type="text"
                aria-label="Name of this version"
                maxlength="200"
                placeholder="Before the meeting"
              />
              <button type="submit" class="button primary">Name</button>
            </form>`:e`<button
              type="button"
              class="button"
              ?hidden=${this.isReader}
              @click=${()=>void this.#o()}
            >
              Name this version
            </button>`}
      ${n.length===0?f:e`<ol aria-label="Named moments">
              ${b(n,({id:e})=>e,n=>e`<li class="version">
                    <button
                      type="button"
                      class="go"
                      aria-current=${typeof this.past==`object`&&this.past.id===n.id?`true`:`false`}
                      @click=${()=>this.#i(n)}
                    >
                      <span class="name">${n.name}</span>
                      <span class="when">${c(n.wallMs,t)}</span>
                    </button>
                    <button
                      type="button"
                      class="away"
                      ?hidden=${this.isReader}
                      title="Take the name away"
                      aria-label=${`Take the name ${n.name} away`}
                      @click=${()=>this.values?.transact(e=>V(e,n.id))}
                    >
                      ${T.close}
                    </button>
                  </li>`)}
            </ol>`}
    </div>`}#u({from:e,to:t}){let n=`${String(e)} ${String(t)}`,r=this.#e.get(n);return r===void 0&&this.#e.set(n,r=ee(this.history?.changes(e,t)??[])),r}#d(t,n){let{last:r,from:i,to:a}=t,{added:o,removed:s}=this.#u(t),l=this.#a,u=r.self?`You`:h(r.profile.name);return e`<li>
      <button
        type="button"
        class="stretch"
        aria-current=${l>i&&l<=a?`true`:`false`}
        @click=${()=>this.#i(a)}
      >
        <ws-avatar name=${r.profile.name} colour=${r.profile.colour}></ws-avatar>
        <span class="name">${u}</span>
        <span class="counts">
          ${o>0?e`<span class="added" title=${`${g(o,`character`)} written`}><span class="sr-only">${g(o,`character`)} written, </span><span aria-hidden="true">+${o}</span></span>`:f}
          ${s>0?e`<span class="removed" title=${`${g(s,`character`)} deleted`}><span class="sr-only">${g(s,`character`)} deleted, </span><span aria-hidden="true">−${s}</span></span>`:f}
        </span>
        <span class="when">${c(r.wallMs,n)}</span>
      </button>
    </li>`}render(){let{moments:t}=this;if(this.history===void 0)return e`<p class="empty">Only pages show their history so far.</p>`;if(t.length===0)return e`<p class="empty">
        ${this.history.isRead?`Nothing has been written on this page yet.`:`Reading the history…`}
      </p>`;let n=Date.now(),r=this.#a,i=t[r-1],o=i===void 0?``:i.self?`You`:h(i.profile.name),{copies:s}=this,l=a(t),d=l.slice(-this.shown).reverse();return e`<div class="scrub">
        <label for="moment"
          >${r===t.length?`Now`:`${o}, ${c(i?.wallMs??n,n)}`}</label
        >
        <span class="place">${s===void 0?f:u(s)}</span>
        <input
          id="moment"
          type="range"
          min="1"
          max=${t.length}
          .value=${y(String(r))}
          aria-valuetext=${`${o}, ${c(i?.wallMs??n,n)}, change ${String(r)} of ${String(t.length)}`}
          @input=${e=>this.#i(Number(e.currentTarget.value))}
        />
      </div>
      ${this.#l(n)}
      <ol aria-label="What was written">
        ${b(d,({from:e})=>e,e=>this.#d(e,n))}
      </ol>
      ${l.length>d.length?e`<button type="button" class="button more" @click=${()=>this.shown+=Z}>
              Show earlier
            </button>`:f}`}};m([_({attribute:!1})],$.prototype,`history`,void 0),m([_({attribute:!1})],$.prototype,`values`,void 0),m([_({attribute:!1})],$.prototype,`past`,void 0),m([_({attribute:!1})],$.prototype,`isReader`,void 0),m([i()],$.prototype,`naming`,void 0),m([i()],$.prototype,`moments`,void 0),m([i()],$.prototype,`copies`,void 0),m([i()],$.prototype,`shown`,void 0),$=m([r(`ws-history`)],$);export{$ as WsHistory};