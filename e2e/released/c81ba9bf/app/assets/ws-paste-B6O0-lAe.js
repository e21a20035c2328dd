import{Jn as e,ar as t,fr as n,ir as r,lr as i,nr as a,or as o,rr as s,zn as c}from"./shell-B0KDLczM.js";import{Pt as l}from"./first-BZXdbCuX.js";import{n as u}from"./fingerprint-vHmrIMws.js";import{t as d}from"./all-icons-CIKNqJvd.js";import{n as f,t as p}from"./words-DmlcbFTq.js";import"./ws-qr-BQMtLgCy.js";var m=n` details{margin-top:16px;padding-top:8px;border-top:1px solid var(--line);} summary{min-height:32px;font-weight:600;line-height:32px;cursor:pointer;} p{color:var(--ink-2);font-size:14px;line-height:20px;} strong{display:block;margin:4px 0 16px;font:500 15px/24px var(--mono);color:var(--ink);} section{margin-top:12px;} h3{margin-bottom:6px;font-weight:600;font-size:14px;line-height:20px;} form, .made{display:grid;gap:8px;justify-items:start;} .made + form{margin-top:12px;} textarea{width:100%;padding:8px 10px;border:1px solid var(--line-control);border-radius:var(--radius);background:var(--sheet);color:var(--ink-2);font:13px/20px var(--mono);overflow-wrap:anywhere;resize:vertical;} textarea:focus{border-color:var(--thread);outline:1px solid var(--thread);outline-offset:0;} [role='alert']{margin-top:8px;color:var(--ink);} @media (pointer:coarse), (max-width:699px){summary{min-height:44px;line-height:44px;} textarea{font-size:16px;} } `,h=f.paste,g=class extends t{constructor(...e){super(...e),this.spaceId=``,this.offer=`idle`,this.answer=`idle`,this.said=``}static{this.styles=[e,m]}async#e(){this.offer=`working`;let e=await this.texts?.offer().catch(()=>void 0);this.offer=e===void 0?{failed:h.failed}:{text:e}}async#t(e){let t=await this.texts?.accept(_(e,`answer`));t!==void 0&&(this.said=t.ok?h.connecting:p[t.reason],t.ok&&(this.offer=`idle`))}async#n(e){this.answer=`working`;let t=await this.texts?.answer(_(e,`offer`)).catch(()=>void 0);this.answer=t?.ok===!0?{text:t.text}:{failed:t===void 0?h.failed:p[t.reason]}}async#r(e){try{await navigator.clipboard.writeText(e),this.said=h.copied}catch{this.said=h.copyRefused}}render(){return i`<details>
${this.spaceId===``?i`<summary>${h.title}</summary>`:i`<summary>${f.trouble}</summary>
<p>${f.compare} <strong>${u(l(this.spaceId)).join(` `)}</strong></p>
<h3 class="server">${h.title}</h3>`}
<p>${h.about}</p>
<section aria-labelledby="give">
<h3 id="give">${h.invite}</h3>
${typeof this.offer==`object`&&`text`in this.offer?i`${this.#i(h.toSend,this.offer.text)}${this.#a(`answer`,h.replied,h.connect,e=>this.#t(e))}`:i`<button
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
${typeof this.answer==`object`&&`text`in this.answer?this.#i(h.toReply,this.answer.text):i`${this.#a(`offer`,h.sent,h.reply,e=>this.#n(e))}${this.#o(this.answer)}`}
</section>
<p role="status">${this.said}</p>
</details>`}#i(e,t){return i`<div class="made">
<textarea readonly rows="4" aria-label=${e} spellcheck="false" .value=${t}></textarea>
<button type="button" class="button" @click=${()=>void this.#r(t)}>
${d.copy}${f.copy}
</button>
<ws-qr .text=${t} label=${h.asQr(e)}></ws-qr>
</div>`}#a(e,t,n,r){return i`<form @submit=${e=>{e.preventDefault(),e.target instanceof HTMLFormElement&&r(e.target)}}>
<textarea
required
name=${e}
rows="4"
aria-label=${t}
placeholder=${t}
spellcheck="false"
></textarea>
<button class="button">${n}</button>
</form>`}#o(e){return typeof e==`object`&&`failed`in e?i`<p role="alert">${e.failed}</p>`:o}};c([s({attribute:!1})],g.prototype,`texts`,void 0),c([s()],g.prototype,`spaceId`,void 0),c([a()],g.prototype,`offer`,void 0),c([a()],g.prototype,`answer`,void 0),c([a()],g.prototype,`said`,void 0),g=c([r(`ws-paste`)],g);function _(e,t){let n=new FormData(e).get(t);return typeof n==`string`?n:``}export{g as WsPaste};