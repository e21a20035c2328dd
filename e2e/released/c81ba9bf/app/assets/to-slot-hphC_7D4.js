import{Wt as e,Xt as t,en as n,jn as r,lr as i,qt as a}from"./shell-B0KDLczM.js";import{Bt as o,Vt as s,rt as c}from"./first-BZXdbCuX.js";import{j as l}from"./agreement-BP9KvKOr.js";import{n as u}from"./ask-Dfe-h6_p.js";import{t as d}from"./add-slots-_F5myqhD.js";import{t as f}from"./items-B5mn_tlC.js";import{t as p}from"./editing-D711ixmH.js";import{r as m}from"./items-DBGUnIvX.js";async function h(h,g){let{session:_}=h,{documents:v,removed:y}=a(_.catalogue.document,_.firstPage),b=v.filter(({kind:e})=>e===`bookings`),x=o(r.sha256(s(`sheet of ${h.documentId}`)).subarray(0,16)),S=e=>e.some(({documentId:e})=>e===x),C=await u({...m.toSlot.question,text:l(g)},i`<label
>${m.toSlot.sheet}<select name="sheet">
${b.map(({documentId:e,title:t})=>i`<option value=${e}>${t||n.bookings.untitled}</option>`)}
${S(b)?``:i`<option value=${x}>${m.toSlot.newSheet}</option>`}
</select></label
><label
>${m.toSlot.places}<input name="places" type="number" required min="1" max=${400} value="1"
/></label>`);if(C===void 0)return;let w=C.get(`sheet`),T=h.title().read();w===x&&!S(b)&&_.catalogue.transact(n=>S(y)?t(n,x):e(n,x,`bookings`,T));let E=g.label||(w===x?``:T);await d(p(_,w,f),[{...g,label:E}],Number(C.get(`places`))),location.hash=c(_.spaceId,w)}export{h as makeSlot};