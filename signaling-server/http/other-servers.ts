/**
 * Other signaling servers, which pages use beside this one, or as static files instead of it. A page
 * must know them before it needs them: that is when this server is dead, and the page comes from its
 * own cache. So they are written into the page, and its policy allows them.
 *
 * The cached page is renewed when the service worker's list names another revision of it. So the
 * server puts a revision for each set of servers into that list. When the set changes, people who
 * have the app installed are offered a new version.
 */
import { createHash } from 'node:crypto';
import { signalingPath } from '../../src/net/signaling.ts';

/** The tag to fill in index.html. */
const PLACE = /(<meta name="peerloom-signaling" content=")(")/;
/** The directive to extend in the page's own policy (vite.config.ts), which allows sockets to anywhere. */
const POLICY = /connect-src [^"]*? wss:/;
/** The revision to replace in the service worker's list, as scripts/build/precache.ts writes it. */
const REVISION = /(url:"index\.html",revision:"[0-9a-f]+)(")/;

export class OtherServers {
  /** What a policy has to allow: their sockets, and the request that asks why one does not open. */
  readonly sources: readonly string[];
  readonly #urls: string;
  readonly #mark: string;
  readonly #tag: string;

  /** `addresses`: `wss://HOST[:PORT][/PATH]` each. `isStatic`: the page has no server of its own. */
  constructor(addresses: readonly string[], { isStatic = false } = {}) {
    const origins = new Set(addresses.map(address => new URL(address).origin));
    this.sources = [...origins].flatMap(origin => [origin, origin.replace(/^ws/, 'http')]);
    this.#urls = addresses.map(address => address + signalingPath).join(' ');
    this.#mark = isStatic ? ' data-static' : '';
    const whole = addresses.join(' ') + this.#mark;
    this.#tag = createHash('sha256').update(whole).digest('hex').slice(0, 8);
  }

  /** What distinguishes the served file from the one on the disk; empty if they are the same. */
  tagOf(name: string): string {
    return this.#urls !== '' && ['index.html', 'guest.html', 'device.html', 'sw.js'].includes(name)
      ? this.#tag
      : '';
  }

  /** The file as it is served. */
  into(name: string, file: Buffer): Buffer {
    if (this.tagOf(name) === '') return file;
    const text = file.toString();
    return Buffer.from(
      name.endsWith('.html')
        ? text
            .replace(PLACE, `$1${this.#urls}$2${this.#mark}`)
            .replace(POLICY, `$& ${this.sources.join(' ')}`)
        : text.replace(REVISION, `$1${this.#tag}$2`),
    );
  }
}
