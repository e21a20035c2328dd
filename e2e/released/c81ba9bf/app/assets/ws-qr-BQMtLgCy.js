import{Jn as e,ar as t,fr as n,ir as r,lr as i,nr as a,or as o,rr as s,ur as c,zn as l}from"./shell-B0KDLczM.js";import{k as u}from"./first-BZXdbCuX.js";var d=2953,f=class extends t{constructor(...e){super(...e),this.text=``,this.label=``,this.rows=[]}static{this.styles=[e,n`
:host {
display: block;
width: min(100%, 400px);
}
/* Dark on light in both themes: many a camera does not read the reverse. */
svg {
display: block;
border-radius: var(--radius);
background: #fff;
fill: #000;
shape-rendering: crispEdges;
}
`]}willUpdate(e){e.has(`text`)&&this.#e(this.text)}async#e(e){if(this.rows=[],new TextEncoder().encode(e).length>d)return;let t=await u(()=>peerloomImport(`./qr-CwRBp8dd.js`).then(e=>e.encodeQR,()=>void 0),[],import.meta.url);t!==void 0&&e===this.text&&(this.rows=t(e,`raw`,{ecc:`low`,border:4}))}render(){if(this.rows.length===0)return o;let e=this.rows.length;return i`<svg viewBox="0 0 ${e} ${e}" role="img" aria-label=${this.label}>
${c`<path d=${p(this.rows)} />`}
</svg>`}};l([s()],f.prototype,`text`,void 0),l([s()],f.prototype,`label`,void 0),l([a()],f.prototype,`rows`,void 0),f=l([r(`ws-qr`)],f);function p(e){let t=[];return e.forEach((e,n)=>{for(let r=0;r<e.length;r++){if(e[r]!==!0)continue;let i=r;for(;e[r+1]===!0;)r++;t.push(`M${String(i)} ${String(n)}h${String(r+1-i)}v1H${String(i)}z`)}}),t.join(``)}