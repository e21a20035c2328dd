/**
 * Our only Trusted Types policy: it allows the addresses of our own scripts for the Worker and the service
 * worker. The Content Security Policy refuses everything else that could become a script.
 */
interface ScriptUrlPolicy {
  createScriptURL(url: string): string;
}
interface PolicyFactory {
  createPolicy(name: string, rules: { createScriptURL: (url: string) => string }): ScriptUrlPolicy;
}

function sameOriginOnly(url: string): string {
  if (new URL(url, location.href).origin !== location.origin) throw new TypeError('not a script of ours');
  return url;
}

const factory = (globalThis as { trustedTypes?: PolicyFactory }).trustedTypes;
const policy = factory?.createPolicy('peerloom', { createScriptURL: sameOriginOnly });

/**
 * In browsers with Trusted Types the value is a TrustedScriptURL; the DOM's types know only
 * strings.
 */
export function scriptUrl(url: string): string {
  return policy?.createScriptURL(url) ?? sameOriginOnly(url);
}
