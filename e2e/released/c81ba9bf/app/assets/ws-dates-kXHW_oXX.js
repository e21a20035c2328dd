const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./shell-BdsZ6Iyj.css"])))=>i.map(i=>d[i]);
import{Jn as e,ar as t,fr as n,ir as r,lr as i,nr as a,or as o,tr as s,zn as c}from"./shell-B0KDLczM.js";import{t as l}from"./guard-CY1wRJrY.js";import{r as u}from"./back-Bkoi00sH.js";import{t as d}from"./dialog.styles-D9NHyQ3N.js";import{t as f}from"./form.styles-NyW7SLmG.js";import{E as p,M as m,k as h}from"./agreement-BP9KvKOr.js";import{DateError as g,expandSeries as _,n as v,slotsOn as y,t as b,todayIn as x,weekOf as S}from"./series-C_DRk9YY.js";import{k as C}from"./first-BZXdbCuX.js";var w=e=>e.map(e=>`${e}|${e.slice(0,3)}`).join(`|`),T=(e,t)=>e.findIndex(e=>e.slice(0,3).toLowerCase()===t.slice(0,3).toLowerCase())+1,E=`(${w(h)}|sept)\\b\\.?`,D=`\\b(${w(b.weekdays)}|tues|thurs)s?\\b`,O=String.raw`(\d{1,2})(?:st|nd|rd|th|\.)?`,k=String.raw`(?:,? (\d{4})\b)?`,A=String.raw`\b(\d{1,2})(?:[:.](\d\d))?(?::\d\d)? ?([ap]m)?\b`,j=e=>new RegExp(e,`i`);function M(e){let t=(e,t,n,r,i=!1)=>({text:e,year:t===void 0?void 0:Number(t.length===2?`20${t}`:t),numbers:[n,r],isAmbiguous:i}),n=/\b(\d{4})[-/](\d\d?)[-/](\d\d?)(?:T|\b)/.exec(e);return n?t(n[0],n[1],Number(n[3]),Number(n[2])):(n=j(`(?<![\\d:])${O} (?:of )?${E}${k}`).exec(e),n?t(n[0],n[3],Number(n[1]),T(h,n[2]??``)):(n=j(`\\b${E} ${O}(?![\\d:])${k}`).exec(e),n?t(n[0],n[3],Number(n[2]),T(h,n[1]??``)):(n=/\b(\d\d?)\.(\d\d?)\.(\d{4}|\d\d\b)?/.exec(e),n?t(n[0],n[3],Number(n[1]),Number(n[2])):(n=/\b(\d\d?)\/(\d\d?)(?:\/(\d{4}|\d\d))?\b/.exec(e),n?t(n[0],n[3],Number(n[1]),Number(n[2]),!0):void 0))))}function N(e,t,n){let[r,i]=e.numbers,a=e.isAmbiguous&&t===`month-first`?{day:i,month:r}:{day:r,month:i},o=v.PlainDate.from(n);try{let t=v.PlainDate.compare(o.with(a),o)<0,n=e.year??o.year+Number(t);return v.PlainDate.from({...a,year:n},{overflow:`reject`})}catch(t){throw new g(b.errors.noSuchDate(e.text),{cause:t})}}function P(e,t=``,n=`00`,r){let i=r===void 0?Number(t):Number(t)%12+(/p/i.test(r)?12:0);if(Number(t)>(r?12:24)||Number(n)>59)throw new g(b.errors.noSuchTime(e.trim()));return`${String(i%24).padStart(2,`0`)}:${n}`}function F(e){let t=j(`(?:from )?${A} ?(?:-|–|to|until) ?${A}`).exec(e);if(t){let e=P(t[0],t[4],t[5],t[6]),n=Number(t[1])>12?e:P(t[0],t[1],t[2],t[3]??t[6]);return{text:t[0],from:n<e?n:P(t[0],t[1],t[2],t[3]),to:e}}return t=j(`(?:\\bat |(?=\\b\\d\\d?(?:[:.]\\d\\d| ?[ap]m\\b)))${A}`).exec(e),t?{text:t[0],from:P(t[0],t[1],t[2],t[3]),to:``}:{text:``,from:``,to:``}}var I=e=>e.replace(/\s+/g,` `).replace(/^[ ,.:;·–-]+|[ ,.:;·–-]+$/g,``),L=e=>e.length>0&&e.every(e=>M(e)!==void 0);function R(e){let t=e.flatMap(e=>M(e)??[]).filter(({isAmbiguous:e})=>e);return t.some(({numbers:[e]})=>e>12)?`day-first`:t.some(({numbers:[,e]})=>e>12)?`month-first`:t.find(({numbers:[e,t]})=>e!==t)??`day-first`}function z(e,t,n,r){if(e.length>2e3)throw new g(b.errors.tooMany(2e3));return e.flatMap(e=>{let i=M(e);if(i===void 0)throw new g(b.errors.noSuchDate(e));let a=/T[\d:]+Z\b/.test(e);if(/T[\d:]+[+-]\d\d:?\d\d/.test(e)||a)return[B(e,n)];let[o=``,...s]=e.split(i.text),c=`${o.replace(j(`${D}[., ]*$`),``)} ${s.join(` `)}`,{text:l,from:u,to:d}=F(c),f=I(c.replace(l,``)),p=y(N(i,t,r),{from:u,to:d,minutes:0,zone:n});if(p.length===0)throw new g(b.errors.noSuchTime(e));return p.map(e=>({...e,label:f}))})}function B(e,t){let[n=e]=/\d{4}-\S+/.exec(e)??[];try{let r=v.Instant.from(n),[i,a]=[r.epochMilliseconds,r.add({hours:1}).epochMilliseconds];return{startMs:i,endMs:a,zone:t,isAllDay:!1,label:I(e.replace(n,``))}}catch(e){throw new g(b.errors.noSuchDate(n),{cause:e})}}function V(e,t){let n=j(`\\bevery (?:day\\b|weekday\\b|weekend\\b|(?:${D}(?:, | and | & )?)+)`).exec(e);if(n===null)return;let r=e.slice(n.index+n[0].length),i=e=>{let t=j(e).exec(r);return r=r.replace(t?.[0]??``,` `),t},a=i(String.raw`\b(?:each|every) (half (?:an )?|\d+ ?)?(hour|h\b|min)\w*`),o=a?.[1]===void 0?1:Number(a[1])||.5,s=i(String.raw`\b(?:until|till|through) (?!\d\d?(?:[:.]\d\d)? ?(?:[ap]m|,|$|until))(.+?)(?= from | at |, \D|$)`),{from:c,to:l}=F(r),u=[...n[0].matchAll(new RegExp(D,`gi`))].map(([e])=>T(b.weekdays,e)),d=/weekday/i.test(n[0])?[1,2,3,4,5]:/weekend/i.test(n[0])?[6,7]:[1,2,3,4,5,6,7];return{label:I(e.slice(0,n.index)),firstDay:t,lastDay:H(s?.[1]??``,t),weekdays:u.length>0?u:d,from:c,to:l,minutes:a?Math.round(o*(/^h/i.test(a[2]??``)?60:1)):0}}function H(e,t){let n=M(e),r=R([e]);if(n!==void 0)return typeof r==`string`?N(n,r,t).toString():``;let[,i,a]=j(`\\b${E}${k}`).exec(e)??[];if(i===void 0)return``;let[o,s]=[v.PlainDate.from(t),T(h,i)],c=o.with({day:1,month:s,year:Number(a??o.year+Number(s<o.month))});return c.with({day:c.daysInMonth}).toString()}var U=5e6,W=[0,15,20,30,45,60,90,120,180],G=class extends t{constructor(...e){super(...e),this.request={},this.answered=()=>void 0,this.repeats=!1}static{this.styles=[e,d,f,n`
.preview {
margin-top: 16px;
padding: 8px 12px;
border-radius: var(--radius);
background: var(--shade);
font-size: 14px;
overflow-wrap: anywhere;
}
.warning {
margin-top: 8px;
padding-left: 10px;
border-left: 3px solid var(--waiting);
}
.choices .quiet {
margin: 0 auto 0 -14px;
}
`]}#e;firstUpdated(){u(this.dialog)}#t(){let{form:e,source:t}=this;try{if(t!==void 0)return t(e.zone,x(e.zone));if(this.repeats&&e.weekdays.length===0)return b.errors.noWeekdays;let n=this.repeats?e:{...e,lastDay:e.firstDay,weekdays:[]};return _(n).map(t=>({...t,label:e.label}))}catch(e){if(e instanceof g)return e.message;throw e}}async#n(){let e=this.fileInput.files?.[0];if(e===void 0)return;let{readCalendar:t}=await C(async()=>{let{readCalendar:e}=await peerloomImport(`./icalendar-Dj5oaMb3.js`);return{readCalendar:e}},__vite__mapDeps([0]),import.meta.url),n=e.size>U?void 0:await e.text();this.fileInput.value=``,this.source=(e,r)=>{if(n===void 0)throw new g(b.errors.tooLarge);return t(n,e,r)}}#r(e){this.#e=e,this.dialog.close()}#i(e){this.form={...this.form,...e}}#a(e,t,n){return i`<label
>${n}<input
type=${t}
value=${l([],()=>this.form[e])}
@input=${t=>this.#i({[e]:K(t)})}
/></label>`}#o(e){let{weekdays:t,firstDay:n}=this.form;this.repeats=e,t.length===0&&n.length===10&&this.#i({weekdays:[S(n).indexOf(n)+1]})}#s(){let{repeats:e}=this,{minutes:t,weekdays:n}=this.form,r=e=>n.includes(e)?n.filter(t=>t!==e):[...n,e];return i`<div class="fields">
${this.#a(`firstDay`,`date`,e?b.firstDay:b.date)}
${this.#a(`label`,`text`,b.label)}
</div>
<div class="fields">
${this.#a(`from`,`time`,b.from)} ${this.#a(`to`,`time`,b.to)}
<label
>${b.length}<select @change=${e=>this.#i({minutes:Number(K(e))})}>
${[...new Set([...W,t])].map(e=>i`<option value=${e} ?selected=${e===t}>${b.lengthOf(e)}</option>`)}
</select></label
>
</div>
<fieldset aria-label=${b.days}>
<p>${q(`checkbox`,b.repeat,e,()=>this.#o(!e))}</p>
${e?b.weekdays.map((e,t)=>q(`checkbox`,e.slice(0,3),n.includes(t+1),()=>this.#i({weekdays:r(t+1)}))):o}
</fieldset>
${e?i`<div class="fields">${this.#a(`lastDay`,`date`,b.lastDay)}</div>`:o}`}#c(){if(this.ambiguous===void 0)return o;let{text:e,numbers:[t,n]}=this.ambiguous,r=(e,t,n)=>q(`radio`,`${String(t)} ${h[n-1]??``}`,this.order===e,()=>this.order=e);return i`<fieldset>
<legend>${b.whichOrder(e)}</legend>
${r(`day-first`,t,n)} ${r(`month-first`,n,t)}
</fieldset>`}#l(e){if(typeof e==`string`)return i`<p>${e}</p>`;let t=e.length>4?[...e.slice(0,2),void 0,e.at(-1)]:e,n=this.request.warning?.(e.length,this.form.places);return i`<strong>${b.count(e.length)}</strong>
<ul>
${t.map(e=>i`<li>${e===void 0?`…`:p(e)}</li>`)}
</ul>
${n===void 0?o:i`<p class="warning">${n}</p>`}`}render(){let e=this.#t(),t=typeof e==`string`?0:e.length,{zone:n,places:r}=this.form,{places:a,lines:o}=this.request;return i`<dialog aria-labelledby="title" @close=${()=>this.answered(this.#e)}>
<h2 id="title">${b.title}</h2>
<form @submit=${t=>{t.preventDefault(),typeof e!=`string`&&this.#r({dates:e,places:r})}}>
${this.source===void 0?this.#s():this.#c()}
<div class="fields">
<label
>${b.zone}<select @change=${e=>this.#i({zone:K(e)})}>
${l([],()=>[...new Set([...Intl.supportedValuesOf(`timeZone`),n])].map(e=>i`<option value=${e} ?selected=${e===n}>${e.replaceAll(`_`,` `)}</option>`))}
</select></label
>
${a&&i`<label
>${b.places}<input
type="number"
required
min="1"
max=${a.max}
value=${a.usual}
@input=${e=>this.#i({places:Number(K(e))})}
/></label>`}
</div>
<div class="preview" role="status">${this.#l(e)}</div>
<input type="file" accept=".ics,text/calendar" hidden @change=${()=>void this.#n()} />
<div class="choices">
<button
type="button"
class="button quiet"
@click=${()=>o===void 0?this.fileInput.click():this.#r(`text`)}
>
${o===void 0?b.file:b.asText}
</button>
<button type="button" class="button" @click=${()=>this.#r(void 0)}>${b.cancel}</button>
<button class="button primary" ?disabled=${t===0}>${b.add(t)}</button>
</div>
</form>
</dialog>`}};c([a()],G.prototype,`form`,void 0),c([a()],G.prototype,`repeats`,void 0),c([a()],G.prototype,`source`,void 0),c([a()],G.prototype,`order`,void 0),c([s(`dialog`)],G.prototype,`dialog`,void 0),c([s(`[type=file]`)],G.prototype,`fileInput`,void 0),G=c([r(`ws-dates`)],G);var K=({currentTarget:e})=>e.value,q=(e,t,n,r)=>i`<label class="tick"
><input type=${e} name=${e} .checked=${n} @change=${r} />${t}</label
  >`;function J([e,...t],n){try{return e===void 0||t.length>0?void 0:V(e,n)}catch(e){if(e instanceof g)return;throw e}}function Y(e){let{lines:t,places:n}=e,r=m(),i=x(r),a=J(t??[],i),o=new G;if(t!==void 0&&a===void 0){if(t.length<2||!L(t))return Promise.resolve(`text`);let e=R(t);typeof e==`string`?o.order=e:o.ambiguous=e,o.source=(e,n)=>{if(o.order===void 0)throw new g(b.errors.chooseOrder);return z(t,o.order,e,n)}}let s={label:``,firstDay:i,lastDay:``,weekdays:[],from:``,to:``,minutes:0};return o.request=e,o.form={...a??s,zone:r,places:n?.usual??1},o.repeats=a!==void 0,document.body.append(o),new Promise(e=>{o.answered=t=>{o.remove(),e(t)}})}export{Y as askDates};