import{$n as e,Mn as t,Xn as n}from"./shell-B5sT4Oke.js";function r(e,n){let r=e.value.trim().slice(0,40);r===``||r===n.name?e.value=n.name:t(e,`profile-changed`,{...n,name:r})}function i(e,t){let n=e.currentTarget;e.key===`Enter`&&!e.isComposing&&n.blur(),e.key===`Escape`&&(n.value=t.name,n.blur(),e.stopPropagation())}function a(t,a,o){return e`<input
    class=${a}
    type="text"
    aria-label=${o??n}
    autocomplete="nickname"
    autocapitalize="words"
    spellcheck="false"
    enterkeyhint="done"
    maxlength=${40}
    .value=${t.name}
    @change=${e=>r(e.currentTarget,t)}
    @keydown=${e=>i(e,t)}
  />`}export{a as t};