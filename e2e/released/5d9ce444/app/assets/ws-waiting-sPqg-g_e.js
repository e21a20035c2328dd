import{$n as e,Gn as t,Jn as n,Kn as r,Mn as i,Nn as a,Xn as o,Yn as s,bn as c,qn as l}from"./shell-B5sT4Oke.js";import{_ as u,b as d,y as f}from"./first-CD2BkaTb.js";import{t as p}from"./name-field-DY7AXmYx.js";import{n as m,r as h}from"./joining-BXfRk_QC.js";import{t as g}from"./ws-waiting.styles-DaUaqgdI.js";var _=class extends s{constructor(...e){super(...e),this.isUnnamed=!1}static{this.styles=[a,g]}willUpdate(){this.isUnnamed||=this.view!==void 0&&u(this.view.profile.name)}focus(){this.heading?.focus()}render(){let{view:t}=this;if(t===void 0)return o;if(t.lock?.leftOut!==void 0)return e`<ws-old-link .leftOut=${t.lock.leftOut}></ws-old-link>`;let{title:n,help:r,way:a}=m(t.status,t.networkSwitch);return e`<section aria-labelledby="title" aria-live="polite">
      <h2 id="title" tabindex="-1">${n}</h2>
      <p>${r}</p>
      ${a===`network`?e`<button
              type="button"
              class="button primary"
              @click=${()=>i(this,`network-switched`,!0)}
            >
              ${h.turnOn}
            </button>`:a===`paste`?this.#t():o}
      ${this.isUnnamed?e`<label><span>${h.yourName}</span>${p(t.profile,`text`)}</label>`:o}
      ${a===void 0&&t.status.online?this.#e():o}
    </section>`}#e(){return d(`vault`),e`<ws-vault-fetch .session=${this.session}></ws-vault-fetch>`}#t(){return f.withoutServer().catch(()=>void 0),e`<ws-paste .texts=${this.texts}></ws-paste>`}};c([l({attribute:!1})],_.prototype,`view`,void 0),c([l({attribute:!1})],_.prototype,`texts`,void 0),c([l({attribute:!1})],_.prototype,`session`,void 0),c([r()],_.prototype,`isUnnamed`,void 0),c([t(`h2`)],_.prototype,`heading`,void 0),_=c([n(`ws-waiting`)],_);export{_ as WsWaiting};