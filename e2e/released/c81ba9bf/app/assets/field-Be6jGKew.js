import{Dn as e,On as t,an as n,cn as r,cr as i,lr as a,on as o,or as s,sn as c}from"./shell-B0KDLczM.js";var l=CSS.supports(`field-sizing`,`content`),u=e(class extends t{#e;#t;#n;#r=!1;#i;#a=``;#o=!1;#s=!1;render(e,t){return i}update({element:e},[t,n]){return this.#t=t,this.#n=n,this.#r?this.#i===void 0&&this.#l():this.#c(e),i}#c(e){this.#r=!0,this.#e=e,e.addEventListener(`input`,()=>this.#d()),e.addEventListener(`keydown`,e=>this.#p(e)),e.addEventListener(`beforeinput`,e=>{e.inputType===`insertLineBreak`&&this.#m(e)}),e.addEventListener(`blur`,()=>queueMicrotask(()=>{e.getRootNode().activeElement!==e&&this.#h()})),this.#l(),l||new ResizeObserver(()=>requestAnimationFrame(()=>this.#u())).observe(e);let t=this.#t.confirmation===void 0?``:c(this.#t.id);t===``||e.readOnly||(this.#i={before:this.#a,previous:this.#a},this.#o=!0,e.value=t,queueMicrotask(()=>e.focus()))}#l(){let e=this.#e;if(this.#a=this.#t.read(),e.value===this.#a)return;let[t,n]=[e.value,this.#a],r=Math.min(t.length,n.length),[i,a]=[0,0];for(;i<r&&t[i]===n[i];)i++;for(;a<r-i&&t.at(-1-a)===n.at(-1-a);)a++;e.matches(`:focus`)?e.setRangeText(n.slice(i,n.length-a),i,t.length-a):e.value=n,this.#u()}#u(){let e=this.#e;!l&&e.isConnected&&(e.style.height=`auto`,e.style.height=`${String(e.scrollHeight+e.offsetHeight-e.clientHeight)}px`)}#d(){let e=this.#e,{isMultiline:t=!1,isRequired:n=!1}=this.#n;if(!t&&e.value.includes(`
`)){let{selectionStart:t,selectionEnd:n}=e;e.value=e.value.replaceAll(`
`,` `),e.setSelectionRange(t,n)}this.#u();let{value:i}=e,a=this.#i??={before:this.#a,previous:this.#a};this.#o||=this.#t.confirmation?.(i,a)!==void 0,this.#o?r(this.#t.id,i):n&&i.trim()===``||this.#f(i,a)}#f(e,t){let n=this.#t,r=n.read();r!==this.#a&&n.overwrites?.(r),n.write(e,t),t.previous=e,this.#a=n.read()}#p(e){e.isComposing||(e.key===`Enter`?this.#m(e):e.key===`Escape`&&this.#n.isCancellable===!0?(e.stopPropagation(),this.#v(),this.#e.blur()):(e.ctrlKey||e.metaKey)&&(n(e,`Z`)||n(e,`Y`))&&this.#i!==void 0&&e.stopPropagation())}#m(e){let{isMultiline:t,entered:n=e=>e.blur()}=this.#n;t!==!0&&(e.preventDefault(),this.#o||this.#_(),n(this.#e),this.#i===void 0&&this.#l())}#h(){let{value:e}=this.#e,t=this.#i;this.#s||!this.#e.isConnected||(this.#o&&t!==void 0&&e.trim()!==``?this.#g(e,t):(this.#_(),this.#n.left?.()))}async#g(e,t){this.#s=!0;let n=await this.#t.confirmation?.(e,t)?.()??!0;this.#s=!1,n&&this.#f(e,t),this.#y(),this.#n.left?.()}#_(){this.#n.isRequired===!0&&this.#e.value.trim()===``?this.#v():this.#y()}#v(){let e=this.#i;e!==void 0&&e.previous!==e.before&&this.#t.read()===this.#a&&this.#f(e.before,e),this.#y()}#y(){this.#o&&r(this.#t.id,``),this.#o=!1,this.#i=void 0,this.#l()}});function d(e,t){let{label:n,className:r=``,placeholder:i,lengthMax:c=200,isName:l=!1,pasted:d}=t;return o(e.id,a`<textarea
class="text-field ${r}"
rows="1"
dir="auto"
data-field=${e.id}
aria-label=${n??s}
placeholder=${i??s}
maxlength=${c}
autocomplete=${l?`nickname`:`off`}
autocapitalize=${l?`words`:`sentences`}
spellcheck=${l?`false`:`true`}
enterkeyhint=${t.isMultiline===!0?`enter`:`done`}
?readonly=${t.isReadOnly===!0}
@paste=${d}
@drop=${d}
${u(e,t)}
></textarea>`)}function f(e,t,n){return d({id:e,read:()=>c(e),write:t=>r(e,t)},{...t,entered:e=>n===void 0?e.form?.requestSubmit():p(e,n)})}function p(e,t){let n=e?.value.trim()??``;e!==null&&n!==``&&(t(n),r(e.dataset.field??``,``),e.value=``,e.style.removeProperty(`height`))}export{d as n,p as r,f as t};