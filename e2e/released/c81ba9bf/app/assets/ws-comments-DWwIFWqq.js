import{Hn as e,Jn as t,ar as n,cn as r,fn as i,fr as a,gn as o,hn as s,in as c,ir as l,lr as u,nr as d,or as f,rr as p,sn as m,zn as h}from"./shell-B0KDLczM.js";import{t as g}from"./repeat-BzFDXDE6.js";import{n as _,t as v}from"./values-controller-C7WRc9Bu.js";import{_ as y,c as b,f as x,g as S,h as C,l as w,m as T,p as E}from"./editor-BkNaZlC9.js";import{t as D}from"./all-icons-CIKNqJvd.js";import{t as O}from"./panel.styles-61RG4eVN.js";import{n as k}from"./mentions-DnbROGpj.js";import{r as A,t as j}from"./field-Be6jGKew.js";var M={yours:`Your comment`,comment:`Comment`,reply:`Reply`,replyHere:`Reply…`,send:`Send`,cancel:`Cancel`,you:`You`,delete:`Delete`,deleteYours:`Delete your comment`,on:`On `,textGone:`(this text is gone)`,resolve:`Resolve`,reopen:`Reopen`,none:`No comments yet.`,allResolved:`All comments are resolved.`,howTo:[`Select some text and press`,`, or the button beside it.`],resolved:t=>e(t,`resolved comment`)},N=a` .thread, .draft{padding:12px 16px 10px 14px;border-left:2px solid transparent;border-bottom:1px solid var(--line-soft);} .thread[aria-current='true'], .draft{border-left-color:var(--thread);background:var(--sheet);} .top{display:flex;align-items:start;gap:8px;margin-bottom:6px;} .quote{display:block;flex:1;min-width:0;padding-left:8px;border-left:2px solid var(--waiting);color:var(--ink-2);font:400 14px/20px var(--read);text-align:left;overflow-wrap:anywhere;} button.quote:hover{color:var(--ink);} q{quotes:none;} em{color:var(--ink-3);} .comment{display:grid;grid-template-columns:24px 1fr auto;gap:0 10px;align-items:center;padding:4px 0;} ws-avatar{--avatar:24px;} .who{min-width:0;overflow:hidden;text-overflow:ellipsis;white-space:nowrap;} .when{margin-left:4px;font-size:13px;color:var(--ink-3);} .words{grid-column:2 / -1;white-space:pre-wrap;overflow-wrap:anywhere;line-height:20px;} .resolved .words, .resolved .quote{color:var(--ink-3);} .resolve{display:grid;flex:none;place-items:center;width:24px;height:24px;margin:-2px -6px 0 0;border-radius:var(--radius);color:var(--ink-3);} .resolve:hover{background:var(--line-soft);color:var(--safe);} .resolved .resolve{color:var(--safe);} form{margin:4px 0 0 34px;} .draft form{margin-left:0;} .answer, textarea{display:block;width:100%;min-height:32px;padding:5px 8px;border:1px solid var(--line);border-radius:var(--radius);background:var(--paper);color:inherit;font:400 14px/20px var(--ui);field-sizing:content;resize:none;} .answer{width:calc(100% - 34px);margin:4px 0 0 34px;border-color:transparent;background:none;color:var(--ink-3);text-align:left;} .answer:hover{border-color:var(--line);} textarea::placeholder{color:var(--ink-3);opacity:1;} textarea:focus-visible{border-color:var(--thread);outline:none;} .actions{display:flex;gap:4px;margin-top:8px;} .thread form:not(:focus-within):has(:placeholder-shown) .actions{display:none;} kbd{padding:0 4px;border:1px solid var(--line);border-radius:4px;font:500 12px/16px var(--mono);} summary{padding:12px 16px;color:var(--ink-2);cursor:pointer;} @media (pointer:coarse), (max-width:699px){.away, .resolve, .answer{min-width:44px;min-height:44px;} .away, .resolve{margin-block:-8px;} } `,P=1e3,F=90,I=e=>e.map(({id:e,at:t})=>`${e} ${String(t)}`).join(`
`),L=class extends n{static{this.styles=[t,O,N]}#e;#t;#n;#r;constructor(){super(),this.resolvedShown=!1,this.#e=new v(this),this.#n=``,_(this),this.addController({hostConnected:()=>{this.#t=window.setInterval(()=>{!document.hidden&&I(this.#i())!==this.#n&&this.requestUpdate()},P)},hostDisconnected:()=>window.clearInterval(this.#t)})}async focusWriting(){await this.updateComplete,this.renderRoot.querySelector(this.draft===void 0?`[aria-current=true] textarea`:`.draft textarea`)?.focus()}willUpdate(e){this.values!==void 0&&this.#e.follow(this.values),e.has(`thread`)&&(this.#r=this.#i().find(({id:e,resolved:t})=>e===this.thread&&t&&!this.#a(e))?.id,this.#r!==void 0&&(this.resolvedShown=!0))}updated(e){if(!e.has(`thread`)||this.thread===void 0)return;let t=this.renderRoot.querySelector(`[aria-current=true]`);t?.closest(`details`)?.open===!1&&t.closest(`details`)?.toggleAttribute(`open`,!0),t?.scrollIntoView({block:`nearest`})}#i(){let{page:e,values:t}=this;if(e===void 0||t===void 0)return[];let n=C(t.document,e=>this.#a(e)).map(t=>({...t,at:w(e,t)?.from})),r=({comments:e})=>e[0]?.wallMs??0;return n.sort((e,t)=>(e.at??1/0)-(t.at??1/0)||r(e)-r(t))}#a(e){return m(c(this.documentId,e))!==``}get#o(){return this.session?.isReader===!0}#s(e){this.values?.transact(e)}#c(e){e!==this.thread&&o(this,`thread-chosen`,e??null)}#l(e){let{name:t,colour:n}=this.session?.profile()??{name:``,colour:1};return{name:t,colour:n,wallMs:Date.now(),text:e}}#u(e){let{draft:t}=this;if(t===void 0)return;let n=Array.from(crypto.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)).join(``),r=this.page&&b(this.page,t);this.#s(i=>E(i,n,{...t,context:r},this.#l(e))),o(this,`draft-ended`),this.#c(n)}#d(e,t,n){let i=c(this.documentId,e),[a,o]=e===void 0?[M.yours,M.comment]:[M.reply,M.send],s=e=>A(e.querySelector(`textarea`),t);return u`<form
@submit=${e=>{e.preventDefault(),s(e.currentTarget)}}
@keydown=${e=>{e.key===`Enter`&&(e.ctrlKey||e.metaKey)&&(e.preventDefault(),s(e.currentTarget)),e.key===`Escape`&&(e.preventDefault(),e.stopPropagation(),n())}}
>
${j(i,{label:a,placeholder:e===void 0?a:M.replyHere,lengthMax:4e3,isMultiline:!0})}
<div class="actions">
<button type="submit" class="button primary">${o}</button>
<button type="button" class="button quiet" @click=${()=>{r(i,``),this.requestUpdate(),n()}}>${M.cancel}</button>
</div>
</form>`}#f(e,t,n){let r=this.session?.writerOf(t.author),{name:a,colour:o}=r!==void 0&&(r.self||r.profile.name!==`Someone`)?r.profile:t.profile,c=r?.self===!0?M.you:s(a);return u`<li class="comment">
<ws-avatar name=${a} colour=${o}></ws-avatar>
<p class="who"><b>${c}</b> <span class="when">${i(t.wallMs,n)}</span></p>
${r?.self===!0&&!this.#o?u`<button
type="button"
class="away"
title=${M.delete}
aria-label=${M.deleteYours}
@click=${()=>this.#s(n=>T(n,e.id,t.id))}
>
${D.close}
</button>`:f}
<p class="words">${k(t.text)}</p>
</li>`}#p(e,t){let{id:n,quote:r,comments:i,resolved:a,at:o}=e,s=n===this.thread,c=r.length>F?`${r.slice(0,F).trimEnd()}…`:r,l=a?M.reopen:M.resolve;return u`<li class="thread ${a?`resolved`:``}" aria-current=${s?`true`:`false`}>
<div class="top">
<button type="button" class="quote" @click=${()=>this.#c(s?void 0:n)}>
<span class="sr-only">${M.on}</span
><q>${c}</q>${o===void 0?u` <em>${M.textGone}</em>`:f}
</button>
<button
type="button"
class="resolve"
?hidden=${this.#o}
title=${l}
aria-label=${l}
@click=${()=>this.#s(e=>y(e,n,!a))}
>
${D.check}
</button>
</div>
<ul>
${g(i,({key:e})=>e,n=>this.#f(e,n,t))}
</ul>
${(s||this.#a(n))&&!this.#o?this.#d(n,e=>this.#s(t=>S(t,n,this.#l(e))),()=>this.#c(void 0)):u`<button
type="button"
class="answer"
?hidden=${this.#o}
@click=${()=>void this.#m(n)}
>
${M.replyHere}
</button>`}
</li>`}async#m(e){this.#c(e),this.thread=e,await this.focusWriting()}render(){let e=this.#i();this.#n=I(e);let t=e.filter(({id:e,resolved:t})=>!t||this.#a(e)&&e!==this.#r),n=e.filter(e=>!t.includes(e)),r=Date.now(),[i,a]=M.howTo,[s=[]]=x(`Shift+F2`),c=e=>u`<ol>
${g(e,({id:e})=>e,e=>this.#p(e,r))}
</ol>`;return u`${this.draft===void 0?f:u`<div class="draft">
<p class="quote"><q>${this.draft.quote.slice(0,F)}</q></p>
${this.#d(void 0,e=>this.#u(e),()=>o(this,`draft-ended`))}
</div>`}
${t.length===0&&this.draft===void 0?u`<p class="empty">
${n.length===0?M.none:M.allResolved}
${this.#o?f:u`${i} ${s.map(e=>u`<kbd>${e}</kbd> `)}${a}`}
</p>`:c(t)}
${n.length===0?f:u`<details
.open=${this.resolvedShown}
@toggle=${e=>this.resolvedShown=e.currentTarget.open}
>
<summary>${M.resolved(n.length)}</summary>
${c(n)}
</details>`}`}};h([p({attribute:!1})],L.prototype,`documentId`,void 0),h([p({attribute:!1})],L.prototype,`page`,void 0),h([p({attribute:!1})],L.prototype,`values`,void 0),h([p({attribute:!1})],L.prototype,`session`,void 0),h([p({attribute:!1})],L.prototype,`draft`,void 0),h([p({attribute:!1})],L.prototype,`thread`,void 0),h([d()],L.prototype,`resolvedShown`,void 0),L=h([l(`ws-comments`)],L);export{L as WsComments};