/**
 * What the operator's options write into the pages: other signaling servers, and the host's legal notice and
 * contact. A page must know the servers before it needs them: that is when this server is dead, and the page
 * comes from its own cache. So they are written into the page, and its policy allows them.
 *
 * The cached page is renewed when the service worker's list names another revision of it. So each set of
 * settings extends the revision, in the list and in the page. When they change, people who have the app
 * installed are offered a new version.
 */
import { createHash } from 'node:crypto';
import { signalingPath } from '../../src/net/signaling.ts';

/** The tag to fill in a page. */
const PLACE = /(<meta name="peerloom-signaling" content=")(")/;
/** The directive to extend in the page's own policy (vite.config.ts), which allows sockets to anywhere. */
const POLICY = /connect-src [^"]*? wss:/;
/** The revision in the page and in the service worker's list, as scripts/build/precache.ts writes them. */
const REVISION = /(?:<html data-revision=|url:"(?:index|device)\.html",revision:)"[0-9a-f]+/g;

/** Addresses that pages link to (src/ui/host-links.ts). */
export interface HostLinks {
  readonly notice?: string;
  readonly contact?: string;
}

const escaped = (text: string): string => text.replace(/[&"<>]/g, sign => `&#${String(sign.charCodeAt(0))};`);

export class PageSettings {
  /** What a policy has to allow: the servers' sockets, and the request that asks why one does not open. */
  readonly sources: readonly string[];
  readonly #urls: string;
  readonly #mark: string;
  readonly #links: string;
  /** Empty if nothing is set. */
  readonly #tag: string;

  /** `addresses`: `wss://HOST[:PORT][/PATH]` each. `isStatic`: the page has no server of its own. */
  constructor(
    addresses: readonly string[],
    { isStatic = false, links = {} }: { readonly isStatic?: boolean; readonly links?: HostLinks } = {},
  ) {
    const origins = new Set(addresses.map(address => new URL(address).origin));
    this.sources = [...origins].flatMap(origin => [origin, origin.replace(/^ws/, 'http')]);
    this.#urls = addresses.map(address => address + signalingPath).join(' ');
    this.#mark = isStatic ? ' data-static' : '';
    this.#links = (['notice', 'contact'] as const)
      .map(name => (links[name] ? `<meta name="peerloom-${name}" content="${escaped(links[name])}" />` : ''))
      .join('');
    const whole = addresses.join(' ') + this.#mark + this.#links;
    this.#tag = whole === '' ? '' : createHash('sha256').update(whole).digest('hex').slice(0, 8);
  }

  /** The file as it is served. */
  into(name: string, file: Buffer): Buffer {
    if (this.#tag === '' || !['index.html', 'guest.html', 'device.html', 'sw.js'].includes(name)) return file;
    const text = file.toString().replace(REVISION, `$&${this.#tag}`);
    if (name === 'sw.js') return Buffer.from(text);
    return Buffer.from(
      text
        .replace(PLACE, (_, start: string) => `${this.#links}${start}${this.#urls}"${this.#mark}`)
        .replace(POLICY, policy => [policy, ...this.sources].join(' ')),
    );
  }
}
