/** `--push`: opens bells and forwards them to the browser makers' push services (docs/protocols/push.md). */
import { createHash } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { bellLengthMax } from '../../src/base/limits.ts';
import { openBell, type Bell } from '../../src/push/bell.ts';
import type { PushKeys } from '../../src/push/client.ts';
import { bodyOf } from '../mailboxes/mailboxes.ts';
import type { MailboxParts, PushHost } from '../server.ts';
import { TokenBuckets } from '../token-buckets.ts';
import { openKeys, type ServerKeys } from './keys.ts';

const pushHosts =
  /^(?:fcm\.googleapis\.com|updates\.push\.services\.mozilla\.com|[\w-]+\.push\.apple\.com|[\w-]+\.notify\.windows\.com)$/;

/** Strangers name the endpoint, so this list is all that keeps the server from calling into its own network. */
export const isPushService = ({ protocol, host, username, password }: URL): boolean =>
  protocol === 'https:' && pushHosts.test(host) && username + password === '';

/** Rings of one bell within this time become one. */
const quietMs = 10 * 60_000;
/** Bounds the memory, and the calls in that time. */
const rungMax = 10_000;
/** A class behind one address, and a mention of everyone. */
const ratePerAddress = { burst: 300, perSecond: 1 };
const forwardWithinMs = 10_000;
const keptSeconds = 3 * 24 * 3600;

export interface RingerOptions extends MailboxParts {
  /** A `mailto:` address, for the push services' operators. */
  readonly contact: string;
  /** Tests name their mock. */
  readonly isAllowed?: typeof isPushService;
}

export class Ringer implements PushHost {
  readonly #keys: ServerKeys;
  readonly #options: RingerOptions;
  readonly #rate: TokenBuckets;
  /** By the hash of a bell's message, the earliest first. */
  readonly #rungMs = new Map<string, number>();

  private constructor(keys: ServerKeys, options: RingerOptions) {
    this.#keys = keys;
    this.#options = options;
    this.#rate = new TokenBuckets(ratePerAddress, options.limits.addresses);
  }

  static async open(mailboxDir: string, options: RingerOptions): Promise<Ringer> {
    return new Ringer(await openKeys(mailboxDir), options);
  }

  async serve(request: IncomingMessage, response: ServerResponse, address: string): Promise<void> {
    if (request.method === 'POST') {
      response.writeHead(await this.#ring(request, address)).end();
      return;
    }
    const { vapidKey, sealingKey } = this.#keys;
    const keys: PushKeys = {
      vapidKey: vapidKey.toString('base64url'),
      sealingKey: sealingKey.toString('base64url'),
    };
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(keys));
  }

  /** Resolves with the status, which says nothing of the push service's answer. */
  async #ring(request: IncomingMessage, address: string): Promise<number> {
    const { isAllowed = isPushService, metrics, nowMs } = this.#options;
    const refuse = (status: number, reason: string): number => {
      metrics.add('rings', reason);
      return status;
    };
    if (this.#rate.take(address, 1, nowMs()) > 0) return refuse(429, 'too fast');
    const sealed = new TextDecoder().decode(await bodyOf(request, bellLengthMax));
    const bell = await openBell(this.#keys.sealingKey, this.#keys.unsealingKey, sealed);
    if (bell === undefined) return refuse(400, 'malformed');
    if (!URL.canParse(bell.endpoint) || !isAllowed(new URL(bell.endpoint)))
      return refuse(403, 'unknown service');
    if (bell.expiresMs < Date.now()) return refuse(410, 'expired');
    for (const [id, atMs] of this.#rungMs) {
      if (nowMs() - atMs < quietMs) break;
      this.#rungMs.delete(id);
    }
    const id = createHash('sha256').update(bell.message).digest('base64');
    if (this.#rungMs.has(id)) return refuse(202, 'repeated');
    if (this.#rungMs.size >= rungMax) return refuse(429, 'too many');
    this.#rungMs.set(id, nowMs());
    void this.#forward(bell).then(outcome => metrics.add('rings', outcome));
    return 202;
  }

  async #forward({ endpoint, message }: Bell): Promise<string> {
    const url = new URL(endpoint);
    const headers = {
      authorization: this.#keys.authorization(url.origin, this.#options.contact, Date.now()),
      'content-encoding': 'aes128gcm',
      'content-type': 'application/octet-stream',
      ttl: String(keptSeconds),
    };
    try {
      const signal = AbortSignal.timeout(forwardWithinMs);
      const answer = await fetch(url, {
        method: 'POST',
        headers,
        body: new Uint8Array(message),
        redirect: 'manual',
        signal,
      });
      await answer.body?.cancel();
      return answer.ok ? 'forwarded' : `service said ${String(answer.status)}`;
    } catch {
      return 'service unreachable';
    }
  }
}
