const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./shell-BdsZ6Iyj.css"])))=>i.map(i=>d[i]);
import{n as e}from"./rolldown-runtime-XKyaHtl9.js";import{$n as t,$t as n,Hn as r,Ht as i,Jn as a,Lt as o,Qn as s,Qt as c,Tt as l,Vn as u,Vt as ee,Wn as te,Xn as ne,Zn as re,Zt as ie,_n as ae,ar as d,dn as oe,dr as se,fr as f,gn as p,hn as m,i as ce,ir as h,lr as g,nr as _,or as v,pn as le,qn as y,r as ue,rr as b,tr as x,zn as S,zt as de}from"./shell-B0KDLczM.js";import{t as C}from"./all-icons-CIKNqJvd.js";import{a as fe,c as pe,l as w,o as me,s as he,t as ge}from"./commands-NP2MmAuS.js";import{t as _e}from"./live-Ce2057r8.js";import{E as ve,T,c as ye,j as be,k as E,s as xe,x as D}from"./first-BZXdbCuX.js";import"./ws-switch-CudzCCl5.js";import{r as Se,t as O}from"./back-Bkoi00sH.js";import{t as k}from"./repeat-BzFDXDE6.js";import{t as A}from"./name-field-DxynKY2K.js";import"./ws-menu-BtNLlNc0.js";import{t as Ce}from"./guard-CY1wRJrY.js";import{i as we,n as Te,o as Ee,r as De}from"./folders-JClItG3Z.js";import{t as j}from"./words-DNcMmyR9.js";import{n as M}from"./field-Be6jGKew.js";import{t as Oe}from"./file-names-DbwpEeWP.js";import{t as ke}from"./file-kinds-Dzzx3Ac0.js";import{f as Ae,gt as je,u as Me}from"./editor-BkNaZlC9.js";import{i as N}from"./review-Cz2c0l9G.js";import{t as Ne}from"./dialog.styles-D9NHyQ3N.js";import{t as Pe}from"./form.styles-NyW7SLmG.js";import{n as P}from"./words-DmlcbFTq.js";var F=({replica:e})=>({wallMs:Date.now(),clock:[...e?.clock??[]]}),Fe=f` :host{display:block;} .line{display:flex;align-items:center;gap:12px;padding:10px 16px;border-bottom:1px solid var(--line);background:var(--shade);font-size:14px;line-height:20px;} p{flex:1;text-wrap:pretty;} b{font-weight:600;} @media (max-width:699px){.line{flex-wrap:wrap;} p{flex-basis:0;} .button{width:100%;} } `,I=class extends d{constructor(...e){super(...e),this.missing=0,this.takenBack=0,this.lost=!1,this.connected=!1}static{this.styles=[a,Fe]}render(){let e=this.missing>0,{title:t,body:n}=e?me(this.missing,this.connected):this.lost?fe:pe(this.takenBack);return g`<div class="line">
${e||this.lost?C.warning:C.check}
<p role="status"><b>${t}</b> ${n}</p>
<button type="button" class="button" @click=${()=>p(this,`arrears-dismissed`)}>
${e?w.goOn:w.close}
</button>
</div>`}};S([b({type:Number})],I.prototype,`missing`,void 0),S([b({type:Number})],I.prototype,`takenBack`,void 0),S([b({type:Boolean})],I.prototype,`lost`,void 0),S([b({type:Boolean})],I.prototype,`connected`,void 0),I=S([h(`ws-arrears`)],I);var Ie=[`no`,`one`,`two`,`three`,`four`,`five`,`six`,`seven`,`eight`,`nine`,`ten`],L=e=>Ie[e]??String(e),R=e=>e.charAt(0).toUpperCase()+e.slice(1);function Le({holding:e,known:t,coming:n},r){return r>0?`${u(r)} you saw here before ${r===1?`is`:`are`} missing.`:n>0?`Saving the latest changes…`:t===1?`Only on this device so far.`:e===0?`${t===2?`Neither device`:`No device`} has everything yet.`:e===t?t===2?`Both devices have everything.`:`All ${L(t)} devices have everything.`:`${R(L(e))} of ${L(t)} devices ${e===1?`has`:`have`} everything.`}var Re=4;function ze(e){let t=e.filter(({lacks:e})=>e!==void 0),n=e.filter(({lacks:e})=>e===void 0),r=t.slice(0,Re).map(({name:e,lacks:t=0})=>`${m(e)} is ${u(t)} behind.`),i=t.length-r.length;if(i>0&&r.push(`${String(i)} more ${i===1?`is`:`are`} behind.`),n.length>0){let e=te(n.map(({name:e})=>m(e)));r.push(`${e} ${n.length===1?`hasn’t`:`haven’t`} been online since you opened this tab.`)}return r.join(` `)}function Be(e){let t=e.filter(({isProtected:e,lacks:t})=>e&&t===0).length;return t===0?``:`${R(L(t))} other ${t===1?`copy is`:`copies are`} protected from being cleared.`}function Ve(e){let{calm:t,isReader:n=!1,mailbox:r}=e;return[He(e),...r?.isOn===!0?[{key:`mailbox`,icon:`signaling`,label:`Mailbox`,...r.evidence}]:[],Ue(t.keeping,e.isProtected,n),...We(t.verification),...t.lost>0?[Ge(t.lost)]:[],Ke(t,e.networkSwitch,n),qe(t)]}function He({calm:e,devices:t,missing:n}){let{holding:r,known:i,coming:a}=e.copies,o=n===0&&r===i,s=new Map(t.others.map(({key:e,profile:t})=>[e,t.name])),c=a>0?[]:e.devices.filter(({lacks:e})=>e!==0);return{key:`copies`,icon:`devices`,tone:a>0||i===1?`calm`:o?`safe`:`waiting`,label:Le(e.copies,n),sentence:i===1?`Share it or back it up to have a second copy.`:[ze(c.map(({deviceId:e,lacks:t})=>({name:s.get(e)??``,lacks:t}))),Be(t.others)].join(` `).trim()}}function Ue(e,t,n){let r=n?`It keeps a copy for you to read.`:`Everything you wrote is saved.`,i={key:`disk`,icon:`disk`,label:`This device`};switch(e.type){case`kept`:return{...i,tone:`safe`,sentence:t?`${r} The browser won’t clear it.`:`${r} The browser may clear it when space runs low.`};case`keeping`:return{...i,tone:`calm`,sentence:`Saving ${u(e.changes)}.`};case`not-kept`:return{...i,tone:`broken`,sentence:`Not saved, because ${l(e.reason)}. ${u(e.changes)} exist in this tab only, and nobody else gets them.`};default:return be(e)}}function We(e){if(e.type===`verified`)return[];let t={key:`proof`,icon:`disk`,tone:`calm`,label:`Not yet verified`};if(e.type===`looking`)return[{...t,sentence:`You see the page as another device has it. Peerloom is checking the signed changes behind it. Then you can write.`}];if(e.type===`refuted`)return[{...t,sentence:`The saved page doesn’t match the changes behind it. Peerloom is rebuilding it from those.`}];let{type:n,done:r,of:i}=e,a=`${String(r)} of ${u(i)}`;return[{...t,sentence:n===`reading`?`You see the page as it was saved last. Peerloom has read ${a} behind it, and connects to others after that.`:`You see the page as it was saved last. Peerloom has checked ${a} behind it.`}]}function Ge(e){return{key:`damage`,icon:`disk`,tone:`broken`,label:`Damage`,sentence:`This device can’t read ${u(e)} it had saved. They come back when a device that has them is online.`}}function Ke({online:e},t,n){let r=n?`New changes arrive`:`Keep writing: your changes are sent`,i={key:`network`,label:`Network`};return e?{...i,icon:`online`,tone:`safe`,sentence:`Switch it off to work offline in this tab.`}:{...i,icon:`offline`,tone:`waiting`,sentence:t?`This device is offline. ${r} when it’s back online.`:`You switched it off in this tab. ${r} when you switch it on.`}}function qe({signaling:e}){let t={key:`server`,icon:`signaling`,label:`Server`};switch(e){case`connected`:return{...t,tone:`safe`,sentence:`Connected. It helps your devices find each other.`};case`connecting`:return{...t,tone:`calm`,sentence:`Connecting…`};case`unreachable`:return{...t,tone:`waiting`,sentence:`The server doesn’t answer; trying again. People already connected stay connected.`};case`off`:return{...t,tone:`calm`,sentence:`Not connected while the network is off.`};default:return be(e)}}var Je=f` :host{display:block;} dl{display:grid;gap:12px;} .line{position:relative;} dt{display:flex;align-items:start;gap:10px;font-weight:600;} dt .icon{margin-top:2px;} dd{padding-left:27px;color:var(--ink-2);font-variant-numeric:tabular-nums;text-wrap:pretty;} .lever{position:absolute;right:0;top:-2px;padding:0;} .lever + dd{padding-right:56px;} .more{display:flex;flex-wrap:wrap;align-items:baseline;gap:4px 20px;margin-top:12px;padding-left:27px;} .more > *{min-height:24px;line-height:24px;color:var(--thread);font-weight:600;text-decoration:none;} .more > :hover{text-decoration:underline;text-underline-offset:3px;} @media (pointer:coarse), (max-width:699px){.lever{top:-12px;} .more > *{min-height:44px;line-height:44px;} } `,z=class extends d{static{this.styles=[a,re,Je]}updated(e){this.view!==void 0&&e.get(`view`)===void 0&&O({isOpen:()=>this.isConnected&&this.view!==void 0,close:()=>this.#e()})}#e(){p(this,`evidence-left`)}#t({key:e,tone:t,icon:n,label:r,sentence:i},{networkSwitch:a}){return g`<div class="line">
<dt><span class=${t}>${C[n]}</span>${r}</dt>
${e===`network`?g`<dd class="lever">
<ws-switch
label="Network"
.checked=${_e(a)}
@change=${e=>p(this,`network-switched`,e.currentTarget.checked)}
></ws-switch>
</dd>`:v}
${i===``?v:g`<dd>${i}</dd>`}
</div>`}render(){let{view:e}=this;return e===void 0?v:g`<dl>${Ve(e).map(t=>this.#t(t,e))}</dl>
<p class="more">
<button
type="button"
@click=${()=>{this.#e(),p(this,`network-view-pressed`)}}
>
Network view
</button>
<a href=${`#/settings/connection`} @click=${()=>this.#e()}>Check the connection</a>
</p>`}};S([b({attribute:!1})],z.prototype,`view`,void 0),z=S([h(`ws-evidence`)],z);var Ye=f` :host{display:block;} .banner{display:flex;align-items:center;gap:12px;padding:10px 16px;border-bottom:1px solid var(--broken);background:var(--broken-soft);font-size:14px;line-height:20px;} .banner > .icon{color:var(--broken);} p{flex:1;text-wrap:pretty;} b{font-weight:600;} @media (max-width:699px){.banner{flex-wrap:wrap;} p{flex-basis:0;} .button{width:100%;} } `,Xe=2500,B=class extends d{constructor(...e){super(...e),this.reason=`full`,this.since=0,this.text=()=>``,this.copied=`not-yet`}static{this.styles=[a,Ye]}async#e(){try{await navigator.clipboard.writeText(this.text()),this.copied=`copied`}catch{this.copied=`refused`}window.setTimeout(()=>this.copied=`not-yet`,Xe)}render(){let{title:e,body:t}=he(this.reason,oe(this.since,Date.now()));return g`<div class="banner">
${C.warning}
<p role="alert">
<b>${e}</b>
${t}${this.copied===`refused`?g` <b>${w.copyRefused}</b>`:v}
</p>
<button type="button" class="button" @click=${()=>void this.#e()}>
${this.copied===`copied`?g`${C.check}${w.copied}`:g`${C.copy}${w.copyText}`}
</button>
</div>`}};S([b()],B.prototype,`reason`,void 0),S([b({type:Number})],B.prototype,`since`,void 0),S([b({attribute:!1})],B.prototype,`text`,void 0),S([_()],B.prototype,`copied`,void 0),B=S([h(`ws-not-kept`)],B);var V={people:`People`,yourName:`Your name`,yourColour:`Your colour`,colourOf:e=>`${e}, your colour`,you:e=>e===0?`You`:`You, in ${r(1+e,`tab`)}`,nameYourself:`You. What should others call you?`,anotherDevice:`Another device`,more:e=>`${e}: more`,follow:`Follow`,following:`Following`,followOne:e=>`Follow ${e}`,isMe:`This is me too…`,isLost:`This device is lost…`,looking:`Looking for the others…`,alone:`Just you so far. Send someone the link to write together.`,invite:`Invite someone`,beside:`Beside the page`,tabs:{people:`People`,comments:`Comments`,history:`History`},unread:e=>`${String(e)} unread`,unreachable:`Unknown while you’re offline`,close:`Close`,standing:{remove:`Remove…`,reads:e=>e?`Can read · offline`:`Reading`,alone:`Nobody else is online. You read the copy on this device.`}},Ze=f` :host{contain:layout style paint;display:block;min-height:0;} aside{display:flex;flex-direction:column;height:100%;font-size:14px;} .head{display:flex;flex:none;align-items:center;justify-content:space-between;height:48px;padding:0 8px 0 16px;border-bottom:1px solid var(--line);} .tabs{display:flex;align-self:stretch;gap:18px;} [role='tab']{margin-bottom:-1px;border-bottom:2px solid transparent;color:var(--ink-3);} [role='tab']:hover{color:var(--ink);} [aria-selected='true']{border-color:var(--thread);color:var(--ink);font-weight:600;} [role='tab']:focus-visible{outline-offset:-2px;} #contents{flex:1;min-height:0;overflow-y:auto;overscroll-behavior:contain;scrollbar-color:var(--line) transparent;} .close{display:grid;place-items:center;width:32px;height:32px;border-radius:var(--radius);color:var(--ink-3);} .close:hover{color:var(--ink);background:var(--line-soft);} @media (pointer:coarse), (max-width:699px){.head{height:56px;} .close{width:44px;height:44px;} } `,Qe=class{#e;constructor(e){let t=new y(e,t=>t.subscribe(()=>e.requestUpdate()));this.#e=new y(e,n=>{let r=F(n),i=async()=>{this.news=(await E(async()=>{let{newsOf:e}=await peerloomImport(`./ws-news-Ck3LOcn-.js`);return{newsOf:e}},__vite__mapDeps([0]),import.meta.url)).newsOf(n,r),t.follow(this.news),e.requestUpdate()};return n.replica&&de(()=>void i().catch(e=>console.warn(e))),()=>void 0})}follow(e){e!==void 0&&this.#e.follow(e)}},$e=e=>g`<span class="badge" aria-hidden="true" data-count=${e||``}></span>`,et=f`
  .badge {
display: inline-block;
flex: none;
min-width: 8px;
min-height: 8px;
margin-left: auto;
border-radius: 8px;
background: var(--thread);
color: var(--on-thread);
font: 600 11px/16px var(--ui);
forced-color-adjust: none;
  }
  .badge:not([data-count=''])::after {
content: attr(data-count);
padding: 0 5px;
  }
`;function tt({key:e,best:t},n){return t!==void 0&&n?.lock?.devices.every(({deviceId:t})=>t!==e)===!0}var nt=f` :host{display:block;} section{padding:8px 0 24px;font-size:14px;} .person{position:relative;display:grid;grid-template-columns:30px minmax(0, 1fr) auto;column-gap:12px;align-items:start;min-height:44px;padding:3px 8px 3px 16px;} .person > ws-avatar, .colour{--avatar:30px;grid-row:span 2;margin-top:4px;} .colour{display:flex;border-radius:50%;} .colour:hover{outline:2px solid var(--line);outline-offset:2px;} .colour:focus-visible{outline:2px solid var(--thread);} .name{grid-column:2;min-width:0;overflow:hidden;text-overflow:ellipsis;white-space:nowrap;line-height:20px;font-weight:600;} .another .name{font-weight:400;} .acts{grid-area:1 / 3 / span 2;display:flex;align-items:center;gap:2px;min-height:38px;color:var(--ink-3);} .follow{min-height:28px;padding:0 6px;color:var(--thread);font-size:13px;font-weight:600;} .follow:hover{text-decoration:underline;text-underline-offset:3px;} .follow[aria-pressed='true']{color:var(--safe);} @media (hover:hover){.person:not(.self) > .name{grid-area:1 / 2 / auto / -1;} .person:not(.self) > .line{grid-area:2 / 2 / auto / -1;} .acts{background:var(--paper);} .acts:not(:has([aria-pressed='true'])){background:none;} .person:is(:hover, :focus-within) .acts{background:var(--paper);} .acts > :not([aria-pressed='true']){opacity:0;} .person:is(:hover, :focus-within) .acts > *{opacity:1;} } textarea.name{grid-column:2 / -1;width:calc(100% - 1px);min-height:24px;white-space:pre-wrap;margin:-2px 0 -2px -7px;padding:0 6px;border:1px solid transparent;border-radius:var(--radius);background:none;} textarea.name:hover, .unnamed textarea.name{border-color:var(--line);} textarea.name:focus{border-color:var(--thread);background:var(--sheet);outline:none;} .line{grid-column:2;font-size:13px;line-height:18px;color:var(--ink-3);font-variant-numeric:tabular-nums;text-wrap:pretty;} .self .line{grid-column:2 / -1;} .unnamed .line{margin-top:4px;} ws-lock-progress{margin:0 16px;} .silent{color:var(--waiting);} fieldset{grid-column:1 / -1;display:grid;grid-template-columns:repeat(6, 32px);justify-content:space-between;gap:8px;min-width:0;margin:12px 0 4px;padding:12px;border:1px solid var(--line);border-radius:var(--radius-2);background:var(--sheet);} [type='radio']{appearance:none;display:grid;place-items:center;width:32px;height:32px;margin:0;border-radius:50%;cursor:pointer;} [type='radio']::before{content:'';width:24px;height:24px;border-radius:50%;background:var(--c);} [type='radio']:checked{box-shadow:inset 0 0 0 2px var(--c);} [type='radio']:checked::before{width:20px;height:20px;} .empty{margin:16px;padding:16px;border:1px dashed var(--line);border-radius:var(--radius-2);color:var(--ink-2);line-height:20px;} .empty .button{margin-top:12px;} @media (pointer:coarse), (max-width:699px){.person{min-height:52px;padding-block:7px;} .colour::after{content:'';position:absolute;inset:0 auto auto 8px;width:44px;height:52px;} textarea.name{min-height:44px;margin-block:-12px;font-size:16px;} .unnamed textarea.name{margin-block:0;} .person > p.name{font-size:16px;} .follow{min-width:44px;min-height:44px;} fieldset{grid-template-columns:repeat(6, 44px);gap:4px 0;padding:8px 4px;} [type='radio']{width:44px;height:44px;} [type='radio']::before{width:32px;height:32px;} [type='radio']:checked::before{width:28px;height:28px;} } `,H=class extends d{constructor(...e){super(...e),this.joining=!1,this.guest=!1,this.choosing=!1}static{this.styles=[a,ne,nt]}#e({profile:e,status:n,devices:r},i){let{forked:a,clockNote:o}=n,s=[a?`its browser profile was copied, nothing is lost`:``,o===void 0?``:ue(o)],c=D(e.name);return g`<li class="person self ${c?`unnamed`:``}">
<button
type="button"
class="colour"
aria-expanded=${this.choosing?`true`:`false`}
aria-controls="hues"
aria-label=${V.colourOf(i)}
title=${V.yourColour}
@click=${()=>this.choosing=!this.choosing}
>
<ws-avatar name=${e.name} .initials=${i} colour=${e.colour}></ws-avatar>
</button>
${A(this.session,`name`,V.yourName)}
<p class="line">
${[c?V.nameYourself:V.you(r.ownTabs.length),...s.filter(e=>e!==``)].join(` · `)}
</p>
<fieldset id="hues" ?hidden=${!this.choosing}>
<legend class="sr-only">${V.yourColour}</legend>
${t.map((t,n)=>this.#t(t,n+1,e))}
</fieldset>
</li>`}#t(e,t,n){return g`<input
class=${s(t)}
type="radio"
name="hue"
aria-label=${e}
title=${e}
.checked=${_e(t===n.colour)}
@change=${()=>p(this,`profile-changed`,{...this.session?.profile()??n,colour:t})}
/>`}#n(e,t){let{profile:n,best:r,isAnother:a}=e,o=m(n.name);return g`<li class="person ${a?`another`:``}">
${a?g`<p class="name">${V.anotherDevice}</p>`:g`<ws-avatar
name=${n.name}
.initials=${t(n.name)}
colour=${n.colour}
?away=${i(e)}
?doubted=${ee(e)}
></ws-avatar>
<p class="name">${o}</p>`}
<p class="line ${r?.state??`gone`}">
${tt(e,this.view?.lock)?V.standing.reads(i(e)):this.#r(e)}
</p>
<div class="acts">${this.#i(e,o)} ${this.#a(e,o)}</div>
</li>`}#r(e){return this.view?.status.pill.type===`offline`&&e.best?.state===`gone`?V.unreachable:ce(e,Date.now())}#i({best:e,tabs:t},n){if(e?.state!==`connected`&&e?.state!==`through`)return v;let r=t.some(({replicaId:e})=>e===this.following);return g`<button
type="button"
class="follow"
aria-pressed=${r?`true`:`false`}
aria-label=${V.followOne(n)}
@click=${()=>p(this,`follow-pressed`,e.replicaId)}
>
${r?V.following:V.follow}
</button>`}#a(e,t){let{key:n,isOurs:r,canTakeOut:i}=e;if(this.view?.isReader===!0)return v;let a=async()=>{await T.locks(),p(this,`lock-asked`,{type:`remove`,device:n,name:t})},o=(e,r)=>({label:e,run:()=>p(this,`person-asked`,{type:r,device:n,name:t})}),s=[...r||tt(e,this.view?.lock)?[]:[o(V.isMe,`same`)],...i?[o(V.isLost,`lost`)]:[],{label:V.standing.remove,removes:!0,run:()=>void a()}];return g`<ws-menu label=${V.more(t)} .items=${s}>${C.more}</ws-menu>`}render(){let{view:e}=this;if(e===void 0)return v;let{others:t}=e.devices,n=le([e.profile,...t.map(({profile:e})=>e)].map(({name:e})=>e));return g`<section aria-label=${V.people}>
${this.guest?g`<ws-joining .view=${e} .network=${this.session?.network}></ws-joining>`:v}
<ul>
${this.#e(e,n(e.profile.name))}
${k(t,e=>e.key,e=>this.#n(e,n))}
</ul>
${t.length>0?v:this.#o()}
<ws-lock-progress .session=${this.session} .view=${e}></ws-lock-progress>
</section>`}#o(){return this.joining?g`<p class="empty">${V.looking}</p>`:this.view?.isReader===!0?g`<p class="empty">${V.standing.alone}</p>`:g`<div class="empty">
<p>${V.alone}</p>
<button type="button" class="button" @click=${()=>p(this,`share-pressed`)}>
${V.invite}
</button>
</div>`}};S([b({attribute:!1})],H.prototype,`view`,void 0),S([b({attribute:!1})],H.prototype,`session`,void 0),S([b({type:Boolean})],H.prototype,`joining`,void 0),S([b({type:Boolean})],H.prototype,`guest`,void 0),S([b({attribute:!1})],H.prototype,`following`,void 0),S([_()],H.prototype,`choosing`,void 0),H=S([h(`ws-people`)],H);var{tabs:rt}=V,it=Object.keys(rt),U=class extends d{constructor(...e){super(...e),this.joining=!1,this.guest=!1,this.tab=`people`,this.loaded={},this.#e=new Qe(this)}static{this.styles=[a,Ze,et]}#e;focusFirst(){this.closeButton.focus()}async focusComments(){this.show(`comments`),await this.#i(`comments`),await this.updateComplete,await this.renderRoot.querySelector(`ws-comments`)?.focusWriting()}show(e){e!==this.tab&&(this.tab=e,p(this,`tab-changed`,e))}async#t(e){let t={ArrowRight:1,ArrowLeft:-1}[e.key];if(t===void 0)return;e.preventDefault();let n=this.#n,r=(n.indexOf(this.tab)+t+n.length)%n.length;this.show(n[r]??`people`),await this.updateComplete,this.selected.focus()}get#n(){return this.page===void 0?[`people`]:it}get#r(){return(this.documentId&&this.#e.news?.commentsIn(this.documentId))??0}updated(){this.tab===`comments`&&!this.hidden&&!document.hidden&&this.documentId&&this.#r>0&&this.#e.news?.readIn(this.documentId)}willUpdate(){this.#e.follow(this.session),this.#n.includes(this.tab)||this.show(`people`),(this.loaded[this.tab]===void 0||this.loaded[this.tab]===`failed`)&&this.#i(this.tab)}async#i(e){if(e!==`people`&&this.loaded[e]!==`ready`){this.loaded={...this.loaded,[e]:`loading`};try{await(e===`history`?T.history():T.comments()),this.loaded={...this.loaded,[e]:`ready`}}catch(t){console.error(t),this.loaded={...this.loaded,[e]:`failed`},this.show(`people`)}}}#a(){return this.tab===`people`?g`<ws-people
.view=${this.view}
.session=${this.session}
?joining=${this.joining}
?guest=${this.guest}
.following=${this.following}
></ws-people>`:this.loaded[this.tab]===`ready`?this.tab===`comments`?g`<ws-comments
.documentId=${this.documentId}
.page=${this.page}
.values=${this.values}
.session=${this.session}
.draft=${this.draft}
.thread=${this.thread}
></ws-comments>`:g`<ws-history
.documentId=${this.documentId}
.history=${this.page?.history}
.values=${this.values}
.past=${this.past}
.isReader=${this.session?.isReader===!0}
></ws-history>`:v}render(){return g`<aside aria-label=${V.beside}>
<div class="head">
<div
class="tabs"
role="tablist"
aria-label=${V.beside}
@keydown=${e=>void this.#t(e)}
>
${this.#n.map(e=>g`<button
type="button"
role="tab"
id=${e}
aria-selected=${e===this.tab?`true`:`false`}
aria-controls="contents"
title=${e===`comments`&&this.#r>0?V.unread(this.#r):v}
tabindex=${e===this.tab?0:-1}
@click=${()=>this.show(e)}
>
${rt[e]} ${e===`comments`&&this.#r>0?$e(this.#r):v}
</button>`)}
</div>
<button type="button" class="close" @click=${()=>p(this,`people-closed`)}>
${C.close}<span class="sr-only">${V.close}</span>
</button>
</div>
<div id="contents" role="tabpanel" aria-labelledby=${this.tab}>${this.#a()}</div>
</aside>`}};S([b({attribute:!1})],U.prototype,`view`,void 0),S([b({attribute:!1})],U.prototype,`session`,void 0),S([b({type:Boolean})],U.prototype,`joining`,void 0),S([b({type:Boolean})],U.prototype,`guest`,void 0),S([b({attribute:!1})],U.prototype,`documentId`,void 0),S([b({attribute:!1})],U.prototype,`page`,void 0),S([b({attribute:!1})],U.prototype,`values`,void 0),S([b({attribute:!1})],U.prototype,`draft`,void 0),S([b({attribute:!1})],U.prototype,`following`,void 0),S([b({attribute:!1})],U.prototype,`thread`,void 0),S([b({attribute:!1})],U.prototype,`past`,void 0),S([b({reflect:!0})],U.prototype,`tab`,void 0),S([_()],U.prototype,`loaded`,void 0),S([x(`[aria-selected=true]`)],U.prototype,`selected`,void 0),S([x(`.close`)],U.prototype,`closeButton`,void 0),U=S([h(`ws-panel`)],U);var W=16,at=48,ot=class{#e;#t;#n;#r=null;#i=new ResizeObserver(()=>this.#u());#a=new AbortController;#o=0;#s=0;#c=at;constructor(e,t,n){this.#e=e,this.#t=t,this.#n=n,e.addController(this)}drawn(e,t=[]){let n=new Set([0,e-1,...t.flatMap(e=>[e-1,e,e+1])]);for(let t=this.#s;t<Math.min(this.#c,e);t++)n.add(t);return[...n].filter(t=>t>=0&&t<e).sort((e,t)=>e-t)}at(e,t){let n=this.#t()?.getBoundingClientRect().top??0;return Math.max(0,Math.min(t,Math.round((e-n)/(this.#o||1))))}hostConnected(){this.#e.requestUpdate()}hostUpdated(){this.#l(this.#t());let e=0;for(let t of this.#r?.children??[]){let n=Number(t.getAttribute(`aria-posinset`)),r=n-e-1;r>0&&this.#o===0&&this.#d();let i=r>0?`${String(r*this.#o)}px`:``;t instanceof HTMLElement&&t.style.marginTop!==i&&(t.style.marginTop=i),e=n}}hostDisconnected(){this.#l(null)}#l(e){if(e===this.#r)return;this.#r=e,this.#a.abort(),this.#i.disconnect();let t=this.#n();e!==null&&t!==null&&(this.#a=new AbortController,t.addEventListener(`scroll`,()=>this.#u(),{passive:!0,signal:this.#a.signal}),this.#i.observe(t),this.#i.observe(e))}#u(){this.#d();let[e,t]=[this.#r,this.#n()];if(e===null||t===null||this.#o===0)return;let{top:n}=e.getBoundingClientRect(),r=t.getBoundingClientRect(),i=e=>Math.floor((e-n)/this.#o/W),a=Math.max(0,i(r.top)-1)*W,o=Math.max(0,i(r.bottom)+2)*W;(a!==this.#s||o!==this.#c)&&([this.#s,this.#c]=[a,o],this.#e.requestUpdate())}#d(){this.#o=this.#r?.firstElementChild?.getBoundingClientRect().height??0}},st=class{#e;#t;#n;#r=!1;constructor(e,t){this.#e=e,this.#t=t;let n=t=>()=>e.renderRoot.querySelector(t);this.#n=new ot(e,n(`.removed`),n(`nav`))}render({catalogue:e,isReader:t},n){let r=n.filter(({documentId:t})=>!De(e.document,t));if(r.length===0)return v;let i=this.#r?this.#n.drawn(r.length):[];return g`<details
.open=${this.#r}
@toggle=${e=>{this.#r=e.currentTarget.open,this.#e.requestUpdate()}}
>
<summary>${j.rail.deleted} <span class="count">${r.length}</span></summary>
<ul class="removed">
${k(i,e=>r[e]?.documentId,e=>this.#i(r,e,t))}
</ul>
<button
type="button"
class="restore"
?hidden=${t}
@click=${()=>this.#t.ask(({askToEmpty:t})=>t(e,r.map(e=>e.documentId)))}
>
${j.rail.empty}
</button>
</details>`}#i(e,t,r){let i=e[t];return i===void 0?v:g`<li aria-posinset=${t+1} aria-setsize=${e.length}>
<span class="item gone">${C[n(i.kind)]}<span class="title">${i.shown}</span></span>
<button
type="button"
class="restore"
?hidden=${r}
aria-label=${j.rail.restoreOne(i.shown)}
@click=${()=>p(this.#e,`document-restored`,i.documentId)}
>
${j.rail.restore}
</button>
</li>`}},ct=({depth:e})=>`padding-left: ${String(8+14*Math.min(e,5))}px`,lt=class{#e;#t;#n;#r=[];#i=[];#a;constructor(e){this.#e=e,this.#t=new y(e,e=>{let{catalogue:t}=e,n=({path:e})=>e[0]===`folders`||/^(?:folder|purged)$/.test(e[2]??``);return t.subscribe(e=>(e.length===0||e.some(n))&&this.#o())})}#o(){this.#n=void 0,this.#e.requestUpdate()}get#s(){return`peerloom/folders/${this.#t.target?.spaceId??``}`}get#c(){return ye(this.#s)?.split(` `)??[]}#l({key:e},t){xe(this.#s,[...this.#c.filter(t=>t!==e),...t?[]:[e]].join(` `)),this.#o()}rows(e,t){if(!this.#t.follow(e)&&t===this.#n)return this.#i;this.#n=t,this.#r=Ee(e.catalogue.document,t);let n=new Set(this.#c);return this.#i=this.#r.filter(({folder:e,parent:t})=>{let r=t!==void 0&&n.has(t.key);return r&&e&&n.add(e.key),!r}),this.#i}get hasFolders(){return this.#r[0]?.folder!==void 0}rowOf(e){return this.#r.find(({document:t})=>t?.documentId===e)}move(e,t){this.#t.target?.catalogue.transact(n=>we(n,e,t?.id))}ask(e){let t=this.#t.target?.catalogue;E(async()=>{let{folderDialogs:e}=await peerloomImport(`./folder-dialogs-BsGKevcj.js`);return{folderDialogs:e}},__vite__mapDeps([0]),import.meta.url).then(({folderDialogs:n})=>t&&e(n,t)).catch(e=>console.error(e))}moveItem(e,t,n){return{label:j.rail.moveToFolder,run:()=>this.ask(({askToMove:r},i)=>r(i,e,t,n?.key))}}async#u(e,t=`.rename`){this.#a=e,this.#e.requestUpdate(),await this.#e.updateComplete;let n=this.#e.renderRoot.querySelector(t);(e!==void 0||document.activeElement===document.body)&&n?.focus(),n instanceof HTMLTextAreaElement&&n.select()}render(e,t){let n=this.#t.target;if(n===void 0)return v;let{catalogue:r,isReader:i}=n,{id:a,key:o,title:s}=t,c=r.document.tree(`folders`);if(this.#a===o)return g`${M({id:o,read:()=>ae(c.get(a,`title`)),write:e=>r.transact(()=>void c.set(a,`title`,ae(e)))},{label:j.rail.folderName,className:`rename`,isRequired:!0,isCancellable:!0,left:()=>void this.#u(void 0,`[data-folder="${o}"] .item`)})}`;let l=!this.#c.includes(o);return g`<button
type="button"
class="item"
.style=${ct(e)}
draggable=${i?`false`:`true`}
aria-expanded=${l?`true`:`false`}
@click=${()=>this.#l(t,!l)}
@keydown=${({key:e})=>{e===`F2`&&!i?this.#u(o):(e===`ArrowLeft`||e===`ArrowRight`)&&this.#l(t,e===`ArrowRight`)}}
@dragstart=${({dataTransfer:e})=>{this.dragged=t,e?.setData(`text/plain`,s)}}
>
<svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
<path d=${l?`m6 9 6 6 6-6`:`m9 6 6 6-6 6`} />
</svg>
<span class="title">${s}</span>
</button>
<ws-menu ?hidden=${i} label=${j.rail.more(s)} .items=${()=>[{label:j.rail.renameFolder,run:()=>void this.#u(o)},this.moveItem(a,s,e.parent),{label:j.rail.deleteFolder,removes:!0,run:()=>r.transact(e=>Te(e,t,this.#r))}]}>${C.more}</ws-menu>`}},ut=c.filter(e=>e!==`page`).map(e=>`ws-${e}`).join(),G=e=>e instanceof File&&(e.type.startsWith(`image/`)||e.type===``&&/\.(?:hei[cf]|avif|webp)$/i.test(e.name));function dt(e){return[...e.items].flatMap(e=>{if(e.kind!==`file`)return[];let t=e.webkitGetAsEntry(),n=e.getAsFile();return t?.isDirectory===!0?[t]:n===null?[]:[n]})}var K=(e,t)=>e.composedPath().find(e=>e instanceof Element&&e.matches(t)),q=(e,t)=>K(e,t)!==void 0,ft=class{#e;constructor(e){this.#e=e,e.addController(this)}hostConnected(){addEventListener(`dragover`,this.#t),addEventListener(`drop`,this.#n,{capture:!0}),addEventListener(`paste`,this.#n,{capture:!0})}hostDisconnected(){removeEventListener(`dragover`,this.#t),removeEventListener(`drop`,this.#n,{capture:!0}),removeEventListener(`paste`,this.#n,{capture:!0})}#t=e=>{e.dataTransfer?.types.includes(`Files`)===!0&&(e.preventDefault(),e.dataTransfer.dropEffect=`copy`,ve(`intake`))};#n=e=>{let t=e instanceof DragEvent?e.dataTransfer:e.clipboardData,n=t===null?[]:dt(t);if(n.length!==0&&!this.#r(e,n)){if(n.every(G)){if(!(e instanceof DragEvent)||q(e,`.cm-content`))return;let t=q(e,`ws-page`)?document.querySelector(`ws-page .cm-content`):null;if(t!==null){e.preventDefault(),e.stopPropagation(),t.dispatchEvent(new DragEvent(`drop`,e));return}}e.preventDefault(),e.stopPropagation(),this.bring(n,q(e,ut))}};#r(e,t){let n=t.filter(e=>e instanceof File);if(n.length<t.length||this.#e.session?.isReader!==!1)return!1;let r=e instanceof DragEvent;if(!r&&n.every(G)&&e.clipboardData?.types.includes(`text/plain`)===!0)return!1;let i=!n.every(G)&&n.every(e=>G(e)||/^(?:word|excel|undefined)$/.test(String(ke(e.name)))&&Oe(e.name)!==`peerloom`)&&q(e,`ws-page`)?document.querySelector(`ws-page .cm-content`):null,a=K(e,`[data-attaches]`)??i;if(a===null)return!1;e.preventDefault(),e.stopPropagation();let o=r?{x:e.clientX,y:e.clientY}:void 0;return p(a,`files-to-attach`,{files:n,point:o}),!0}bring(e,t=!1){e.length>0&&p(this.#e,`files-brought`,{dropped:e,isOnDocument:t})}},pt=f` :host{contain:layout style paint;display:flex;flex-direction:column;min-height:0;} nav{flex:1;min-height:0;overflow-y:auto;overscroll-behavior:contain;padding:12px 10px 24px;font-size:14px;line-height:20px;scrollbar-color:var(--line) transparent;} .space{flex:none;width:100%;min-height:32px;padding:3px 8px;border:1px solid transparent;border-radius:var(--radius);background:none;font:600 16px/24px var(--read);} .space::placeholder{overflow:hidden;text-overflow:ellipsis;white-space:nowrap;color:var(--ink-3);font-weight:400;opacity:1;} .space:read-write:hover{border-color:var(--line);} .space:focus{background:var(--sheet);} .head{display:flex;align-items:center;justify-content:space-between;margin-top:12px;padding:0 4px 4px 8px;color:var(--ink-3);} h2, summary{font-size:12px;line-height:20px;font-weight:400;color:var(--ink-3);} li{position:relative;display:flex;align-items:center;border-radius:var(--radius);} .foot{padding:8px 10px;} .home{font-size:14px;} .home[aria-current]{background:var(--thread-soft);} .home:hover{background:var(--line-soft);} .item:not(.home){flex:1;} .item{display:flex;align-items:center;gap:10px;min-width:0;min-height:32px;padding:0 8px;border-radius:var(--radius);color:var(--ink-2);text-decoration:none;} .item .icon{width:16px;height:16px;color:var(--ink-3);} .title{min-width:0;overflow:hidden;text-overflow:ellipsis;white-space:nowrap;} li:hover, li:focus-within{background:var(--line-soft);} li:has([aria-current]){background:var(--thread-soft);} [aria-current]{color:var(--ink);font-weight:600;} [aria-current] .icon{color:var(--thread);} li ws-menu{opacity:0;color:var(--ink-3);} li:hover ws-menu, li:focus-within ws-menu, li:has([aria-current]) ws-menu{opacity:1;} .drop-in{box-shadow:inset 0 0 0 2px var(--thread);} .drop::before, .drop-end::after{content:'';position:absolute;inset:-1px 8px auto;height:2px;border-radius:1px;background:var(--thread);} .documents{position:relative;} .drop-end::after{inset:auto 8px -1px;} .rename{flex:1;min-width:0;min-height:32px;padding:3px 8px;border:1px solid var(--line-control);border-radius:var(--radius);background:var(--sheet);} details{margin-top:16px;} summary{display:flex;align-items:center;gap:6px;min-height:28px;padding:0 8px;border-radius:var(--radius);cursor:pointer;} .count{font-variant-numeric:tabular-nums;} .gone{color:var(--ink-3);} .restore{flex:none;min-height:28px;padding:0 8px;border-radius:var(--radius);color:var(--thread);font-size:13px;} .restore:hover{text-decoration:underline;text-underline-offset:3px;} @media (pointer:coarse), (max-width:699px){.item, .rename, .space, summary, .restore{min-height:44px;} li ws-menu{opacity:1;} } `,J=class extends d{constructor(...e){super(...e),this.unsafe=0,this.#e=new y(this,e=>{let t=je(e,e=>{let n=()=>{this.unsafe=e.list().filter(({status:e})=>!e.isSafe).length};t=e.subscribe(n),n()});return()=>t()})}static{this.styles=[a,pt,f`
:host {
all: unset;
display: block;
}
button {
width: 100%;
}
small {
margin-inline-start: auto;
color: var(--waiting);
font-size: 13px;
white-space: nowrap;
}
`]}#e;willUpdate(){this.session!==void 0&&this.#e.follow(this.session)}render(){let{session:e,unsafe:t}=this;return e?.files===void 0?v:g`<button type="button" class="item home" aria-haspopup="dialog" @click=${()=>void T.attachments().then(({showFiles:t})=>t(e),console.error)}>
${C.disk}<span class="title">${j.rail.attached}</span>
${t===0?v:g`<small>${j.rail.unsafe(t)}</small>`}
</button>`}};S([b({attribute:!1})],J.prototype,`session`,void 0),S([_()],J.prototype,`unsafe`,void 0),J=S([h(`ws-files-item`)],J);var mt=f` :host{display:block;margin-top:8px;} search{position:relative;display:block;} .commands{position:absolute;top:5px;right:6px;min-height:22px;padding:0 6px;border:1px solid var(--line);border-radius:4px;background:var(--shade);color:var(--ink-3);font-size:12px;line-height:20px;} .commands .icon{display:none;} .commands:hover{border-color:var(--line-control);color:var(--ink);} label{display:flex;align-items:center;gap:8px;height:32px;padding:0 8px;border:1px solid var(--line);border-radius:var(--radius);background:var(--paper);color:var(--ink-3);} label .icon{width:15px;height:15px;} label:hover{border-color:var(--line-control);} label:focus-within{border-color:var(--thread);background:var(--sheet);} input{flex:1;min-width:0;height:100%;padding:0;border:0;background:none;color:var(--ink);appearance:none;} input:focus-visible{outline:none;} input::placeholder{color:var(--ink-3);opacity:1;} input::-webkit-search-cancel-button{display:none;} .clear{display:grid;place-items:center;width:24px;height:24px;margin-right:-4px;border-radius:4px;} .clear:hover{color:var(--ink);} .said{padding:12px 8px;color:var(--ink-2);text-wrap:pretty;overflow-wrap:anywhere;} @media (pointer:coarse), (max-width:699px){label, .clear{min-height:44px;} .clear{min-width:44px;margin-right:-8px;} .commands{top:0;right:0;display:grid;place-items:center;min-width:44px;min-height:44px;border:0;background:none;} .commands .keys{display:none;} .commands .icon{display:block;} } `,ht=700,Y=50,X=class extends d{static{this.styles=[a,mt]}#e;#t;#n;#r;#i;#a;focus(){this.input.focus(),this.input.select()}searchFor(e){this.input.value=e,this.focus(),this.#s(e)}constructor(){super(),this.typed=``,this.failed=!1,this.#n=Y,this.#i=0,this.#_=(e,{key:t,from:n,to:r},i)=>{e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefault(),p(this,`place-chosen`,{document:i,key:t,from:n,to:r}))},this.addController({hostDisconnected:()=>this.#o()})}willUpdate(e){e.has(`session`)&&this.#o()}#o(){window.clearTimeout(this.#r),this.#e?.then(e=>e.close()),this.#e=void 0}#s(e){this.typed=e.trim(),this.#n=Y,p(this,`search-typed`,this.typed!==``),this.#a=this.#l()}#c(){this.input.value=``,this.#s(``),this.input.focus()}async#l(){let e=++this.#i,{session:t,typed:n}=this;if(n===``||t===void 0)this.findings=void 0;else try{let{SpaceSearch:r,results:i,resultStyles:o}=await E(async()=>{let{SpaceSearch:e,results:t,resultStyles:n}=await peerloomImport(`./space-search-BH8FEOAU.js`);return{SpaceSearch:e,results:t,resultStyles:n}},__vite__mapDeps([0]),import.meta.url);if(this.#t===void 0&&se(this.renderRoot,[a,mt,o]),this.#t=i,e!==this.#i)return;this.#e??=r.open(t,()=>this.#u());let s=await(await this.#e).find(n,this.view?.documents??[],this.#n);e===this.#i&&(this.findings=s),this.failed=!1}catch(e){console.error(e),this.#e=void 0,this.failed=!0}}#u(){this.typed!==``&&this.#r===void 0&&(this.#r=window.setTimeout(()=>{this.#r=void 0,this.#l()},ht))}async#d(){let{typed:e}=this;await this.#a,await this.updateComplete,this.typed===e&&this.renderRoot.querySelector(`a`)?.click()}#f(e){let{key:t}=e,n=[...this.renderRoot.querySelectorAll(`a`)],r=n.findIndex(e=>e.matches(`:focus`));if(t===`Escape`&&this.typed!==``)this.#c();else if(t===`Enter`&&e.target===this.input&&!e.isComposing)this.#d();else if(t===`ArrowDown`)n[r+1]?.focus();else if(t===`ArrowUp`&&r>0)n[r-1]?.focus();else if(t===`ArrowUp`&&r===0)this.input.focus();else return;e.preventDefault()}render(){return g`<search @keydown=${e=>this.#f(e)}>
<label>
${C.search}
<input
type="search"
aria-label=${j.search.label}
placeholder=${j.search.placeholder}
autocomplete="off"
spellcheck="false"
enterkeyhint="search"
@input=${e=>this.#s(e.currentTarget.value)}
/>
${this.typed===``?v:g`<button type="button" class="clear" @click=${()=>this.#c()}>
${C.close}<span class="sr-only">${j.search.clear}</span>
</button>`}
</label>
${this.typed===``?this.#h():v}
<p class=${this.findings?.total===0||this.failed?`said`:`sr-only`} role="status">
${this.#g()}
</p>
${this.#p()}
</search>`}#p(){let{found:e=[],total:t=0}=this.findings??{};return e.length===0?v:g`${this.#t?.(e,this.view?.documents??[],this.#_)}
${t>e.length?g`<button type="button" class="button quiet" @click=${()=>void this.#m()}>
${j.search.more(t-e.length)}
</button>`:v}`}async#m(){let e=this.#n;this.#n+=Y,await this.#l(),await this.updateComplete,this.renderRoot.querySelectorAll(`a`)[e]?.focus()}#h(){let[e=[]]=Ae(`$mod+K`);return g`<button
type="button"
class="commands"
title=${j.search.commands}
aria-haspopup="dialog"
@click=${()=>p(this,`commands-pressed`)}
>
<span class="sr-only">${j.search.commands}</span
><span class="keys">${e.join(Me?``:` `)}</span>${C.more}
</button>`}#g(){if(this.failed)return j.search.failed;if(this.findings===void 0)return``;let{total:e}=this.findings;return e===0?j.search.nothing(this.typed):j.search.found(e)}#_};S([b({attribute:!1})],X.prototype,`session`,void 0),S([b({attribute:!1})],X.prototype,`view`,void 0),S([_()],X.prototype,`typed`,void 0),S([_()],X.prototype,`findings`,void 0),S([_()],X.prototype,`failed`,void 0),S([x(`input`)],X.prototype,`input`,void 0),X=S([h(`ws-search`)],X);var gt=`application/x-peerloom-document`,Z=class extends d{constructor(...e){super(...e),this.actions=()=>({}),this.searching=!1,this.#t=new ot(this,()=>this.renderRoot.querySelector(`.documents`),()=>this.renderRoot.querySelector(`nav`)),this.#n=new lt(this),this.#r=new st(this,this.#n),this.#a=new Qe(this),this.#o=[],this.#s=new ft(this),this.#c=({currentTarget:e})=>{let t=e;this.#s.bring([...t.files??[]]),t.value=``},this.#_=()=>[...this.#h(),{label:j.rail.newFolder,icon:C.plus,run:()=>this.#n.ask(({askNewFolder:e},t)=>e(t))}]}static{this.styles=[a,pt,et]}#e;#t;#n;#r;#i;#a;#o;#s;#c;searchFor(e){e===void 0?this.search.focus():this.search.searchFor(e)}chooseFiles(){this.fileInput.click()}chooseFolder(){this.folderInput.click()}focusCurrent(){this.renderRoot.querySelector(`[aria-current], a`)?.focus()}async#l({documentId:e,href:t}){this.reached=e,await this.updateComplete,this.renderRoot.querySelector(`.documents a[href="${t}"]`)?.focus()}async rename(e){let{session:t}=this,n=this.view?.documents.find(t=>t.documentId===e)?.kind;if(t===void 0||n===void 0)return;let r=n===`page`?void 0:await ie(n);this.#i=r?.items?(await T.editing()).editingOf(t,e,r.items).title():N(t,{documentId:e}),this.renaming=e,await this.updateComplete,this.renameInput?.focus(),this.renameInput?.select()}#u(e){let t=this.#i;if(t===void 0)return v;let{documentId:n,kind:r}=e,i=r===`page`?this.session?.pageOf(n).start(400)??``:``,a=i.trim()===``?``:o(i.split(`
`));return M({...t,read:()=>t.read()||a,write:(e,n)=>t.write(e.trim()===a?``:e,n)},{label:j.rail.documentName,className:`rename`,isRequired:!0,isCancellable:!0,left:()=>{this.renaming===n&&(this.renaming=void 0,globalThis.document.activeElement===globalThis.document.body&&this.#l(e))}})}#d(e,t){let n=e===`move-up`?-1:+(e===`move-down`);n!==0&&this.#n.hasFolders?this.#f(t,n):this.actions(t)[e]?.(),n!==0&&this.#l(t)}#f({documentId:e},t){let{parent:n}=this.#n.rowOf(e)??{},r=this.#o.flatMap(e=>e.document&&e.parent===n?e.document.documentId:[]),i=r.indexOf(e)+t;i in r&&!this.#g&&p(this,`document-moved`,{documentId:e,before:r[t<0?i:i+1]})}#p(e,t){let{key:n,altKey:r}=e;if(n===`F2`)this.#d(`rename`,t);else if(r&&n===`ArrowUp`)this.#d(`move-up`,t);else if(r&&n===`ArrowDown`)this.#d(`move-down`,t);else if(n===`Delete`)this.#d(`delete`,t);else if(n===`ArrowDown`||n===`ArrowUp`)this.#m(e,n===`ArrowDown`?1:-1);else return;e.preventDefault()}#m(e,t){let n=[...this.renderRoot.querySelectorAll(`.item:not(.gone)`)];n[n.indexOf(e.currentTarget)+t]?.focus()}#h(e){let t=this.actions(e),n=e===void 0?`new`:`document`;return ge.filter(e=>e.menu===n&&(!this.#g||e.id in t)).map(({id:n,label:r,short:i,icon:a})=>({label:i??r,...e===void 0?{icon:C[a]}:{},removes:n===`delete`,disabled:t[n]===void 0,run:()=>e===void 0?t[n]?.():this.#d(n,e)}))}get#g(){return this.session?.isReader===!0}#_;#v(e){let{documentId:t,shown:n}=e,r=this.#h(e);return this.#g||!this.#n.hasFolders?r:r.toSpliced(-1,0,this.#n.moveItem(t,n,this.#n.rowOf(t)?.parent))}#y(e,{documentId:t,shown:n}){this.#e=t,e.dataTransfer?.setData(gt,t),e.dataTransfer?.setData(`text/plain`,n)}#b(e){if(this.#e===void 0&&this.#n.dragged===void 0)return;e.preventDefault();let t=e.target.closest(`[data-folder]`)?.dataset.folder,n=this.#o,r=t===void 0?void 0:n.find(({folder:e})=>e?.key===t);this.dropAt=r??n[this.#t.at(e.clientY,n.length)]??`end`}#x(e){let[t,n,{dropAt:r}]=[this.#e,this.#n.dragged,this],i=t??n?.id;if(this.#S(),i===void 0||r===void 0)return;e.preventDefault();let a=r===`end`?void 0:r;this.#n.move(i,a?.folder??a?.parent);let o=a?.document?.documentId;t!==void 0&&a?.folder===void 0&&o!==t&&p(this,`document-moved`,{documentId:t,before:o})}#S(){this.#e=this.#n.dragged=this.dropAt=void 0}#C({current:e,atHome:t,atSettings:n}){let r=this.#o,i=[e.documentId,this.reached,this.renaming,this.#e],a=r.flatMap(({document:e},t)=>e&&i.includes(e.documentId)?[t]:[]),o=t||n?void 0:e.documentId;return k(this.#t.drawn(r.length,a),e=>r[e]?.document?.documentId??r[e]?.folder?.key,e=>{let t=r[e];if(t===void 0)return v;let{document:n,folder:i,depth:a}=t;if(i!==void 0)return g`<li
class=${t===this.dropAt?`drop-in`:``}
data-folder=${i.key}
aria-level=${a+1}
aria-posinset=${e+1}
aria-setsize=${r.length}
>
${this.#n.render(t,i)}
</li>`;let s=[o===n.documentId,this.renaming===n.documentId,t===this.dropAt];return Ce([n,e,a,r.length,this.#w(n),...s],()=>this.#T(t,n,e,s[0]===!0))})}#w({documentId:e}){let{news:t}=this.#a,n=t?.countIn(e)??0;return n>0||t?.isChanged(e)===!0?n:void 0}#T(e,t,r,i){let a=this.#o.length,{documentId:o,kind:s,shown:c,href:l}=t;if(this.renaming===o)return g`<li aria-posinset=${r+1} aria-setsize=${a}>${this.#u(t)}</li>`;let u=this.#w(t),ee=this.dropAt===e?`drop`:``;return g`<li
class=${ee}
aria-level=${e.depth+1}
aria-posinset=${r+1}
aria-setsize=${a}
@focusin=${()=>this.reached=o}
>
<a
class="item"
.style=${ct(e)}
href=${l}
title=${c}
draggable=${this.#g?`false`:`true`}
aria-current=${i?`page`:v}
aria-description=${u===void 0?v:j.rail.unseen(u)}
aria-keyshortcuts=${this.#g?v:`F2 Alt+ArrowUp Alt+ArrowDown Delete`}
@click=${()=>p(this,`rail-left`)}
@keydown=${e=>this.#p(e,t)}
@dragstart=${e=>this.#y(e,t)}
>${C[n(s)]}<span class="title">${c}</span
>${u===void 0?v:$e(u)}</a
>
<ws-menu label=${j.rail.more(c)} .items=${()=>this.#v(t)}
>${C.more}</ws-menu
>
</li>`}render(){let{view:e,session:t}=this;if(e===void 0||t===void 0)return v;this.#a.follow(this.session);let{documents:n}=e;this.#o=this.#n.rows(t,n);let[r]=n;return g`<nav aria-label=${j.rail.documents}>
${this.#g&&e.name===``?v:M(N(t,{}),{label:j.rail.spaceName,className:`space`,placeholder:r===void 0||r.shown===j.untitled?j.rail.nameSpace:r.shown,isReadOnly:this.#g})}
<input
class="file"
type="file"
multiple
hidden
aria-label=${j.rail.files}
@change=${this.#c}
/>
<input
class="folder"
type="file"
webkitdirectory
hidden
aria-label=${j.rail.folder}
@change=${this.#c}
/>
<ws-search
.session=${this.session}
.view=${e}
@search-typed=${e=>this.searching=e.detail}
></ws-search>
<div class="head" ?hidden=${this.searching}>
<h2>${j.rail.documents}</h2>
<ws-menu class="new" ?hidden=${this.#g} label=${j.rail.create} .items=${this.#_}
>${C.plus}</ws-menu
>
</div>
<ul
class="documents ${this.dropAt===`end`?`drop-end`:``}"
?hidden=${this.searching}
@dragover=${e=>this.#b(e)}
@drop=${e=>this.#x(e)}
@dragend=${()=>this.#S()}
>
${this.#C(e)}
</ul>
${this.searching?v:this.#r.render(t,e.removed)}
</nav>
<div class="foot">
${this.#a.news&&g`<ws-news .session=${this.session} .view=${e}></ws-news>`}
<ws-files-item .session=${this.session}></ws-files-item>
${this.#E(`#/home`,C.home,j.rail.spaces,e.atHome)}
${this.#E(`#/settings`,C.settings,j.rail.settings,e.atSettings)}
</div>`}#E(e,t,n,r){return g`<a
class="item home"
href=${e}
aria-current=${r?`page`:v}
@click=${()=>p(this,`rail-left`)}
>${t}<span class="title">${n}</span></a
>`}};S([b({attribute:!1})],Z.prototype,`session`,void 0),S([b({attribute:!1})],Z.prototype,`view`,void 0),S([b({attribute:!1})],Z.prototype,`actions`,void 0),S([_()],Z.prototype,`renaming`,void 0),S([_()],Z.prototype,`dropAt`,void 0),S([x(`.rename`)],Z.prototype,`renameInput`,void 0),S([_()],Z.prototype,`searching`,void 0),S([x(`ws-search`)],Z.prototype,`search`,void 0),S([x(`.file`)],Z.prototype,`fileInput`,void 0),S([x(`.folder`)],Z.prototype,`folderInput`,void 0),S([_()],Z.prototype,`reached`,void 0),Z=S([h(`ws-rail`)],Z);var _t=f` :host{position:absolute;inset:92px 0 auto;pointer-events:none;} section{width:min(var(--measure), 100% - 48px);margin:0 auto;color:var(--ink-2);font-size:15px;line-height:24px;animation:appear 200ms;} p{max-width:48ch;text-wrap:pretty;} b{color:var(--ink);font-weight:600;} .ways{display:flex;flex-wrap:wrap;align-items:center;gap:0 16px;max-width:none;margin-top:12px;color:var(--ink-3);} button{min-height:32px;color:var(--thread);font-weight:600;pointer-events:auto;} a{display:inline-flex;align-items:center;min-height:44px;color:var(--ink-3);text-underline-offset:3px;pointer-events:auto;} button:hover{text-decoration:underline;text-underline-offset:3px;} @keyframes appear{from{opacity:0;} } @media (prefers-reduced-motion:reduce){section{animation:none;} } @media (pointer:coarse), (max-width:699px){button{min-height:44px;} } `,Q=class extends d{constructor(...e){super(...e),this.actions=()=>({}),this.write=()=>void 0,this.#e=new y(this,e=>e.subscribeDocuments(()=>this.requestUpdate()))}static{this.styles=[a,_t]}#e;willUpdate(){this.session!==void 0&&this.#e.follow(this.session)}async#t(e){let{templates:t}=await T.templates(),{session:n}=this;n?.page.text()===``&&(t.find(t=>t.id===e)?.begin(n,n.firstPage,new Date),this.write())}render(){if(this.session?.page.text()!==``)return v;let{lead:e,about:t,begin:n,meeting:r,packing:i,board:a,poll:o,bookings:s,lab:c}=j.welcome;return g`<section aria-label=${j.welcome.label}>
<p><b>${e}</b> ${t}</p>
<p class="ways">
${n}
<button type="button" @click=${()=>void this.#t(`meeting`)}>${r}</button>
<button type="button" @click=${()=>void this.#t(`packing`)}>${i}</button>
<button type="button" @click=${()=>this.actions()[`new-board`]?.()}>${a}</button>
<button type="button" @click=${()=>this.actions()[`new-poll`]?.()}>${o}</button>
<button type="button" @click=${()=>this.actions()[`new-bookings`]?.()}>${s}</button>
</p>
<a href="lab.html" target="_blank">${c}</a>
</section>`}};S([b({attribute:!1})],Q.prototype,`session`,void 0),S([b({attribute:!1})],Q.prototype,`actions`,void 0),S([b({attribute:!1})],Q.prototype,`write`,void 0),Q=S([h(`ws-welcome`)],Q);var vt=f` .tick{margin-bottom:12px;} h2{font:600 20px/32px var(--read);} ws-access{display:block;min-height:48px;} .row{display:flex;gap:8px;margin-bottom:16px;} input, .text{min-width:0;min-height:36px;padding:0 10px;border:1px solid var(--line-control);border-radius:var(--radius);background:var(--sheet);} .link{flex:1;color:var(--ink-2);font:13px/20px var(--mono);text-overflow:ellipsis;} .link::selection{background:var(--selection);color:var(--ink);} input:focus{border-color:var(--thread);outline:1px solid var(--thread);outline-offset:0;} .copy{min-width:100px;min-height:36px;} p + p, ws-delivery + p{margin-top:12px;} p.sr-only{margin:0;} b{font-weight:600;} .camera{display:flex;align-items:center;gap:16px;margin-top:16px;color:var(--ink-2);font-size:14px;line-height:20px;} ws-qr{flex:none;width:164px;} .called{display:grid;gap:4px;margin-top:16px;font-size:14px;line-height:20px;} .note{display:flex;gap:10px;padding:10px 12px;border:1px solid var(--line);border-radius:var(--radius);background:var(--sheet);font-size:14px;line-height:20px;} .note .icon{margin-top:1px;color:var(--waiting);} @media (max-width:699px){dialog{padding:8px 16px 20px;} ws-access{min-height:56px;} .row{flex-direction:column;} .row > input, input, .text{flex:none;width:100%;min-height:44px;font-size:16px;} } `,yt=2500;function bt(e){let{hostname:t}=new URL(e);return t===`localhost`||t.endsWith(`.localhost`)||t===`[::1]`||t.startsWith(`127.`)}var $=class extends d{constructor(...e){super(...e),this.invitation=``,this.leads=!0,this.opened=0,this.meaning=[],this.isUnnamed=!1,this.copied=`not-yet`}static{this.styles=[a,Ne,Pe,vt]}#e;async show(e){this.invitation=e,this.copied=`not-yet`,this.opened++,this.leads=!0,this.meaning=this.session?.isReader===!0?[]:P.meaning,this.isUnnamed=this.view!==void 0&&D(this.view.profile.name),ve(`withoutServer`,`locks`),this.session?.loadMailbox?.().then(()=>this.requestUpdate()),await this.updateComplete,Se(this.dialog),this.input?.focus()}get#t(){let{current:e,documents:t,absence:n,atHome:r,atSettings:i}=this.documents??{};return e?.documentId===t?.[0]?.documentId||n!==void 0||r===!0||i===!0?void 0:e}get#n(){return this.leads&&this.#t?`${this.invitation}/${this.#t.documentId}`:this.invitation}#r(e){e.setSelectionRange(0,e.value.length,`backward`),e.scrollLeft=0}async#i(){try{await navigator.clipboard.writeText(this.#n),this.copied=`copied`}catch{this.copied=`refused`,this.input?.focus()}window.clearTimeout(this.#e),this.#e=window.setTimeout(()=>this.copied=`not-yet`,yt)}#a(e){let{left:t,right:n,top:r,bottom:i}=this.dialog.getBoundingClientRect(),{clientX:a,clientY:o,detail:s}=e,c=a<t||a>n||o<r||o>i;e.target===this.dialog&&s>0&&c&&this.dialog.close()}render(){return g`<dialog aria-labelledby="title" @click=${e=>this.#a(e)}>
${this.opened===0?v:this.#c()}
</dialog>`}get#o(){return`share`in navigator&&matchMedia(`(pointer: coarse)`).matches}#s(){navigator.share({url:this.#n}).catch(()=>void 0)}#c(){let{session:e,view:t}=this;return g`<div class="head">
<h2 id="title">${P.title}</h2>
<button type="button" class="close" @click=${()=>this.dialog.close()}>
${C.close}<span class="sr-only">${P.close}</span>
</button>
</div>
<ws-access
.session=${e}
.view=${t}
.opened=${this.opened}
@link-chosen=${({detail:e})=>{e.link!==this.invitation&&(this.copied=`not-yet`),this.invitation=e.link,this.meaning=e.meaning}}
></ws-access>
${this.invitation===``?v:this.#l()}
${this.isUnnamed&&t!==void 0?g`<label class="called"
><span>${P.yourName}</span>${A(this.session,`text`)}</label
>`:v}
<ws-lock-progress .session=${e} .view=${t}></ws-lock-progress>
<ws-paste .texts=${e?.pasted} .spaceId=${e?.spaceId??``}></ws-paste>
<ws-links .session=${e} .view=${t}></ws-links>`}#l(){let[e,t,n]=[this.copied,this.#n,this.#t],[r,i]=this.meaning;return g`<div class="row">
<input
class="link"
readonly
aria-label=${P.link}
spellcheck="false"
.value=${t}
@focus=${e=>this.#r(e.currentTarget)}
/>
<button
type="button"
class="button ${this.#o?``:`primary`} copy"
@click=${()=>void this.#i()}
>
${e===`copied`?g`${C.check}${P.copied}`:g`${C.copy}${P.copy}`}
</button>
${this.#o?g`<button type="button" class="button primary" @click=${()=>this.#s()}>
${C.share}${P.send}
</button>`:v}
</div>
<p class="sr-only" role="status">
${e===`copied`?P.linkCopied:e===`refused`?P.refused:``}
</p>
${e===`refused`?g`<p class="note">${P.refusedHelp}</p>`:v}
${n&&g`<label class="tick"
><input
type="checkbox"
.checked=${this.leads}
@change=${()=>this.leads=!this.leads}
/>${P.leadsTo(n.shown)}</label
>`}
<p><b>${r}</b>${i}</p>
<ws-delivery
.mailbox=${this.session?.mailbox}
.view=${this.view}
.occasion=${`${String(this.opened)} ${t}`}
></ws-delivery>
${bt(t)?g`<p class="note"><span>${C.warning}</span><span>${P.localOnly}</span></p>`:g`<div class="camera">
<ws-qr .text=${t} label=${P.qr}></ws-qr>
<p>${P.scan}</p>
</div>`}`}};S([b()],$.prototype,`invitation`,void 0),S([b({attribute:!1})],$.prototype,`session`,void 0),S([b({attribute:!1})],$.prototype,`view`,void 0),S([b({attribute:!1})],$.prototype,`documents`,void 0),S([_()],$.prototype,`leads`,void 0),S([_()],$.prototype,`opened`,void 0),S([_()],$.prototype,`meaning`,void 0),S([_()],$.prototype,`isUnnamed`,void 0),S([_()],$.prototype,`copied`,void 0),S([x(`dialog`)],$.prototype,`dialog`,void 0),S([x(`.link`)],$.prototype,`input`,void 0),$=S([h(`ws-share`)],$);var xt=e({closeOnBack:()=>O});export{O as closeOnBack,F as n,xt as t};