import{$n as e,En as t,Gn as n,Jn as r,Kn as i,Mn as a,Nn as o,On as s,Pn as c,Wn as l,Xn as u,Yn as d,bn as f,jn as p,or as m,qn as h,rr as g,yn as _}from"./shell-B5sT4Oke.js";import{t as ee}from"./ws-menu-BLWgJgkp.js";import{i as v,n as y,r as b,t as x}from"./document.styles-DcefYaHh.js";import{i as S,n as te,t as ne}from"./requests-CdbQCN_5.js";import{_ as C,a as re,c as ie,d as ae,f as oe,g as se,h as ce,i as le,l as w,m as T,o as E,p as D,s as O,u as k}from"./agreement-B_i_FYhB.js";import{Ct as A,_ as j}from"./first-CD2BkaTb.js";import{n as M,t as N}from"./values-controller-DoxIqX64.js";import{t as P}from"./name-field-DY7AXmYx.js";import{t as F}from"./all-icons-B32MtRhL.js";import{t as I}from"./dialog.styles-0QZ2afZc.js";var L=12;function R(t,n,r){let i=b((e,{lineOf:n})=>{for(let i of e){let e=i.places??(t===`slot`?1:L);r({title:n(i),kind:t===`slot`&&e>1?`tickets`:t,places:e})}});return e`<form
    class="new"
    @submit=${e=>{e.preventDefault();let n=e.currentTarget,i=new FormData(n),a=i.get(`title`);typeof a==`string`&&a.trim()!==``&&(r({title:a,kind:t,places:t===`slot`?1:Number(i.get(`places`)??1)}),n.elements.namedItem(`title`).value=``)}}
  >
    <input
      class="add"
      name="title"
      aria-label=${S.add.title}
      placeholder=${S.add.placeholder}
      maxlength=${200}
      @paste=${i}
      @drop=${i}
    />
    <select
      aria-label=${S.add.kind}
      @change=${e=>n(e.currentTarget.value)}
    >
      ${O.map(t=>e`<option value=${t}>${S.add.kinds[t]}</option>`)}
    </select>
    ${t===`slot`?u:e`<input
            class="places"
            name="places"
            type="number"
            aria-label=${S.add.howMany}
            min="1"
            max=${400}
            value=${L}
          />`}
    <button type="submit" class="button">${S.add.add}</button>
  </form>`}var z=e=>e.type===`confirmed`;function B({isWithdrawn:e,isHeld:t,isWanted:n,place:r},i,a,{agreed:o,owner:s,heldUntil:c=``,hasRoom:l=!0,next:u=U(a,()=>void 0)}){if(i!==void 0&&z(i)&&!e&&`place`in i)return{tone:`safe`,words:`${r===0?`No. ${String(i.place)}. `:``}Confirmed`,more:`${String(o)} of ${m(a?.voters.length??o,`device`)} agreed`,actions:[`cancel`]};if(i?.type===`taken`)return{tone:`broken`,words:s===void 0?`Taken`:`Taken by ${s}`,actions:[`put-away`]};if(i?.type===`expired`)return{tone:`broken`,words:`No longer held: the time ran out`,actions:[`put-away`]};if(i?.type===`reserved`&&t&&!n&&!e)return{tone:`waiting`,words:`${r===0?`No. ${String(i.place)}. `:``}Held until ${c}${a?.decides===!0?``:`. You can confirm it when ${u} is online`}`,actions:[`confirm`,`let-go`]};let d=H(a);return e?{tone:`calm`,words:i===void 0?`Cancelled`:d?`Cancelling…`:`Cancelling. Waiting for ${u}`,actions:[]}:i===void 0&&!l?{tone:`broken`,words:`This space can’t take more bookings`,actions:[`withdraw`]}:{tone:`waiting`,words:d?`Requesting…`:`Requested. Waiting for ${u}`,actions:[`withdraw`]}}var V=`This space has reached its limit of ${A.toLocaleString(`en`)} different things to book. You can still book what has been booked before. For anything new, start another space.`,H=e=>e?.decides===!0||e?.state===`member`&&e.voters.length>0&&e.reachable>=e.majority;function U(e,t){if(e===void 0||e.state===`none`)return`the device that started this space`;let n=e.voters.filter(({isReachable:e})=>!e),r=e.majority-e.reachable;if(n.length===0||r<=0)return`the device that confirms bookings`;let i=[...new Set(n.map(({deviceId:e})=>`${p((e&&t(e))??``)}’s`))];return n.length===1?`${G(i)} device`:r===n.length?`${G(i)} devices`:r>1?`${String(r)} of ${G(i)} devices`:i.length===1?`one of ${G(i)} devices`:`${G(i,`or`)} device`}var W=e=>e!==void 0&&e.voters.length>0&&!e.voters.some(({isAlwaysOn:e})=>e);function ue(e,t){let n=e=>p((e&&t(e))??``);if(e===void 0)return{tone:`calm`,sentence:`Connecting…`,detail:``};let{state:r,voters:i,reachable:a,majority:o,protection:s}=e;if(r===`none`||r===`waiting`||i.length===0||s===void 0)return{tone:`waiting`,sentence:`New bookings wait for ${r===`none`?U(e,t):`the devices that confirm them`}.`,detail:`They’re confirmed as soon as it’s online.`};let c=i.filter(({isReachable:e})=>!e).map(({deviceId:e})=>n(e));if(a<o)return de(c,o-a);let l=c.length===0?``:` ${G(c)} ${c.length===1?`is`:`are`} offline now.`,u=`${m(i.length,`device`)} confirm bookings together.`;switch(s.type){case`alone`:{let[e]=i;return e?.isSelf===!0?{tone:`calm`,sentence:`This device confirms bookings.`,detail:`While it’s offline, other people’s bookings wait.`}:{tone:`calm`,sentence:`${n(e?.deviceId)}’s device confirms bookings.`,detail:`While it’s offline, new bookings wait.`}}case`unprotected`:return{tone:`calm`,sentence:u,detail:`All of them have to be online.${l}`};case`protected`:return{tone:`safe`,sentence:u,detail:`${s.spare===1?`Any one`:`Any ${String(s.spare)}`} of them can be offline.${l}`}}}function de(e,t){let[n]=e,r=e.length===1,i=G([...new Set(e)].map(e=>`${e}’s`)),a=r?`it’s back`:t===e.length?`they’re back`:t===1?`one of them is back`:`${String(t)} of them are back`;return{tone:`waiting`,sentence:n===void 0?`New bookings wait.`:`${i} ${r?`device is`:`devices are`} offline, so new bookings wait.`,detail:`They’re confirmed when ${a}.`}}var G=(e,t=`and`)=>e.length<2?e[0]??``:`${e.slice(0,-1).join(`, `)} ${t} ${e.at(-1)??``}`;function fe(e,t){switch(e.reason){case`not-needed`:return`Enough of them are online. Nothing is lost.`;case`behind`:return`${p(t??``)}’s device knows about later bookings. Do this on that device.`;case`knows-nothing`:return`This device doesn’t know about earlier bookings. Do this on a device that does.`;case`under-way`:return`This device is taking over…`}}var K=864e5,pe=21*K;function me({voters:e,reachable:t,majority:n},r){return e.filter(({isReachable:e})=>!e).map(({deviceId:e})=>e&&r(e)).sort((e=0,t=0)=>t-e)[n-t-1]}function he(e,t){let n=t===void 0?void 0:Date.now()-t*K;return e===void 0||n===void 0?e??n:Math.max(e,n)}function ge(n,r,i,a){if(n===void 0||r===void 0)return u;let o=n.recoverable();if(o?.reason===`not-needed`||o?.reason===`under-way`||i===void 0)return u;let s=Date.now();if(s<i+18144e5)return e`<p class="take-over">${S.takeOver.soon(t(i+pe,s))}</p>`;let c=r.state===`none`,l=async e=>{let t=e.currentTarget.parentElement?.querySelector(`dialog`);t&&(t.returnValue=`no`,t.showModal(),await new Promise(e=>t.addEventListener(`close`,e,{once:!0})),t.returnValue===`yes`&&n.recover(),a())},{takeOver:d}=S;return e`<div class="take-over">
    <p>${c?d.first:d.later} ${d.cost}</p>
    ${o===void 0?e`<button type="button" class="button" @click=${e=>void l(e)}>
            ${d.ask}
          </button>`:e`<p class="refused">${fe(o,void 0)}</p>`}
    <dialog aria-label=${d.title}>
      <h2>${d.title}</h2>
      <p>${c?d.sure:d.unseen(t(i,s))}</p>
      <p>${d.risk}</p>
      <form method="dialog" class="choices">
        <button class="button" value="no">${d.wait}</button>
        <button class="button primary" value="yes">${d.do}</button>
      </form>
    </dialog>
  </div>`}function _e(t,n,r){if(t.length===0)return u;let i=e=>r(e)??S.someone,a=new Map(n.map(e=>[e.resource,e])),o=t.filter(({resource:e})=>a.has(e));return o.length===0?u:e`<section class="conflicts" aria-label=${S.conflicts.title}>
    <h2>${S.conflicts.title}</h2>
    <p>${S.conflicts.about}</p>
    <ul>
      ${o.map(({wish:t,resource:n,place:r,owner:o})=>{let s=a.get(n),c=s?.kind===`slot`?``:S.conflicts.place(r);return e`<li>
          ${s?.title??``}${c}:
          ${S.conflicts.had(i(t),o===void 0?void 0:i(o))}
        </li>`})}
    </ul>
  </section>`}var ve=1e3,ye=class{#e;constructor(e){this.#e=new l(e,t=>{let n=t.subscribe(()=>e.requestUpdate()),r=window.setInterval(()=>{document.hidden||e.requestUpdate()},ve);return()=>{n(),window.clearInterval(r)}})}get view(){return this.#e.target?.view()}follow(e){this.#e.follow(e)}};function be(t,n){let[r,i]=S.reader.about,a=te(n).map(e=>({...e.bookable,...e}));return e`<div class="sheet">
    ${t}
    <p class="promise deciding"><strong>${r}</strong> ${i}</p>
    <div class="bookables">${v(a,58,xe)}</div>
  </div>`}function xe(t){let{title:n,kind:r,places:i}=t.bookable;return e`<li class="bookable">
    <div class="line">
      <span class="title">${n||S.untitled}</span>
      ${r===`slot`?u:e`<span class="left">${S.reader.places(i)}</span>`}
    </div>
    <p class="others">${ne(t)}</p>
  </li>`}var Se=5;function q(e,t,n){let r=[...t.confirmedOf(e,n).values()].map(e=>t.isMine(e)?S.deleting.you:t.whoOf(e)??S.someone),i=[...new Set(r)].sort((e,t)=>Number(t===S.deleting.you)-Number(e===S.deleting.you));return i.length>4?[...i.slice(0,3),S.deleting.more(i.length-3)]:i}var J=e=>`${G(e)} ${e.length>1||e[0]===S.deleting.you?`have`:`has`}`;function Ce(e,t,n){let r=q(e,t,n);return r.length===0?void 0:`${J(r)} booked it.`}function we(t,n,r){return e`<dialog
    class="deleting"
    aria-label=${S.deleting.title(t)}
    @close=${e=>r(e.currentTarget.returnValue===`yes`)}
  >
    <h2>${S.deleting.title(t)}</h2>
    <p>${n} ${S.deleting.about}</p>
    <form method="dialog" class="choices">
      <button class="button" value="no">${S.deleting.keep}</button>
      <button class="button primary" value="yes">${S.deleting.delete}</button>
    </form>
  </dialog>`}function Te({deleted:t},n,r,i){let a=[];for(let o of t){let t=[...n.confirmedOf(o,r).values()];if(t.every(e=>n.isPutAway(e)))continue;let s=t.filter(e=>n.isMine(e)),c=o.title||S.untitled;if(a.push(e`<li>
        <span
          >${S.deleting.who(o.by)} <strong>${c}</strong>.
          ${J(q(o,n,r))} booked it.</span
        >
        <button
          type="button"
          class="button"
          aria-label=${S.deleting.restoreOne(c)}
          @click=${()=>i(e=>se(e,o.id))}
        >
          ${S.deleting.restore}
        </button>
        ${s.length===0?u:e`<button
                type="button"
                class="button quiet"
                aria-label=${S.deleting.dismissOne(c)}
                @click=${()=>i(e=>s.forEach(t=>D(e,t)))}
              >
                ${S.deleting.dismiss}
              </button>`}
      </li>`),a.length===Se)break}return a.length===0?u:e`<section class="deleted" aria-label=${S.deleting.section}>
    <ul>
      ${a}
    </ul>
  </section>`}var Ee=3e3,Y=4,X=e=>new Date(e).toLocaleTimeString(`en-GB`),Z=class{#e;#t=new Map;#n=new Map;constructor({wishes:e},t=[]){this.#e=t;for(let t of e.toSorted(oe)){this.#t.set(t.name,t);let e=this.#n.get(t.resource);e===void 0?this.#n.set(t.resource,[t]):e.push(t)}}isMine(e){return this.#r(this.#t.get(e)?.deviceId)}#r(e){return e!==void 0&&this.#e.includes(e)}isPutAway(e){return this.#t.get(e)?.isPutAway===!0}whoOf(e){return this.#t.get(e)?.who}confirmedOf(e,t){return w(t,e,e=>this.#t.has(e))}waitingSinceMs(e){for(let t of this.#t.values())if(t.wallMs!==void 0&&!t.isWithdrawn&&e?.wish(t.name)===void 0)return t.wallMs}lineOf(e,t,n,r){let i=0,a=[...t?.owners(e.resource)??[]].flatMap(([r,a])=>{let o=this.#t.get(a);if(o===void 0&&e.kind===`tickets`)return ae(a)!==this.#e[0]&&i++,[];let s=t?.wish(a),c=this.#r(o?.deviceId);if(c&&(s===void 0||Q(a,t,n)))return[];let l=s?.type===`reserved`,u=t?.canRelease(o?.deviceId)===!0;return[{name:a,place:r,who:o?.who,colour:o?.colour??1,isMine:c,isHeld:l,isReleasable:u}]}),o=this.#n.get(e.resource)??[],s=o.filter(({deviceId:e})=>this.#r(e));return{bookable:e,hasRoom:t?.hasRoom(e.resource)??!0,owners:a,kept:i,asked:s.filter(e=>De(e,t)&&!Q(e.name,t,n)).map(({place:e})=>e),wishes:s.flatMap(e=>this.#a(e,t,n,r)),others:[...t?.tracesOf(o)??[],...this.#i(o,e,t,n)]}}#i(e,{kind:t},n,r){let i=Date.now(),a=new Map,o=[];for(let c of e){let{name:e,place:l,who:u,wallMs:d,deviceId:f}=c;if(c.isHeld&&!c.isWanted||c.isWithdrawn||c.isPutAway||n?.wish(e)!==void 0)continue;a.has(l)||a.set(l,c);let p=r?.decides===!0&&Math.abs(i-(d??0))<Ee;if(this.#r(f)||p)continue;let m=t===`seats`&&l>0?`Seat ${String(l)}: `:``,h=a.get(l)===c?` first`:``,g=d===void 0?``:`, ${s(d,i)}`;o.push(`${m}${u} asked${h}${g}`)}let c=o.length-Y;return c>1?[...o.slice(0,Y),`${String(c)} more asked`]:o}#a(e,t,n,r){let{name:i,place:a,resource:o}=e,s=t?.wish(i),c=s?.type===`confirmed`||s?.type===`reserved`;if((e.isPutAway||e.isWithdrawn)&&!c)return[];let l=this.#t.get(t?.owners(o).get(a)??``),u=t?.heldUntilMs(i);return[{name:i,place:a,...B(e,!e.isWanted&&Q(i,t,n)?{type:`expired`}:s,n,{next:r,agreed:t?.agreed(i)??0,owner:l===void 0||l.name===i?void 0:l.who,hasRoom:t?.hasRoom(o)??!0,heldUntil:u===void 0?``:X(u)})}]}};function Q(e,t,n){return n?.decides!==!0&&t?.wish(e)?.type===`reserved`&&(t.heldUntilMs(e)??1/0)<Date.now()}function De({name:e,isWithdrawn:t,isPutAway:n},r){let i=r?.wish(e)?.type;return!t&&!n&&(i===void 0||i===`reserved`||i===`confirmed`)}var Oe=g` .deciding { margin-top: 8px; padding-left: 12px; border-left: 3px solid var(--line); } .deciding strong { color: var(--ink-2); font-weight: 600; } .deciding.safe { border-color: var(--safe); } .deciding.waiting { border-color: var(--waiting); } .full { margin-top: 16px; padding: 8px 12px; border-left: 3px solid var(--waiting); font-size: 14px; line-height: 20px; } .bookables { margin: 20px 0 4px; } .bookables ul { display: flex; flex-direction: column; gap: 8px; padding: 4px 0; } .bookable { padding: 6px 14px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--sheet); } .line { display: flex; align-items: center; gap: 8px; min-height: 36px; } .line ws-menu { margin-right: -8px; color: var(--ink-3); } .title { flex: 1; min-width: 0; overflow-wrap: anywhere; font-size: 15px; line-height: 20px; } .owner { display: flex; align-items: center; gap: 7px; color: var(--ink-2); font-size: 14px; } .owner ws-avatar { --avatar: 22px; } .left { color: var(--ink-3); font-size: 13px; font-variant-numeric: tabular-nums; white-space: nowrap; } .seats { display: flex; flex-wrap: wrap; gap: 4px; margin: 4px 8px 8px 0; } .seat { display: grid; place-items: center; min-width: 36px; height: 32px; padding: 0 6px; border: 1px solid var(--line-control); border-radius: var(--radius); font: 500 13px/1 var(--mono); font-variant-numeric: tabular-nums; } .seat.free:hover { border-color: var(--thread); background: var(--thread-soft); } .seat.asked { border-style: dashed; border-color: var(--waiting); color: var(--waiting); } .seat.mine { border-color: var(--thread); background: var(--thread); color: var(--on-thread); } .seat.gone { border-color: var(--line); background: var(--shade); color: var(--ink-3); text-decoration: line-through; } .seat:not(.free) { cursor: default; } .wish { display: flex; align-items: center; gap: 8px; min-height: 32px; padding: 2px 0; border-top: 1px solid var(--line-soft); color: var(--ink-2); font-size: 14px; line-height: 20px; } .others { padding: 2px 0 6px; color: var(--ink-2); font-size: 14px; line-height: 20px; } .wish .words { flex: 1; min-width: 0; } .wish .button { min-height: 28px; padding: 0 10px; } .wish .quiet:last-child { margin-right: -10px; } .dot { flex: none; width: 8px; height: 8px; border-radius: 50%; background: currentColor; } .wish.safe .dot, .wish.safe .words { color: var(--safe); } .wish.waiting .dot, .wish.waiting .words { color: var(--waiting); } .wish.broken .dot, .wish.broken .words { color: var(--broken); } .rename { flex: 1; min-width: 0; height: 36px; padding: 0 10px; border: 1px solid var(--line-control); border-radius: var(--radius); background: var(--sheet); } .new { display: flex; align-items: center; gap: 8px; } .new .add { flex: 1; width: auto; min-width: 0; min-height: 40px; padding: 0 14px; font-size: 15px; } .new select, .new .places { min-height: 32px; padding: 0 8px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--sheet); color: var(--ink-2); font: inherit; font-size: 14px; } .new .places { width: 72px; } .conflicts { margin-top: 24px; padding: 12px 16px; border-left: 3px solid var(--broken); background: var(--broken-soft); font-size: 14px; line-height: 20px; } .conflicts h2 { font-size: 15px; line-height: 20px; } .conflicts ul { margin-top: 6px; padding-left: 16px; list-style: disc; } .deleted { margin-top: 16px; padding-left: 12px; border-left: 3px solid var(--waiting); font-size: 14px; line-height: 20px; } .deleted li { display: flex; flex-wrap: wrap; align-items: center; gap: 8px; padding: 4px 0; } .deleted span { flex: 1 1 200px; overflow-wrap: anywhere; } .own-name { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 12px; margin-top: 16px; color: var(--ink-2); } .own-name input { flex: 1 1 8em; min-width: 0; min-height: 44px; padding: 0 10px; border: 1px solid var(--line-control); border-radius: var(--radius); background: var(--sheet); color: var(--ink); font-size: 16px; } .foot { display: flex; flex-direction: column; gap: 8px; margin-top: 20px; padding-top: 12px; border-top: 1px solid var(--line); color: var(--ink-3); font-size: 14px; line-height: 20px; } code { white-space: nowrap; } summary { width: max-content; min-height: 28px; color: var(--ink-2); cursor: pointer; } .take-over { display: flex; flex-direction: column; align-items: flex-start; gap: 8px; margin-top: 12px; } @media (pointer: coarse), (max-width: 699px) { .seat { min-width: 44px; height: 44px; } .wish .button, .new select, .new .places, summary { min-height: 44px; } summary { line-height: 44px; } } @media (max-width: 699px) { .new { flex-wrap: wrap; } .new .add { flex-basis: 100%; } .new select { flex: 1; } } `,ke={confirm:ie,withdraw:C,"let-go":C,cancel:C,"put-away":D},$=class extends d{static{this.styles=[o,c,x,I,Oe]}#e;#t;#n;#r;#i;#a;#o;constructor(){super(),this.nameOfDevice=()=>void 0,this.metMs=()=>void 0,this.name=``,this.isReader=!1,this.kind=`slot`,this.#e={bookables:[],deleted:[],wishes:[]},this.#t=!0,this.#n=!1,this.#i=new Z(this.#e),this.#a=new N(this,()=>this.#t=!0),this.#o=new ye(this),M(this)}focus(){this.nameInput?.focus()}willUpdate(e){let{values:t,documentId:n,group:r}=this;e.has(`group`)&&r!==void 0&&this.#o.follow(r),e.has(`values`)&&t!==void 0&&this.#a.follow(t),(e.has(`documentId`)||r?.ours!==this.#r)&&(this.#t=!0),this.#t&&t!==void 0&&n!==void 0&&(this.#t=!1,this.#r=r?.ours,this.#e=T(t.document,n),this.#i=new Z(this.#e,this.#r))}#s(e){this.values?.transact(e)}#c(e,t,n=!1,r){let{me:i}=this;if(i===void 0)return;let a=r??crypto.getRandomValues(new Uint8Array(8)),{deviceId:o,name:s,colour:c}=i,l={deviceId:o,who:s,colour:c,bookable:e,place:t,isHeld:n,random:a,wallMs:Date.now()};this.#s(e=>void E(e,l))}#l(e){let{group:t}=this;t===void 0?this.#c(e,0):t.take(e.resource,t=>this.#c(e,0,!1,t))}#u({title:e},t){a(this,`person-asked`,{type:`release`,title:e,bookings:t,withdraw:(e,t)=>this.#s(n=>C(n,e,t))})}async#d(e){let t=Ce(e,this.#i,this.group),n=()=>this.#s(t=>k(t,e.id,this.me?.name??``));if(t===void 0){n();return}let r=e=>{this.deleting=void 0,e&&n()};this.deleting=we(e.title||S.untitled,t,r),await this.updateComplete,this.renderRoot.querySelector(`.deleting`)?.showModal()}async#f(e){this.renaming=e,await this.updateComplete,this.renderRoot.querySelector(`.rename`)?.select()}#p({bookable:t,owners:n,hasRoom:r}){let{kind:i,places:a}=t,o=n.filter(({isReleasable:e})=>e),s=[{label:i===`slot`?S.hold:S.holdOne,disabled:!r||n.length>=a,run:()=>this.#c(t,+(i===`slot`),!0)},{label:S.rename,run:()=>void this.#f(t.key)},...i===`slot`||a>=400?[]:[{label:S.onePlaceMore,run:()=>this.#s(e=>re(e,t,1))}],...o.length===0?[]:[{label:S.release,run:()=>this.#u(t,o)}],{label:S.delete,removes:!0,run:()=>void this.#d(t)}];return e`<ws-menu label=${S.more(t.title)} .items=${s}>${F.more}</ws-menu>`}#m(t){let n=(e,n)=>{if(this.renaming!==t.key)return;this.renaming=void 0;let{value:r}=e.currentTarget;n&&r.trim()!==``&&this.#s(e=>ce(e,t.id,r))};return e`<input
      class="rename"
      aria-label=${S.bookable}
      maxlength=${200}
      .value=${t.title}
      @blur=${e=>n(e,!0)}
      @keydown=${e=>{e.isComposing||e.key!==`Enter`&&e.key!==`Escape`||n(e,e.key===`Enter`)}}
    />`}#h({bookable:t,owners:[n],asked:r,hasRoom:i}){if(n!==void 0){let{who:t=S.someone,colour:r,isMine:i,isHeld:a}=n;return e`<span class="owner"
        ><ws-avatar name=${t} colour=${r}></ws-avatar
        >${i?a?S.heldForYou:S.yours:a?S.holds(t):t}</span
      >`}return r.length>0?u:e`<button
      type="button"
      class="button primary"
      aria-label=${S.bookOne(t.title)}
      ?disabled=${!i}
      @click=${()=>this.#c(t,1)}
    >
      ${S.book}
    </button>`}#g({bookable:t,owners:n,asked:r,hasRoom:i}){let a=new Map(n.map(e=>[e.place,e])),o=new Set(r);return e`<div class="seats" role="group" aria-label=${S.seats(t.title)}>
      ${Array.from({length:t.places},(n,r)=>{let s=r+1,c=a.get(s),l=c===void 0?o.has(s)?`asked`:`free`:c.isMine?`mine`:`gone`,d=l===`gone`?S.seatIs.gone(c?.who??S.someone):S.seatIs[l];return e`<button
          type="button"
          class="seat ${l}"
          aria-label="${S.seat(s)}, ${d}"
          title=${l===`gone`?c?.who??u:u}
          aria-disabled=${l===`free`&&i?`false`:`true`}
          @click=${()=>{l===`free`&&i&&this.#c(t,s)}}
        >
          ${s}
        </button>`})}
    </div>`}#_({bookable:t,owners:n,kept:r,hasRoom:i}){let a=Math.max(0,t.places-n.length-r);return e`<span class="left">${S.left(a,t.places,r)}</span>
      <button
        type="button"
        class="button primary"
        aria-label=${S.takeOne(t.title)}
        ?disabled=${a===0||!i}
        @click=${()=>this.#l(t)}
      >
        ${S.take}
      </button>`}#v(t,{name:n,place:r,tone:i,words:a,more:o,actions:s}){let{title:c,kind:l}=t,d=l===`seats`&&r>0;return e`<p class="wish ${i}">
      <span class="dot" aria-hidden="true"></span
      ><span class="words" title=${o??u}>${d?`${S.seat(r)}: `:``}${a}</span>
      ${s.map(i=>{let[a,o]=[S.acts[i],ke[i]];return e`<button
          type="button"
          class="button ${i===`confirm`?`primary`:`quiet`}"
          aria-label="${a}: ${c}${d?`, ${S.seat(r)}`:``}"
          @click=${()=>{o===C&&!n.startsWith(this.me?.deviceId??``)?this.#u(t,[{name:n}]):this.#s(e=>o(e,n))}}
        >
          ${a}
        </button>`})}
    </p>`}#y(t,n){let{bookable:r,owners:i,wishes:a}=t,{kind:o,title:s,places:c}=r;return e`<li class="bookable">
      <div class="line">
        ${n?this.#m(r):e`<span class="title">${s||S.untitled}</span>`}
        ${t.hasRoom?u:e`<span class="left">${S.full}</span>`}
        ${o===`slot`?this.#h(t):u} ${o===`tickets`?this.#_(t):u}
        ${o===`seats`?e`<span class="left">${S.free(Math.max(0,c-i.length),c)}</span>`:u}
        ${this.#p(t)}
      </div>
      ${o===`seats`?this.#g(t):u}
      ${t.others.map(t=>e`<p class="others">${t}</p>`)}
      <div aria-live="polite">${a.map(e=>this.#v(r,e))}</div>
    </li>`}render(){if(this.values===void 0||this.documentId===void 0)return u;if(this.isReader)return be(y(this,S.sheetName,S.placeholder),this.#e);let{view:t}=this.#o,{tone:n,sentence:r,detail:i}=ue(t,this.nameOfDevice),a=U(t,this.nameOfDevice);return e`<div class="sheet">
      ${y(this,S.sheetName,S.placeholder)}
      <p class="promise deciding ${n}" role="status"><strong>${r}</strong> ${i}</p>
      ${this.#b()}
      ${this.group?.hasRoom(``)===!1?e`<p class="full">${V}</p>`:u}
      <div class="bookables">
        ${v(this.#e.bookables,58,e=>{let n=this.#i.lineOf(e,this.group,t,a),r=this.renaming===e.key;return ee([JSON.stringify(n),r],()=>this.#y(n,r))})}
      </div>
      ${R(this.kind,e=>this.kind=e,e=>this.#s(t=>void le(t,e)))}
      ${this.deleting??u}
      ${Te(this.#e,this.#i,this.group,e=>this.#s(e))}
      ${_e(t?.conflicts??[],this.#e.bookables,e=>this.#i.whoOf(e))}
      ${this.#x(t)}
    </div>`}#b(){let{me:t}=this;if(t===void 0||this.#e.bookables.length===0||(this.#n||=j(t.name),!this.#n))return u;let n=P({name:t.name,colour:t.colour},`text`);return e`<label class="own-name">${S.bookAs}${n}</label>`}#x(t){let{group:n}=this,r=this.#e.bookables.reduce((e,t)=>e+this.#i.confirmedOf(t,n).size,0),i=t===void 0||t.reachable>=t.majority?void 0:he(me(t,this.metMs)??this.#i.waitingSinceMs(n),n?.quietDays()),[a,o]=S.alwaysOn,s=ge(n,t,i,()=>this.requestUpdate());return e`<div class="foot">
      <span>${S.booked(r)}</span>
      ${W(t)?e`<p>${a}<code>peerloom --keep LINK</code>${o}</p>`:u}
      ${s===u&&r===0?u:e`<details>
              <summary>${S.lost}</summary>
              ${r===0?u:e`<p>${S.howToRelease}</p>`} ${s}
            </details>`}
    </div>`}};f([h({attribute:!1})],$.prototype,`values`,void 0),f([h({attribute:!1})],$.prototype,`documentId`,void 0),f([h({attribute:!1})],$.prototype,`group`,void 0),f([h({attribute:!1})],$.prototype,`me`,void 0),f([h({attribute:!1})],$.prototype,`nameOfDevice`,void 0),f([h({attribute:!1})],$.prototype,`metMs`,void 0),f([h()],$.prototype,`name`,void 0),f([h({attribute:!1})],$.prototype,`isReader`,void 0),f([i()],$.prototype,`renaming`,void 0),f([i()],$.prototype,`deleting`,void 0),f([i()],$.prototype,`kind`,void 0),f([n(`.name`)],$.prototype,`nameInput`,void 0),$=f([r(`ws-bookings`)],$);var Ae=({session:t,documentId:n,title:r})=>e`<ws-bookings
    .values=${t.valuesOf(n)}
    .documentId=${n}
    .group=${t.group}
    .me=${{deviceId:t.deviceId,...t.profile()}}
    .nameOfDevice=${e=>_(t,e)}
    .metMs=${e=>t.met().get(e)?.metMs}
    .name=${r}
    .isReader=${t.isReader}
  ></ws-bookings>`;export{Ae as screen};