import{$n as e,Gn as t,Hn as n,In as r,Jn as i,Kn as a,Mn as o,Nn as s,Pn as c,Xn as l,Yn as u,bn as d,jn as f,qn as p,rr as m}from"./shell-B5sT4Oke.js";import{t as h}from"./ws-menu-BLWgJgkp.js";import{t as g}from"./repeat-BWbP57ay.js";import{i as _,n as v,r as y,t as b}from"./document.styles-DcefYaHh.js";import{n as x,t as S}from"./values-controller-DoxIqX64.js";import{t as C}from"./words-DhG69sVV.js";import{a as w,c as T,d as E,f as D,i as O,l as k,n as A,o as j,s as M,t as N,u as P}from"./board-1YO5CYaN.js";import{t as F}from"./all-icons-B32MtRhL.js";import{t as I}from"./live-CdRd-0pX.js";import{t as L}from"./dialog.styles-0QZ2afZc.js";var R=C.carrying,z=({cards:e},t)=>R.place(t+1,e.length),B=class{#e;#t;constructor(e){this.said=``,this.#e=e}get key(){return this.#t&&n(this.#t.card)}letGo(){this.#t!==void 0&&(this.#t=void 0,this.#e.changed())}#n(e){this.said=e,this.#e.changed()}#r(e){for(let[t,n]of this.#e.board().columns.entries()){let r=n.cards.findIndex(t=>t.key===e),i=n.cards[r];if(i!==void 0)return{column:n,at:t,index:r,card:i}}}pickUpOrDrop(e){let t=this.#r(e.key);t!==void 0&&(this.#t===void 0?(this.#t={card:e.id,column:t.column.id,index:t.index},this.#n(R.pickedUp(e.title))):(this.#t=void 0,this.#n(R.dropped(e.title,t.column.title,z(t.column,t.index)))))}putBack(){let e=this.#t;e!==void 0&&(this.#t=void 0,this.#e.move(e.card,e.column,e.index),this.#n(R.putBack),this.#e.draw(),this.#e.focus(n(e.card)))}arrow(e,t){let n=this.#r(t.key);if(n===void 0)return;let r=e===`ArrowDown`?1:e===`ArrowUp`?-1:0,i=e===`ArrowRight`?1:e===`ArrowLeft`?-1:0,a=this.#e.board().columns[n.at+i];if(a===void 0)return;if(this.#t===void 0){let e=i===0?n.index+r:Math.min(n.index,a.cards.length-1),t=a.cards[e];t!==void 0&&this.#e.focus(t.key);return}let o=i===0?n.index+r:Math.min(n.index,a.cards.length);if(o<0||i===0&&o>=a.cards.length)return;this.#e.move(t.id,a.id,o),this.#e.draw(),this.#e.focus(t.key);let s=this.#r(t.key);s!==void 0&&this.#n(R.at(s.column.title,z(s.column,s.index)))}};function V(e,t){let[n,r]=[0,e.length];for(;n<r;){let i=n+r>>1,a=e[i];a!==void 0&&t(a)?r=i:n=i+1}return n}function H(e){let{top:t,height:n}=e.getBoundingClientRect();return t+n/2}function U(e,t,{cards:n},r){let i=e.querySelectorAll(`ul`),a=i[V(i,e=>t<e.getBoundingClientRect().bottom)],o=(a?.children[V(a.children,e=>t<H(e))]??a?.nextElementSibling?.firstElementChild)?.querySelector(`.card`)?.dataset.key,s=o===void 0?n.length:n.findIndex(e=>e.key===o),c=n.findIndex(e=>e.key===r.key);return c!==-1&&c<s?s-1:s}var W=200,G=160,K=class{#e;#t=matchMedia(`(prefers-reduced-motion: reduce)`);#n=new Map;constructor(e){this.#e=e,e.addController(this)}hostUpdate(){this.#n=this.#e.renderRoot===void 0?new Map:this.#i()}played(){let e=this.#n;if(e.size!==0)for(let t of this.#r()){let n=e.get(t.dataset.key??``);if(n===void 0)continue;let r=t.getBoundingClientRect(),[i,a]=[n.left-r.left,n.top-r.top];Math.abs(i)+Math.abs(a)<2||t.animate([{transform:`translate(${String(i)}px, ${String(a)}px)`},{transform:`none`}],{duration:G,easing:`ease-out`})}}#r(){if(this.#t.matches)return[];let e=this.#e.renderRoot.querySelectorAll(`.card`);return e.length>W?[]:[...e]}#i(){return new Map(this.#r().map(e=>[e.dataset.key??``,e.getBoundingClientRect()]))}},q=m` :host { display: flex; flex-direction: column; overflow: hidden; } .sheet { flex: none; padding-bottom: 20px; } .columns { display: flex; flex: 1; align-items: flex-start; gap: 12px; min-height: 0; padding: 0 24px 24px max(24px, (100% - var(--measure)) / 2); overflow: auto hidden; scrollbar-color: var(--line) transparent; } .column { display: flex; flex: 0 1 232px; min-width: 204px; flex-direction: column; max-height: 100%; padding: 8px; border-radius: var(--radius-2); background: var(--shade); } .another { flex: none; padding: 6px 0; } .another .add { width: 32px; color: var(--ink-2); text-align: center; cursor: pointer; } .another .add:is(:focus, :not(:placeholder-shown)) { width: 160px; text-align: left; cursor: text; } .head { display: flex; align-items: center; gap: 4px; margin-bottom: 4px; } .heading { flex: 1; min-width: 0; height: 28px; padding: 0 6px; border: 1px solid transparent; border-radius: var(--radius); background: none; font-size: 14px; font-weight: 600; text-overflow: ellipsis; } .heading:hover { border-color: var(--line); } .heading:focus { background: var(--sheet); } .count { color: var(--ink-3); font-size: 13px; font-variant-numeric: tabular-nums; } .head ws-menu { color: var(--ink-3); } .cards { min-height: 8px; margin: 0 -8px 4px; overflow-y: auto; scrollbar-color: var(--line) transparent; } ul { display: flex; flex-direction: column; gap: 6px; padding: 3px 8px; } .drop { position: relative; } .card { padding: 8px 10px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--sheet); font-size: 14px; line-height: 20px; cursor: pointer; overflow-wrap: anywhere; touch-action: manipulation; } .card:hover { border-color: var(--line-control); } .card.held { border-color: var(--thread); outline: 2px solid var(--thread); outline-offset: 0; background: var(--thread-soft); cursor: grabbing; } .card.dragged { opacity: 0.45; } .card.moved { border-color: var(--c); box-shadow: 0 0 0 1px var(--c); } .mover { float: right; max-width: 10ch; margin: 1px 0 1px 6px; padding: 0 6px; overflow: hidden; border-radius: 4px; background: var(--c); color: var(--on-peer); font-size: 12px; line-height: 18px; font-weight: 600; text-overflow: ellipsis; white-space: nowrap; } .note { display: -webkit-box; overflow: hidden; -webkit-box-orient: vertical; -webkit-line-clamp: 2; color: var(--ink-3); font-size: 13px; line-height: 18px; white-space: pre-line; } .foot { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 6px; margin-top: 6px; } .foot ws-avatar { --avatar: 20px; } .tag { padding: 0 7px; border: 1px solid var(--line); border-radius: 10px; color: var(--ink-2); font-size: 12px; line-height: 18px; } .drop::before, .drop-last::after { content: ''; display: block; flex: none; height: 2px; margin: -1px 0; border-radius: 1px; background: var(--thread); } .drop::before { position: absolute; inset: -4px 0 auto; margin: 0; } @media (max-width: 699px) { .columns { padding: 0 24px 16px; scroll-snap-type: x proximity; scroll-padding: 24px; } .column { flex: none; width: min(272px, 80vw); scroll-snap-align: start; } .heading { height: 44px; } .card { min-height: 44px; } } `,J=m` .title { flex: 1; min-width: 0; height: 40px; padding: 0; border: 0; background: none; font: 600 20px/32px var(--read); } .title:focus-visible { outline: none; box-shadow: 0 2px 0 var(--thread); } label:not(.face) { display: grid; grid-template-columns: 72px 1fr; align-items: baseline; margin-top: 12px; font-size: 14px; } label:not(.face) > span { color: var(--ink-3); } label > :is(select, textarea, input:not([type])) { width: 100%; min-height: 36px; padding: 6px 10px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--sheet); color: inherit; font: inherit; } label > :is([readonly], select:disabled) { border-color: transparent; background: none; opacity: 1; appearance: none; resize: none; } :disabled .face { cursor: default; } textarea { resize: vertical; } fieldset { display: grid; grid-template-columns: 72px 1fr; min-width: 0; margin: 12px 0 0; padding: 0; border: 0; font-size: 14px; } legend { float: left; padding: 0; color: var(--ink-3); line-height: 32px; } .faces { display: flex; flex-wrap: wrap; gap: 6px; max-height: 120px; overflow-y: auto; } .face { display: flex; align-items: center; gap: 6px; min-height: 32px; margin: 0; padding: 0 10px 0 4px; border: 1px solid var(--line); border-radius: 16px; cursor: pointer; } .face ws-avatar { --avatar: 24px; } .face input { position: absolute; opacity: 0; } .face:hover { border-color: var(--line-control); } .face:has(:checked) { border-color: var(--thread); background: var(--thread-soft); } .face:has(:focus-visible) { outline: 2px solid var(--thread); outline-offset: 1px; } .foot { display: flex; justify-content: flex-end; margin: 16px -14px -8px 0; } .button.removes { color: var(--broken); } .gone { margin: 8px 0 16px; } @media (pointer: coarse), (max-width: 699px) { label > :is(select, textarea, input:not([type])), .face { min-height: 44px; } } `,Y=C.opened,X=class extends u{constructor(...e){super(...e),this.board={columns:[]},this.profile={name:``,colour:1},this.isReader=!1}static{this.styles=[s,L,J]}async show(e){this.key=e,await this.updateComplete,this.dialog.open||this.dialog.showModal(),this.titleInput?.focus()}get#e(){for(let e of this.board.columns){let t=e.cards.find(({key:e})=>e===this.key);if(t!==void 0)return{card:t,column:e}}}#t(e){this.values?.transact(e)}#n(){let{key:e}=this;this.key=void 0,e!==void 0&&o(this,`card-closed`,e)}render(){let t=this.#e;return e`<dialog aria-label=${Y.label} @close=${()=>this.#n()}>
      ${t===void 0?this.#r():this.#i(t.card,t.column)}
    </dialog>`}#r(){return this.key===void 0?l:e`<p class="gone">${Y.gone}</p>
      <button type="button" class="button" @click=${()=>this.dialog.close()}>${Y.close}</button>`}#i(t,n){let{id:r}=t,{isReader:i}=this,a=e=>e.currentTarget.value;return e`<div class="head">
        <input
          class="title"
          aria-label=${Y.title}
          maxlength=${200}
          placeholder=${C.untitled}
          ?readonly=${i}
          .value=${t.title}
          @change=${e=>this.#t(t=>k(t,r,a(e)))}
          @keydown=${e=>{e.key!==`Enter`||e.isComposing||(e.currentTarget.blur(),this.dialog.close())}}
        />
        <button type="button" class="close" @click=${()=>this.dialog.close()}>
          ${F.close}<span class="sr-only">${Y.close}</span>
        </button>
      </div>
      <label>
        <span>${Y.column}</span>
        <select
          ?disabled=${i}
          @change=${e=>{let t=this.board.columns[e.currentTarget.selectedIndex];t!==void 0&&this.#t(e=>w(e,r,t.id,t.cards.length))}}
        >
          ${this.board.columns.map(t=>e`<option .selected=${I(t.key===n.key)}>${t.title||C.untitled}</option>`)}
        </select>
      </label>
      <label ?hidden=${i&&t.note===``}>
        <span>${Y.note}</span>
        <textarea
          rows="4"
          maxlength=${M}
          ?readonly=${i}
          .value=${t.note}
          @change=${e=>this.#t(t=>P(t,r,a(e)))}
        ></textarea>
      </label>
      <label ?hidden=${i&&t.tags.length===0}>
        <span>${Y.tags}</span>
        <input
          placeholder=${Y.tagsLike}
          ?readonly=${i}
          .value=${t.tags.join(`, `)}
          @change=${e=>this.#t(t=>D(t,r,a(e).split(`,`)))}
        />
      </label>
      <fieldset ?disabled=${i} ?hidden=${i&&t.people.length===0}>
        <legend>${Y.people}</legend>
        <div class="faces">${this.#a(t).map(e=>this.#o(t,e))}</div>
      </fieldset>
      <div class="foot" ?hidden=${i}>
        <button
          type="button"
          class="button quiet removes"
          @click=${()=>{this.#t(e=>O(e,r)),this.dialog.close()}}
        >
          ${Y.delete}
        </button>
      </div>`}#a({people:e}){if(this.isReader)return e;let t=[...(this.session?.people()??[]).map(({profile:e})=>e),...[...this.session?.met().values()??[]].map(({profile:e})=>e),...e],n=new Map([this.profile,...t].map(e=>[e.name,e]));return n.set(this.profile.name,this.profile),[...n.values()].filter(({name:e})=>e.trim()!==``)}#o({id:t,people:n},r){let{name:i,colour:a}=r,o=i===this.profile.name;return e`<label class="face">
      <input
        type="checkbox"
        aria-label=${Y.assign(o?void 0:i)}
        .checked=${I(n.some(e=>e.name===i))}
        @change=${e=>{let{checked:n}=e.currentTarget;this.#t(e=>E(e,t,r,n))}}
      />
      <ws-avatar name=${i} colour=${a}></ws-avatar>${o?Y.me:i}
    </label>`}};d([p({attribute:!1})],X.prototype,`values`,void 0),d([p({attribute:!1})],X.prototype,`board`,void 0),d([p({attribute:!1})],X.prototype,`profile`,void 0),d([p({attribute:!1})],X.prototype,`session`,void 0),d([p({attribute:!1})],X.prototype,`isReader`,void 0),d([a()],X.prototype,`key`,void 0),d([t(`dialog`)],X.prototype,`dialog`,void 0),d([t(`.title`)],X.prototype,`titleInput`,void 0),X=d([i(`ws-card`)],X);var Z=2500,Q=class extends u{static{this.styles=[s,c,b,q]}#e;#t;#n;#r;#i;#a;#o;#s;constructor(){super(),this.profile={name:``,colour:1},this.name=``,this.isReader=!1,this.#e={columns:[]},this.#t=!0,this.#r=!1,this.#i=new Map,this.#a=new K(this),this.#o=new B({board:()=>this.#e,move:(e,t,n)=>this.#l(e,t,n),draw:()=>{this.isUpdatePending&&this.performUpdate()},focus:e=>this.#f(e)?.focus(),changed:()=>this.requestUpdate()}),this.#s=new S(this,(e,t)=>{this.#t=!0,t!==void 0&&this.#c(e,t)}),x(this)}focus(){this.nameInput?.focus()}reveal(e){let t=this.#f(e);t?.scrollIntoView({block:`nearest`,inline:`nearest`}),t?.focus()}willUpdate(e){let{values:t}=this;t!==void 0&&(e.has(`values`)&&(this.#s.follow(t),this.#o.letGo(),this.#i.clear()),this.#t&&(this.#e=T(t.document,this.#e)),this.#t=!1)}#c(e,t){let r=new Set;for(let{kind:t,changes:i}of e)if(t===`tree`)for(let{node:e}of i)r.add(n(e));for(let e of r)this.#i.set(e,t);window.setTimeout(()=>{for(let e of r)this.#i.get(e)===t&&this.#i.delete(e);this.requestUpdate()},Z)}#l(e,t,n){this.values?.transact(r=>w(r,e,t,n))}#u(e,t){let{key:n}=e;if(n===`Enter`||n===` `&&this.isReader)this.#_(t);else if(n===` `)this.#o.pickUpOrDrop(t);else if(n===`Escape`&&this.#o.key!==void 0)this.#o.putBack();else if(n.startsWith(`Arrow`))this.#o.arrow(n,t);else return;e.preventDefault(),e.stopPropagation()}async#d(e){await this.updateComplete,this.#f(e)?.focus()}#f(e){return this.renderRoot.querySelector(`[data-key="${e}"]`)}#p(e,t){this.#n=t,e.dataTransfer?.setData(`text/plain`,t.title),e.dataTransfer&&(e.dataTransfer.effectAllowed=`move`),this.requestUpdate()}#m(e,t){let n=this.#n;if(n===void 0)return;e.preventDefault();let r=U(e.currentTarget,e.clientY,t,n);(this.drop?.column!==t.key||this.drop.index!==r)&&(this.drop={column:t.key,index:r})}#h(e,t){let{drop:n}=this,r=this.#n;this.#g(),r!==void 0&&n!==void 0&&(e.preventDefault(),this.#l(r.id,t.id,n.index))}#g(){this.#n=void 0,this.drop=void 0,this.requestUpdate()}async#_(e){this.#o.letGo(),await this.cardDialog.show(e.key)}#v(e,t){if(e.key!==`Enter`||e.isComposing)return;let n=e.currentTarget,r=n.value.trim();r!==``&&(n.value=``,t(r))}#y({key:e}){return y(async(t,{addItems:n})=>{this.values!==void 0&&await n(this.values,`board`,t,e)})}#b(e,t){let n=t=>()=>{this.values?.transact(n=>j(n,e.id,t))};return[{label:C.moveLeft,disabled:t===0,run:n(t-1)},{label:C.moveRight,disabled:t===this.#e.columns.length-1,run:n(t+1)},{label:C.deleteColumn(e.cards.length),removes:!0,run:()=>{this.values?.transact(t=>O(t,e.id))}}]}#x(e,t){let n=this.#i.get(e.key),r=this.#o.key===e.key,i=this.#n?.key===e.key;return h([e,n,r,t,i],()=>this.#S(e,n,r,t))}#S(t,n,i,a){let o=[t.title||C.untitled,...t.tags,...t.people.map(e=>e.name)].join(`, `);return e`<li class="${a?`drop`:``} ${n?`moved`:``}">
      <div
        class="card ${i?`held`:``} ${n?`moved ${r(n.colour)}`:``} ${this.#n?.key===t.key?`dragged`:``}"
        role="button"
        tabindex="0"
        draggable=${this.isReader?`false`:`true`}
        data-key=${t.key}
        aria-label=${o}
        aria-roledescription=${C.card}
        aria-pressed=${this.isReader?l:i?`true`:`false`}
        aria-describedby=${this.isReader?l:`keys`}
        @click=${()=>void this.#_(t)}
        @keydown=${e=>this.#u(e,t)}
        @blur=${()=>{this.#r||this.#o.letGo()}}
        @dragstart=${e=>this.#p(e,t)}
        @dragend=${()=>this.#g()}
      >
        <p class="title">
          ${n?e`<span class="mover" title=${C.movedBy(f(n.name))} aria-hidden="true"
                  >${f(n.name)}</span
                >`:l}${t.title||C.untitled}
        </p>
        ${t.note===``?l:e`<p class="note">${t.note}</p>`}
        ${t.tags.length+t.people.length===0?l:e`<p class="foot">
                ${t.people.map(({name:t,colour:n})=>e`<ws-avatar name=${t} colour=${n}></ws-avatar>`)}
                ${t.tags.map(t=>e`<span class="tag">${t}</span>`)}
              </p>`}
      </div>
    </li>`}#C(e,t){let{cards:n,key:r}=e,i=this.drop?.column===r?this.drop.index:void 0,a=n.findIndex(e=>e.key===this.#n?.key),o=n.find(e=>e.key===this.#o.key),s=this.#i.size===0?[]:n.map(e=>this.#i.get(e.key)),c=t===this.#e.columns.length-1;return h([e,t,c,i,a,o,...s],()=>this.#w(e,t,i,a))}#w(t,n,r,i){let a=r!==void 0&&i!==-1&&r>=i?r+1:r,o=a===t.cards.length,s=a===void 0?void 0:t.cards[a];return e`<section
      class="column"
      aria-label=${t.title||C.untitledColumn}
      @dragover=${e=>this.#m(e,t)}
      @drop=${e=>this.#h(e,t)}
    >
      <div class="head">
        <input
          class="heading"
          data-key=${t.key}
          aria-label=${C.columnName}
          placeholder=${C.untitled}
          maxlength=${200}
          ?readonly=${this.isReader}
          .value=${t.title}
          @change=${e=>{let{value:n}=e.currentTarget;this.values?.transact(e=>k(e,t.id,n))}}
          @keydown=${e=>{e.key===`Enter`&&!e.isComposing&&e.currentTarget.blur()}}
        />
        <span class="count" aria-label=${C.cards(t.cards.length)}>${t.cards.length}</span>
        <ws-menu
          ?hidden=${this.isReader}
          label=${C.more(t.title)}
          .items=${this.#b(t,n)}
          >${F.more}</ws-menu
        >
      </div>
      <div class="cards ${o?`drop-last`:``}">
        ${_(t.cards,44,e=>this.#x(e,e===s))}
      </div>
      <input
        class="add"
        ?hidden=${this.isReader}
        aria-label=${C.addCardTo(t.title)}
        placeholder=${C.addCard}
        maxlength=${200}
        @paste=${this.#y(t)}
        @drop=${this.#y(t)}
        @keydown=${e=>this.#v(e,e=>{this.values?.transact(n=>void N(n,t.id,e))})}
      />
    </section>`}render(){let{values:t}=this;if(t===void 0)return l;let{columns:n}=this.#e;return e`<div class="sheet">${v(this,C.boardName,C.placeholder)}</div>
      <div class="columns">
        ${g(n,e=>e.key,(e,t)=>this.#C(e,t))}
        <div class="another" ?hidden=${this.isReader}>
          <input
            class="add"
            aria-label=${C.addColumn}
            title=${C.addColumn}
            placeholder="+"
            maxlength=${200}
            @keydown=${e=>this.#v(e,e=>{this.values?.transact(t=>void A(t,e))})}
          />
        </div>
      </div>
      <p id="keys" hidden>${C.keys}</p>
      <p class="sr-only" role="status">${this.#o.said}</p>
      <ws-card
        .values=${t}
        .board=${this.#e}
        .profile=${this.profile}
        .session=${this.session}
        .isReader=${this.isReader}
        @card-closed=${e=>void this.#d(e.detail)}
      ></ws-card>`}update(e){this.#r=!0,super.update(e),this.#r=!1;let{key:t}=this.#o;t!==void 0&&this.#f(t)?.focus()}updated(){this.#a.played()}};d([p({attribute:!1})],Q.prototype,`values`,void 0),d([p({attribute:!1})],Q.prototype,`profile`,void 0),d([p({attribute:!1})],Q.prototype,`session`,void 0),d([p()],Q.prototype,`name`,void 0),d([p({attribute:!1})],Q.prototype,`isReader`,void 0),d([a()],Q.prototype,`drop`,void 0),d([t(`ws-card`)],Q.prototype,`cardDialog`,void 0),d([t(`.name`)],Q.prototype,`nameInput`,void 0),Q=d([i(`ws-board`)],Q);var $=({session:t,documentId:n,title:r})=>e`<ws-board
    .values=${t.valuesOf(n)}
    .profile=${t.profile()}
    .session=${t}
    .name=${r}
    .isReader=${t.isReader}
  ></ws-board>`;export{$ as screen};