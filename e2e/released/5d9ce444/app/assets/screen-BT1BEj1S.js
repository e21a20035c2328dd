import{$n as e,Gn as t,Jn as n,Kn as r,Nn as i,Pn as a,Xn as o,Yn as s,bn as c,qn as l,rr as u}from"./shell-B5sT4Oke.js";import{t as d}from"./ws-menu-BLWgJgkp.js";import{i as f,n as p,r as m,t as h}from"./document.styles-DcefYaHh.js";import{n as g,t as _}from"./values-controller-DoxIqX64.js";import{a as v,c as y,i as b,l as x,o as S,r as C,s as w,t as T}from"./poll-BF0v_AQ3.js";import{t as E}from"./all-icons-B32MtRhL.js";import{t as D}from"./words-B2QpYHEQ.js";var O=u` .answers { margin: 20px -4px 4px; } ul { display: flex; flex-direction: column; gap: 8px; padding: 4px; } li { display: flex; align-items: center; gap: 4px; } li ws-menu { color: var(--ink-3); } .ballot, .counter { position: relative; display: flex; flex: 1; align-items: center; gap: 12px; min-width: 0; min-height: 48px; padding: 8px 14px 8px 12px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--sheet); overflow: hidden; text-align: left; font-size: 15px; line-height: 20px; isolation: isolate; } .ballot[aria-disabled] { cursor: default; } .ballot:not([aria-disabled]):hover { border-color: var(--line-control); } .ballot[aria-pressed='true'] { border-color: var(--thread); box-shadow: inset 0 0 0 1px var(--thread); } .bar { position: absolute; inset: auto 0 0; z-index: -1; width: 100%; height: 4px; } .bar rect { fill: var(--line-control); transition: width var(--quick) ease-out; } [aria-pressed='true'] .bar rect { fill: var(--thread); } .mark { display: grid; flex: none; place-items: center; width: 18px; height: 18px; border: 1.5px solid var(--line-control); border-radius: 50%; } .several .mark { border-radius: 4px; } [aria-pressed='true'] .mark { border-color: var(--thread); background: var(--thread); color: var(--on-thread); } .mark .icon { width: 12px; height: 12px; stroke-width: 3; } .title { flex: 1; min-width: 0; overflow-wrap: anywhere; } .faces { display: flex; align-items: center; gap: 2px; color: var(--ink-2); font-size: 12px; } .faces ws-avatar { --avatar: 22px; } .count { min-width: 2ch; font: 500 15px/20px var(--mono); font-variant-numeric: tabular-nums; text-align: right; } .counter { padding: 4px 6px 4px 14px; } .counter .count { min-width: 4ch; text-align: center; } .step { display: grid; place-items: center; width: 36px; height: 36px; border: 1px solid var(--line); border-radius: var(--radius); color: var(--ink-2); } .step:hover { border-color: var(--line-control); color: var(--ink); } .rename { flex: 1; min-width: 0; height: 48px; padding: 0 14px; border: 1px solid var(--line-control); border-radius: var(--radius); background: var(--sheet); } .add { min-height: 40px; padding: 0 14px; font-size: 15px; } .undecided { margin-top: 16px; padding: 10px 14px; border-left: 3px solid var(--waiting); background: var(--shade); font-size: 14px; line-height: 20px; } .foot { display: flex; align-items: center; justify-content: space-between; margin-top: 16px; padding-top: 8px; border-top: 1px solid var(--line); color: var(--ink-3); font-size: 14px; } @media (pointer: coarse), (max-width: 699px) { .step { width: 44px; height: 44px; } } `,k=6,A=class extends s{static{this.styles=[i,a,h,O]}#e;constructor(){super(),this.name=``,this.isReader=!1,this.#e=new _(this),this.#n=m(async(e,{addItems:t})=>{this.values!==void 0&&await t(this.values,`poll`,e)}),g(this)}reveal(e){let t=this.renderRoot.querySelector(`[data-key="${e}"] button`);t?.scrollIntoView({block:`nearest`}),t?.focus()}focus(){this.nameInput?.focus()}willUpdate(e){e.has(`values`)&&this.values!==void 0&&this.#e.follow(this.values)}#t(e){this.values?.transact(e)}#n;async#r(e){this.renaming=e,await this.updateComplete,this.renderRoot.querySelector(`.rename`)?.select()}#i(e){let{voter:t}=this;t!==void 0&&!this.isReader&&this.#t(n=>x(n,t,e.key))}#a(t){let n=[{label:D.rename,run:()=>void this.#r(t.key)},{label:D.delete,removes:!0,run:()=>this.#t(e=>b(e,t.id))}];return e`<ws-menu ?hidden=${this.isReader} label=${D.more(t.title)} .items=${n}
      >${E.more}</ws-menu
    >`}#o(t){let n=(e,n)=>{if(this.renaming!==t.key)return;this.renaming=void 0;let{value:r}=e.currentTarget;n&&r.trim()!==``&&this.#t(e=>S(e,t.id,r))};return e`<input
      class="rename"
      aria-label=${D.answer}
      maxlength=${200}
      .value=${t.title}
      @blur=${e=>n(e,!0)}
      @keydown=${e=>{e.isComposing||e.key!==`Enter`&&e.key!==`Escape`||n(e,e.key===`Enter`)}}
    />`}#s(t){return e`<span class="faces" aria-hidden="true"
      >${t.slice(0,k).map(({name:t,colour:n})=>e`<ws-avatar name=${t} colour=${n}></ws-avatar>`)}${t.length>k?e`<span>+${t.length-k}</span>`:o}</span
    >`}#c(t,n){let{voters:r}=t,i=r.some(({deviceId:e})=>e===this.voter?.deviceId),a=n.voted===0?0:r.length/n.voted,s=r.map(({name:e})=>e).join(`, `);return e`<button
      type="button"
      class="ballot ${n.several?`several`:``}"
      aria-pressed=${i?`true`:`false`}
      aria-disabled=${this.isReader?`true`:o}
      aria-label=${D.answerWith(t.title,r.length,s)}
      @click=${()=>this.#i(t)}
    >
      <svg class="bar" aria-hidden="true" focusable="false" preserveAspectRatio="none" viewBox="0 0 1 1">
        <rect width=${a} height="1" />
      </svg>
      <span class="mark" ?hidden=${this.isReader}>${i?E.check:o}</span>
      <span class="title">${t.title||D.untitled}</span>
      ${this.#s(r)}
      <span class="count">${r.length}</span>
    </button>`}#l(t,n){let{by:r,several:i,voted:a}=n,o=this.renaming===t.key,s=JSON.stringify([t,r,i,a,o,this.voter?.deviceId]);return d([s],()=>e`<li data-key=${t.key}>
          ${o?this.#o(t):r===`votes`?this.#c(t,n):this.#u(t)}
          ${this.#a(t)}
        </li>`)}#u(t){let n=e=>()=>this.#t(n=>C(n,t.key,e));return e`<div class="counter">
      <span class="title">${t.title||D.untitled}</span>
      <button
        type="button"
        class="step"
        ?hidden=${this.isReader}
        aria-label=${D.less(t.title)}
        @click=${n(-1)}
      >
        ${E.minus}
      </button>
      <output class="count" aria-label=${t.title}>${t.count}</output>
      <button
        type="button"
        class="step"
        ?hidden=${this.isReader}
        aria-label=${D.oneMore(t.title)}
        @click=${n(1)}
      >
        ${E.plus}
      </button>
    </div>`}render(){let{values:t}=this;if(t===void 0)return o;let n=v(t.document);return e`<div class="sheet">
      ${p(this,D.pollName,D.placeholder)}
      <p class="promise" ?hidden=${this.isReader}>
        ${n.by===`tally`?D.byTally:n.several?D.byVotesSeveral:D.byVotes}
      </p>
      <div class="answers">${f(n.answers,56,e=>this.#l(e,n))}</div>
      <input
        class="add"
        ?hidden=${this.isReader}
        aria-label=${D.addAnswer}
        placeholder=${n.answers.length===0?D.addFirst:D.addAnswer}
        maxlength=${200}
        @paste=${this.#n}
        @drop=${this.#n}
        @keydown=${e=>{let t=e.currentTarget;if(e.key!==`Enter`||e.isComposing||t.value.trim()===``)return;let n=t.value;t.value=``,this.#t(e=>void T(e,n))}}
      />
      ${this.#d(n)}
    </div>`}#d(t){let{by:n,several:r,voted:i,undecided:a}=t,s=a.some(({deviceId:e})=>e===this.voter?.deviceId);return e`${a.length===0?o:e`<p class="undecided">
              ${s?D.ownUndecided:D.undecided(a.map(({name:e})=>e))}
            </p>`}
      <div class="foot">
        <span role="status"
          >${n===`votes`?r?D.people(i):D.votes(i):``}</span
        >
        <ws-menu ?hidden=${this.isReader} label=${D.options} .items=${this.#f(t)}
          >${E.settings}</ws-menu
        >
      </div>`}#f({by:e,several:t}){let n=e===`tally`;return[{label:t?D.single:D.several,disabled:n,run:()=>this.#t(e=>y(e,!t))},{label:n?D.byBallot:D.tally,run:()=>this.#t(e=>w(e,n?`votes`:`tally`))}]}};c([l({attribute:!1})],A.prototype,`values`,void 0),c([l({attribute:!1})],A.prototype,`voter`,void 0),c([l()],A.prototype,`name`,void 0),c([l({attribute:!1})],A.prototype,`isReader`,void 0),c([r()],A.prototype,`renaming`,void 0),c([t(`.name`)],A.prototype,`nameInput`,void 0),A=c([n(`ws-poll`)],A);var j=({session:t,documentId:n,title:r})=>e`<ws-poll
    .values=${t.valuesOf(n)}
    .voter=${{deviceId:t.deviceId,...t.profile()}}
    .name=${r}
    .isReader=${t.isReader}
  ></ws-poll>`;export{j as screen};