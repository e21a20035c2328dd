import{n as e}from"./rolldown-runtime-COiEfhsA.js";import{$n as t,An as n,Gn as r,In as i,Jn as a,Mn as o,Nn as s,Pn as c,Wn as l,Xn as u,Yn as d,ar as f,bn as p,jn as m,kn as h,lr as g,qn as _,rr as v,sr as y,tr as b}from"./shell-B5sT4Oke.js";import{t as x}from"./all-icons-B32MtRhL.js";import{b as ee,w as S}from"./first-CD2BkaTb.js";import{t as C}from"./leads-Bagonmb-.js";import{n as te,t as ne}from"./fingerprint-vHmrIMws.js";import{t as w}from"./live-CdRd-0pX.js";import{t as re}from"./repeat-BWbP57ay.js";import"./ws-switch-Dq5aBLnk.js";var ie=class{#e;#t;#n;#r=0;constructor(e){this.#e=e,e.addController(this)}follow(e){e!==this.#t&&(this.#t=e,this.sample=void 0,this.read())}hostConnected(){this.#n=window.setInterval(()=>{document.hidden||this.read()},500)}hostDisconnected(){window.clearInterval(this.#n)}read(){if(this.#t===void 0)return;let e=performance.now(),t=Math.max(.05,(e-this.#r)/1e3);this.#r=e;let n=this.#t.status(),r=this.#t.network.read(),i=new Map;for(let{replicaId:e,state:a,phi:o}of n.peers){let n=this.sample?.histories.get(e)?.phi??[],s=o??(a===`connected`?0:1/0);i.set(e,{phi:[...n,s].slice(-120),bytesPerS:T(this.sample?.reading,r,e)/t})}this.sample={status:n,reading:r,histories:i},this.#e.requestUpdate()}};function T(e,t,n){let r=t.links.get(n),i=e?.links.get(n);if(r===void 0||i===void 0)return 0;let a=r.inBytes+r.outBytes,o=a-i.inBytes-i.outBytes;return o<0?a:o}function E(e,t){return t?e.linkOn?e.state===`through`?`gone`:e.state:`cut`:`off`}function D(e,t,n){let r=E(e,t);switch(r){case`connected`:return n===`slowed`?{state:r,tone:`waiting`,words:`Relayed, slowed`}:{state:r,tone:`safe`,words:n===void 0?`Connected`:`Relayed`};case`silent`:return{state:r,tone:`waiting`,words:`Silent ${g(e.silentMs)}`};case`gone`:return e.state===`through`?{state:r,tone:`calm`,words:`Through others`}:{state:r,tone:`broken`,words:Number.isFinite(e.silentMs)?`No link, ${g(e.silentMs)}`:`No link`};case`cut`:return{state:r,tone:`calm`,words:`Cut here`};case`off`:return{state:r,tone:`calm`,words:`Tab is off`};default:return S(r)}}function O({ahead:e,behind:t,state:n}){return n===`through`?`Not said here`:e===0?t===0?`Same as here`:`Lacks ${f(t)}`:t===0?`Has ${f(e)} more`:`Lacks ${String(t)}, has ${String(e)} more`}function ae(e,t,n=()=>!1){if(e.length===0)return`Nobody else has been here yet.`;if(!t)return`This tab is off: no link passes anything.`;let r=e.filter(e=>E(e,t)===`connected`),i=r.filter(n).length,a=i===0?``:`, ${String(i)} relayed by the server`;return`${String(r.length)} of ${String(e.length)} links connected${a}.`}function k(e){let t=[`B`,`kB`,`MB`,`GB`],n=e,r=0;for(;n>=999.5&&r<t.length-1;)n/=1e3,r++;let i=+(r>0&&n<9.95);return`${n.toFixed(i)} ${t[r]??``}`}function oe({role:e,votes:t}){switch(e){case`leader`:return`Leads`;case`candidate`:return`Stands for election`;case`follower`:return t?`Follows, votes`:`Listens, no vote`;case`none`:return`Not a member yet`;default:return S(e)}}function se(e){if(e===void 0||e.voters.length===0)return``;let{voters:t,reachable:n,majority:r}=e,i=`${String(n)} of ${String(t.length)} voters reachable`;return n>=r?i:`${i}, ${String(r)} needed`}var ce={name:``,colour:1},A=({people:e},t)=>e.find(e=>e.replicaId===t),j=(e,t)=>A(e,t)?.profile??ce;function M({status:e,devices:t}){let n=new Map([...t.ownTabs,...t.others.flatMap(({tabs:e})=>e)].map((e,t)=>[e.replicaId,t]));return e.peers.toSorted((e,t)=>(n.get(e.replicaId)??1/0)-(n.get(t.replicaId)??1/0))}var N=e=>e<999.5?`${e.toFixed(0)} ms`:y(e);function le({session:e,view:n}){if(e.isReader)return t`<p class="empty">A reader takes no part in it.</p>`;let r=e.group.view();if(r===void 0||r.state===`none`)return t`<p class="empty">No device confirms bookings yet.</p>`;let i=C(r.standings,n.status.peers),a=[{who:`You`,id:n.people.find(e=>e.self)?.replicaId,isGone:!1},...M(n).map(({replicaId:e,state:t})=>({who:m(j(n,e).name),id:e,isGone:t===`gone`}))].flatMap(({who:e,id:t,isGone:n})=>{let a=t===void 0?void 0:r.standings.get(t);if(a===void 0)return[];let o=a.role===`leader`&&t!==i;return[{who:e,standing:a,role:n?`Away`:o?`Led before`:oe(a)}]});return t`<table class="clocks agreement">
    <caption class="sr-only">
      Role, term and commit index in Raft
    </caption>
    <thead>
      <tr>
        <th scope="col"><span class="sr-only">Tab</span></th>
        <th scope="col">Role</th>
        <th scope="col" class="figure">Term</th>
        <th scope="col" class="figure">Commit</th>
      </tr>
    </thead>
    <tbody>
      ${a.map(({who:e,standing:n,role:r})=>t`<tr>
            <th scope="row">${e}</th>
            <td>${r}</td>
            <td class="figure">${n.term}</td>
            <td class="figure">${n.commitIndex}</td>
          </tr>`)}
    </tbody>
  </table>`}var ue={column:2,place:0,title:`Agreement`,note:({session:e})=>se(e.group.view()),draw:le,styles:v`
  .agreement td:not(.figure) {
    padding: 0 10px 0 0;
    text-align: left;
  }
`};function de({clock:e,clocks:t}){let n=new Set(e.keys());for(let e of t.values())for(let t of e.keys())n.add(t);let r=n=>[...t.values()].some(t=>(t.get(n)??0)!==(e.get(n)??0)),i=e=>t.has(e),a=e=>r(e)?0:i(e)?1:2,o=[...n].sort((e,t)=>a(e)-a(t)||(e<t?-1:1)).slice(0,8).sort();return{logs:o,more:n.size-o.length}}var P=v` :host { display: flex; align-items: center; gap: 12px; } svg { width: 48px; height: 48px; } .weft { fill: var(--thread); } .warp { fill: var(--peer-5); } p { font: 500 13px/18px var(--mono); color: var(--ink-2); } `,F=6,I=.8,L=class extends d{static{this.styles=[s,P]}render(){if(this.fingerprint===void 0)return u;let[e,n,r,i]=te(this.fingerprint),a=8*F;return t`<svg viewBox="0 0 ${a} ${a}" aria-hidden="true" focusable="false">
        ${ne(this.fingerprint).map((e,t)=>{let n=t%8*F,r=Math.floor(t/8)*F,[i,a]=e?[0,I]:[I,0];return b`<rect class=${e?`weft`:`warp`} x=${n+i} y=${r+a}
            width=${F-2*i} height=${F-2*a}/>`})}
      </svg>
      <p>${e} ${n}<br />${r} ${i}</p>`}};p([_({attribute:!1})],L.prototype,`fingerprint`,void 0),L=p([a(`ws-weave`)],L);function R({view:e,sample:{reading:r,status:a}}){let{logs:o,more:s}=de(r),c=(e,n,i)=>t`<tr>
      <th scope="row">${e}</th>
      ${o.map(e=>{let[i,a]=[r.clock.get(e)??0,n.get(e)??0];return t`<td class="figure ${a<i?`less`:a>i?`greater`:``}">
          ${a}
        </td>`})}
      <td class="copy">${i}</td>
    </tr>`;return t`<ws-weave .fingerprint=${r.fingerprint}></ws-weave>
    <p class="gloss">Same pattern on another screen = same content.</p>
    <table class="clocks">
      <caption class="sr-only">
        How many changes of whose log each copy has
      </caption>
      <thead>
        <tr>
          <th scope="col"><span class="sr-only">Copy</span></th>
          ${o.map(r=>{let a=A(e,r),o=a===void 0?r.slice(0,3):n(a.profile.name);return t`<th
              scope="col"
              class="figure ${a===void 0?`past`:i(a.profile.colour)}"
            >
              ${o}
            </th>`})}
          <td class="copy" title="Logs that are equal everywhere">
            ${s===0?u:`+${String(s)} equal`}
          </td>
        </tr>
      </thead>
      <tbody>
        ${c(`You`,r.clock,`This copy`)}
        ${M({...e,status:a}).map(t=>c(m(j(e,t.replicaId).name),r.clocks.get(t.replicaId)??new Map,O(t)))}
      </tbody>
    </table>`}var z={column:2,place:1,title:`Copies`,note:()=>`as each said last`,draw:R,styles:v`
  .gloss {
    margin: 6px 0 8px;
    color: var(--ink-3);
  }
  .clocks .past {
    font-family: var(--mono);
    font-weight: 400;
  }
  .less {
    color: var(--waiting);
    font-weight: 700;
  }
  .greater {
    color: var(--thread);
    font-weight: 700;
  }
  .copy {
    width: 99%;
    padding: 0 0 0 4px;
    color: var(--ink-3);
  }
`},B={column:2,place:2,title:`Lecture`,note:()=>``,draw:()=>t`<p>
      Put the room on the wall. With everybody’s consent, part it by rows: both sides write and book, and then
      it heals.
      <button
        type="button"
        class="lecture"
        @click=${e=>o(e.currentTarget,`lecture-asked`)}
      >
        Hold a lecture here
      </button>
    </p>`,styles:v`
    .lecture {
      display: block;
      padding: 4px 0;
      color: var(--thread);
      text-decoration: underline;
      text-decoration-thickness: 1px;
      text-underline-offset: 3px;
    }
    @media (pointer: coarse), (max-width: 899px) {
      .lecture {
        min-height: 44px;
      }
    }
  `},V=v` :host { display: block; height: 30px; } svg { width: 100%; height: 100%; } path, line { vector-effect: non-scaling-stroke; } .under { fill: var(--c); fill-opacity: 0.16; } .line { fill: none; stroke: var(--c); stroke-width: 1.6; stroke-linejoin: round; } .threshold { stroke: var(--broken); stroke-width: 1; stroke-dasharray: 3 4; } `,H=119,U=30,W=class extends d{constructor(...e){super(...e),this.phi=[],this.threshold=8,this.colour=1}static{this.styles=[s,c,V]}#e(e){let t=Math.log1p(e)/Math.log1p(3*this.threshold);return 29-Math.min(1,t)*28}render(){let e=H-(this.phi.length-1),n=this.phi.map((t,n)=>`${n===0?`M`:`L`}${String(e+n)} ${this.#e(t).toFixed(1)}`).join(``),r=this.#e(this.threshold);return t`<svg viewBox="0 0 ${H} ${U}" preserveAspectRatio="none" aria-hidden="true">
      <g class=${i(this.colour)}>
        ${this.phi.length<2?``:b`<path class="under" d="${n}L${H} ${U}L${e} ${U}Z"/><path class="line" d=${n}/>`}
        <line class="threshold" x1="0" x2=${H} y1=${r} y2=${r} />
      </g>
    </svg>`}};p([_({attribute:!1})],W.prototype,`phi`,void 0),p([_({type:Number})],W.prototype,`threshold`,void 0),p([_({type:Number})],W.prototype,`colour`,void 0),W=p([a(`ws-phi`)],W);var fe=[0,50,200,1e3,3e3];function pe(e,t){if(e===void 0)return[`–`,``];let n=`phi ${e>=99.5?`above 99`:e.toFixed(1)}, of ${String(t)}`;return[e<1?`steady`:e<t?`quiet`:`gone`,n]}function me(e){return e<1e3?`${String(e)} ms`:`${String(e/1e3)} s`}function he(e,{session:n,view:r,sample:i,read:a}){let{replicaId:s}=e,{name:c,colour:l}=j(r,s),u=e.sameDevice?`${m(c)}, other tab`:m(c),d=i.status.peers.find(e=>e.replicaId===s)??e,f=i.reading.links.get(s),{tone:p,words:h}=D(e,r.status.online,f?.relayed),[g,_]=pe(d.phi,i.status.phiThreshold);return t`<tr>
    <th scope="row">
      <ws-avatar
        name=${c}
        colour=${l}
        ?away=${e.state===`gone`}
        ?doubted=${e.state===`silent`}
      ></ws-avatar>
      <span class="who"><span class="name">${u}</span> <span class="words ${p}">${h}</span></span>
    </th>
    <td class="strip">
      <ws-phi
        .phi=${i.histories.get(s)?.phi??[]}
        threshold=${i.status.phiThreshold}
        colour=${l}
      ></ws-phi>
    </td>
    <td class="figure">${d.roundTripMs===void 0?`–`:N(d.roundTripMs)}</td>
    <td class="phi" title=${_}>${g}</td>
    <td class="figure passed">
      <span
        >${k(f?.inBytes??0)}<span aria-hidden="true"> ↓</span
        ><span class="sr-only"> in, </span></span
      >
      <span
        >${k(f?.outBytes??0)}<span aria-hidden="true"> ↑</span
        ><span class="sr-only"> out</span></span
      >
    </td>
    <td class="delay">
      <select
        aria-label="Delay to and from ${u}"
        .value=${w(String(f?.delayMs??0))}
        @change=${e=>{n.network.setDelay(s,Number(e.currentTarget.value)),a()}}
      >
        ${fe.map(e=>t`<option value=${e}>${e===0?`none`:me(e)}</option>`)}
      </select>
    </td>
    <td class="switch">
      <ws-switch label="Link to ${u}" .checked=${w(e.linkOn)} @change=${e=>{let t=e.currentTarget;o(t,`link-switched`,{replicaId:s,on:t.checked}),a()}}></ws-switch>
    </td>
  </tr>`}function ge(e){let n=M(e.view);return n.length===0?t`<p class="empty">
      Nobody else has been here yet. Share the link, or open this space in a second tab.
    </p>`:t`<table class="links">
    <caption class="sr-only">
      Links of this tab
    </caption>
    <thead>
      <tr>
        <th scope="col">Device</th>
        <td class="strip">Silence, last minute</td>
        <th scope="col" class="figure">Round trip</th>
        <th scope="col" class="phi">Signal</th>
        <th scope="col" class="figure">Data</th>
        <th scope="col">Delay</th>
        <th scope="col" class="switch">Link</th>
      </tr>
    </thead>
    <tbody>
      ${re(n,e=>e.replicaId,t=>he(t,e))}
    </tbody>
  </table>`}var _e={column:1,place:1,title:`Links`,note:()=>`above the dashed line: probably gone`,draw:ge,styles:v`
  .links tbody th {
    width: 36%;
    max-width: 0;
    white-space: nowrap;
  }
  th ws-avatar {
    --avatar: 26px;
    vertical-align: middle;
  }
  .who {
    display: inline-block;
    width: calc(100% - 34px);
    margin-left: 6px;
    vertical-align: middle;
  }
  .name,
  .words {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .name {
    font-weight: 600;
  }
  .safe {
    color: var(--safe);
  }
  .waiting {
    color: var(--waiting);
  }
  .broken {
    color: var(--broken);
  }
  .calm {
    color: var(--ink-3);
  }
  .strip {
    width: 30%;
  }
  .passed span {
    display: block;
  }
  .passed .sr-only,
  .passed [aria-hidden] {
    display: inline;
  }
  .passed .sr-only {
    position: absolute;
  }
  .delay {
    width: 1px;
  }
  select {
    height: 28px;
    padding: 0 4px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    color: var(--ink);
    font: inherit;
  }
  .switch {
    width: 1px;
    padding-right: 0;
  }
  @media (pointer: coarse), (max-width: 899px) {
    select {
      height: 44px;
    }
  }
  @container (max-width: 559px) {
    .strip,
    .phi,
    h2.links em {
      display: none;
    }
    .links tbody th {
      width: 99%;
    }
  }
`},ve={column:1,place:2,title:`Loom`,note:()=>`the last minute, as this tab knows it`,draw:({session:e})=>(customElements.get(`ws-loom`)===void 0&&ee(`loom`),t`<ws-loom .session=${e}></ws-loom>`),styles:v``},ye={width:320,height:220,radius:17,lettersMax:14,margin:{x:46,top:26,bottom:54},isRing:!1},be={width:400,height:220,radius:13,lettersMax:11,margin:{x:90,top:32,bottom:32},isRing:!0},xe=6,G=e=>e>xe?be:ye;function Se(e){let{width:t,height:n,radius:r,margin:i,isRing:a}=G(e),o={x:t/2,y:(i.top+n-i.bottom)/2},s={x:0,y:r+18,anchor:`middle`};if(e===1)return[{...o,name:s}];let c=t/2-i.x,l=(n-i.top-i.bottom)/2;return Array.from({length:e},(t,n)=>{let i=Math.PI+n*2*Math.PI/e,[u,d]=[q(Math.cos(i)),q(Math.sin(i))];return{x:q(o.x+c*Math.cos(i)),y:q(o.y+l*Math.sin(i)),name:a?Ce(r,u,d):s}})}function Ce(e,t,n){let r=Math.sign(t),i=r===0?`middle`:r<0?`end`:`start`;return Math.abs(t)>=.4?{x:r*(e+8),y:4,anchor:i}:{x:r*-4,y:n<0?-e-6:e+14,anchor:i}}function K(e,t,n){return{x:q(e.x+(t.x-e.x)*n),y:q(e.y+(t.y-e.y)*n)}}function we(e){return q(Math.min(6,1.5+Math.max(0,Math.log(Math.max(1,e)/100)/Math.log(4))))}function q(e){return Math.round(e*10)/10}var Te=v` :host { display: block; min-height: 0; } svg { width: 100%; height: 100%; } line { stroke-linecap: round; } .other { stroke: var(--line); stroke-width: 1; } .connected line { stroke: var(--safe); } .silent line { stroke: var(--waiting); stroke-dasharray: 3 6; } .gone line { stroke: var(--broken); stroke-dasharray: 0.1 7; } .cut line, .off line { stroke: var(--ink-3); stroke-dasharray: 7 5; } text { font: 500 11px var(--ui); text-anchor: middle; fill: var(--ink-2); font-variant-numeric: tabular-nums; } .link text, .name { paint-order: stroke; stroke: var(--shade); stroke-width: 4px; stroke-linejoin: round; } .name.start { text-anchor: start; } .name.end { text-anchor: end; } .ringed .link text, .many .name { display: none; } .many .node:hover .name { display: block; } .disc { fill: var(--c); } .ring { fill: var(--shade); stroke: var(--thread); stroke-width: 2; } .initials { font-size: 12px; font-weight: 600; fill: var(--on-peer); } .away .disc { fill: var(--shade); stroke: var(--c); stroke-width: 1.5; } .away .initials { fill: var(--c); } .run { fill: var(--c); stroke: var(--shade); stroke-width: 1; } `,Ee=14,J=.44,De=.56,Oe=360,ke=24,Ae=3e3,Y=class extends d{constructor(...e){super(...e),this.nodes=[],this.sentence=``,this.colourOf=()=>1,this.#e=new Map,this.#t=new l(this,e=>e.subscribeBatches(({type:e,peer:t,author:n})=>this.#n(t,e,this.colourOf(n))))}static{this.styles=[s,c,Te]}#e;#t;willUpdate(e){if(this.network!==void 0&&this.#t.follow(this.network),!e.has(`nodes`))return;let t=Se(this.nodes.length);this.#e=new Map(this.nodes.flatMap(({id:e},n)=>t.slice(n,n+1).map(t=>[e,t])))}#n(e,t,n){let r=this.nodes[0],a=this.nodes.find(({id:t})=>t===e),o=r&&this.#e.get(r.id),s=this.#e.get(e);if(a?.link===void 0||o===void 0||s===void 0||this.runs.childElementCount>=ke||matchMedia(`(prefers-reduced-motion: reduce)`).matches)return;let c=a.link.state===`cut`||a.link.state===`off`,[l,u]=t===`out`?[o,c?K(o,s,J):s]:[s,o],d=document.createElementNS(`http://www.w3.org/2000/svg`,`circle`);d.setAttribute(`r`,`3.5`),d.setAttribute(`class`,`run ${i(n)}`),this.runs.append(d);let f=Math.min(Ae,Oe+(t===`out`&&!c?a.link.delayMs:0)),p=({x:e,y:t})=>`translate(${String(e)}px, ${String(t)}px)`,m=d.animate([{transform:p(l)},{transform:p(u)}],{duration:f}),h=()=>{d.remove()};m.finished.then(h,h)}#r(){let e=new Map;for(let{id:t,link:n}of this.nodes)if(n?.state===`connected`)for(let r of n.linkedWith){let[n,i]=[this.#e.get(t),this.#e.get(r)];n!==void 0&&i!==void 0&&e.set([t,r].sort().join(),b`<line class="other" x1=${n.x} y1=${n.y} x2=${i.x} y2=${i.y}/>`)}return[...e.values()]}#i({id:e,link:t}){let n=this.nodes[0],r=n&&this.#e.get(n.id),i=this.#e.get(e);if(t===void 0||r===void 0||i===void 0)return u;let{state:a,label:o,bytesPerS:s}=t,c=K(r,i,.5),l=a===`cut`||a===`off`?[[r,K(r,i,J)],[K(r,i,De),i]]:[[r,i]];return b`<g class="link ${a}">
      ${l.map(([e,t])=>b`<line x1=${e.x} y1=${e.y} x2=${t.x} y2=${t.y} stroke-width=${a===`connected`?we(s):2}/>`)}
      <text x=${c.x} y=${c.y-6}>${o}</text>
    </g>`}#a({id:e,name:t,colour:n,leads:r,link:a},o){let s=this.#e.get(e);if(s===void 0)return u;let{radius:c,lettersMax:l,isRing:d}=G(this.nodes.length),f=a===void 0||a.state===`connected`||a.state===`silent`;return b`<g class="node ${i(n)} ${f?``:`away`}" transform="translate(${s.x} ${s.y})">
      <title>${t}</title>
      ${a===void 0?b`<circle class="ring" r=${c+4}/>`:u}
      <circle class="disc" r=${c}/>
      <text class="initials" y="4.5">${o}</text>
      <text class="name ${s.name.anchor}" x=${s.name.x} y=${s.name.y}>${a===void 0?`You`:X(t,l)}</text>
      ${r===void 0||d?u:b`<text class="name" y=${s.name.y+13}>${a===void 0?`lead`:`leads`}, term ${r}</text>`}
    </g>`}render(){let e=h(this.nodes.map(({name:e})=>e)),n=this.nodes.length,{width:r,height:i,isRing:a}=G(n);return t`<svg
      class="${a?`ringed`:``} ${n>Ee?`many`:``}"
      viewBox="0 0 ${r} ${i}"
      role="img"
      aria-label=${this.sentence}
    >
      <g>${this.#r()}</g>
      <g>${this.nodes.map(e=>this.#i(e))}</g>
      <g class="runs"></g>
      <g>${this.nodes.map(t=>this.#a(t,e(t.name)))}</g>
    </svg>`}};p([_({attribute:!1})],Y.prototype,`nodes`,void 0),p([_()],Y.prototype,`sentence`,void 0),p([_({attribute:!1})],Y.prototype,`network`,void 0),p([_({attribute:!1})],Y.prototype,`colourOf`,void 0),p([r(`.runs`)],Y.prototype,`runs`,void 0),Y=p([a(`ws-mesh`)],Y);function X(e,t){let n=Array.from(e);return n.length<=t?e:`${n.slice(0,t-1).join(``).trimEnd()}…`}var Z=({view:{status:e},sample:t})=>ae(e.peers,e.online,e=>t.reading.links.get(e.replicaId)?.relayed!==void 0);function je({session:e,view:t,sample:n}){let r=t.people.find(e=>e.self),i=e.group.view()?.standings,a=C(i,t.status.peers),o=e=>e!==void 0&&e===a?i?.get(e)?.term:void 0,s=t.status.peers.map(e=>{let{state:r,words:i}=D(e,t.status.online),a=n.reading.links.get(e.replicaId),s=j(t,e.replicaId),c=e.roundTripMs===void 0?``:N(e.roundTripMs),l=a?.relayed===void 0?c:`relayed`;return{id:e.replicaId,name:m(s.name),colour:s.colour,leads:o(e.replicaId),link:{state:r,label:r===`connected`?l:r===`off`?``:i.toLocaleLowerCase(),bytesPerS:n.histories.get(e.replicaId)?.bytesPerS??0,delayMs:a?.delayMs??0,linkedWith:a?.linkedWith??[]}}});return[{id:r?.replicaId??`self`,...t.profile,leads:o(r?.replicaId)},...s]}var Me={column:0,place:1,title:`Mesh`,note:Z,draw:e=>t`<ws-switch
        class="tab"
        label="Network of this tab"
        labelled
        .checked=${w(e.view.networkSwitch)}
        @change=${e=>{let t=e.currentTarget;o(t,`network-switched`,t.checked)}}
      ></ws-switch>
      <ws-mesh
        .nodes=${je(e)}
        .network=${e.session.network}
        .colourOf=${t=>j(e.view,t).colour}
        sentence=${Z(e)}
      ></ws-mesh>
      <a class="lab" href="lab.html" target="_blank">Break a whole cluster, in the Lab</a>`,styles:v`
  ws-mesh {
    flex: 1;
  }
  .tab {
    align-self: start;
    margin: -6px 0;
  }
  .lab {
    color: var(--thread);
    text-decoration-thickness: 1px;
    text-underline-offset: 3px;
  }
  @container (max-width: 879px) {
    ws-mesh {
      height: 240px;
    }
  }
`},Ne=e({agreement:()=>ue,copies:()=>z,lecture:()=>B,links:()=>_e,loom:()=>ve,mesh:()=>Me}),Pe=v` :host { contain: layout style paint; display: block; min-height: 0; container-type: inline-size; } section { position: relative; display: grid; grid-template-columns: minmax(220px, 0.8fr) minmax(430px, 1.45fr) minmax(230px, 0.9fr); height: 100%; background: var(--shade); font-size: 13px; line-height: 18px; } .column { display: flex; flex-direction: column; min-width: 0; min-height: 0; padding: 10px 14px; overflow: auto; scrollbar-color: var(--line) transparent; } .column + .column { border-left: 1px solid var(--line); } .column:focus-visible { outline-offset: -2px; } h2 { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 8px; margin-bottom: 8px; font-size: 13px; line-height: 18px; font-weight: 600; } .column:last-child h2 { padding-right: 32px; } em { margin-left: auto; font-style: normal; font-weight: 400; color: var(--ink-3); } .close { position: absolute; z-index: 1; top: 4px; right: 6px; display: grid; place-items: center; width: 28px; height: 28px; border-radius: var(--radius); color: var(--ink-3); } .close:hover { color: var(--ink); background: var(--line-soft); } table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums; } th, td { padding: 0 8px 0 0; text-align: left; font-weight: 400; } thead { color: var(--ink-3); } thead th, thead td { padding-bottom: 2px; font-size: 12px; white-space: nowrap; } tbody tr { height: 44px; border-top: 1px solid var(--line-soft); } .figure { font-family: var(--mono); font-size: 12px; text-align: right; white-space: nowrap; } thead .figure { font-family: var(--ui); } .clocks tbody tr { height: 24px; } .clocks th { max-width: 9ch; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; } .clocks thead th { font-weight: 600; color: var(--ink-2); border-bottom: 2px solid var(--c, transparent); } h2:not(:first-child) { margin-top: 18px; } .clocks td.figure { border-radius: 3px; } .empty { max-width: 40ch; margin: auto; color: var(--ink-2); text-align: center; text-wrap: balance; } @media (pointer: coarse), (max-width: 899px) { .close { width: 44px; height: 44px; top: 0; right: 0; } tbody tr { height: 56px; } } @container (max-width: 879px) { section { display: block; height: 100%; overflow-y: auto; overscroll-behavior: contain; } .column { overflow: visible; padding: 14px 16px; } .column + .column { border-left: 0; border-top: 1px solid var(--line); } .column:nth-child(2) h2 { padding-right: 36px; } .close { position: sticky; z-index: 1; float: right; margin: 0 0 -44px; } .column:last-child h2 { padding: 0; } } `,Q=Object.entries(Ne).sort(([,e],[,t])=>e.place-t.place),$=class extends d{static{this.styles=[s,c,Pe,...Q.map(([,e])=>e.styles)]}#e=new ie(this);focusFirst(){this.closeButton?.focus()}willUpdate(e){e.has(`session`)&&this.session!==void 0&&this.#e.follow(this.session)}#t(e,n){let r=Q.filter(([,t])=>t.column===e),i=r.map(([e,{title:r,note:i,draw:a}])=>t`<h2 class=${e}>${r} <em>${i(n)}</em></h2>
          ${a(n)}`);return e>0?t`<div
          class="column"
          tabindex="0"
          role="group"
          aria-label=${r.map(([,{title:e}])=>e).join(` and `)}
        >
          ${i}
        </div>`:t`<div class="column">${i}</div>`}render(){let{view:e,session:n}=this,{sample:r}=this.#e;if(e===void 0||n===void 0||r===void 0)return u;let i={view:e,session:n,sample:r,read:()=>this.#e.read()};return t`<section aria-label="Network view">
      <button type="button" class="close" @click=${()=>o(this,`network-view-closed`)}>
        ${x.close}<span class="sr-only">Close the network view</span>
      </button>
      ${this.#t(0,i)} ${this.#t(1,i)} ${this.#t(2,i)}
    </section>`}};p([_({attribute:!1})],$.prototype,`view`,void 0),p([_({attribute:!1})],$.prototype,`session`,void 0),p([r(`.close`)],$.prototype,`closeButton`,void 0),$=p([a(`ws-network`)],$);export{$ as WsNetwork};