/**
 * `--push`: decrypts bells (prepared notifications) and forwards them to the browser makers' push services
 * (docs/protocols/push.md).
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as wait } from 'node:timers/promises';
import { assert } from '../../src/base/assert.ts';
import { errorMessage } from '../../src/base/errors.ts';
import { bellLengthMax } from '../../src/base/limits.ts';
import { TokenBuckets } from '../../src/base/token-buckets.ts';
import { openBell, type Bell } from '../../src/services/push/bell.ts';
import type { PushKeys } from '../../src/services/push/client.ts';
import { unlessDiskFull } from '../limits/full-disk.ts';
import { bodyOf } from '../mailboxes/mailboxes.ts';
import { DatabaseFailure } from '../mailboxes/store.ts';
import type { PushHost, PushParts } from '../server.ts';
import { throttledLog, type Log } from '../limits/throttled-log.ts';
import { bellsMax, Deliveries } from './deliveries.ts';
import { openKeys, type ServerKeys } from './keys.ts';
import { callService, isLocalContact, isPushService, type ServiceAnswer } from './services.ts';

export { isPushService };

const sendEveryMs = 1000;
/** Tests bypass the queue, so they have a bound of their own. */
const testsMax = 32;

const consequences = {
  gone: 'That subscription has ended. The device makes a new one at its next visit.',
  busy: 'Notifications wait and are retried.',
  refused: 'The notification is lost. Check the address of --push, and this computer’s clock.',
};

export interface RingerOptions extends PushParts {
  /** A `mailto:` address, for the push services' operators. */
  readonly contact: string;
  /** Tests name their mock. */
  readonly isAllowed?: typeof isPushService;
}

/** A status alone, or JSON with 200. */
type Reply = number | object;

const keysOf = ({ settings, warn }: PushParts): Promise<ServerKeys> =>
  openKeys(settings, () =>
    warn?.(
      '--push: the store had no keys, so new ones were made. Devices that had subscribed get notifications again after their next visit.',
    ),
  );

export class Ringer implements PushHost {
  readonly #options: RingerOptions;
  readonly #rate: TokenBuckets;
  readonly #log: Log;
  readonly #deliveries: Deliveries;
  readonly #timer: NodeJS.Timeout;
  /** Undefined until the disk has had room for them, or the database has answered. */
  #keys: ServerKeys | undefined;
  #tests = 0;

  private constructor(keys: ServerKeys | undefined, options: RingerOptions) {
    const { limits, metrics, nowMs } = options;
    this.#keys = keys;
    this.#options = options;
    this.#rate = new TokenBuckets(
      { burst: limits.ringsBurst, perSecond: limits.ringsPerSecond },
      limits.addresses,
    );
    this.#log = throttledLog(options);
    this.#deliveries = new Deliveries({
      nowMs,
      send: async bell => {
        const { outcome, retryAfterMs } = await this.#forward(bell);
        return outcome === 'busy' ? { type: 'retry', afterMs: retryAfterMs } : { type: 'done' };
      },
      gaveUp: () => {
        metrics.add('rings', 'given up');
        this.#log('A notification was given up: its push service stayed busy or unreachable.');
      },
    });
    this.#timer = setInterval(() => this.#deliveries.sendDue(), sendEveryMs).unref();
  }

  static async open(options: RingerOptions): Promise<Ringer> {
    if (isLocalContact(options.contact))
      options.warn?.(
        `--push: Apple refuses ${options.contact}, so Safari and iPhones get no notifications. Use a public address.`,
      );
    const keys = await keysOf(options).catch((error: unknown) =>
      error instanceof DatabaseFailure ? undefined : unlessDiskFull(error),
    );
    return new Ringer(keys, options);
  }

  async close(): Promise<void> {
    const { limits, warn } = this.#options;
    clearInterval(this.#timer);
    await Promise.race([this.#deliveries.flush(), wait(limits.drainMs, undefined, { ref: false })]);
    const { undelivered } = this.#deliveries;
    if (undelivered > 0)
      warn?.(`Notifications that were still waiting for their push service are lost: ${undelivered}.`);
  }

  async serve(request: IncomingMessage, response: ServerResponse, address: string): Promise<void> {
    const reply = await this.#reply(request, address);
    if (typeof reply === 'number') response.writeHead(reply).end();
    else response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(reply));
  }

  async #reply(request: IncomingMessage, address: string): Promise<Reply> {
    try {
      this.#keys ??= await keysOf(this.#options);
    } catch (error) {
      this.#log(`--push: can’t store push-keys.json: ${errorMessage(error)}`, 'keys');
      return 503;
    }
    if (request.method === 'POST') return this.#ring(request, address, this.#keys);
    const { vapidKey, sealingKey } = this.#keys;
    return {
      vapidKey: vapidKey.toString('base64url'),
      sealingKey: sealingKey.toString('base64url'),
    } satisfies PushKeys;
  }

  /** Only the reply to a test says what the push service has answered. */
  async #ring(request: IncomingMessage, address: string, keys: ServerKeys): Promise<Reply> {
    const { isAllowed = isPushService, metrics, nowMs } = this.#options;
    const refuse = (status: number, reason: string, why?: string): number => {
      metrics.add('rings', reason);
      if (why !== undefined) this.#log(`A notification was refused: ${why}.`, reason);
      return status;
    };
    if (this.#rate.take(address, 1, nowMs()) > 0) return refuse(429, 'too fast');
    const encrypted = new TextDecoder().decode(await bodyOf(request, bellLengthMax));
    const bell = await openBell(keys.sealingKey, keys.unsealingKey, encrypted);
    if (bell === undefined)
      return refuse(400, 'malformed', 'it is damaged, or was made for another push-keys.json');
    if (!URL.canParse(bell.endpoint) || !isAllowed(new URL(bell.endpoint)))
      return refuse(403, 'unknown service', `${hostOf(bell)} is not a known push service`);
    // A device that only asks whether its service is known (PUSH5).
    if (bell.expiresMs === 0) return 410;
    if (bell.expiresMs < Date.now()) return refuse(410, 'expired', 'its device has been away for too long');
    if (bell.isTest === true) return this.#tests < testsMax ? this.#test(bell) : refuse(429, 'too many');
    const added = this.#deliveries.add(bell);
    if (added === 'full') return refuse(429, 'too many', `the queue is full, with ${bellsMax}`);
    if (added === 'postponed') metrics.add('rings', 'repeated');
    return 202;
  }

  async #test(bell: Bell): Promise<Reply> {
    this.#tests++;
    const { outcome } = await this.#forward(bell);
    this.#tests--;
    return { outcome };
  }

  async #forward(bell: Bell): Promise<ServiceAnswer> {
    const { contact, metrics } = this.#options;
    assert(this.#keys !== undefined, 'a bell was opened with the keys');
    const answer = await callService(
      bell,
      this.#keys.authorization(new URL(bell.endpoint).origin, contact, Date.now()),
    );
    const { outcome, status } = answer;
    const failure = status === undefined ? 'unreachable' : `said ${status}`;
    metrics.add('rings', outcome === 'sent' ? 'forwarded' : `service ${failure}`);
    if (outcome !== 'sent')
      this.#log(`Push service ${hostOf(bell)} ${failure}. ${consequences[outcome]}`, failure);
    return answer;
  }
}

/** For the log. The rest of an endpoint identifies a device. */
function hostOf({ endpoint }: Bell): string {
  const host = URL.canParse(endpoint) ? new URL(endpoint).host : '';
  return /^[\w.:-]{1,100}$/.test(host) ? host : '(unreadable)';
}
