const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./shell-Dmrn0C1D.css"])))=>i.map(i=>d[i]);
import{$n as e,$t as t,Dn as n,Fn as r,Gn as i,In as a,Jn as o,Jt as s,Kn as c,Ln as l,Mn as u,Nn as d,Pn as ee,Wn as te,Xn as f,Xt as ne,Yn as p,Yt as re,Zt as ie,_n as ae,a as oe,ar as m,bn as h,dn as se,en as g,fn as _,i as ce,jn as v,kn as y,n as b,nr as x,o as S,qn as C,qt as le,r as ue,rr as w,s as T,vn as E,wn as de,xn as fe}from"./shell-B5sT4Oke.js";import{t as D}from"./all-icons-B32MtRhL.js";import{t as O}from"./live-CdRd-0pX.js";import{S as pe,_ as k,b as me,in as he,nn as ge,sn as _e,w as A,y as j}from"./first-CD2BkaTb.js";import"./ws-switch-Dq5aBLnk.js";import{t as M}from"./repeat-BWbP57ay.js";import{t as N}from"./name-field-DY7AXmYx.js";import{n as P}from"./words-DGLP3Bj2.js";import{t as F}from"./ws-menu-BLWgJgkp.js";import{t as I}from"./commands-BecqmF4o.js";import{t as L}from"./words-DdGbU8l9.js";import{t as ve}from"./dialog.styles-0QZ2afZc.js";var ye=w` :host { display: block; } .line { display: flex; align-items: center; gap: 12px; padding: 10px 16px; border-bottom: 1px solid var(--line); background: var(--shade); font-size: 14px; line-height: 20px; } p { flex: 1; text-wrap: pretty; } b { font-weight: 600; } @media (max-width: 699px) { .line { flex-wrap: wrap; } p { flex-basis: 0; } .button { width: 100%; } } `,R=class extends p{constructor(...e){super(...e),this.missing=0,this.takenBack=0,this.lost=!1,this.connected=!1}static{this.styles=[d,ye]}render(){let t=this.missing>0,{title:n,body:r}=t?ue(this.missing,this.connected):this.lost?b:S(this.takenBack);return e`<div class="line">
      ${t||this.lost?D.warning:D.check}
      <p role="status"><b>${n}</b> ${r}</p>
      <button type="button" class="button" @click=${()=>u(this,`arrears-dismissed`)}>
        ${t?T.goOn:T.close}
      </button>
    </div>`}};h([C({type:Number})],R.prototype,`missing`,void 0),h([C({type:Number})],R.prototype,`takenBack`,void 0),h([C({type:Boolean})],R.prototype,`lost`,void 0),h([C({type:Boolean})],R.prototype,`connected`,void 0),R=h([o(`ws-arrears`)],R);function be(e){let{calm:t,isReader:n=!1}=e;return[z(e),xe(t.keeping,e.isProtected,n),...Se(t.verification),...t.lost>0?[Ce(t.lost)]:[],we(t,e.networkSwitch,n),Te(t)]}function z({calm:e,devices:n,missing:r}){let{holding:i,known:a,coming:o}=e.copies,s=r===0&&i===a,c=new Map(n.others.map(({key:e,profile:t})=>[e,t.name])),l=o>0?[]:e.devices.filter(({lacks:e})=>e!==0);return{key:`copies`,icon:`devices`,tone:o>0||a===1?`calm`:s?`safe`:`waiting`,label:ne(e.copies,r),sentence:a===1?`Share it or back it up to have a second copy.`:[le(l.map(({deviceId:e,lacks:t})=>({name:c.get(e)??``,lacks:t}))),t(n.others)].join(` `).trim()}}function xe(e,t,n){let r=n?`It keeps a copy for you to read.`:`Everything you wrote is saved.`,i={key:`disk`,icon:`disk`,label:`This device`};switch(e.type){case`kept`:return{...i,tone:`safe`,sentence:t?`${r} The browser won’t clear it.`:`${r} The browser may clear it when space runs low.`};case`keeping`:return{...i,tone:`calm`,sentence:`Saving ${m(e.changes)}.`};case`not-kept`:return{...i,tone:`broken`,sentence:`Not saved, because ${ce(e.reason)}. ${m(e.changes)} exist in this tab only, and nobody else gets them.`};default:return A(e)}}function Se(e){if(e.type===`verified`)return[];let t={key:`proof`,icon:`disk`,tone:`calm`,label:`Not yet verified`};if(e.type===`looking`)return[{...t,sentence:`You see the page as another device has it. Peerloom is checking the signed changes behind it. Then you can write.`}];if(e.type===`refuted`)return[{...t,sentence:`The saved page doesn’t match the changes behind it. Peerloom is rebuilding it from those.`}];let{type:n,done:r,of:i}=e,a=`${String(r)} of ${m(i)}`;return[{...t,sentence:n===`reading`?`You see the page as it was saved last. Peerloom has read ${a} behind it, and connects to others after that.`:`You see the page as it was saved last. Peerloom has checked ${a} behind it.`}]}function Ce(e){return{key:`damage`,icon:`disk`,tone:`broken`,label:`Damage`,sentence:`This device can’t read ${m(e)} it had saved. They come back when a device that has them is online.`}}function we({online:e},t,n){let r=n?`New changes arrive`:`Keep writing: your changes are sent`,i={key:`network`,label:`Network`};return e?{...i,icon:`online`,tone:`safe`,sentence:`Switch it off to work offline in this tab.`}:{...i,icon:`offline`,tone:`waiting`,sentence:t?`This device is offline. ${r} when it’s back online.`:`You switched it off in this tab. ${r} when you switch it on.`}}function Te({signaling:e}){let t={key:`server`,icon:`signaling`,label:`Server`};switch(e){case`connected`:return{...t,tone:`safe`,sentence:`Connected. It helps your devices find each other.`};case`connecting`:return{...t,tone:`calm`,sentence:`Connecting…`};case`unreachable`:return{...t,tone:`waiting`,sentence:`The server doesn’t answer; trying again. People already connected stay connected.`};case`off`:return{...t,tone:`calm`,sentence:`Not connected while the network is off.`};default:return A(e)}}var Ee=w` :host { display: block; } dl { display: grid; gap: 12px; } .line { position: relative; } dt { display: flex; align-items: start; gap: 10px; font-weight: 600; } dt .icon { margin-top: 2px; } dd { padding-left: 27px; color: var(--ink-2); font-variant-numeric: tabular-nums; text-wrap: pretty; } .lever { position: absolute; right: 0; top: -2px; padding: 0; } .lever + dd { padding-right: 56px; } .more { display: flex; flex-wrap: wrap; align-items: baseline; gap: 4px 20px; margin-top: 12px; padding-left: 27px; } .more > * { min-height: 24px; line-height: 24px; color: var(--thread); font-weight: 600; text-decoration: none; } .more > :hover { text-decoration: underline; text-underline-offset: 3px; } @media (pointer: coarse), (max-width: 699px) { .lever { top: -12px; } .more > * { min-height: 44px; line-height: 44px; } } `,B=class extends p{static{this.styles=[d,r,Ee]}#e(){u(this,`evidence-left`)}#t({key:t,tone:n,icon:r,label:i,sentence:a},{networkSwitch:o}){return e`<div class="line">
      <dt><span class=${n}>${D[r]}</span>${i}</dt>
      ${t===`network`?e`<dd class="lever">
              <ws-switch
                label="Network"
                .checked=${O(o)}
                @change=${e=>u(this,`network-switched`,e.currentTarget.checked)}
              ></ws-switch>
            </dd>`:f}
      ${a===``?f:e`<dd>${a}</dd>`}
    </div>`}render(){let{view:t}=this;return t===void 0?f:e`<dl>${be(t).map(e=>this.#t(e,t))}</dl>
      <p class="more">
        <button
          type="button"
          @click=${()=>{this.#e(),u(this,`network-view-pressed`)}}
        >
          Network view
        </button>
        <a href=${ge} @click=${()=>this.#e()}>Check the connection</a>
      </p>`}};h([C({attribute:!1})],B.prototype,`view`,void 0),B=h([o(`ws-evidence`)],B);var De=w` :host { display: block; } .banner { display: flex; align-items: center; gap: 12px; padding: 10px 16px; border-bottom: 1px solid var(--broken); background: var(--broken-soft); font-size: 14px; line-height: 20px; } .banner > .icon { color: var(--broken); } p { flex: 1; text-wrap: pretty; } b { font-weight: 600; } @media (max-width: 699px) { .banner { flex-wrap: wrap; } p { flex-basis: 0; } .button { width: 100%; } } `,Oe=2500,V=class extends p{constructor(...e){super(...e),this.reason=`full`,this.since=0,this.text=()=>``,this.copied=`not-yet`}static{this.styles=[d,De]}async#e(){try{await navigator.clipboard.writeText(this.text()),this.copied=`copied`}catch{this.copied=`refused`}window.setTimeout(()=>this.copied=`not-yet`,Oe)}render(){let{title:t,body:r}=oe(this.reason,n(this.since,Date.now()));return e`<div class="banner">
      ${D.warning}
      <p role="alert">
        <b>${t}</b>
        ${r}${this.copied===`refused`?e` <b>${T.copyRefused}</b>`:f}
      </p>
      <button type="button" class="button" @click=${()=>void this.#e()}>
        ${this.copied===`copied`?e`${D.check}${T.copied}`:e`${D.copy}${T.copyText}`}
      </button>
    </div>`}};h([C()],V.prototype,`reason`,void 0),h([C({type:Number})],V.prototype,`since`,void 0),h([C({attribute:!1})],V.prototype,`text`,void 0),h([c()],V.prototype,`copied`,void 0),V=h([o(`ws-not-kept`)],V);var ke=w` :host { contain: layout style paint; display: block; min-height: 0; } aside { display: flex; flex-direction: column; height: 100%; font-size: 14px; } .head { display: flex; flex: none; align-items: center; justify-content: space-between; height: 48px; padding: 0 8px 0 16px; border-bottom: 1px solid var(--line); } .tabs { display: flex; align-self: stretch; gap: 18px; } [role='tab'] { margin-bottom: -1px; border-bottom: 2px solid transparent; color: var(--ink-3); } [role='tab']:hover { color: var(--ink); } [aria-selected='true'] { border-color: var(--thread); color: var(--ink); font-weight: 600; } [role='tab']:focus-visible { outline-offset: -2px; } #contents { flex: 1; min-height: 0; overflow-y: auto; overscroll-behavior: contain; scrollbar-color: var(--line) transparent; } .close { display: grid; place-items: center; width: 32px; height: 32px; border-radius: var(--radius); color: var(--ink-3); } .close:hover { color: var(--ink); background: var(--line-soft); } @media (pointer: coarse), (max-width: 699px) { .head { height: 56px; } .close { width: 44px; height: 44px; } } `;function H({key:e,best:t},n){return t!==void 0&&n?.lock?.devices.every(({deviceId:t})=>t!==e)===!0}var Ae=w` :host { display: block; } section { padding: 8px 0 24px; font-size: 14px; } .person { position: relative; display: grid; grid-template-columns: 30px minmax(0, 1fr) auto; column-gap: 12px; align-items: start; min-height: 44px; padding: 3px 8px 3px 16px; } .person > ws-avatar, .colour { --avatar: 30px; grid-row: span 2; margin-top: 4px; } .colour { display: flex; border-radius: 50%; } .colour:hover { outline: 2px solid var(--line); outline-offset: 2px; } .colour:focus-visible { outline: 2px solid var(--thread); } .name { grid-column: 2; min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; line-height: 20px; font-weight: 600; } .another .name { font-weight: 400; } .acts { grid-area: 1 / 3 / span 2; display: flex; align-items: center; gap: 2px; min-height: 38px; color: var(--ink-3); } .follow { min-height: 28px; padding: 0 6px; color: var(--thread); font-size: 13px; font-weight: 600; } .follow:hover { text-decoration: underline; text-underline-offset: 3px; } .follow[aria-pressed='true'] { color: var(--safe); } @media (hover: hover) { .person:not(.self) > .name { grid-area: 1 / 2 / auto / -1; } .person:not(.self) > .line { grid-area: 2 / 2 / auto / -1; } .acts { background: var(--paper); } .acts:not(:has([aria-pressed='true'])) { background: none; } .person:is(:hover, :focus-within) .acts { background: var(--paper); } .acts > :not([aria-pressed='true']) { opacity: 0; } .person:is(:hover, :focus-within) .acts > * { opacity: 1; } } input.name { grid-column: 2 / -1; width: calc(100% - 1px); height: 24px; margin: -2px 0 -2px -7px; padding: 0 6px; border: 1px solid transparent; border-radius: var(--radius); background: none; } input.name:hover, .unnamed input.name { border-color: var(--line); } input.name:focus { border-color: var(--thread); background: var(--sheet); outline: none; } .line { grid-column: 2; font-size: 13px; line-height: 18px; color: var(--ink-3); font-variant-numeric: tabular-nums; text-wrap: pretty; } .self .line { grid-column: 2 / -1; } .unnamed .line { margin-top: 4px; } ws-lock-progress { margin: 0 16px; } .silent { color: var(--waiting); } fieldset { grid-column: 1 / -1; display: grid; grid-template-columns: repeat(6, 32px); justify-content: space-between; gap: 8px; min-width: 0; margin: 12px 0 4px; padding: 12px; border: 1px solid var(--line); border-radius: var(--radius-2); background: var(--sheet); } [type='radio'] { appearance: none; display: grid; place-items: center; width: 32px; height: 32px; margin: 0; border-radius: 50%; cursor: pointer; } [type='radio']::before { content: ''; width: 24px; height: 24px; border-radius: 50%; background: var(--c); } [type='radio']:checked { box-shadow: inset 0 0 0 2px var(--c); } [type='radio']:checked::before { width: 20px; height: 20px; } .empty { margin: 16px; padding: 16px; border: 1px dashed var(--line); border-radius: var(--radius-2); color: var(--ink-2); line-height: 20px; } .empty .button { margin-top: 12px; } @media (pointer: coarse), (max-width: 699px) { .person { min-height: 52px; padding-block: 7px; } .colour::after { content: ''; position: absolute; inset: 0 auto auto 8px; width: 44px; height: 52px; } input.name { height: 44px; margin-block: -12px; font-size: 16px; } .unnamed input.name { margin-block: 0; } .person > p.name { font-size: 16px; } .follow { min-width: 44px; min-height: 44px; } fieldset { grid-template-columns: repeat(6, 44px); gap: 4px 0; padding: 8px 4px; } [type='radio'] { width: 44px; height: 44px; } [type='radio']::before { width: 32px; height: 32px; } [type='radio']:checked::before { width: 28px; height: 28px; } } `,U=class extends p{constructor(...e){super(...e),this.joining=!1,this.guest=!1,this.choosing=!1}static{this.styles=[d,ee,Ae]}#e({profile:t,status:n,devices:r},i){let{forked:a,clockNote:o}=n,c=[a?re:``,o===void 0?``:s(o)],u=k(t.name);return e`<li class="person self ${u?`unnamed`:``}">
      <button
        type="button"
        class="colour"
        aria-expanded=${this.choosing?`true`:`false`}
        aria-controls="hues"
        aria-label=${g.colourOf(i)}
        title=${g.yourColour}
        @click=${()=>this.choosing=!this.choosing}
      >
        <ws-avatar name=${t.name} .initials=${i} colour=${t.colour}></ws-avatar>
      </button>
      ${N(t,`name`,g.yourName)}
      <p class="line">
        ${[u?g.nameYourself:g.you(r.ownTabs.length),...c.filter(e=>e!==``)].join(` · `)}
      </p>
      <fieldset id="hues" ?hidden=${!this.choosing}>
        <legend class="sr-only">${g.yourColour}</legend>
        ${l.map((e,n)=>this.#t(e,n+1,t))}
      </fieldset>
    </li>`}#t(t,n,r){return e`<input
      class=${a(n)}
      type="radio"
      name="hue"
      aria-label=${t}
      title=${t}
      .checked=${O(n===r.colour)}
      @change=${()=>u(this,`profile-changed`,{...r,colour:n})}
    />`}#n(t,n){let{profile:r,best:i,isAnother:a}=t,o=v(r.name);return e`<li class="person ${a?`another`:``}">
      ${a?e`<p class="name">${g.anotherDevice}</p>`:e`<ws-avatar
                name=${r.name}
                .initials=${n(r.name)}
                colour=${r.colour}
                ?away=${E(t)}
                ?doubted=${ae(t)}
              ></ws-avatar>
              <p class="name">${o}</p>`}
      <p class="line ${i?.state??`gone`}">
        ${H(t,this.view?.lock)?P.standing.reads(E(t)):ie(t,Date.now())}
      </p>
      <div class="acts">${this.#r(t,o)} ${this.#i(t,o)}</div>
    </li>`}#r({best:t,tabs:n},r){if(t?.state!==`connected`&&t?.state!==`through`)return f;let i=n.some(({replicaId:e})=>e===this.following);return e`<button
      type="button"
      class="follow"
      aria-pressed=${i?`true`:`false`}
      aria-label=${g.followOne(r)}
      @click=${()=>u(this,`follow-pressed`,t.replicaId)}
    >
      ${i?g.following:g.follow}
    </button>`}#i(t,n){let{key:r,isOurs:i,canTakeOut:a}=t;if(this.view?.isReader===!0)return f;let o=async()=>{await j.locks(),u(this,`lock-asked`,{type:`remove`,device:r,name:n})},s=(e,t)=>({label:e,run:()=>u(this,`person-asked`,{type:t,device:r,name:n})}),c=[...i||H(t,this.view?.lock)?[]:[s(g.isMe,`same`)],...a?[s(g.isLost,`lost`)]:[],{label:P.standing.remove,removes:!0,run:()=>void o()}];return e`<ws-menu label=${g.more(n)} .items=${c}>${D.more}</ws-menu>`}render(){let{view:t}=this;if(t===void 0)return f;let{others:n}=t.devices,r=y([t.profile,...n.map(({profile:e})=>e)].map(({name:e})=>e));return e`<section aria-label=${g.people}>
      ${this.guest?e`<ws-joining .view=${t} .network=${this.session?.network}></ws-joining>`:f}
      <ul>
        ${this.#e(t,r(t.profile.name))}
        ${M(n,e=>e.key,e=>this.#n(e,r))}
      </ul>
      ${n.length>0?f:this.#a()}
      <ws-lock-progress .session=${this.session} .view=${t}></ws-lock-progress>
    </section>`}#a(){return this.joining?e`<p class="empty">${g.looking}</p>`:this.view?.isReader===!0?e`<p class="empty">${P.standing.alone}</p>`:e`<div class="empty">
      <p>${g.alone}</p>
      <button type="button" class="button" @click=${()=>u(this,`share-pressed`)}>
        ${g.invite}
      </button>
    </div>`}};h([C({attribute:!1})],U.prototype,`view`,void 0),h([C({attribute:!1})],U.prototype,`session`,void 0),h([C({type:Boolean})],U.prototype,`joining`,void 0),h([C({type:Boolean})],U.prototype,`guest`,void 0),h([C({attribute:!1})],U.prototype,`following`,void 0),h([c()],U.prototype,`choosing`,void 0),U=h([o(`ws-people`)],U);var{tabs:W}=g,je=Object.keys(W),G=class extends p{constructor(...e){super(...e),this.joining=!1,this.guest=!1,this.tab=`people`,this.loaded={}}static{this.styles=[d,ke]}focusFirst(){this.closeButton.focus()}async focusComments(){this.show(`comments`),await this.#n(`comments`),await this.updateComplete,await this.renderRoot.querySelector(`ws-comments`)?.focusWriting()}show(e){e!==this.tab&&(this.tab=e,u(this,`tab-changed`,e))}async#e(e){let t={ArrowRight:1,ArrowLeft:-1}[e.key];if(t===void 0)return;e.preventDefault();let n=this.#t,r=(n.indexOf(this.tab)+t+n.length)%n.length;this.show(n[r]??`people`),await this.updateComplete,this.selected.focus()}get#t(){return this.page===void 0?[`people`]:je}willUpdate(){this.#t.includes(this.tab)||this.show(`people`),(this.loaded[this.tab]===void 0||this.loaded[this.tab]===`failed`)&&this.#n(this.tab)}async#n(e){if(e!==`people`&&this.loaded[e]!==`ready`){this.loaded={...this.loaded,[e]:`loading`};try{await(e===`history`?j.history():j.comments()),this.loaded={...this.loaded,[e]:`ready`}}catch(t){console.error(t),this.loaded={...this.loaded,[e]:`failed`},this.show(`people`)}}}#r(){return this.tab===`people`?e`<ws-people
        .view=${this.view}
        .session=${this.session}
        ?joining=${this.joining}
        ?guest=${this.guest}
        .following=${this.following}
      ></ws-people>`:this.loaded[this.tab]===`ready`?this.tab===`comments`?e`<ws-comments
          .page=${this.page}
          .values=${this.values}
          .session=${this.session}
          .draft=${this.draft}
          .thread=${this.thread}
        ></ws-comments>`:e`<ws-history
          .history=${this.page?.history}
          .values=${this.values}
          .past=${this.past}
          .isReader=${this.session?.isReader===!0}
        ></ws-history>`:f}render(){return e`<aside aria-label=${g.beside}>
      <div class="head">
        <div
          class="tabs"
          role="tablist"
          aria-label=${g.beside}
          @keydown=${e=>void this.#e(e)}
        >
          ${this.#t.map(t=>e`<button
                type="button"
                role="tab"
                id=${t}
                aria-selected=${t===this.tab?`true`:`false`}
                aria-controls="contents"
                tabindex=${t===this.tab?0:-1}
                @click=${()=>this.show(t)}
              >
                ${W[t]}
              </button>`)}
        </div>
        <button type="button" class="close" @click=${()=>u(this,`people-closed`)}>
          ${D.close}<span class="sr-only">${g.close}</span>
        </button>
      </div>
      <div id="contents" role="tabpanel" aria-labelledby=${this.tab}>${this.#r()}</div>
    </aside>`}};h([C({attribute:!1})],G.prototype,`view`,void 0),h([C({attribute:!1})],G.prototype,`session`,void 0),h([C({type:Boolean})],G.prototype,`joining`,void 0),h([C({type:Boolean})],G.prototype,`guest`,void 0),h([C({attribute:!1})],G.prototype,`page`,void 0),h([C({attribute:!1})],G.prototype,`values`,void 0),h([C({attribute:!1})],G.prototype,`draft`,void 0),h([C({attribute:!1})],G.prototype,`following`,void 0),h([C({attribute:!1})],G.prototype,`thread`,void 0),h([C({attribute:!1})],G.prototype,`past`,void 0),h([C({reflect:!0})],G.prototype,`tab`,void 0),h([c()],G.prototype,`loaded`,void 0),h([i(`[aria-selected=true]`)],G.prototype,`selected`,void 0),h([i(`.close`)],G.prototype,`closeButton`,void 0),G=h([o(`ws-panel`)],G);var K=16,Me=48,q=class{#e;#t;#n;#r=null;#i=new ResizeObserver(()=>this.#u());#a=new AbortController;#o=0;#s=0;#c=Me;constructor(e,t,n){this.#e=e,this.#t=t,this.#n=n,e.addController(this)}drawn(e,t=[]){let n=new Set([0,e-1,...t.flatMap(e=>[e-1,e,e+1])]);for(let t=this.#s;t<Math.min(this.#c,e);t++)n.add(t);return[...n].filter(t=>t>=0&&t<e).sort((e,t)=>e-t)}at(e,t){let n=this.#t()?.getBoundingClientRect().top??0;return Math.max(0,Math.min(t,Math.round((e-n)/(this.#o||1))))}hostConnected(){this.#e.requestUpdate()}hostUpdated(){this.#l(this.#t());let e=0;for(let t of this.#r?.children??[]){let n=Number(t.getAttribute(`aria-posinset`)),r=n-e-1;r>0&&this.#o===0&&this.#d();let i=r>0?`${String(r*this.#o)}px`:``;t instanceof HTMLElement&&t.style.marginTop!==i&&(t.style.marginTop=i),e=n}}hostDisconnected(){this.#l(null)}#l(e){if(e===this.#r)return;this.#r=e,this.#a.abort(),this.#i.disconnect();let t=this.#n();e!==null&&t!==null&&(this.#a=new AbortController,t.addEventListener(`scroll`,()=>this.#u(),{passive:!0,signal:this.#a.signal}),this.#i.observe(t),this.#i.observe(e))}#u(){this.#d();let[e,t]=[this.#r,this.#n()];if(e===null||t===null||this.#o===0)return;let{top:n}=e.getBoundingClientRect(),r=t.getBoundingClientRect(),i=e=>Math.floor((e-n)/this.#o/K),a=Math.max(0,i(r.top)-1)*K,o=Math.max(0,i(r.bottom)+2)*K;(a!==this.#s||o!==this.#c)&&([this.#s,this.#c]=[a,o],this.#e.requestUpdate())}#d(){this.#o=this.#r?.firstElementChild?.getBoundingClientRect().height??0}},Ne=se.filter(e=>e!==`page`).map(e=>`ws-${e}`).join(),Pe=e=>e instanceof File&&(e.type.startsWith(`image/`)||e.type===``&&/\.(?:hei[cf]|avif|webp)$/i.test(e.name));function Fe(e){return[...e.items].flatMap(e=>{if(e.kind!==`file`)return[];let t=e.webkitGetAsEntry(),n=e.getAsFile();return t?.isDirectory===!0?[t]:n===null?[]:[n]})}var J=(e,t)=>e.composedPath().some(e=>e instanceof Element&&e.matches(t)),Ie=class{#e;constructor(e){this.#e=e,e.addController(this)}hostConnected(){addEventListener(`dragover`,this.#t),addEventListener(`drop`,this.#n,{capture:!0}),addEventListener(`paste`,this.#n,{capture:!0})}hostDisconnected(){removeEventListener(`dragover`,this.#t),removeEventListener(`drop`,this.#n,{capture:!0}),removeEventListener(`paste`,this.#n,{capture:!0})}#t=e=>{e.dataTransfer?.types.includes(`Files`)===!0&&(e.preventDefault(),e.dataTransfer.dropEffect=`copy`,me(`intake`))};#n=e=>{let t=e instanceof DragEvent?e.dataTransfer:e.clipboardData,n=t===null?[]:Fe(t);if(n.length!==0){if(n.every(Pe)){if(!(e instanceof DragEvent)||J(e,`.cm-content`))return;let t=J(e,`ws-page`)?document.querySelector(`ws-page .cm-content`):null;if(t!==null){e.preventDefault(),e.stopPropagation(),t.dispatchEvent(new DragEvent(`drop`,e));return}}e.preventDefault(),e.stopPropagation(),this.bring(n,J(e,Ne))}};bring(e,t=!1){e.length>0&&u(this.#e,`files-brought`,{dropped:e,isOnDocument:t})}},Le=w` :host { contain: layout style paint; display: flex; flex-direction: column; min-height: 0; } nav { flex: 1; min-height: 0; overflow-y: auto; overscroll-behavior: contain; padding: 12px 10px 24px; font-size: 14px; line-height: 20px; scrollbar-color: var(--line) transparent; } .space { width: 100%; height: 32px; padding: 0 8px; border: 1px solid transparent; border-radius: var(--radius); background: none; font: 600 16px/24px var(--read); text-overflow: ellipsis; } .space::placeholder { color: var(--ink-3); font-weight: 400; opacity: 1; } .space:read-write:hover { border-color: var(--line); } .space:focus { background: var(--sheet); } .head { display: flex; align-items: center; justify-content: space-between; margin-top: 12px; padding: 0 4px 4px 8px; color: var(--ink-3); } h2, summary { font-size: 12px; line-height: 20px; font-weight: 400; color: var(--ink-3); } li { position: relative; display: flex; align-items: center; border-radius: var(--radius); } .foot { padding: 8px 10px; } .home { font-size: 14px; } .home[aria-current] { background: var(--thread-soft); } .home:hover { background: var(--line-soft); } .item:not(.home) { flex: 1; } .item { display: flex; align-items: center; gap: 10px; min-width: 0; min-height: 32px; padding: 0 8px; border-radius: var(--radius); color: var(--ink-2); text-decoration: none; } .item .icon { width: 16px; height: 16px; color: var(--ink-3); } .title { min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; } li:hover, li:focus-within { background: var(--line-soft); } li:has([aria-current]) { background: var(--thread-soft); } [aria-current] { color: var(--ink); font-weight: 600; } [aria-current] .icon { color: var(--thread); } li ws-menu { opacity: 0; color: var(--ink-3); } li:hover ws-menu, li:focus-within ws-menu, li:has([aria-current]) ws-menu { opacity: 1; } .drop::before, .drop-end::after { content: ''; position: absolute; inset: -1px 8px auto; height: 2px; border-radius: 1px; background: var(--thread); } .documents { position: relative; } .drop-end::after { inset: auto 8px -1px; } .rename { flex: 1; min-width: 0; height: 32px; padding: 0 8px; border: 1px solid var(--line-control); border-radius: var(--radius); background: var(--sheet); } details { margin-top: 16px; } summary { display: flex; align-items: center; gap: 6px; min-height: 28px; padding: 0 8px; border-radius: var(--radius); cursor: pointer; } .count { font-variant-numeric: tabular-nums; } .gone { color: var(--ink-3); } .restore { flex: none; min-height: 28px; padding: 0 8px; border-radius: var(--radius); color: var(--thread); font-size: 13px; } .restore:hover { text-decoration: underline; text-underline-offset: 3px; } @media (pointer: coarse), (max-width: 699px) { .item, .rename, .space, summary, .restore { min-height: 44px; } li ws-menu { opacity: 1; } } `,Y=w` :host { display: block; margin-top: 8px; } search { position: relative; display: block; } .commands { position: absolute; top: 5px; right: 6px; min-height: 22px; padding: 0 6px; border: 1px solid var(--line); border-radius: 4px; background: var(--shade); color: var(--ink-3); font-size: 12px; line-height: 20px; } .commands .icon { display: none; } .commands:hover { border-color: var(--line-control); color: var(--ink); } label { display: flex; align-items: center; gap: 8px; height: 32px; padding: 0 8px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--paper); color: var(--ink-3); } label .icon { width: 15px; height: 15px; } label:hover { border-color: var(--line-control); } label:focus-within { border-color: var(--thread); background: var(--sheet); } input { flex: 1; min-width: 0; height: 100%; padding: 0; border: 0; background: none; color: var(--ink); appearance: none; } input:focus-visible { outline: none; } input::placeholder { color: var(--ink-3); opacity: 1; } input::-webkit-search-cancel-button { display: none; } .clear { display: grid; place-items: center; width: 24px; height: 24px; margin-right: -4px; border-radius: 4px; } .clear:hover { color: var(--ink); } .said { padding: 12px 8px; color: var(--ink-2); text-wrap: pretty; overflow-wrap: anywhere; } @media (pointer: coarse), (max-width: 699px) { label, .clear { min-height: 44px; } .clear { min-width: 44px; margin-right: -8px; } .commands { top: 0; right: 0; display: grid; place-items: center; min-width: 44px; min-height: 44px; border: 0; background: none; } .commands .keys { display: none; } .commands .icon { display: block; } } `,Re=700,X=class extends p{static{this.styles=[d,Y]}#e;#t;#n;#r;#i;focus(){this.input.focus(),this.input.select()}searchFor(e){this.input.value=e,this.focus(),this.#o(e)}constructor(){super(),this.typed=``,this.failed=!1,this.#r=0,this.#m=(e,{key:t,from:n,to:r},i)=>{e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefault(),u(this,`place-chosen`,{document:i,key:t,from:n,to:r}))},this.addController({hostDisconnected:()=>this.#a()})}willUpdate(e){e.has(`session`)&&this.#a()}#a(){window.clearTimeout(this.#n),this.#e?.then(e=>e.close()),this.#e=void 0}#o(e){this.typed=e.trim(),u(this,`search-typed`,this.typed!==``),this.#i=this.#c()}#s(){this.input.value=``,this.#o(``),this.input.focus()}async#c(){let e=++this.#r,{session:t,typed:n}=this;if(n===``||t===void 0)this.found=void 0;else try{let{SpaceSearch:r,results:i,resultStyles:a}=await pe(async()=>{let{SpaceSearch:e,results:t,resultStyles:n}=await import(`./space-search-D58NTOle.js`);return{SpaceSearch:e,results:t,resultStyles:n}},__vite__mapDeps([0]),import.meta.url);if(this.#t===void 0&&x(this.renderRoot,[d,Y,a]),this.#t=i,e!==this.#r)return;this.#e??=r.open(t,()=>this.#l());let o=await(await this.#e).find(n,this.view?.documents??[]);e===this.#r&&(this.found=o),this.failed=!1}catch(e){console.error(e),this.#e=void 0,this.failed=!0}}#l(){this.typed!==``&&this.#n===void 0&&(this.#n=window.setTimeout(()=>{this.#n=void 0,this.#c()},Re))}async#u(){let{typed:e}=this;await this.#i,await this.updateComplete,this.typed===e&&this.renderRoot.querySelector(`a`)?.click()}#d(e){let{key:t}=e,n=[...this.renderRoot.querySelectorAll(`a`)],r=n.findIndex(e=>e.matches(`:focus`));if(t===`Escape`&&this.typed!==``)this.#s();else if(t===`Enter`&&r===-1&&!e.isComposing)this.#u();else if(t===`ArrowDown`)n[r+1]?.focus();else if(t===`ArrowUp`&&r>0)n[r-1]?.focus();else if(t===`ArrowUp`&&r===0)this.input.focus();else return;e.preventDefault()}render(){return e`<search @keydown=${e=>this.#d(e)}>
      <label>
        ${D.search}
        <input
          type="search"
          aria-label=${L.search.label}
          placeholder=${L.search.placeholder}
          autocomplete="off"
          spellcheck="false"
          enterkeyhint="search"
          @input=${e=>this.#o(e.currentTarget.value)}
        />
        ${this.typed===``?f:e`<button type="button" class="clear" @click=${()=>this.#s()}>
                ${D.close}<span class="sr-only">${L.search.clear}</span>
              </button>`}
      </label>
      ${this.typed===``?this.#f():f}
      <p class=${this.found?.length===0||this.failed?`said`:`sr-only`} role="status">
        ${this.#p()}
      </p>
      ${this.found===void 0||this.found.length===0?f:this.#t?.(this.found,this.view?.documents??[],this.#m)}
    </search>`}#f(){let[t=[]]=de(`$mod+K`);return e`<button
      type="button"
      class="commands"
      title=${L.search.commands}
      aria-haspopup="dialog"
      @click=${()=>u(this,`commands-pressed`)}
    >
      <span class="sr-only">${L.search.commands}</span
      ><span class="keys">${t.join(fe?``:` `)}</span>${D.more}
    </button>`}#p(){return this.failed?L.search.failed:this.found===void 0?``:this.found.length===0?L.search.nothing(this.typed):L.search.found(this.found.length)}#m};h([C({attribute:!1})],X.prototype,`session`,void 0),h([C({attribute:!1})],X.prototype,`view`,void 0),h([c()],X.prototype,`typed`,void 0),h([c()],X.prototype,`found`,void 0),h([c()],X.prototype,`failed`,void 0),h([i(`input`)],X.prototype,`input`,void 0),X=h([o(`ws-search`)],X);var ze=`application/x-peerloom-document`,Z=class extends p{constructor(...e){super(...e),this.actions=()=>({}),this.searching=!1,this.#t=new q(this,()=>this.renderRoot.querySelector(`.documents`),()=>this.renderRoot.querySelector(`nav`)),this.#n=new q(this,()=>this.renderRoot.querySelector(`.removed`),()=>this.renderRoot.querySelector(`nav`)),this.showsRemoved=!1,this.#r=new Ie(this),this.#i=({currentTarget:e})=>{let t=e;this.#r.bring([...t.files??[]]),t.value=``},this.#f=()=>this.#u()}static{this.styles=[d,Le]}#e;#t;#n;#r;#i;searchFor(e){e===void 0?this.search.focus():this.search.searchFor(e)}chooseFiles(){this.fileInput.click()}chooseFolder(){this.folderInput.click()}focusCurrent(){this.renderRoot.querySelector(`[aria-current], a`)?.focus()}async#a({documentId:e,href:t}){this.reached=e,await this.updateComplete,this.renderRoot.querySelector(`.documents a[href="${t}"]`)?.focus()}async rename(e){this.renaming=e,await this.updateComplete,this.renameInput?.select()}#o(e,t,n){if(this.renaming!==e.documentId)return;this.renaming=void 0;let r=t.value.trim();n&&r!==e.shown&&r!==``&&u(this,`document-renamed`,{documentId:e.documentId,title:r}),this.#a(e)}#s(e,t){this.actions(t)[e]?.(),(e===`move-up`||e===`move-down`)&&this.#a(t)}#c(e,t){let{key:n,altKey:r}=e;if(n===`F2`)this.#s(`rename`,t);else if(r&&n===`ArrowUp`)this.#s(`move-up`,t);else if(r&&n===`ArrowDown`)this.#s(`move-down`,t);else if(n===`Delete`)this.#s(`delete`,t);else if(n===`ArrowDown`||n===`ArrowUp`)this.#l(e,n===`ArrowDown`?1:-1);else return;e.preventDefault()}#l(e,t){let n=[...this.renderRoot.querySelectorAll(`a.item`)];n[n.indexOf(e.currentTarget)+t]?.focus()}#u(e){let t=this.actions(e),n=e===void 0?`new`:`document`;return I.filter(e=>e.menu===n&&(!this.#d||e.id in t)).map(({id:n,label:r,short:i,icon:a})=>({label:i??r,...e===void 0?{icon:D[a]}:{},removes:n===`delete`,disabled:t[n]===void 0,run:()=>e===void 0?t[n]?.():this.#s(n,e)}))}get#d(){return this.session?.isReader===!0}#f;#p(e,{documentId:t,shown:n}){this.#e=t,e.dataTransfer?.setData(ze,t),e.dataTransfer?.setData(`text/plain`,n)}#m(e){if(this.#e===void 0)return;e.preventDefault();let{documents:t=[]}=this.view??{};this.dropBefore=t[this.#t.at(e.clientY,t.length)]?.documentId??`end`}#h(e){let t=this.#e,{dropBefore:n}=this;if(this.#g(),t===void 0||n===void 0)return;e.preventDefault();let r=n===`end`?void 0:n;r!==t&&u(this,`document-moved`,{documentId:t,before:r})}#g(){this.#e=void 0,this.dropBefore=void 0}#_({documents:e,current:t,atHome:n,atSettings:r}){let i=[t.documentId,this.reached,this.renaming,this.#e],a=e.flatMap(({documentId:e},t)=>i.includes(e)?[t]:[]),o=n||r?void 0:t.documentId;return M(this.#t.drawn(e.length,a),t=>e[t]?.documentId,t=>{let n=e[t];if(n===void 0)return f;let r=[o,this.renaming,this.dropBefore].map(e=>e===n.documentId);return F([n,t,e.length,...r],()=>this.#v(n,t,e.length,r[0]===!0))})}#v(t,n,r,i){let{documentId:a,kind:o,shown:s,href:c}=t;if(this.renaming===a)return e`<li aria-posinset=${n+1} aria-setsize=${r}>
        <input
          class="rename"
          aria-label=${L.rail.documentName}
          maxlength=${200}
          .value=${t.title||(s===L.untitled?``:s)}
          @blur=${e=>this.#o(t,e.currentTarget,!0)}
          @keydown=${e=>{e.isComposing||e.key!==`Enter`&&e.key!==`Escape`||(e.stopPropagation(),this.#o(t,e.currentTarget,e.key===`Enter`))}}
        />
      </li>`;let l=this.dropBefore===a?`drop`:``;return e`<li
      class=${l}
      aria-posinset=${n+1}
      aria-setsize=${r}
      @focusin=${()=>this.reached=a}
    >
      <a
        class="item"
        href=${c}
        title=${s}
        draggable=${this.#d?`false`:`true`}
        aria-current=${i?`page`:f}
        aria-keyshortcuts=${this.#d?f:`F2 Alt+ArrowUp Alt+ArrowDown Delete`}
        @click=${()=>u(this,`rail-left`)}
        @keydown=${e=>this.#c(e,t)}
        @dragstart=${e=>this.#p(e,t)}
        @dragend=${()=>this.#g()}
        >${D[_(o)]}<span class="title">${s}</span></a
      >
      <ws-menu label=${L.rail.more(s)} .items=${()=>this.#u(t)}>${D.more}</ws-menu>
    </li>`}render(){let{view:t}=this;if(t===void 0)return f;let{removed:n,documents:r}=t,[i]=r;return e`<nav aria-label=${L.rail.documents}>
        <input
          class="space"
          ?readonly=${this.#d}
          ?hidden=${this.#d&&t.name===``}
          aria-label=${L.rail.spaceName}
          placeholder=${i===void 0||i.shown===L.untitled?L.rail.nameSpace:i.shown}
          maxlength=${200}
          spellcheck="false"
          .value=${t.name}
          @change=${e=>u(this,`space-named`,e.currentTarget.value)}
          @keydown=${e=>{e.key===`Enter`&&!e.isComposing&&e.currentTarget.blur()}}
        />
        <input
          class="file"
          type="file"
          multiple
          hidden
          aria-label=${L.rail.files}
          @change=${this.#i}
        />
        <input
          class="folder"
          type="file"
          webkitdirectory
          hidden
          aria-label=${L.rail.folder}
          @change=${this.#i}
        />
        <ws-search
          .session=${this.session}
          .view=${t}
          @search-typed=${e=>this.searching=e.detail}
        ></ws-search>
        <div class="head" ?hidden=${this.searching}>
          <h2>${L.rail.documents}</h2>
          <ws-menu class="new" ?hidden=${this.#d} label=${L.rail.create} .items=${this.#f}
            >${D.plus}</ws-menu
          >
        </div>
        <ul
          class="documents ${this.dropBefore===`end`?`drop-end`:``}"
          ?hidden=${this.searching}
          @dragover=${e=>this.#m(e)}
          @drop=${e=>this.#h(e)}
        >
          ${this.#_(t)}
        </ul>
        ${n.length===0||this.searching?f:this.#b(n)}
      </nav>
      <div class="foot">
        ${this.#y(he,D.home,L.rail.spaces,t.atHome)}
        ${this.#y(_e,D.settings,L.rail.settings,t.atSettings)}
      </div>`}#y(t,n,r,i){return e`<a
      class="item home"
      href=${t}
      aria-current=${i?`page`:f}
      @click=${()=>u(this,`rail-left`)}
      >${n}<span class="title">${r}</span></a
    >`}#b(t){let n=this.showsRemoved?this.#n.drawn(t.length):[];return e`<details
      @toggle=${e=>this.showsRemoved=e.currentTarget.open}
    >
      <summary>${L.rail.deleted} <span class="count">${t.length}</span></summary>
      <ul class="removed">
        ${M(n,e=>t[e]?.documentId,e=>this.#x(t,e))}
      </ul>
    </details>`}#x(t,n){let r=t[n];return r===void 0?f:e`<li aria-posinset=${n+1} aria-setsize=${t.length}>
      <span class="item gone">${D[_(r.kind)]}<span class="title">${r.shown}</span></span>
      <button
        type="button"
        class="restore"
        ?hidden=${this.#d}
        aria-label=${L.rail.restoreOne(r.shown)}
        @click=${()=>u(this,`document-restored`,r.documentId)}
      >
        ${L.rail.restore}
      </button>
    </li>`}};h([C({attribute:!1})],Z.prototype,`session`,void 0),h([C({attribute:!1})],Z.prototype,`view`,void 0),h([C({attribute:!1})],Z.prototype,`actions`,void 0),h([c()],Z.prototype,`renaming`,void 0),h([c()],Z.prototype,`dropBefore`,void 0),h([i(`.rename`)],Z.prototype,`renameInput`,void 0),h([c()],Z.prototype,`searching`,void 0),h([i(`ws-search`)],Z.prototype,`search`,void 0),h([i(`.file`)],Z.prototype,`fileInput`,void 0),h([i(`.folder`)],Z.prototype,`folderInput`,void 0),h([c()],Z.prototype,`reached`,void 0),h([c()],Z.prototype,`showsRemoved`,void 0),Z=h([o(`ws-rail`)],Z);var Be=w` :host { position: absolute; inset: 92px 0 auto; pointer-events: none; } section { width: min(var(--measure), 100% - 48px); margin: 0 auto; color: var(--ink-2); font-size: 15px; line-height: 24px; animation: appear 200ms; } p { max-width: 48ch; text-wrap: pretty; } b { color: var(--ink); font-weight: 600; } .ways { display: flex; flex-wrap: wrap; align-items: center; gap: 0 16px; max-width: none; margin-top: 12px; color: var(--ink-3); } button { min-height: 32px; color: var(--thread); font-weight: 600; pointer-events: auto; } button:hover { text-decoration: underline; text-underline-offset: 3px; } @keyframes appear { from { opacity: 0; } } @media (prefers-reduced-motion: reduce) { section { animation: none; } } @media (pointer: coarse), (max-width: 699px) { button { min-height: 44px; } } `,Q=class extends p{constructor(...e){super(...e),this.actions=()=>({}),this.write=()=>void 0,this.#e=new te(this,e=>e.subscribeDocuments(()=>this.requestUpdate()))}static{this.styles=[d,Be]}#e;willUpdate(){this.session!==void 0&&this.#e.follow(this.session)}async#t(e){let{templates:t}=await j.templates(),{session:n}=this;n?.page.text()===``&&(t.find(t=>t.id===e)?.begin(n,n.firstPage,new Date),this.write())}render(){if(this.session?.page.text()!==``)return f;let{lead:t,about:n,begin:r,meeting:i,packing:a,board:o}=L.welcome;return e`<section aria-label=${L.welcome.label}>
      <p><b>${t}</b> ${n}</p>
      <p class="ways">
        ${r}
        <button type="button" @click=${()=>void this.#t(`meeting`)}>${i}</button>
        <button type="button" @click=${()=>void this.#t(`packing`)}>${a}</button>
        <button type="button" @click=${()=>this.actions()[`new-board`]?.()}>${o}</button>
      </p>
    </section>`}};h([C({attribute:!1})],Q.prototype,`session`,void 0),h([C({attribute:!1})],Q.prototype,`actions`,void 0),h([C({attribute:!1})],Q.prototype,`write`,void 0),Q=h([o(`ws-welcome`)],Q);var Ve=w` h2 { font: 600 20px/32px var(--read); } ws-access { display: block; min-height: 48px; } .row { display: flex; gap: 8px; margin-bottom: 16px; } input { min-width: 0; height: 36px; padding: 0 10px; border: 1px solid var(--line-control); border-radius: var(--radius); background: var(--sheet); } .link { flex: 1; color: var(--ink-2); font: 13px/20px var(--mono); text-overflow: ellipsis; } .link::selection { background: var(--selection); color: var(--ink); } input:focus { border-color: var(--thread); outline: 1px solid var(--thread); outline-offset: 0; } .copy { min-width: 100px; min-height: 36px; } p + p { margin-top: 12px; } p.sr-only { margin: 0; } b { font-weight: 600; } .camera { display: flex; align-items: center; gap: 16px; margin-top: 16px; color: var(--ink-2); font-size: 14px; line-height: 20px; } ws-qr { flex: none; width: 164px; } .called { display: grid; gap: 4px; margin-top: 16px; font-size: 14px; line-height: 20px; } .note { display: flex; gap: 10px; padding: 10px 12px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--sheet); font-size: 14px; line-height: 20px; } .note .icon { margin-top: 1px; color: var(--waiting); } @media (max-width: 699px) { dialog { padding: 8px 16px 20px; } ws-access { min-height: 56px; } .row { flex-direction: column; } .row > input, input { flex: none; width: 100%; height: 44px; font-size: 16px; } } `,He=2500;function Ue(e){let{hostname:t}=new URL(e);return t===`localhost`||t.endsWith(`.localhost`)||t===`[::1]`||t.startsWith(`127.`)}var $=class extends p{constructor(...e){super(...e),this.invitation=``,this.opened=0,this.meaning=[],this.isUnnamed=!1,this.copied=`not-yet`}static{this.styles=[d,ve,Ve]}#e;async show(e){this.invitation=e,this.copied=`not-yet`,this.opened++,this.meaning=this.session?.isReader===!0?[]:P.meaning,this.isUnnamed=this.view!==void 0&&k(this.view.profile.name),Promise.all([j.withoutServer(),j.locks()]).catch(e=>{console.error(e)}),await this.updateComplete,this.dialog.open||this.dialog.showModal(),this.input?.focus()}#t(e){e.setSelectionRange(0,this.invitation.length,`backward`),e.scrollLeft=0}async#n(){try{await navigator.clipboard.writeText(this.invitation),this.copied=`copied`}catch{this.copied=`refused`,this.input?.focus()}window.clearTimeout(this.#e),this.#e=window.setTimeout(()=>this.copied=`not-yet`,He)}#r(e){let{left:t,right:n,top:r,bottom:i}=this.dialog.getBoundingClientRect(),{clientX:a,clientY:o,detail:s}=e,c=a<t||a>n||o<r||o>i;e.target===this.dialog&&s>0&&c&&this.dialog.close()}render(){return e`<dialog aria-labelledby="title" @click=${e=>this.#r(e)}>
      ${this.opened===0?f:this.#o()}
    </dialog>`}get#i(){return`share`in navigator&&matchMedia(`(pointer: coarse)`).matches}#a(){navigator.share({url:this.invitation}).catch(()=>void 0)}#o(){let{session:t,view:n}=this;return e`<div class="head">
        <h2 id="title">${P.title}</h2>
        <button type="button" class="close" @click=${()=>this.dialog.close()}>
          ${D.close}<span class="sr-only">${P.close}</span>
        </button>
      </div>
      <ws-access
        .session=${t}
        .view=${n}
        .opened=${this.opened}
        @link-chosen=${({detail:e})=>{e.link!==this.invitation&&(this.copied=`not-yet`),this.invitation=e.link,this.meaning=e.meaning}}
      ></ws-access>
      ${this.invitation===``?f:this.#s()}
      ${this.isUnnamed&&n!==void 0?e`<label class="called"
              ><span>${P.yourName}</span>${N(n.profile,`text`)}</label
            >`:f}
      <ws-lock-progress .session=${t} .view=${n}></ws-lock-progress>
      <ws-paste .texts=${t?.pasted} .spaceId=${t?.spaceId??``}></ws-paste>
      <ws-links .session=${t} .view=${n}></ws-links>`}#s(){let{copied:t,invitation:n}=this,[r,i]=this.meaning;return e`<div class="row">
        <input
          class="link"
          readonly
          aria-label=${P.link}
          spellcheck="false"
          .value=${n}
          @focus=${e=>this.#t(e.currentTarget)}
        />
        <button
          type="button"
          class="button ${this.#i?``:`primary`} copy"
          @click=${()=>void this.#n()}
        >
          ${t===`copied`?e`${D.check}${P.copied}`:e`${D.copy}${P.copy}`}
        </button>
        ${this.#i?e`<button type="button" class="button primary" @click=${()=>this.#a()}>
                ${D.share}${P.send}
              </button>`:f}
      </div>
      <p class="sr-only" role="status">
        ${t===`copied`?P.linkCopied:t===`refused`?P.refused:``}
      </p>
      ${t===`refused`?e`<p class="note">${P.refusedHelp}</p>`:f}
      <p><b>${r}</b>${i}</p>
      ${Ue(n)?e`<p class="note"><span>${D.warning}</span><span>${P.localOnly}</span></p>`:e`<div class="camera">
              <ws-qr .text=${n} label=${P.qr}></ws-qr>
              <p>${P.scan}</p>
            </div>`}`}};h([C()],$.prototype,`invitation`,void 0),h([C({attribute:!1})],$.prototype,`session`,void 0),h([C({attribute:!1})],$.prototype,`view`,void 0),h([c()],$.prototype,`opened`,void 0),h([c()],$.prototype,`meaning`,void 0),h([c()],$.prototype,`isUnnamed`,void 0),h([c()],$.prototype,`copied`,void 0),h([i(`dialog`)],$.prototype,`dialog`,void 0),h([i(`.link`)],$.prototype,`input`,void 0),$=h([o(`ws-share`)],$);