import{Jn as e,Ln as t,Rn as n,Yn as r,ar as i,f as a,ir as o,lr as s,rr as c,zn as l}from"./shell-B0KDLczM.js";var u={title:`This address isn’t secure enough`,lead:e=>[`Peerloom saves everything on your device. Browsers don’t allow that at a plain http address like `,e,`, so nothing you write here could be saved.`],here:`On the computer that runs Peerloom`,open:[`Open `,`. That address is always secure.`],certificate:`For everyone else, start it with a certificate`,proxy:`Or put a proxy with a certificate in front of it, such as Caddy`},d=class extends i{constructor(...e){super(...e),this.address=location.host}static{this.styles=[e,r,a]}render(){let{port:e,hostname:r}=new URL(`http://${this.address}`),i=e===``?`80`:e,a=`http://localhost${e===``?``:`:${e}`}/`,[o,c,l]=u.lead(this.address),[d,f]=u.open;return s`<header>${t}${n}</header>
<main>
<h1>${u.title}</h1>
<p class="lead">${o}<code>${c}</code>${l}</p>
<h2>${u.here}</h2>
<p>${d}<a href=${a}>${a}</a>${f}</p>
<h2>${u.certificate}</h2>
<pre>npm start -- --tls CERT KEY</pre>
<h2>${u.proxy}</h2>
<pre>
${r===``?`example.org`:r} {
  reverse_proxy localhost:${i}
}</pre>
</main>`}};l([c()],d.prototype,`address`,void 0),d=l([o(`ws-insecure`)],d);export{d as WsInsecure};