import{$n as e,Jn as t,Kn as n,Mn as r,Nn as i,On as a,Xn as o,Yn as s,bn as c,jn as l,or as u,qn as d,rr as f,wn as p}from"./shell-B5sT4Oke.js";import{t as m}from"./repeat-BWbP57ay.js";import{n as h,t as g}from"./values-controller-DoxIqX64.js";import{d as _,f as v,h as y,m as b,p as x,u as S}from"./editor-BxcSiUAk.js";import{t as C}from"./all-icons-B32MtRhL.js";import{t as w}from"./panel.styles-CWTpQq5S.js";var T={yours:`Your comment`,comment:`Comment`,reply:`Reply`,replyHere:`Reply…`,send:`Send`,cancel:`Cancel`,you:`You`,delete:`Delete`,deleteYours:`Delete your comment`,on:`On `,textGone:`(this text is gone)`,resolve:`Resolve`,reopen:`Reopen`,none:`No comments yet.`,allResolved:`All comments are resolved.`,howTo:[`Select some text and press`,`, or the button beside it.`],resolved:e=>u(e,`resolved comment`)},E=f` .thread, .draft { padding: 12px 16px 10px 14px; border-left: 2px solid transparent; border-bottom: 1px solid var(--line-soft); } .thread[aria-current='true'], .draft { border-left-color: var(--thread); background: var(--sheet); } .top { display: flex; align-items: start; gap: 8px; margin-bottom: 6px; } .quote { display: block; flex: 1; min-width: 0; padding-left: 8px; border-left: 2px solid var(--waiting); color: var(--ink-2); font: 400 14px/20px var(--read); text-align: left; overflow-wrap: anywhere; } button.quote:hover { color: var(--ink); } q { quotes: none; } em { color: var(--ink-3); } .comment { display: grid; grid-template-columns: 24px 1fr auto; gap: 0 10px; align-items: center; padding: 4px 0; } ws-avatar { --avatar: 24px; } .who { min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; } .when { margin-left: 4px; font-size: 13px; color: var(--ink-3); } .words { grid-column: 2 / -1; white-space: pre-wrap; overflow-wrap: anywhere; line-height: 20px; } .resolved .words, .resolved .quote { color: var(--ink-3); } .resolve { display: grid; flex: none; place-items: center; width: 24px; height: 24px; margin: -2px -6px 0 0; border-radius: var(--radius); color: var(--ink-3); } .resolve:hover { background: var(--line-soft); color: var(--safe); } .resolved .resolve { color: var(--safe); } form { margin: 4px 0 0 34px; } .draft form { margin-left: 0; } .answer, textarea { display: block; width: 100%; min-height: 32px; padding: 5px 8px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--paper); color: inherit; font: 400 14px/20px var(--ui); field-sizing: content; resize: none; } .answer { width: calc(100% - 34px); margin: 4px 0 0 34px; border-color: transparent; background: none; color: var(--ink-3); text-align: left; } .answer:hover { border-color: var(--line); } textarea::placeholder { color: var(--ink-3); opacity: 1; } textarea:focus-visible { border-color: var(--thread); outline: none; } .actions { display: flex; gap: 4px; margin-top: 8px; } .thread form:not(:focus-within):has(:placeholder-shown) .actions { display: none; } kbd { padding: 0 4px; border: 1px solid var(--line); border-radius: 4px; font: 500 12px/16px var(--mono); } summary { padding: 12px 16px; color: var(--ink-2); cursor: pointer; } @media (pointer: coarse), (max-width: 699px) { .away, .resolve, .answer { min-width: 44px; min-height: 44px; } .away, .resolve { margin-block: -8px; } } `,D=1e3,O=90,k=e=>e.map(({id:e,at:t})=>`${e} ${String(t)}`).join(`
`),A=class extends s{static{this.styles=[i,w,E]}#e;#t;#n;constructor(){super(),this.resolvedShown=!1,this.#e=new g(this),this.#n=``,h(this),this.addController({hostConnected:()=>{this.#t=window.setInterval(()=>{!document.hidden&&k(this.#r())!==this.#n&&this.requestUpdate()},D)},hostDisconnected:()=>window.clearInterval(this.#t)})}async focusWriting(){await this.updateComplete,this.renderRoot.querySelector(this.draft===void 0?`[aria-current=true] textarea`:`.draft textarea`)?.focus()}willUpdate(e){this.values!==void 0&&this.#e.follow(this.values),e.has(`thread`)&&this.#r().some(({id:e,resolved:t})=>e===this.thread&&t)&&(this.resolvedShown=!0)}updated(e){e.has(`thread`)&&this.thread!==void 0&&this.renderRoot.querySelector(`[aria-current=true]`)?.scrollIntoView({block:`nearest`})}#r(){let{page:e,values:t}=this;if(e===void 0||t===void 0)return[];let n=x(t.document).map(t=>{let n=e.placeOf(t.anchor);return{...t,at:n===void 0||n.from===n.to?void 0:n.from}}),r=({comments:e})=>e[0]?.wallMs??0;return n.sort((e,t)=>(e.at??1/0)-(t.at??1/0)||r(e)-r(t))}get#i(){return this.session?.isReader===!0}#a(e){this.values?.transact(e)}#o(e){e!==this.thread&&r(this,`thread-chosen`,e??null)}#s(e){let{name:t,colour:n}=this.session?.profile()??{name:``,colour:1};return{name:t,colour:n,wallMs:Date.now(),text:e}}#c(e){let{draft:t}=this;if(t===void 0)return;let n=Array.from(crypto.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)).join(``);this.#a(r=>S(r,n,t,this.#s(e))),r(this,`draft-ended`),this.#o(n)}#l(t,n,r,i){let a=e=>{let t=e.elements.namedItem(`words`),n=t.value.trim();n!==``&&(t.value=``,r(n))};return e`<form
      @submit=${e=>{e.preventDefault(),a(e.currentTarget)}}
      @keydown=${e=>{e.key===`Enter`&&(e.ctrlKey||e.metaKey)&&(e.preventDefault(),a(e.currentTarget)),e.key===`Escape`&&(e.preventDefault(),e.stopPropagation(),i())}}
    >
      <textarea
        name="words"
        rows="1"
        aria-label=${t}
        placeholder=${t===T.reply?T.replyHere:t}
        maxlength=${_}
      ></textarea>
      <div class="actions">
        <button type="submit" class="button primary">${n}</button>
        <button type="button" class="button quiet" @click=${i}>${T.cancel}</button>
      </div>
    </form>`}#u(t,n,r){let i=this.session?.writerOf(n.author),{name:s,colour:c}=i!==void 0&&(i.self||i.profile.name!==`Someone`)?i.profile:n.profile,u=i?.self===!0?T.you:l(s);return e`<li class="comment">
      <ws-avatar name=${s} colour=${c}></ws-avatar>
      <p class="who"><b>${u}</b> <span class="when">${a(n.wallMs,r)}</span></p>
      ${i?.self===!0&&!this.#i?e`<button
              type="button"
              class="away"
              title=${T.delete}
              aria-label=${T.deleteYours}
              @click=${()=>this.#a(e=>v(e,t.id,n.id))}
            >
              ${C.close}
            </button>`:o}
      <p class="words">${n.text}</p>
    </li>`}#d(t,n){let{id:r,quote:i,comments:a,resolved:s,at:c}=t,l=r===this.thread,u=i.length>O?`${i.slice(0,O).trimEnd()}…`:i,d=s?T.reopen:T.resolve;return e`<li class="thread ${s?`resolved`:``}" aria-current=${l?`true`:`false`}>
      <div class="top">
        <button type="button" class="quote" @click=${()=>this.#o(l?void 0:r)}>
          <span class="sr-only">${T.on}</span
          ><q>${u}</q>${c===void 0?e` <em>${T.textGone}</em>`:o}
        </button>
        <button
          type="button"
          class="resolve"
          ?hidden=${this.#i}
          title=${d}
          aria-label=${d}
          @click=${()=>this.#a(e=>y(e,r,!s))}
        >
          ${C.check}
        </button>
      </div>
      <ul>
        ${m(a,({key:e})=>e,e=>this.#u(t,e,n))}
      </ul>
      ${l&&!this.#i?this.#l(T.reply,T.send,e=>this.#a(t=>b(t,r,this.#s(e))),()=>this.#o(void 0)):e`<button
              type="button"
              class="answer"
              ?hidden=${this.#i}
              @click=${()=>void this.#f(r)}
            >
              ${T.replyHere}
            </button>`}
    </li>`}async#f(e){this.#o(e),this.thread=e,await this.focusWriting()}render(){let t=this.#r();this.#n=k(t);let n=t.filter(({resolved:e})=>!e),i=t.filter(e=>e.resolved),a=Date.now(),[s,c]=T.howTo,[l=[]]=p(`Shift+F2`),u=t=>e`<ol>
        ${m(t,({id:e})=>e,e=>this.#d(e,a))}
      </ol>`;return e`${this.draft===void 0?o:e`<div class="draft">
            <p class="quote"><q>${this.draft.quote.slice(0,O)}</q></p>
            ${this.#l(T.yours,T.comment,e=>this.#c(e),()=>r(this,`draft-ended`))}
          </div>`}
    ${n.length===0&&this.draft===void 0?e`<p class="empty">
            ${i.length===0?T.none:T.allResolved}
            ${this.#i?o:e`${s} ${l.map(t=>e`<kbd>${t}</kbd> `)}${c}`}
          </p>`:u(n)}
    ${i.length===0?o:e`<details
            .open=${this.resolvedShown}
            @toggle=${e=>this.resolvedShown=e.currentTarget.open}
          >
            <summary>${T.resolved(i.length)}</summary>
            ${u(i)}
          </details>`}`}};c([d({attribute:!1})],A.prototype,`page`,void 0),c([d({attribute:!1})],A.prototype,`values`,void 0),c([d({attribute:!1})],A.prototype,`session`,void 0),c([d({attribute:!1})],A.prototype,`draft`,void 0),c([d({attribute:!1})],A.prototype,`thread`,void 0),c([n()],A.prototype,`resolvedShown`,void 0),A=c([t(`ws-comments`)],A);export{A as WsComments};