import{Hn as e,Jn as t,ar as n,fr as r,gn as i,hn as a,ir as o,lr as s,nr as c,or as l,qn as u,rr as d,tr as f,zn as p}from"./shell-B0KDLczM.js";import"./peer-network-Bwd9Iuzo.js";import"./ws-qr-BQMtLgCy.js";import{t as m}from"./all-icons-CIKNqJvd.js";import{r as h}from"./back-Bkoi00sH.js";var g=108e5,_=3e5,v=class{#e;#t;#n=new Set;#r;#i=0;#a=``;constructor(e){this.#e=e}get asks(){if(this.#t===void 0&&this.#r===void 0)return[...this.#e.words()].filter(([,e])=>e?.type===`lectures`).map(([e])=>e).find(e=>!this.#n.has(e))}get seat(){return this.#t}sit(e,t){let n=this.#e.words().get(e),r=n?.type===`lectures`?n.parting?.number??0:0,i=this.#e.nowMs();this.#n.add(e),this.#t={lecturer:e,row:t,sinceMs:i,heardMs:i,lastNumber:r,apart:void 0},this.#e.say({type:`sits`,row:t,lecturer:e})}refuse(e){this.#n.add(e)}standUp(){this.#t!==void 0&&(this.#t=void 0,this.#s(void 0),this.#e.say(void 0))}get lectures(){return this.#r!==void 0}get parted(){return this.#r?.parted}begin(){this.standUp(),this.#r??={parted:void 0},this.#e.say({type:`lectures`})}part(e,t){if(this.#r===void 0||this.#r.parted!==void 0)return;let n={number:++this.#i,fromRow:e,forS:t};this.#r.parted={parting:n,untilMs:this.#e.nowMs()+1e3*t},this.#e.say({type:`lectures`,parting:n})}end(){this.#r!==void 0&&(this.#r=void 0,this.#e.say(void 0))}look(){let e=this.#e.nowMs(),t=this.#r;t?.parted!==void 0&&e>=t.parted.untilMs&&(t.parted=void 0,this.#e.say({type:`lectures`}));let n=this.#e.words();for(let e of this.#n)n.has(e)&&n.get(e)?.type!==`lectures`&&this.#n.delete(e);this.#t!==void 0&&this.#o(this.#t,n,e)}#o(e,t,n){if(e.apart!==void 0&&n>=e.apart.untilMs&&(e.apart=void 0,e.heardMs=n,this.#s(void 0)),e.apart===void 0){let r=t.get(e.lecturer);if(r!==void 0&&(e.heardMs=n),t.has(e.lecturer)&&r?.type!==`lectures`||n-e.heardMs>_||n-e.sinceMs>g){this.standUp();return}let i=r?.type===`lectures`?r.parting:void 0;if(i===void 0||i.number<=e.lastNumber||(e.lastNumber=i.number,e.row<i.fromRow))return;e.apart={parting:i,untilMs:n+1e3*i.forS,company:new Set}}let{company:r,parting:i}=e.apart;for(let[n,a]of t)a?.type===`sits`&&a.lecturer===e.lecturer&&a.row>=i.fromRow?r.add(n):r.delete(n);this.#s(new Set(r))}#s(e){let t=e===void 0?``:`only ${[...e].sort().join()}`;t!==this.#a&&(this.#a=t,this.#e.keepTo(e))}};function y(e,t){let{people:n,words:r,reached:i,lecturer:a,parting:o}=e,s=e=>e!==void 0&&o!==void 0&&e>=o.fromRow,c=new Map;for(let e of t)s(e.row)&&c.set(e.replicaId,{...e,state:`apart`});for(let{replicaId:e,profile:t,self:o}of n){if(o||!i.has(e))continue;let n=r.get(e),l=n?.type===`sits`&&n.lecturer===a?n.row:void 0;c.set(e,{replicaId:e,profile:t,row:l,state:s(l)?`apart`:`heard`})}return[...c.values()]}function b(e){let t=new Map;for(let n of e)t.set(n.row,[...t.get(n.row)??[],n]);return[...t].sort(([e=0],[t=0])=>e-t)}function x(e,t,n){let r={here:0,apart:0};for(let[i,a]of t)r[n(i)?`apart`:`here`]+=a-(e.get(i)??0);return r}function S(e){let t=Math.max(0,Math.ceil(e/1e3));return`${String(Math.floor(t/60))}:${String(t%60).padStart(2,`0`)}`}var C=r` .card, .strip{position:fixed;z-index:3;inset:auto 16px 16px auto;max-width:min(440px, calc(100vw - 32px));padding:12px 16px;border:1px solid var(--line-control);border-radius:var(--radius-2);background:var(--paper);color:var(--ink);font:400 15px/22px var(--ui);text-wrap:pretty;} .strip{display:flex;align-items:center;gap:12px;padding:8px 8px 8px 16px;font-size:14px;line-height:20px;} .strip.apart{border-color:var(--broken);} .left{color:var(--broken);font:600 18px/24px var(--mono);} label{display:flex;align-items:center;gap:8px;margin-top:12px;} input{width:8ch;height:32px;padding:0 8px;border:1px solid var(--line-control);border-radius:var(--radius);background:var(--sheet);} .choices{display:flex;flex-wrap:wrap;justify-content:flex-end;gap:8px;margin-top:12px;} @media (max-width:699px){.card, .strip{inset:auto 16px calc(64px + env(safe-area-inset-bottom));max-width:none;} .strip p{flex:1;} input{height:44px;font-size:16px;} } `,w=r` dialog{width:100vw;max-width:none;height:100dvh;max-height:none;padding:0;border:0;background:var(--paper);color:var(--ink);--unit:clamp(14px, 1.5vw, 40px);font:400 var(--unit) / 1.4 var(--ui);} dialog[open]{display:grid;grid-template-rows:auto minmax(0, 1fr) auto;} .head, .foot{display:flex;flex-wrap:wrap;align-items:center;gap:0.6em 1.6em;padding:1em 1.6em;} h1{font-size:1.8em;line-height:1.2;font-weight:600;} .head p{color:var(--ink-2);} .close{display:grid;place-items:center;width:44px;height:44px;margin-left:auto;color:var(--ink-3);} .room{display:flex;flex-direction:column;justify-content:center;gap:0.8em;padding:0 1.6em;overflow:auto;} section{display:flex;align-items:center;gap:1.2em;} h2{flex:none;width:2ch;color:var(--ink-3);font:400 1.4em/1 var(--mono);text-align:right;} ul{display:flex;flex-wrap:wrap;gap:0.6em 1.2em;} li{display:flex;align-items:center;gap:0.4em;} ws-avatar{--avatar:2.4em;} li.apart{color:var(--ink-3);} .cut{display:flex;align-items:center;gap:0.8em;color:var(--broken);} .cut::before, .cut::after{flex:1;height:0;border-top:3px dashed currentColor;content:'';} .cut b{font:600 2em/1 var(--mono);} .empty{margin:auto;color:var(--ink-2);font-size:1.4em;} .foot{border-top:1px solid var(--line);background:var(--shade);} .foot p{flex:1;min-width:16em;} ws-qr{width:clamp(96px, 11vw, 260px);} form{display:flex;flex-wrap:wrap;align-items:center;gap:0.6em 1em;} select{min-height:2.2em;padding:0 0.4em;border:1px solid var(--line-control);border-radius:var(--radius);background:var(--sheet);color:inherit;font:inherit;} .button{min-height:2.4em;font-size:1em;line-height:1.2;} `,T=500,E=[[30,`30 seconds`],[60,`a minute`],[120,`2 minutes`],[300,`5 minutes`]],D=class extends n{static{this.styles=[t,w]}#e;constructor(){super(),this.places=[],this.addController({hostConnected:()=>{this.#e=window.setInterval(()=>this.#t(),T)},hostDisconnected:()=>window.clearInterval(this.#e)})}async show(){this.#t(),await this.updateComplete,h(this.dialog)}#t(){let{session:e,hall:t}=this,n=e.people(),r=n.find(({self:e})=>e)?.replicaId;if(r===void 0)return;let i=e.status().peers.filter(({state:e})=>e!==`gone`);this.places=y({people:n,lecturer:r,words:e.hall.words(),parting:t.parted?.parting,reached:new Set(i.map(({replicaId:e})=>e))},this.places)}#n(e){e.preventDefault();let t=new FormData(e.currentTarget),n=Number(t.get(`row`)),r=this.places.filter(({row:e=0})=>e>=n).map(({replicaId:e})=>e);this.last={apart:new Set(r),clock:new Map(this.session.network.read().clock)},this.hall.part(n,Number(t.get(`for`))),this.#t()}#r(){this.dialog.close(),this.hall.end(),i(this,`lecture-ended`)}render(){let{places:t,hall:n}=this,r=b(t),i=t.filter(({row:e})=>e!==void 0).length,o=n.parted?.parting.fromRow,c=r.findIndex(([e=0])=>o!==void 0&&e>=o);return s`<dialog aria-label="The room">
<div class="head">
<h1>${e(t.length+1,`device`)} in this room</h1>
<p>${i} of them ${i===1?`lets`:`let`} you part it</p>
<button type="button" class="close" @click=${()=>this.dialog.close()}>
${m.close}<span class="sr-only">Close the wall</span>
</button>
</div>
<div class="room">
${r.map(([e,t],n)=>s`${n===c?this.#i():l}
<section aria-label=${e===void 0?`Without a row`:`Row ${String(e)}`}>
<h2>${e??`–`}</h2>
<ul>
${t.map(({profile:e,state:t})=>{let n=a(e.name);return s`<li class=${t}>
<ws-avatar name=${n} colour=${e.colour} ?away=${t===`apart`}></ws-avatar
>${n}
</li>`})}
</ul>
</section>`)}
${r.length===0?s`<p class="empty">Scan the code to sit down.</p>`:l}
</div>
<div class="foot">
<ws-qr .text=${this.session.shareLink()} label="The way into this room, as a QR code"></ws-qr>
${n.parted===void 0?this.#a(r.map(([e])=>e)):l}
<p role="status">${this.#o()}</p>
<button type="button" class="button" @click=${()=>this.#r()}>End the lecture</button>
</div>
</dialog>`}#i(){let e=(this.hall.parted?.untilMs??0)-performance.now();return s`<p class="cut"><span>Nothing passes here</span> <b role="timer">${S(e)}</b></p>`}#a(e){let t=e.filter((e,t)=>e!==void 0&&(t>0||e>1));return t.length===0?l:s`<form @submit=${e=>this.#n(e)}>
<label
>Part before row
<select name="row">
${t.map(e=>s`<option>${e}</option>`)}
</select></label
>
<label>
for
<select name="for" aria-label="For how long">
${E.map(([e,t])=>s`<option value=${e}>${t}</option>`)}
</select>
</label>
<button class="button primary">Part the room</button>
</form>`}#o(){let{last:t,hall:n,places:r}=this;if(t===void 0)return``;let i=x(t.clock,this.session.network.read().clock,e=>t.apart.has(e)),a=`${e(i.here,`change`)} before the cut`;if(n.parted!==void 0)return`${a}. What is written behind it nobody here can know.`;let o=r.filter(({replicaId:e})=>t.apart.has(e)).length;return`${a}, ${String(i.apart)} behind it: ${o===t.apart.size?`all are together again.`:`${String(o)} of ${String(t.apart.size)} are back.`}`}};p([d({attribute:!1})],D.prototype,`session`,void 0),p([d({attribute:!1})],D.prototype,`hall`,void 0),p([c()],D.prototype,`places`,void 0),p([c()],D.prototype,`last`,void 0),p([f(`dialog`)],D.prototype,`dialog`,void 0),D=p([o(`ws-wall`)],D);var O=250,k=class extends n{static{this.styles=[t,C]}#e;#t=``;#n=new u(this,e=>{let t=this.#e=new v({nowMs:()=>performance.now(),words:()=>e.hall.words(),say:t=>e.hall.say(t),keepTo:t=>e.hall.keepTo(t)}),n=()=>{t.look();let e=this.#r(t);e!==this.#t&&this.requestUpdate(),this.#t=e},r=e.subscribe(n),i=window.setInterval(n,O);return()=>{r(),window.clearInterval(i),t.standUp(),t.end()}});willUpdate(){this.session!==void 0&&this.#n.follow(this.session)}#r(e){let{asks:t,seat:n,lectures:r,parted:i}=e,a=(n?.apart??i)?.untilMs,o=a===void 0?``:S(a-performance.now());return[t,n?.lecturer,n?.row,r,o].join()}#i(e){return a(this.session?.people().find(t=>t.replicaId===e)?.profile.name??``)}async hold(){await this.updateComplete,this.#e?.begin(),this.requestUpdate(),await this.updateComplete,await this.wall?.show()}#a(e,t){e.preventDefault();let n=Number(new FormData(e.currentTarget).get(`row`));this.#e?.sit(t,Math.min(60,Math.max(1,Math.round(n)))),this.requestUpdate()}#o(e){this.#e?.refuse(e),this.requestUpdate()}render(){let[e,t]=[this.#e,this.session];if(e===void 0||t===void 0)return l;let{asks:n,seat:r,lectures:i}=e;return i?s`<section class="strip" aria-label="A lecture">
<p>You hold a lecture here.</p>
<button type="button" class="button" @click=${()=>void this.wall?.show()}>Show the wall</button>
</section>
<ws-wall .session=${t} .hall=${e} @lecture-ended=${()=>this.requestUpdate()}></ws-wall>`:r===void 0?n===void 0?l:this.#s(n):this.#c(e,r)}#s(e){let t=this.#i(e);return s`<form
class="card"
aria-label="A lecture"
@submit=${t=>this.#a(t,e)}
>
<p role="status">
<b>${t}</b> holds a lecture here. May ${t} part the room now and then? For some minutes this
device then hears only those who sit behind the cut, too. Nothing is lost, and you can take it back at
any time.
</p>
<label
>I sit in row
<input name="row" type="number" inputmode="numeric" required min="1" max=${60} value="1"
/></label>
<div class="choices">
<button type="button" class="button" @click=${()=>this.#o(e)}>
No, just take part
</button>
<button class="button primary">Yes, in this lecture</button>
</div>
</form>`}#c(e,{lecturer:t,row:n,apart:r}){let i=this.#i(t);return s`<section class="strip ${r===void 0?``:`apart`}" aria-label="A lecture">
<p role="status">
${r===void 0?s`${i} may part the room. You sit in row ${n}.`:s`You hear only those from row ${r.parting.fromRow} on.`}
</p>
${r===void 0?l:s`<b class="left" role="timer">${S(r.untilMs-performance.now())}</b>`}
<button
type="button"
class="button"
@click=${()=>{e.standUp(),this.requestUpdate()}}
>
Take it back
</button>
</section>`}};p([d({attribute:!1})],k.prototype,`session`,void 0),p([f(`ws-wall`)],k.prototype,`wall`,void 0),k=p([o(`ws-hall`)],k);export{k as WsHall};