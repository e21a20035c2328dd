import{$n as e,Jn as t,Kn as n,Nn as r,Xn as i,Yn as a,bn as o,qn as s,rr as c}from"./shell-B5sT4Oke.js";import{jn as l}from"./first-CD2BkaTb.js";import{n as u}from"./fingerprint-vHmrIMws.js";import{t as d}from"./all-icons-B32MtRhL.js";import{n as f,t as p}from"./words-DGLP3Bj2.js";import"./ws-qr-CkmqKx3t.js";var m=c` details { margin-top: 16px; padding-top: 8px; border-top: 1px solid var(--line); } summary { min-height: 32px; font-weight: 600; line-height: 32px; cursor: pointer; } p { color: var(--ink-2); font-size: 14px; line-height: 20px; } strong { display: block; margin: 4px 0 16px; font: 500 15px/24px var(--mono); color: var(--ink); } section { margin-top: 12px; } h3 { margin-bottom: 6px; font-weight: 600; font-size: 14px; line-height: 20px; } form, .made { display: grid; gap: 8px; justify-items: start; } .made + form { margin-top: 12px; } textarea { width: 100%; padding: 8px 10px; border: 1px solid var(--line-control); border-radius: var(--radius); background: var(--sheet); color: var(--ink-2); font: 13px/20px var(--mono); overflow-wrap: anywhere; resize: vertical; } textarea:focus { border-color: var(--thread); outline: 1px solid var(--thread); outline-offset: 0; } [role='alert'] { margin-top: 8px; color: var(--ink); } @media (pointer: coarse), (max-width: 699px) { summary { min-height: 44px; line-height: 44px; } textarea { font-size: 16px; } } `,h=f.paste,g=class extends a{constructor(...e){super(...e),this.spaceId=``,this.offer=`idle`,this.answer=`idle`,this.said=``}static{this.styles=[r,m]}async#e(){this.offer=`working`;let e=await this.texts?.offer().catch(()=>void 0);this.offer=e===void 0?{failed:h.failed}:{text:e}}async#t(e){let t=await this.texts?.accept(_(e,`answer`));t!==void 0&&(this.said=t.ok?h.connecting:p[t.reason],t.ok&&(this.offer=`idle`))}async#n(e){this.answer=`working`;let t=await this.texts?.answer(_(e,`offer`)).catch(()=>void 0);this.answer=t?.ok===!0?{text:t.text}:{failed:t===void 0?h.failed:p[t.reason]}}async#r(e){try{await navigator.clipboard.writeText(e),this.said=h.copied}catch{this.said=h.copyRefused}}render(){return e`<details>
      ${this.spaceId===``?e`<summary>${h.title}</summary>`:e`<summary>${f.trouble}</summary>
              <p>${f.compare} <strong>${u(l(this.spaceId)).join(` `)}</strong></p>
              <h3 class="server">${h.title}</h3>`}
      <p>${h.about}</p>
      <section aria-labelledby="give">
        <h3 id="give">${h.invite}</h3>
        ${typeof this.offer==`object`&&`text`in this.offer?e`${this.#i(h.toSend,this.offer.text)}${this.#a(`answer`,h.replied,h.connect,e=>this.#t(e))}`:e`<button
                  type="button"
                  class="button"
                  ?disabled=${this.offer===`working`}
                  @click=${()=>void this.#e()}
                >
                  ${h.create}</button
                >${this.#o(this.offer)}`}
      </section>
      <section aria-labelledby="take">
        <h3 id="take">${h.join}</h3>
        ${typeof this.answer==`object`&&`text`in this.answer?this.#i(h.toReply,this.answer.text):e`${this.#a(`offer`,h.sent,h.reply,e=>this.#n(e))}${this.#o(this.answer)}`}
      </section>
      <p role="status">${this.said}</p>
    </details>`}#i(t,n){return e`<div class="made">
      <textarea readonly rows="4" aria-label=${t} spellcheck="false" .value=${n}></textarea>
      <button type="button" class="button" @click=${()=>void this.#r(n)}>
        ${d.copy}${f.copy}
      </button>
      <ws-qr .text=${n} label=${h.asQr(t)}></ws-qr>
    </div>`}#a(t,n,r,i){return e`<form @submit=${e=>{e.preventDefault(),e.target instanceof HTMLFormElement&&i(e.target)}}>
      <textarea
        required
        name=${t}
        rows="4"
        aria-label=${n}
        placeholder=${n}
        spellcheck="false"
      ></textarea>
      <button class="button">${r}</button>
    </form>`}#o(t){return typeof t==`object`&&`failed`in t?e`<p role="alert">${t.failed}</p>`:i}};o([s({attribute:!1})],g.prototype,`texts`,void 0),o([s()],g.prototype,`spaceId`,void 0),o([n()],g.prototype,`offer`,void 0),o([n()],g.prototype,`answer`,void 0),o([n()],g.prototype,`said`,void 0),g=o([t(`ws-paste`)],g);function _(e,t){let n=new FormData(e).get(t);return typeof n==`string`?n:``}export{g as WsPaste};