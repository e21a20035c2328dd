import{$n as e,Cn as t,Gn as n,In as r,Jn as i,Kn as a,Ln as o,Mn as s,Nn as c,Pn as l,Sn as ee,Ut as te,Xn as u,Yn as d,bn as f,d as p,f as ne,fn as m,jn as re,n as h,or as g,p as _,pn as v,qn as y,rr as b,un as ie,wn as x}from"./shell-B5sT4Oke.js";import{t as S}from"./live-CdRd-0pX.js";import{t as C}from"./all-icons-B32MtRhL.js";import{t as ae}from"./name-field-DY7AXmYx.js";import{y as w}from"./first-CD2BkaTb.js";import{n as T,r as E,t as D}from"./words-Cp_YKzm_.js";import{I as oe}from"./editor-BxcSiUAk.js";import{t as O}from"./save-file-nqn37Sha.js";import{a as k,i as se,r as ce}from"./vault-watch-Dh2zcfyN.js";import"./ws-switch-Dq5aBLnk.js";import{i as A,n as le,r as ue,t as j}from"./commands-BecqmF4o.js";import{t as M}from"./dialog.styles-0QZ2afZc.js";import{t as de}from"./templates-Bgu1i2m4.js";import{t as N}from"./words-DdGbU8l9.js";var fe=b` :host { contain: layout style paint; display: block; height: 100%; overflow-y: auto; scrollbar-color: var(--line) transparent; } .sheet { max-width: calc(var(--measure) + 48px); margin: 0 auto; padding: 48px 24px 64px; } h2 { margin-bottom: 8px; font: 600 32px/40px var(--read); letter-spacing: -0.012em; } section { padding: 20px 0 24px; border-top: 1px solid var(--line); } .sheet > section:first-of-type, summary + section { border-top: 0; } section > h3 { margin-bottom: 4px; font: 600 18px/28px var(--read); } details { border-top: 1px solid var(--line); } summary { width: max-content; padding: 16px 0; color: var(--ink-2); font: 600 18px/28px var(--read); cursor: pointer; } p { text-wrap: pretty; } .quiet { color: var(--ink-3); font-size: 14px; line-height: 20px; } .field { --avatar: 44px; display: flex; align-items: end; gap: 16px; margin: 16px 0; } .field label, .field label span { display: block; } .field label { flex: 0 1 320px; min-width: 0; } .field label span, legend { padding: 0 0 4px; color: var(--ink-2); font-size: 13px; line-height: 20px; } .text { width: 100%; height: 36px; padding: 0 10px; border: 1px solid var(--line-control); border-radius: var(--radius); background: var(--paper); } fieldset { min-width: 0; margin: 0; padding: 0; border: 0; } .hues { display: grid; grid-template-columns: repeat(auto-fill, 36px); gap: 4px; max-width: 480px; } .hues legend { grid-column: 1 / -1; } .hue { appearance: none; display: grid; place-items: center; width: 36px; height: 36px; margin: 0; border-radius: 50%; cursor: pointer; } .hue::before { content: ''; width: 26px; height: 26px; border-radius: 50%; background: var(--c); } .hue:checked { box-shadow: inset 0 0 0 2px var(--c); } .choices { display: flex; flex-wrap: wrap; gap: 4px 24px; margin-top: 4px; } .choices label { display: flex; align-items: center; gap: 8px; min-height: 32px; cursor: pointer; } .choices input { width: 16px; height: 16px; margin: 0; accent-color: var(--thread); } .row { display: flex; align-items: start; justify-content: space-between; gap: 24px; margin-bottom: 8px; } .row ws-switch { flex: none; } .facts { margin: 8px 0 0; } .facts div + div { margin-top: 16px; } .facts dt { display: flex; align-items: center; gap: 10px; font-weight: 600; } .facts dt .icon { color: var(--safe); } .facts div + div dt .icon { color: var(--waiting); } .facts dd { padding-left: 27px; color: var(--ink-2); font-size: 14px; line-height: 20px; text-wrap: pretty; } .limits { margin: 12px 0 16px; padding-left: 20px; list-style: disc; color: var(--ink-2); } .limits li { margin: 4px 0; text-wrap: pretty; } .limits li::marker { color: var(--ink-3); } @media (pointer: coarse), (max-width: 699px) { .hues { grid-template-columns: repeat(6, 44px); } .hue { width: 44px; height: 44px; } .choices label, .text { min-height: 44px; } } @media (max-width: 699px) { .sheet { padding-bottom: 48px; } h2 { font-size: 27px; line-height: 34px; } } `,pe=b` :host { display: block; font-size: 15px; line-height: 22px; } p { margin: 8px 0; text-wrap: pretty; } b { font-weight: 600; } .safe { color: var(--safe); } .waiting { color: var(--waiting); } .quiet { color: var(--ink-3); font-size: 14px; line-height: 20px; } meter { display: block; width: 100%; max-width: 360px; height: 10px; margin: 8px 0 12px; } .actions, ul { display: flex; flex-wrap: wrap; gap: 8px; margin: 16px 0 8px; padding: 0; list-style: none; } label.button { cursor: pointer; } label.button:focus-within { outline: 2px solid var(--thread); outline-offset: 2px; } .link { flex: 1 1 240px; min-width: 0; padding: 7px 10px; border: 1px solid var(--line-control); border-radius: var(--radius); background: var(--sheet); color: inherit; font: inherit; } .cleared { display: flex; gap: 10px; align-items: start; padding: 10px 12px; border: 1px solid var(--line); border-radius: var(--radius-2); background: var(--sheet); } .said:empty { display: none; } `,P=()=>navigator.vendor.startsWith(`Apple`)&&!matchMedia(`(display-mode: standalone)`).matches,F=class extends d{constructor(...e){super(...e),this.said=``,this.busy=!1,this.needsLink=!1}static{this.styles=[c,pe]}firstUpdated(){this.#e()}async#e(){this.reading=await this.session?.storage.read()}async#t(e){if(!this.busy){this.busy=!0,this.said=``;try{this.said=await e()}catch(e){this.said=D.failed(e instanceof Error?e.message:String(e))}this.busy=!1,await this.#e()}}#n(e,t,n=!1){let{session:r}=this;r!==void 0&&(this.foreign=void 0,this.needsLink=!1,this.#t(async()=>{let i=await e(),a=this.#r(r,t,`peerloom`);return O(a,i),this.needsLink=n,D.savedAs(a,i.size)}))}#r(e,t,n){return oe(t(k(e).slice(0,50),se(new Date)),n)}#i(e){let t=D.linkFile(k(e),e.shareLink());O(this.#r(e,D.linkName,`txt`),new Blob([t],{type:`text/plain`}))}#a(e){let t=[...e.files??[]];e.value=``;let n=t.find(({name:e})=>e.endsWith(`.txt`)),r=t.find(e=>e!==n),{session:i}=this;r!==void 0&&i!==void 0&&(this.needsLink=!1,this.foreign=void 0,this.#t(async()=>{let e=await i.storage.take(r);return e.ok||e.reason!==`another-space`||(this.foreign=r,n===void 0)?T(e):D.carried[await i.storage.carry(r,await n.text())]}))}#o(e,t){let n=this.link?.value??``;this.#t(async()=>D.carried[await e.storage.carry(t,n)])}#s({usedBytes:t,quotaBytes:n,isProtected:r}){let i=n===0?0:t/n,[a,o]=r?D.safe:D.atRisk;return e`<p>
        ${D.used(t,n)}
        <b class=${r?`safe`:`waiting`}>${a}</b> ${o}
      </p>
      ${r||!P()?u:e`<p>${D.sevenDays}</p>`}
      <meter
        aria-label=${D.meter}
        min="0"
        max="1"
        high="0.9"
        value=${i}
        title=${D.usedOf(t,n)}
      ></meter>
      ${r?u:e`<button
              type="button"
              class="button"
              ?disabled=${this.busy}
              @click=${()=>void this.#t(async()=>await this.session?.storage.protect()===!0?D.granted:D.refused)}
            >
              ${D.ask}
            </button>`}`}#c(t){let n=t.status().devices.filter(({lacks:e})=>e!==0);if(n.length===0)return u;let r=t.met();return e`<p class="quiet">${D.carry}</p>
      <ul>
        ${n.map(({deviceId:n,lacks:i})=>{let a=re(r.get(n)?.profile.name??``);return e`<li>
            <button
              type="button"
              class="button"
              ?disabled=${this.busy}
              @click=${()=>{this.#n(()=>t.storage.changesFor(n),D.changesName)}}
            >
              ${C.download}${D.forPerson(a,i)}
            </button>
          </li>`})}
      </ul>`}render(){let{session:t,reading:n}=this;return t===void 0?u:e`${t.storage.wasCleared?e`<p class="cleared" role="status">
              ${C.warning}<span>${h.title} ${h.body}</span>
            </p>`:u}
      ${n===void 0?u:this.#s(n)}
      <div class="actions">
        <button
          type="button"
          class="button"
          ?disabled=${this.busy}
          @click=${()=>{this.#n(()=>t.storage.wholeSpace(),D.backupName,!0)}}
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
      ${this.#l(t)}
      <p class="quiet">${D.aboutBackup}</p>
      ${this.#c(t)}`}#l(t){let{foreign:n}=this;return n===void 0?this.needsLink?e`<p>${D.needsLink}</p>
      <div class="actions">
        <button type="button" class="button" @click=${()=>this.#i(t)}>
          ${C.download}${D.saveLink}
        </button>
      </div>`:u:e`<form
        class="actions"
        @submit=${e=>{e.preventDefault(),this.#o(t,n)}}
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
      </form>`}};f([y({attribute:!1})],F.prototype,`session`,void 0),f([a()],F.prototype,`reading`,void 0),f([a()],F.prototype,`said`,void 0),f([a()],F.prototype,`busy`,void 0),f([a()],F.prototype,`needsLink`,void 0),f([a()],F.prototype,`foreign`,void 0),f([n(`input.link`)],F.prototype,`link`,void 0),F=f([i(`ws-storage`)],F);var I=class extends d{static{this.styles=[c,l,fe]}constructor(){super(),this.theme=ne(),this.isOpen=!1;let e=()=>{location.hash===`#/settings/connection`&&this.#e()};this.addController({hostConnected:()=>{addEventListener(`hashchange`,e),e()},hostDisconnected:()=>removeEventListener(`hashchange`,e)})}#e(){this.isOpen=!0,this.updateComplete.then(()=>this.renderRoot.querySelector(`#network`)?.scrollIntoView())}#t(t){let n=e=>s(this,`profile-changed`,e);return e`<section aria-labelledby="you">
      <h3 id="you">${E.you}</h3>
      <p class="quiet">${E.aboutYou}</p>
      <div class="field">
        <ws-avatar name=${t.name} colour=${t.colour}></ws-avatar>
        <label>
          <span>${E.name}</span>
          ${ae(t,`text`)}
        </label>
      </div>
      <fieldset class="hues">
        <legend>${E.colour}</legend>
        ${o.map((i,a)=>e`<input
              class="hue ${r(a+1)}"
              type="radio"
              name="hue"
              aria-label=${i}
              title=${i}
              .checked=${S(t.colour===a+1)}
              @change=${()=>n({...t,colour:a+1})}
            />`)}
      </fieldset>
    </section>`}#n(){return e`<section aria-labelledby="appearance">
      <h3 id="appearance">${E.appearance}</h3>
      <fieldset class="choices">
        <legend class="sr-only">${E.appearance}</legend>
        ${_.map(t=>e`<label>
              <input
                type="radio"
                name="theme"
                .checked=${S(this.theme===t)}
                @change=${()=>{this.theme=t,p(t)}}
              />${E.themes[t]}
            </label>`)}
      </fieldset>
    </section>`}#r({networkSwitch:t,status:n}){return e`<section aria-labelledby="network">
      <h3 id="network">${E.network}</h3>
      <div class="row">
        <p>${E.aboutNetwork}</p>
        <ws-switch
          label=${E.networkSwitch}
          .checked=${S(t)}
          @change=${e=>s(this,`network-switched`,e.currentTarget.checked)}
        ></ws-switch>
      </div>
      <p class="quiet">
        ${t?n.signaling===`connected`?E.connected:E.unreachable:E.off}
      </p>
      <ws-doctor .session=${this.session}></ws-doctor>
    </section>`}#i(){let t=(t,[n,r])=>e`<div>
        <dt>${t}${n}</dt>
        <dd>${r}</dd>
      </div>`;return e`<section aria-labelledby="keys-here">
      <h3 id="keys-here">${E.keys}</h3>
      <dl class="facts">${t(C.check,E.ownKeys)} ${t(C.warning,E.secret)}</dl>
    </section>`}render(){let{view:t,session:n}=this;return t===void 0||n===void 0?u:e`<div class="sheet">
      <h2>${E.title}</h2>
      ${this.#t(t.profile)} ${this.#n()}
      <section aria-labelledby="backup">
        <h3 id="backup">${E.backup}</h3>
        <ws-storage .session=${n}></ws-storage>
      </section>
      <section aria-labelledby="vault">
        <h3 id="vault">${E.vault}</h3>
        <ws-vault .session=${n}></ws-vault>
      </section>
      <details
        .open=${this.isOpen}
        @toggle=${e=>this.isOpen=e.currentTarget.open}
      >
        <summary>${E.advanced}</summary>
        ${this.#r(t)} ${this.#i()}
        <section aria-labelledby="about">
          <h3 id="about">${E.about}</h3>
          <p>${E.aboutApp}</p>
          <ul class="limits">
            ${E.limits.map(t=>e`<li>${t}</li>`)}
          </ul>
          <p class="quiet">${E.licence}</p>
        </section>
      </details>
    </div>`}};f([y({attribute:!1})],I.prototype,`session`,void 0),f([y({attribute:!1})],I.prototype,`view`,void 0),f([a()],I.prototype,`theme`,void 0),f([a()],I.prototype,`isOpen`,void 0),I=f([i(`ws-settings`)],I);var L=[`Shift`,`Meta`,`Alt`,`Control`],R=typeof navigator==`object`?navigator.platform:``,z=/Mac|iPod|iPhone|iPad/.test(R),B=z?`Meta`:`Control`,me=R===`Win32`?[`Control`,`Alt`]:z?[`Alt`]:[];function V(e,t){return typeof e.getModifierState==`function`&&(e.getModifierState(t)||me.includes(t)&&e.getModifierState(`AltGraph`))}function he(e){return e.trim().split(` `).map(function(e){var t=e.split(/\b\+/),n=t.pop(),r=n.match(/^\((.+)\)$/);return r&&(n=RegExp(`^(?:`+r[1]+`)$`,`iv`)),[t=t.map(function(e){return e===`$mod`?B:e}),n]})}function ge(e,t){var n=t[0],r=t[1];return!((r instanceof RegExp?!r.test(e.key)&&!r.test(e.code):r.toUpperCase()!==e.key.toUpperCase()&&r!==e.code)||n.find(function(t){return!V(e,t)})||L.find(function(t){return!n.includes(t)&&r!==t&&V(e,t)}))}function _e(e,t){t===void 0&&(t={});var n=t.timeout??1e3,r=Object.keys(e).map(function(t){return[he(t),e[t]]}),i=new Map,a=null;return function(e){e instanceof KeyboardEvent&&(r.forEach(function(t){var n=t[0],r=t[1],a=i.get(n)||n;ge(e,a[0])?a.length>1?i.set(n,a.slice(1)):(i.delete(n),r(e)):V(e,e.key)||i.delete(n)}),a&&clearTimeout(a),a=setTimeout(i.clear.bind(i),n))}}function ve(e,t,n){var r=n===void 0?{}:n,i=r.event,a=i===void 0?`keydown`:i,o=r.capture,s=_e(t,{timeout:r.timeout});return e.addEventListener(a,s,o),function(){e.removeEventListener(a,s,o)}}var ye=class{#e;#t;#n=!1;#r=!1;constructor(e,t){this.#e=t,e.addController(this)}hostConnected(){addEventListener(`beforeprint`,this.#o),addEventListener(`afterprint`,this.#s)}hostDisconnected(){removeEventListener(`beforeprint`,this.#o),removeEventListener(`afterprint`,this.#s)}hostUpdated(){let e=this.#e()?.document.kind;e===void 0||e===this.#t?.kind||this.#n||(this.#n=!0,te(()=>{this.#n=!1,this.#i().catch(()=>void 0)}))}async#i(){let e=this.#e()?.document.kind;if(e===void 0||e===this.#t?.kind)return;let[t,n]=await Promise.all([w.paper(),ie(e)]);this.#t={kind:e,paper:t,content:n}}#a(){let e=this.#e(),{kind:t,paper:n,content:r}=this.#t??{};e!==void 0&&r!==void 0&&t===e.document.kind&&n?.layOut(e.session,e.document,r)}#o=()=>{this.#r||this.#a()};#s=()=>{this.#r=!1,this.#t?.paper.clearSheet()};async print(){await this.#i(),this.#a(),await this.#t?.paper.decoded(),this.#r=!0,print()}},H={title:`Export`,close:`Close`,what:`What`,document:`This document`,noDocument:`None is open`,space:`The whole space`,documents:e=>g(e,`document`),as:`Format`,formats:{markdown:[`Markdown`,`Plain text with formatting. Images come as separate files.`],html:[`HTML`,`A page for any browser, images included.`],json:[`JSON`,`Plain data, for other programs.`],xlsx:[`Excel`,`Cards, votes and bookings as a spreadsheet.`],csv:[`CSV`,`The same for other programs. A ’ keeps text that looks like a formula from being one.`]},about:`You get the current version, without its history. To restore a space later, make a backup in Settings.`,noRows:`For boards, polls and bookings.`,saving:`Saving…`,failed:`That didn’t work. Try again.`,save:`Save`},be=b` h2 { font: 600 21px/28px var(--read); } fieldset { min-width: 0; margin: 0 0 16px; padding: 0; border: 0; } legend { padding: 0 0 4px; color: var(--ink-3); font-size: 13px; line-height: 20px; } label { display: flex; gap: 12px; align-items: start; padding: 6px 8px; margin: 0 -8px; border-radius: var(--radius); cursor: pointer; } label:hover { background: var(--line-soft); } label.disabled { color: var(--ink-3); cursor: default; background: none; } input { flex: none; width: 16px; height: 16px; margin: 3px 0 0; accent-color: var(--thread); } small { display: block; color: var(--ink-3); font-size: 13px; line-height: 18px; overflow-wrap: anywhere; } .quiet { color: var(--ink-3); font-size: 13px; line-height: 18px; } .actions { display: flex; align-items: center; justify-content: space-between; gap: 16px; margin-top: 16px; } .actions p { color: var(--ink-2); font-size: 14px; } `,xe=Object.entries(H.formats),U=e=>e===`xlsx`||e===`csv`,W=class extends d{constructor(...e){super(...e),this.whole=!1,this.format=`markdown`,this.saving=`no`}static{this.styles=[c,M,be]}show(){this.saving=`no`,this.whole=this.#e===void 0,this.dialog.open||this.dialog.showModal(),this.updateComplete.then(()=>this.renderRoot.querySelector(`input:checked`)?.focus())}get#e(){let{view:e}=this;return e!==void 0&&!e.atHome&&!e.atSettings&&e.current.kind!==`unknown`?e.current:void 0}get#t(){return(this.whole?this.view?.documents??[]:[this.#e]).some(e=>e!==void 0&&e.kind!==`unknown`&&v[e.kind].hasRows)}get#n(){return U(this.format)&&!this.#t?`markdown`:this.format}async#r(){let{session:e,view:t}=this,n=this.#n,r=this.#e;if(e!==void 0&&t!==void 0&&this.saving!==`yes`){this.saving=`yes`;try{let{exportDocument:i,exportSpace:a}=await w.files(),o=t.name||(t.documents[0]?.shown??`space`),s=this.whole||r===void 0?await a(e,o,t.documents,n):await i(e,r,n);s!==void 0&&O(s.name,s.blob),this.saving=`no`,this.dialog.close()}catch(e){console.error(e),this.saving=`failed`}}}render(){let t=this.#e,n=(t,n,r,i=!1)=>e`<label class=${i?`disabled`:``}>
        <input
          type="radio"
          name="what"
          ?disabled=${i}
          .checked=${this.whole===t}
          @change=${()=>this.whole=t}
        />
        <span>${n}<small>${r}</small></span>
      </label>`;return e`<dialog closedby="any" aria-labelledby="title">
      <div class="head">
        <h2 id="title">${H.title}</h2>
        <button type="button" class="close" @click=${()=>this.dialog.close()}>
          ${C.close}<span class="sr-only">${H.close}</span>
        </button>
      </div>
      <fieldset>
        <legend>${H.what}</legend>
        ${n(!1,H.document,t?.shown??H.noDocument,t===void 0)}
        ${n(!0,H.space,H.documents(this.view?.documents.length??0))}
      </fieldset>
      <fieldset>
        <legend>${H.as}</legend>
        ${xe.map(([t,[n,r]])=>{let i=U(t)&&!this.#t;return e`<label class=${i?`disabled`:``}>
            <input
              type="radio"
              name="format"
              ?disabled=${i}
              .checked=${this.#n===t}
              @change=${()=>this.format=t}
            />
            <span>${n}<small>${i?H.noRows:r}</small></span>
          </label>`})}
      </fieldset>
      <p class="quiet">${H.about}</p>
      <div class="actions">
        <p role="status">
          ${this.saving===`yes`?H.saving:this.saving===`failed`?H.failed:``}
        </p>
        <button type="button" class="button primary" @click=${()=>void this.#r()}>
          ${C.download}${H.save}
        </button>
      </div>
    </dialog>`}};f([y({attribute:!1})],W.prototype,`session`,void 0),f([y({attribute:!1})],W.prototype,`view`,void 0),f([a()],W.prototype,`whole`,void 0),f([a()],W.prototype,`format`,void 0),f([a()],W.prototype,`saving`,void 0),f([n(`dialog`)],W.prototype,`dialog`,void 0),W=f([i(`ws-export`)],W);var G=b` .keys { display: inline-flex; flex: none; gap: 3px; } kbd { min-width: 20px; padding: 0 5px; border: 1px solid var(--line); border-radius: 4px; background: var(--paper); color: var(--ink-3); font: 500 12px/18px var(--ui); text-align: center; white-space: nowrap; } `,Se=[G,b` dialog { width: 560px; margin: 12vh auto auto; padding: 0; overflow: hidden; background: var(--sheet); } .field { display: flex; align-items: center; gap: 12px; padding: 0 16px; border-bottom: 1px solid var(--line); color: var(--ink-3); } input { flex: 1; min-width: 0; height: 52px; padding: 0; border: 0; background: none; color: var(--ink); font-size: 17px; } input::placeholder { color: var(--ink-3); opacity: 1; } input:focus-visible { outline: none; } [role='listbox'] { max-height: min(56vh, 460px); padding: 4px 8px 8px; overflow-y: auto; overscroll-behavior: contain; scrollbar-color: var(--line) transparent; } [role='listbox']:focus { outline: none; } [role='presentation'] { padding: 10px 8px 2px; color: var(--ink-3); font-size: 12px; line-height: 20px; } [role='option'] { display: flex; align-items: center; gap: 12px; min-height: 36px; padding: 0 8px; border-radius: var(--radius); font-size: 15px; cursor: pointer; scroll-margin: 32px; } [role='option'] .icon { color: var(--ink-3); } [role='option']:hover { background: var(--line-soft); } [role='option'][aria-selected='true'] { background: var(--thread-soft); } .label { flex: 1; min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; } @media (pointer: coarse), (max-width: 699px) { dialog { width: 100vw; margin-top: 16px; } [role='option'] { min-height: 44px; } .keys { display: none; } } `],Ce=6,K=50,q=class extends d{constructor(...e){super(...e),this.documents=[],this.open=!1,this.typed=``,this.chosen=0,this.actions={},this.listed=[]}static{this.styles=[c,M,Se]}show(e){this.open=!0,this.actions=e,this.listed=this.documents,this.typed=``,this.chosen=0,this.input.value=``,this.dialog.open||this.dialog.showModal(),this.input.focus()}get#e(){let{typed:e}=this,t=[...this.listed.map(e=>({section:N.palette.documents,label:e.shown,icon:C[m(e.kind)],run:()=>s(this,`document-chosen`,e)})),...[...j].sort((e,t)=>A.indexOf(e.section)-A.indexOf(t.section)).flatMap(({id:e,label:t,section:n,icon:r,keys:i,also:a})=>{let o=this.actions[e];return o===void 0||e===`palette`?[]:[{section:n,label:t,icon:C[r],keys:i,also:a,run:o}]}),...(this.actions[`new-page`]===void 0?[]:de).map(e=>({section:N.palette.create,label:e.label,also:`new template ${e.about}`,icon:C[m(e.kind)],run:()=>s(this,`template-chosen`,e)}))];if(e===``){let e=t.filter(({section:e})=>e!==N.palette.documents);return[...t.filter(({section:e})=>e===N.palette.documents).slice(0,Ce),...J(e)]}return[...J(we(t.map((t,n)=>({item:t,place:n,rank:ue(e,t.label,t.also)})).filter(({rank:e})=>e!==void 0).sort((e,t)=>(e.rank??0)-(t.rank??0)||e.place-t.place).map(({item:e})=>e))),{section:N.palette.everywhere,label:N.palette.searchFor(e),icon:C.search,run:()=>s(this,`search-chosen`,e)}]}#t(e){e!==void 0&&(this.dialog.close(),e.run())}#n(e,n){if(e.isComposing)return;let r={ArrowDown:this.chosen+1,ArrowUp:this.chosen-1+n.length,PageDown:Math.min(this.chosen+8,n.length-1),PageUp:Math.max(this.chosen-8,0)}[e.key];if(e.key===`Enter`)this.#t(n[this.chosen]);else if(t(e,`K`)&&(e.ctrlKey||e.metaKey))this.dialog.close();else if(r!==void 0&&n.length>0)this.#r(r%n.length);else return;e.preventDefault()}async#r(e){this.chosen=e,await this.updateComplete,this.renderRoot.querySelector(`[aria-selected=true]`)?.scrollIntoView({block:`nearest`})}render(){let t=this.open?this.#e:[],n=``;return e`<dialog closedby="any" aria-label=${N.palette.label} @close=${()=>this.open=!1}>
      <div class="field">
        ${C.search}
        <input
          role="combobox"
          aria-label=${N.palette.field}
          aria-expanded="true"
          aria-controls="list"
          aria-autocomplete="list"
          aria-activedescendant=${t.length===0?u:`item-${String(this.chosen)}`}
          placeholder=${N.palette.placeholder}
          autocomplete="off"
          spellcheck="false"
          @input=${e=>{this.typed=e.currentTarget.value.trim(),this.chosen=0}}
          @keydown=${e=>this.#n(e,t)}
        />
      </div>
      <div id="list" role="listbox" aria-label=${N.palette.label} tabindex="-1">
        ${t.map((r,i)=>{let a=r.section===n?u:e`<p role="presentation">${r.section}</p>`;return n=r.section,e`${a}
            <div
              role="option"
              id="item-${i}"
              aria-selected=${i===this.chosen?`true`:`false`}
              @click=${()=>this.#t(r)}
              @keydown=${e=>this.#n(e,t)}
            >
              ${r.icon}<span class="label">${r.label}</span>${Te(r.keys)}
            </div>`})}
      </div>
    </dialog>`}};f([y({attribute:!1})],q.prototype,`documents`,void 0),f([a()],q.prototype,`open`,void 0),f([a()],q.prototype,`typed`,void 0),f([a()],q.prototype,`chosen`,void 0),f([a()],q.prototype,`actions`,void 0),f([a()],q.prototype,`listed`,void 0),f([n(`dialog`)],q.prototype,`dialog`,void 0),f([n(`input`)],q.prototype,`input`,void 0),q=f([i(`ws-palette`)],q);function we(e){let t=e.filter(({section:e})=>e===N.palette.documents);if(t.length<=K)return e;let n=N.palette.firstOf(K,t.length),r=new Set(t.slice(0,K));return e.filter(e=>e.section!==N.palette.documents||r.has(e)).map(e=>r.has(e)?{...e,section:n}:e)}function J(e){let t=new Map;for(let n of e)t.set(n.section,[...t.get(n.section)??[],n]);return[...t.values()].flat()}function Te(t){let[n]=t===void 0?[]:x(t);return n===void 0?u:e`<span class="keys" aria-hidden="true">${n.map(t=>e`<kbd>${t}</kbd>`)}</span>`}function Y(t,n){let r=x(t).map(t=>e`<span class="keys">${t.map(t=>e`<kbd>${t}</kbd>`)}</span>`);return e`<div>
    <dt>${n}</dt>
    <dd>${r}</dd>
  </div>`}function X(t,n){return n.length===0?u:e`<section>
    <h3>${t}</h3>
    <dl>${n}</dl>
  </section>`}function Z(){return e`<div class="shortcuts">
    ${A.map(e=>X(e,j.flatMap(({section:t,keys:n,label:r})=>t===e&&n!==void 0?[Y(n,r)]:[])))}
    ${le.map(({place:e,keys:t})=>X(e,t.map(e=>Y(e.keys,e.does))))}
  </div>`}var Ee=[b`
  ${G}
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
`,b` dialog { width: 760px; } h2 { font: 600 21px/28px var(--read); } `],Q=class extends d{static{this.styles=[c,M,Ee]}show(){this.dialog.open||this.dialog.showModal(),this.dialog.focus()}render(){return e`<dialog closedby="any" aria-labelledby="title" tabindex="-1">
      <div class="head">
        <h2 id="title">${N.shortcuts}</h2>
        <button type="button" class="close" @click=${()=>this.dialog.close()}>
          ${C.close}<span class="sr-only">${N.close}</span>
        </button>
      </div>
      ${Z()}
    </dialog>`}};f([n(`dialog`)],Q.prototype,`dialog`,void 0),Q=f([i(`ws-shortcuts`)],Q);function De(e){return e instanceof HTMLElement&&(e.isContentEditable||e.matches(`input:not([type=checkbox], [type=radio]), textarea, select`))}var $=class extends d{#e;constructor(){super(),this.actions=()=>({}),this.#e=new ye(this,()=>this.#i());let e;this.addController({hostConnected:()=>{e=ve(window,Object.fromEntries(j.flatMap(e=>this.#t(e))))},hostDisconnected:()=>e?.()})}updated(e){e.has(`session`)&&(this.session!==void 0&&ce(this.session,e=>s(this,`remark-made`,e)),this.session?.storage.takeCarried()?.then(e=>s(this,`remark-made`,T(e)),e=>console.error(e)))}#t({id:e,keys:n,former:r}){if(r!==void 0)return[[`$mod+Alt+Key${r}`,t=>ee(t,r)&&this.#n(t,e,`$mod`)]];if(n===void 0)return[];let i=t=>this.#n(t,e,n);if(n===`?`)return[n,`Shift+${n}`].map(e=>[e,i]);let a=/\+([A-Z])$/.exec(n)?.[1];if(a===void 0)return[[n,i]];let o=n.replace(/.$/,`Key$&`);return[[n,i],[o,e=>t(e,a)&&i(e)]]}#n(e,t,n){if(e.defaultPrevented||e.isComposing||e.getModifierState(`AltGraph`))return;let r=e.composedPath();if(!n.includes(`$mod`)&&De(r[0])||r.some(e=>e instanceof HTMLDialogElement))return;let i=this.#r()[t];i!==void 0&&(e.preventDefault(),i())}#r(){return{...this.actions(),palette:()=>this.palette.show(this.#r()),shortcuts:()=>this.shortcuts.show(),export:()=>this.exporter.show(),print:this.#a(),light:()=>p(`light`),dark:()=>p(`dark`),system:()=>p(`system`)}}#i(){let{session:e,view:t}=this;if(!(e===void 0||t===void 0||t.atHome||t.atSettings))return{session:e,document:t.current}}#a(){if(this.#i()!==void 0)return()=>void this.#e.print().catch(e=>console.error(e))}run(e){this.#r()[e]?.()}render(){return e`<ws-palette .documents=${this.view?.documents??[]}></ws-palette>
      <ws-shortcuts></ws-shortcuts>
      <ws-export .session=${this.session} .view=${this.view}></ws-export>`}};f([y({attribute:!1})],$.prototype,`actions`,void 0),f([y({attribute:!1})],$.prototype,`session`,void 0),f([y({attribute:!1})],$.prototype,`view`,void 0),f([n(`ws-export`)],$.prototype,`exporter`,void 0),f([n(`ws-palette`)],$.prototype,`palette`,void 0),f([n(`ws-shortcuts`)],$.prototype,`shortcuts`,void 0),$=f([i(`ws-tools`)],$);