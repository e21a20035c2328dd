import{$t as e,Gt as t,Jn as n,a as r,ar as i,fr as a,gn as o,ir as s,lr as c,nr as l,o as u,or as d,rr as f,un as p,zn as m}from"./shell-B0KDLczM.js";import{E as h}from"./first-BZXdbCuX.js";import{t as g}from"./words-DNcMmyR9.js";import{t as _}from"./templates-Bo7E2G9a.js";import{t as v}from"./all-icons-CIKNqJvd.js";import{r as y,t as b}from"./space-news-C_9zflRA.js";function x(e,t){let{absence:n,current:i,documents:a}=e,[o]=a,s=o===void 0?d:c`<a class="button" href=${o.href}>Go to ${o.shown}</a>`;return n?.type===`removed`?c`<div class="unknown">
<h2>“${i.shown}” was deleted</h2>
<p>${r(n.remover)}. Everything in it is still here, and comes back when it is restored.</p>
<p class="ways">
<button type="button" class="button primary" ?hidden=${!t} @click=${t}>Restore</button>
${s}
</p>
</div>`:c`<div class="unknown" role="status">
<h2>This page isn’t here yet</h2>
<p>
The address belongs to this space, but the page hasn’t reached this device. It opens as soon as someone
who has it is online. If nothing comes, ask the person who sent you the address.
</p>
<p class="ways">${s}</p>
  </div>`}var S=a` :host{contain:layout style paint;display:block;height:100%;overflow-y:auto;} .sheet{max-width:calc(var(--measure) + 48px);margin:0 auto;padding:48px 24px 64px;} h2{font:600 32px/40px var(--read);letter-spacing:-0.012em;} .promise{margin-top:4px;color:var(--ink-3);font-size:14px;line-height:20px;} .spaces, .templates{display:grid;grid-template-columns:repeat(auto-fill, minmax(224px, 1fr));gap:12px;margin:16px 0 24px;} .spaces a, .template, .new{display:flex;flex-direction:column;gap:2px;width:100%;min-height:88px;height:100%;padding:14px 16px;border:1px solid var(--line);border-radius:var(--radius-2);background:var(--paper);color:var(--ink);text-align:left;text-decoration:none;} .new{border-style:dashed;background:none;} .template{min-height:76px;background:none;} .templates .icon{color:var(--ink-3);} .rows{margin:4px -8px 16px;} .rows a{display:flex;align-items:center;gap:12px;min-height:36px;padding:4px 8px;border-radius:var(--radius);color:var(--ink);text-decoration:none;} .rows a:hover{background:var(--line-soft);} .rows .icon{color:var(--ink-3);} .row-name{flex:1;min-width:0;overflow:hidden;text-overflow:ellipsis;white-space:nowrap;font-size:15px;} h3{color:var(--ink-3);font-size:13px;line-height:20px;font-weight:400;} .spaces a:hover, .template:hover, .new:hover{border-color:var(--line-control);} .name{display:flex;align-items:center;gap:8px;font:600 17px/24px var(--read);overflow-wrap:anywhere;} .news{color:var(--thread);font-size:14px;font-weight:600;} .line{color:var(--ink-3);font-size:14px;line-height:20px;} section{padding-top:16px;border-top:1px solid var(--line);font-size:14px;line-height:20px;} @media (max-width:699px){.sheet{padding-bottom:48px;} h2{font-size:27px;line-height:34px;} } `,C=6,w=class extends i{static{this.styles=[n,S]}constructor(){super(),this.isReader=!1,this.spaces=[];let e;this.addController({hostConnected:()=>e=y(()=>this.requestUpdate()),hostDisconnected:()=>e?.()})}firstUpdated(){this.#e()}async#e(){let e=await this.shelf?.spaces();e!==void 0&&(this.spaces=e)}#t({spaceId:e,href:t,name:n,documents:r,openedMs:i,isOpen:a}){return c`<li>
<a href=${t} data-space=${e}>
<span class="name">${n||g.untitled}</span>
${!a&&b(e)?c`<span class="news">${g.home.news}</span>`:d}
<span class="line">
${r===0?d:`${g.home.documents(r)}, `}${a?g.home.openHere:g.home.opened(p(i))}
</span>
</a>
</li>`}render(){return c`<div class="sheet">
<h2>${g.home.title}</h2>
<p class="promise">${g.home.promise}</p>
<ul class="spaces" aria-label=${g.home.title}>
${this.spaces.map(e=>this.#t(e))}
<li>
<button type="button" class="new" @click=${()=>void this.shelf?.create()}>
<span class="name">${v.plus}${g.home.newSpace}</span>
<span class="line">${g.home.aboutNew}</span>
</button>
</li>
</ul>
${this.#n()} ${this.isReader?d:this.#r()}
</div>`}#n(){let n=this.spaces.flatMap(e=>e.recent.map(t=>({...t,space:e.name}))).sort((e,t)=>t.openedMs-e.openedMs).slice(0,C);if(n.length===0)return d;let r=this.spaces.length>1;return c`<section aria-labelledby="recent">
<h3 id="recent">${g.home.recent}</h3>
<ul class="rows">
${n.map(({href:n,kind:i,title:a,space:o,openedMs:s})=>c`<li>
<a href=${n}
>${v[e(t(i))]}<span class="row-name">${a}</span
><span class="line">${r?`${o}, `:``}${p(s)}</span></a
>
</li>`)}
</ul>
</section>`}#r(){let t=e=>()=>o(this,`template-chosen`,e);return c`<section aria-labelledby="begin">
<h3 id="begin">${g.home.templates}</h3>
<ul class="templates">
${_.map(n=>c`<li>
<button type="button" class="template" @click=${t(n)}>
<span class="name">${v[e(n.kind)]}${n.label}</span>
<span class="line">${n.about}</span>
</button>
</li>`)}
</ul>
</section>`}};m([f({attribute:!1})],w.prototype,`shelf`,void 0),m([f({attribute:!1})],w.prototype,`isReader`,void 0),m([l()],w.prototype,`spaces`,void 0),w=m([s(`ws-home`)],w);function T(e){let{session:t,view:n}=e;return n.atSettings?E(e):n.atHome?c`<ws-home .shelf=${t.shelf} .isReader=${t.isReader}></ws-home>`:u(n)?c`<div class="unknown">
<h2>${g.newerKind.title}</h2>
<p>${g.newerKind.about}</p>
  </div>`:x(n,e.restore)}function E({session:e,status:t}){return h(`tools`,`doctor`,`vault`),c`<ws-settings .session=${e} .view=${t}></ws-settings>`}export{T as shownPlace};