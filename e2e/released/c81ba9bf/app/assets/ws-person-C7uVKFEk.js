import{Jn as e,ar as t,fr as n,gn as r,hn as i,ir as a,lr as o,nr as s,or as c,qn as l,rr as u,tr as d,zn as f}from"./shell-B0KDLczM.js";import{T as p}from"./first-BZXdbCuX.js";import{t as m}from"./dialog.styles-D9NHyQ3N.js";import{n as h}from"./device-name-KacnQ3dQ.js";import{r as g}from"./back-Bkoi00sH.js";var _={same:{title:e=>`Is ${e}’s device yours, too?`,confirmed:`Yes. Both devices are yours.`,about:`Then you can cancel on one device what you booked on the other.`,nextNow:`Now open Peerloom on that device and press Yes.`,nextLater:`You’ll be asked there when the device that confirms bookings is online. Keep this page open.`,close:`Close`,no:`No`,yes:`Yes, it’s mine`},lost:{title:`Is that device lost?`,about:e=>`Then it no longer counts as ${e??`yours`}${e===void 0?``:`’s`}. Anyone who has the device can still read this space until it is removed, which is the next step.`,keep:`Keep it`,yes:`Yes, it’s lost`},release:{title:e=>`Release ${e}?`,about:`If the device that booked it is lost, someone else can have it. The sheet will show that you released it.`,keep:`Keep it`,yes:`Release it`,which:`Which one`,place:(e,t)=>`No. ${String(e??1)}, ${t??`Someone`}`},asked:{label:`Is this you, too?`,says:`asks from another device: Are you the same person? If so, you can cancel on one device what you booked on the other.`,no:`No`,yes:`Yes, that’s me`}},v=n` label{display:flex;align-items:center;gap:8px;min-height:32px;} fieldset{max-height:40vh;margin:8px 0 0;padding:0;border:0;overflow:auto;} .asked{position:fixed;inset:auto 16px 16px auto;z-index:3;max-width:min(440px, calc(100vw - 32px));padding:12px 16px;border:1px solid var(--line-control);border-radius:var(--radius-2);background:var(--paper);color:var(--ink);font:400 15px/22px var(--ui);} @media (max-width:699px){label{min-height:44px;} .asked{inset:auto 16px calc(64px + env(safe-area-inset-bottom));} } `,y=class extends t{constructor(...e){super(...e),this.waits=!1,this.#e=new l(this,({group:e})=>e.subscribe(()=>this.requestUpdate()))}static{this.styles=[e,m,v]}#e;willUpdate(){this.session!==void 0&&this.#e.follow(this.session)}async ask(e){e.type===`release`&&this.#t(e)?await this.#n(e):(this.question=e,this.waits=!1,await this.updateComplete,g(this.dialog))}#t({bookings:[e]}){return this.session?.group.persons?.ours.some(t=>e?.name.startsWith(t))===!0}async#n({bookings:e,withdraw:t},n){let r=(e.find(({name:e})=>e===n)??e[0])?.name;if(r===void 0)return;let{session:i}=this;t(r,await(await i?.group.loadPersons())?.release(r,i?.profile().name??``))}async#r(e){let{question:t,session:n}=this;e.preventDefault();let r=e.submitter?.value===`yes`,i=new FormData(e.currentTarget).get(`wish`),a=r&&t?.type===`same`;if(a||this.dialog?.close(),!r||t===void 0)return;if(t.type===`release`){await this.#n(t,i);return}this.waits=a,a||this.#i(t);let o=await n?.group.loadPersons();await(a?o?.ask(t.device):o?.takeOut(t.device))}async#i({device:e,name:t}){await p.locks(),r(this,`lock-asked`,{type:`remove`,device:e,name:t,isLost:!0})}render(){let{question:e,session:t}=this,n=t?.group.persons;return o`${e===void 0?c:this.#a(e)}
${t===void 0||n?.asker===void 0?c:this.#s(t,n)}`}#a(e){let[t,n,r,i]=this.#o(e);return o`<dialog aria-labelledby="title" @close=${()=>this.question=void 0}>
<h2 id="title">${t}</h2>
<form @submit=${e=>void this.#r(e)}>
${n}
<div class="choices">
<button class="button" value="no">${r}</button>
${i===void 0?c:o`<button class="button primary" value="yes">${i}</button>`}
</div>
</form>
</dialog>`}#o(e){switch(e.type){case`same`:{let{same:t}=_,n=t.title(e.name),r=this.session?.group;if(r?.persons?.ours.includes(e.device)===!0)return[n,o`<p role="status">${t.confirmed}</p>`,t.close,void 0];if(!this.waits)return[n,o`<p>${t.about}</p>`,t.no,t.yes];let i=r?.view()?.decides===!0?t.nextNow:t.nextLater;return[n,o`<p role="status">${i}</p>`,t.close,void 0]}case`lost`:{let t=this.session?.group.persons?.ours.includes(e.device)===!0,n=_.lost.about(t?void 0:e.name);return[_.lost.title,o`<p>${n}</p>`,_.lost.keep,_.lost.yes]}case`release`:return[_.release.title(e.title),o`<p>${_.release.about}</p>
${b(e)}`,_.release.keep,_.release.yes]}}#s(e,t){let n=i((t.asker&&h(e,t.asker))??``),{asked:r}=_;return o`<section class="asked" aria-label=${r.label}>
<p role="status"><b>${n}</b> ${r.says}</p>
<div class="choices">
<button type="button" class="button" @click=${()=>void t.answer(!1)}>${r.no}</button>
<button type="button" class="button primary" @click=${()=>void t.answer(!0)}>
${r.yes}
</button>
</div>
</section>`}};f([u({attribute:!1})],y.prototype,`session`,void 0),f([s()],y.prototype,`question`,void 0),f([s()],y.prototype,`waits`,void 0),f([d(`dialog`)],y.prototype,`dialog`,void 0),y=f([a(`ws-person`)],y);function b({bookings:e}){return e.length<2?c:o`<fieldset>
<legend class="sr-only">${_.release.which}</legend>
${e.map(({name:e,place:t,who:n},r)=>o`<label
><input
type="radio"
name="wish"
value=${e}
?checked=${r===0}
/>${_.release.place(t,n)}</label
>`)}
  </fieldset>`}export{y as WsPerson};