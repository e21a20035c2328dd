import{$n as e,Jn as t,Kn as n,Nn as r,Xn as i,Yn as a,bn as o,qn as s,rr as c,tr as l}from"./shell-B5sT4Oke.js";import{S as u}from"./first-CD2BkaTb.js";var d=2953,f=class extends a{constructor(...e){super(...e),this.text=``,this.label=``,this.rows=[]}static{this.styles=[r,c`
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
    `]}willUpdate(e){e.has(`text`)&&this.#e(this.text)}async#e(e){if(this.rows=[],new TextEncoder().encode(e).length>d)return;let t=await u(()=>import(`./qr-BWSDgEky.js`).then(e=>e.encodeQR,()=>void 0),[],import.meta.url);t!==void 0&&e===this.text&&(this.rows=t(e,`raw`,{ecc:`low`,border:4}))}render(){if(this.rows.length===0)return i;let t=this.rows.length;return e`<svg viewBox="0 0 ${t} ${t}" role="img" aria-label=${this.label}>
      ${l`<path d=${p(this.rows)} />`}
    </svg>`}};o([s()],f.prototype,`text`,void 0),o([s()],f.prototype,`label`,void 0),o([n()],f.prototype,`rows`,void 0),f=o([t(`ws-qr`)],f);function p(e){let t=[];return e.forEach((e,n)=>{for(let r=0;r<e.length;r++){if(e[r]!==!0)continue;let i=r;for(;e[r+1]===!0;)r++;t.push(`M${String(i)} ${String(n)}h${String(r+1-i)}v1H${String(i)}z`)}}),t.join(``)}