import{$n as e,Gn as t,Jn as n,Kn as r,Nn as i,Wn as a,Xn as o,Yn as s,bn as c,jn as l,qn as u,rr as d,yn as f}from"./shell-B5sT4Oke.js";import{t as p}from"./dialog.styles-0QZ2afZc.js";var m={same:{title:e=>`Is ${e}’s device yours, too?`,confirmed:`Yes. Both devices are yours.`,about:`Then you can cancel on one device what you booked on the other.`,nextNow:`Now open Peerloom on that device and press Yes.`,nextLater:`You’ll be asked there when the device that confirms bookings is online. Keep this page open.`,close:`Close`,no:`No`,yes:`Yes, it’s mine`},lost:{title:`Is that device lost?`,about:e=>`Then it no longer counts as ${e??`yours`}${e===void 0?``:`’s`}. Anyone who has the device can still read this space.`,keep:`Keep it`,yes:`Yes, it’s lost`},release:{title:e=>`Release ${e}?`,about:`If the device that booked it is lost, someone else can have it. The sheet will show that you released it.`,keep:`Keep it`,yes:`Release it`,which:`Which one`,place:(e,t)=>`No. ${String(e??1)}, ${t??`Someone`}`},asked:{label:`Is this you, too?`,says:`asks from another device: Are you the same person? If so, you can cancel on one device what you booked on the other.`,no:`No`,yes:`Yes, that’s me`}},h=d` label { display: flex; align-items: center; gap: 8px; min-height: 32px; } fieldset { max-height: 40vh; margin: 8px 0 0; padding: 0; border: 0; overflow: auto; } .asked { position: fixed; inset: auto 16px 16px auto; z-index: 3; max-width: min(440px, calc(100vw - 32px)); padding: 12px 16px; border: 1px solid var(--line-control); border-radius: var(--radius-2); background: var(--paper); color: var(--ink); font: 400 15px/22px var(--ui); } @media (max-width: 699px) { label { min-height: 44px; } .asked { inset: auto 16px calc(64px + env(safe-area-inset-bottom)); } } `,g=class extends s{constructor(...e){super(...e),this.waits=!1,this.#e=new a(this,({group:e})=>e.subscribe(()=>this.requestUpdate()))}static{this.styles=[i,p,h]}#e;willUpdate(){this.session!==void 0&&this.#e.follow(this.session)}async ask(e){e.type===`release`&&this.#t(e)?await this.#n(e):(this.question=e,this.waits=!1,await this.updateComplete,this.dialog?.showModal())}#t({bookings:[e]}){return this.session?.group.persons?.ours.some(t=>e?.name.startsWith(t))===!0}async#n({bookings:e,withdraw:t},n){let r=(e.find(({name:e})=>e===n)??e[0])?.name;if(r===void 0)return;let{session:i}=this;t(r,await(await i?.group.loadPersons())?.release(r,i?.profile().name??``))}async#r(e){let{question:t,session:n}=this;e.preventDefault();let r=e.submitter?.value===`yes`,i=new FormData(e.currentTarget).get(`wish`),a=r&&t?.type===`same`;if(a||this.dialog?.close(),!r||t===void 0)return;if(t.type===`release`){await this.#n(t,i);return}this.waits=a;let o=await n?.group.loadPersons();await(a?o?.ask(t.device):o?.takeOut(t.device))}render(){let{question:t,session:n}=this,r=n?.group.persons;return e`${t===void 0?o:this.#i(t)}
    ${n===void 0||r?.asker===void 0?o:this.#o(n,r)}`}#i(t){let[n,r,i,a]=this.#a(t);return e`<dialog aria-labelledby="title" @close=${()=>this.question=void 0}>
      <h2 id="title">${n}</h2>
      <form @submit=${e=>void this.#r(e)}>
        ${r}
        <div class="choices">
          <button class="button" value="no">${i}</button>
          ${a===void 0?o:e`<button class="button primary" value="yes">${a}</button>`}
        </div>
      </form>
    </dialog>`}#a(t){switch(t.type){case`same`:{let{same:n}=m,r=n.title(t.name),i=this.session?.group;if(i?.persons?.ours.includes(t.device)===!0)return[r,e`<p role="status">${n.confirmed}</p>`,n.close,void 0];if(!this.waits)return[r,e`<p>${n.about}</p>`,n.no,n.yes];let a=i?.view()?.decides===!0?n.nextNow:n.nextLater;return[r,e`<p role="status">${a}</p>`,n.close,void 0]}case`lost`:{let n=this.session?.group.persons?.ours.includes(t.device)===!0,r=m.lost.about(n?void 0:t.name);return[m.lost.title,e`<p>${r}</p>`,m.lost.keep,m.lost.yes]}case`release`:return[m.release.title(t.title),e`<p>${m.release.about}</p>
            ${_(t)}`,m.release.keep,m.release.yes]}}#o(t,n){let r=l((n.asker&&f(t,n.asker))??``),{asked:i}=m;return e`<section class="asked" aria-label=${i.label}>
      <p role="status"><b>${r}</b> ${i.says}</p>
      <div class="choices">
        <button type="button" class="button" @click=${()=>void n.answer(!1)}>${i.no}</button>
        <button type="button" class="button primary" @click=${()=>void n.answer(!0)}>
          ${i.yes}
        </button>
      </div>
    </section>`}};c([u({attribute:!1})],g.prototype,`session`,void 0),c([r()],g.prototype,`question`,void 0),c([r()],g.prototype,`waits`,void 0),c([t(`dialog`)],g.prototype,`dialog`,void 0),g=c([n(`ws-person`)],g);function _({bookings:t}){return t.length<2?o:e`<fieldset>
    <legend class="sr-only">${m.release.which}</legend>
    ${t.map(({name:t,place:n,who:r},i)=>e`<label
          ><input
            type="radio"
            name="wish"
            value=${t}
            ?checked=${i===0}
          />${m.release.place(n,r)}</label
        >`)}
  </fieldset>`}export{g as WsPerson};