/** Turns the addresses of Markdown's links into those of the browser. */
import { safeHref } from '../../workspace/export/safe-href.ts';
import { parseAddress, type LinkTarget } from '../../workspace/text/address.ts';

/** Undefined: nowhere that the reader could go. */
export type HrefOf = (target: LinkTarget) => string | undefined;

/** Where an address leads, inside or outside the space. */
export function hrefOfAddress(address: string, hrefOf: HrefOf | undefined): string | undefined {
  const target = parseAddress(address);
  return target === undefined ? safeHref(address) : hrefOf?.(target);
}

/** A route of the app, also as *Copy link* writes it. Any other link opens in a new window. */
export const isAppHref = (href: string): boolean =>
  href.startsWith('#') || href.startsWith(`${location.origin}${location.pathname}#/`);
