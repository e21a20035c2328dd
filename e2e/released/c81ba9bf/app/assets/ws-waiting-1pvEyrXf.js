import{Jn as e,ar as t,gn as n,ir as r,lr as i,nr as a,or as o,rr as s,tr as c,zn as l}from"./shell-B0KDLczM.js";import{E as u,x as d}from"./first-BZXdbCuX.js";import{t as f}from"./name-field-DxynKY2K.js";import{i as p,r as m}from"./joining-tP0hZkuQ.js";import{t as h}from"./ws-waiting.styles-B8HagdRi.js";var g=class extends t{constructor(...e){super(...e),this.isUnnamed=!1}static{this.styles=[e,h]}willUpdate(){this.isUnnamed||=this.view!==void 0&&d(this.view.profile.name)}focus(){this.heading?.focus()}render(){let{view:e}=this;if(e===void 0)return o;if(e.lock?.leftOut!==void 0)return i`<ws-old-link .leftOut=${e.lock.leftOut}></ws-old-link>`;let{title:t,help:r,way:a}=m(e.status,e.networkSwitch);return i`<section aria-labelledby="title" aria-live="polite">
<h2 id="title" tabindex="-1">${t}</h2>
<p>${r}</p>
${a===`network`?i`<button
type="button"
class="button primary"
@click=${()=>n(this,`network-switched`,!0)}
>
${p.turnOn}
</button>`:a===`paste`?this.#t():o}
${this.isUnnamed?i`<label><span>${p.yourName}</span>${f(this.session,`text`)}</label>`:o}
${a===void 0&&e.status.online?this.#e():o}
</section>`}#e(){return u(`vault`),i`<ws-vault-fetch .session=${this.session}></ws-vault-fetch>`}#t(){return u(`withoutServer`),i`<ws-paste .texts=${this.texts}></ws-paste>`}};l([s({attribute:!1})],g.prototype,`view`,void 0),l([s({attribute:!1})],g.prototype,`texts`,void 0),l([s({attribute:!1})],g.prototype,`session`,void 0),l([a()],g.prototype,`isUnnamed`,void 0),l([c(`h2`)],g.prototype,`heading`,void 0),g=l([r(`ws-waiting`)],g);export{g as WsWaiting};