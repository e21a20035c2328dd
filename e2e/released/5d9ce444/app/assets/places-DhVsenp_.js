import{$n as e,En as t,Jn as n,Kn as r,Mn as i,Nn as a,Xn as o,Yn as s,bn as c,c as l,fn as u,l as d,qn as f,rr as p}from"./shell-B5sT4Oke.js";import{y as m}from"./first-CD2BkaTb.js";import{t as h}from"./words-DdGbU8l9.js";import{t as g}from"./templates-Bgu1i2m4.js";import{t as _}from"./all-icons-B32MtRhL.js";function v(t,n){let{absence:r,current:i,documents:a}=t,[s]=a,c=s===void 0?o:e`<a class="button" href=${s.href}>Go to ${s.shown}</a>`;return r?.type===`removed`?e`<div class="unknown">
      <h2>“${i.shown}” was deleted</h2>
      <p>${l(r.remover)}. Everything in it is still here, and comes back when it is restored.</p>
      <p class="ways">
        <button type="button" class="button primary" ?hidden=${!n} @click=${n}>Restore</button>
        ${c}
      </p>
    </div>`:e`<div class="unknown" role="status">
    <h2>This page isn’t here yet</h2>
    <p>
      The address belongs to this space, but the page hasn’t reached this device. It opens as soon as someone
      who has it is online. If nothing comes, ask the person who sent you the address.
    </p>
    <p class="ways">${c}</p>
  </div>`}var y=p` :host { contain: layout style paint; display: block; height: 100%; overflow-y: auto; } .sheet { max-width: calc(var(--measure) + 48px); margin: 0 auto; padding: 48px 24px 64px; } h2 { font: 600 32px/40px var(--read); letter-spacing: -0.012em; } .promise { margin-top: 4px; color: var(--ink-3); font-size: 14px; line-height: 20px; } .spaces, .templates { display: grid; grid-template-columns: repeat(auto-fill, minmax(224px, 1fr)); gap: 12px; margin: 16px 0 24px; } .spaces a, .template, .new { display: flex; flex-direction: column; gap: 2px; width: 100%; min-height: 88px; height: 100%; padding: 14px 16px; border: 1px solid var(--line); border-radius: var(--radius-2); background: var(--paper); color: var(--ink); text-align: left; text-decoration: none; } .new { border-style: dashed; background: none; } .template { min-height: 76px; background: none; } .templates .icon { color: var(--ink-3); } .rows { margin: 4px -8px 16px; } .rows a { display: flex; align-items: center; gap: 12px; min-height: 36px; padding: 4px 8px; border-radius: var(--radius); color: var(--ink); text-decoration: none; } .rows a:hover { background: var(--line-soft); } .rows .icon { color: var(--ink-3); } .row-name { flex: 1; min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; font-size: 15px; } h3 { color: var(--ink-3); font-size: 13px; line-height: 20px; font-weight: 400; } .spaces a:hover, .template:hover, .new:hover { border-color: var(--line-control); } .name { display: flex; align-items: center; gap: 8px; font: 600 17px/24px var(--read); overflow-wrap: anywhere; } .line { color: var(--ink-3); font-size: 14px; line-height: 20px; } section { padding-top: 16px; border-top: 1px solid var(--line); font-size: 14px; line-height: 20px; } @media (max-width: 699px) { .sheet { padding-bottom: 48px; } h2 { font-size: 27px; line-height: 34px; } } `,b=6,x=class extends s{constructor(...e){super(...e),this.isReader=!1,this.spaces=[]}static{this.styles=[a,y]}firstUpdated(){this.#e()}async#e(){let e=await this.shelf?.spaces();e!==void 0&&(this.spaces=e)}#t({spaceId:n,href:r,name:i,documents:a,openedMs:s,isOpen:c}){return e`<li>
      <a href=${r} data-space=${n}>
        <span class="name">${i||h.untitled}</span>
        <span class="line">
          ${a===0?o:`${h.home.documents(a)}, `}${c?h.home.openHere:h.home.opened(t(s))}
        </span>
      </a>
    </li>`}render(){return e`<div class="sheet">
      <h2>${h.home.title}</h2>
      <p class="promise">${h.home.promise}</p>
      <ul class="spaces" aria-label=${h.home.title}>
        ${this.spaces.map(e=>this.#t(e))}
        <li>
          <button type="button" class="new" @click=${()=>void this.shelf?.create()}>
            <span class="name">${_.plus}${h.home.newSpace}</span>
            <span class="line">${h.home.aboutNew}</span>
          </button>
        </li>
      </ul>
      ${this.#n()} ${this.isReader?o:this.#r()}
    </div>`}#n(){let n=this.spaces.flatMap(e=>e.recent.map(t=>({...t,space:e.name}))).sort((e,t)=>t.openedMs-e.openedMs).slice(0,b);if(n.length===0)return o;let r=this.spaces.length>1;return e`<section aria-labelledby="recent">
      <h3 id="recent">${h.home.recent}</h3>
      <ul class="rows">
        ${n.map(({href:n,kind:i,title:a,space:o,openedMs:s})=>e`<li>
              <a href=${n}
                >${_[u(i)]}<span class="row-name">${a}</span
                ><span class="line">${r?`${o}, `:``}${t(s)}</span></a
              >
            </li>`)}
      </ul>
    </section>`}#r(){let t=e=>()=>i(this,`template-chosen`,e);return e`<section aria-labelledby="begin">
      <h3 id="begin">${h.home.templates}</h3>
      <ul class="templates">
        ${g.map(n=>e`<li>
              <button type="button" class="template" @click=${t(n)}>
                <span class="name">${_[u(n.kind)]}${n.label}</span>
                <span class="line">${n.about}</span>
              </button>
            </li>`)}
      </ul>
    </section>`}};c([f({attribute:!1})],x.prototype,`shelf`,void 0),c([f({attribute:!1})],x.prototype,`isReader`,void 0),c([r()],x.prototype,`spaces`,void 0),x=c([n(`ws-home`)],x);function S(t){let{session:n,view:r}=t;return r.atSettings?C(t):r.atHome?e`<ws-home .shelf=${n.shelf} .isReader=${n.isReader}></ws-home>`:d(r)?e`<div class="unknown">
    <h2>${h.newerKind.title}</h2>
    <p>${h.newerKind.about}</p>
  </div>`:v(r,t.restore)}function C({session:t,status:n}){return Promise.all([m.tools(),m.doctor(),m.vault()]).catch(e=>console.error(e)),e`<ws-settings .session=${t} .view=${n}></ws-settings>`}export{S as shownPlace};