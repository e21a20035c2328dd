import{Jn as e,ar as t,fr as n,ir as r,lr as i,rr as a,zn as o}from"./shell-B0KDLczM.js";import{r as s}from"./back-Bkoi00sH.js";import{t as c}from"./dialog.styles-D9NHyQ3N.js";import{t as l}from"./form.styles-NyW7SLmG.js";var u=class extends t{constructor(...e){super(...e),this.answered=()=>void 0}static{this.styles=[e,c,l,n`
dialog {
overflow-wrap: anywhere;
}
`]}firstUpdated(){s(this.renderRoot.querySelector(`dialog`))}render(){let{title:e,text:t,no:n,yes:r}=this.question??{};return i`<dialog
aria-labelledby="title"
aria-describedby="text"
@close=${({currentTarget:e})=>{let t=e,n=t.querySelector(`form`)??void 0;this.answered(t.returnValue===`yes`?new FormData(n):void 0)}}
>
<h2 id="title">${e}</h2>
<p id="text">${t}</p>
<form method="dialog">
${this.fields&&i`<div class="fields">${this.fields}</div>`}
<div class="choices">
<button
type="button"
class="button"
@click=${()=>this.renderRoot.querySelector(`dialog`)?.close()}
>
${n}
</button>
<button class="button primary" value="yes">${r}</button>
</div>
</form>
</dialog>`}};o([a({attribute:!1})],u.prototype,`question`,void 0),o([a({attribute:!1})],u.prototype,`fields`,void 0),u=o([r(`ws-question`)],u);async function d(e){return e===void 0||await f(e)!==void 0}function f(e,t){let n=new u;return n.question=e,n.fields=t,document.body.append(n),new Promise(e=>{n.answered=t=>{n.remove(),e(t)}})}export{f as n,d as t};