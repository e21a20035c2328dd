/**
 * `--mailboxes`: stores encrypted parts for spaces whose members are not online together. The rules are
 * in src/services/mailbox/admission.ts; this file adds HTTP, signatures and the host's limits.
 */
import { createPublicKey, verify } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as wait } from 'node:timers/promises';
import { concatBytes, fromHex } from '../../src/base/bytes.ts';
import {
  mailboxAccessBytesMax,
  mailboxKeptDays,
  mailboxPartBytesMax,
  mailboxPartsMax,
} from '../../src/base/limits.ts';
import { protocolVersion } from '../../src/base/protocol-version.ts';
import { TokenBuckets } from '../../src/base/token-buckets.ts';
import { isWeakKey } from '../../src/base/weak-keys.ts';
import { accessPageOf, admit, pageOf } from '../../src/services/mailbox/admission.ts';
import { mailboxNameOf, mayPut } from '../../src/services/mailbox/keys.ts';
import {
  decodeRequest,
  encodeAnswer,
  expiryHeader,
  fileLimitHeader,
  partIdOf,
  requestBytesMax,
  signedPut,
  type AccessFetch,
  type Answer,
  type Fetch,
  type Put,
  type Refusal,
  keptDaysHeader,
  limitHeader,
  mailboxPath,
  versionHeader,
} from '../../src/services/mailbox/messages.ts';
import type { MailboxHost, MailboxParts, StoreMarkers, StoreSettings } from '../server.ts';
import { throttledLog, type Log } from '../limits/throttled-log.ts';
import type { RoomNeeded } from './eviction.ts';
import { openStore } from './location.ts';
import {
  DatabaseFailure,
  hashing,
  type Choose,
  type Decide,
  type MailboxStore,
  type StoredPart,
  type SweepRule,
} from './store.ts';
import { deltaOf, digestOf } from '../../src/services/mailbox/list-delta.ts';
import { Staging } from './staging.ts';
import { Watchers } from './watchers.ts';
import type { MailboxHealth } from '../http/endpoints.ts';
import { onceOver } from '../http/open-responses.ts';
import type { ServerLimits } from '../limits/limits.mjs';

const megabyte = 1024 * 1024;
const dayMs = 24 * 3_600_000;
/** What a request costs of an address's rate at least: a listing or a sync costs more than its bytes. */
const requestCostMin = 16 * 1024;

const statuses: Readonly<Record<Refusal, number>> = {
  malformed: 400,
  signature: 403,
  'not-owner': 403,
  blocked: 403,
  'unseen-lock': 409,
  'too-large': 413,
  rate: 429,
  disk: 500,
  'mailbox-full': 507,
  'address-full': 507,
  'host-full': 507,
};
/** The limits behind a refusal, as `--limit` names them. */
const limitNames: Readonly<Partial<Record<Refusal, readonly (keyof ServerLimits)[]>>> = {
  'mailbox-full': ['mailboxMegabytes'],
  'address-full': ['mailboxMegabytesPerAddress'],
  'host-full': ['mailboxMegabytesInAll'],
};
const tooLarge = `A part holds ${String(mailboxPartBytesMax)} bytes, and an access part ${String(mailboxAccessBytesMax)}. No option changes that.`;
const tooMany = `A mailbox holds ${String(mailboxPartsMax)} parts. No option changes that.`;
/** How often a put makes room, which other puts may take before it. */
const evictionsMax = 64;
/** Anybody can ask for the server's health, so the store is asked no more often than this. */
const probeEveryMs = 1000;
/** A balancer would take a process out whose health check waits for a frozen database. */
const probeWaitMs = 500;
/** A probe that has taken this long counts as failed until it ends. */
const probeLateMs = 3000;

/** Reserves bytes of memory and of the caller's rate for the rest of the request. Over a limit, it returns the log's advice. */
type Spend = (bytes: number) => string | undefined;

/** Only the code: a system error's message has the path, and with it a mailbox's name. */
const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? 'unknown error';

export class Mailboxes implements MailboxHost {
  readonly watchers: Watchers;
  /** Undefined in the simulator. */
  shared: (StoreMarkers & StoreSettings) | undefined;
  readonly #store: MailboxStore;
  readonly #wallMs: () => number;
  readonly #verify: typeof verifyEd25519;
  readonly #parts: MailboxParts;
  readonly #rate: TokenBuckets;
  readonly #log: Log;
  readonly #staging: Staging;
  /** The probe under way. */
  #probing: { readonly sinceMs: number; readonly ended: Promise<void> } | undefined;
  /** The last probe that has ended. A failed request voids a probe that has passed. */
  #probed: { readonly atMs: number; readonly failure: string | undefined } | undefined;
  #bufferedBytes = 0;
  /** By address. Uploads may be slow, so one address could otherwise hold all of the memory. */
  readonly #bufferedBytesOf = new Map<string, number>();
  #sweepTimer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(store: MailboxStore, parts: MailboxParts, wallMs = () => Date.now(), isSigned = verifyEd25519) {
    const { mailboxBytesBurst: burst, mailboxBytesPerSecond: perSecond, addresses } = parts.limits;
    this.watchers = new Watchers(parts.bus);
    this.#store = store;
    this.#parts = parts;
    this.#log = throttledLog(parts);
    this.#staging = new Staging(parts.limits.mailboxStagedBytes, parts.nowMs);
    this.#wallMs = wallMs;
    this.#verify = isSigned;
    this.#rate = new TokenBuckets({ burst, perSecond }, addresses);
  }

  /** `location`: a folder, or a `postgres://` address. It does not wait for the first sweep. */
  static async open(location: string, parts: MailboxParts): Promise<Mailboxes> {
    const store = await openStore(location);
    const mailboxes = new Mailboxes(store, parts);
    const failed = (error: unknown): undefined => void mailboxes.#storeFailed(error);
    mailboxes.shared = {
      leaveMarker: id => store.leaveMarker(id).then(() => true as const, failed),
      hasMarker: id => store.hasMarker(id).catch(failed),
      once: (key, make) => store.once(key, make),
    };
    let sweeping: Promise<void> | undefined;
    const sweep = (): void => {
      sweeping ??= mailboxes
        .sweep()
        .catch(failed)
        .finally(() => (sweeping = undefined));
    };
    sweep();
    mailboxes.#sweepTimer = setInterval(sweep, parts.limits.mailboxSweepMs).unref();
    // Logs a full disk, or a database that is away.
    await mailboxes.health();
    return mailboxes;
  }

  close(): Promise<void> {
    this.#isClosed = true;
    clearInterval(this.#sweepTimer);
    return this.#store.close();
  }

  /** After `keptDays` without a visit a mailbox `expires`, or else may be evicted. */
  get retention(): { readonly keptDays: number; readonly expires: boolean } {
    const { mailboxDays } = this.#parts.limits;
    const expires = Number.isFinite(mailboxDays);
    return { keptDays: expires ? mailboxDays : mailboxKeptDays, expires };
  }
  get #sweepRule(): SweepRule {
    const { keptDays, expires } = this.retention;
    return { idleBeforeMs: this.#wallMs() - keptDays * dayMs, expires };
  }

  async health(): Promise<MailboxHealth> {
    const { limits, nowMs } = this.#parts;
    if (this.#probed === undefined || nowMs() - this.#probed.atMs >= probeEveryMs) {
      this.#probing ??= { sinceMs: nowMs(), ended: this.#probe().finally(() => (this.#probing = undefined)) };
      await Promise.race([this.#probing.ended, wait(probeWaitMs, undefined, { ref: false })]);
    }
    const isLate = this.#probing !== undefined && nowMs() - this.#probing.sinceMs >= probeLateMs;
    return {
      failure: this.#probed?.failure ?? (this.#probed === undefined || isLate ? 'no answer yet' : undefined),
      bytes: this.#store.usedBytes,
      bytesMax: limits.mailboxMegabytesInAll * megabyte,
    };
  }
  async #probe(): Promise<void> {
    const failure = await this.#store.probe().then(
      () => undefined,
      (error: unknown) => this.#storeFailed(error),
    );
    this.#probed = { atMs: this.#parts.nowMs(), failure };
  }

  async serve(request: IncomingMessage, response: ServerResponse, address: string): Promise<void> {
    if (request.url !== `/${mailboxPath}`) {
      this.#parts.metrics.add('requestsRefused', 'mailbox: other-version');
      // After a 5xx, a client of any version keeps its changes and tries again.
      const headers = { [versionHeader]: protocolVersion, 'access-control-expose-headers': versionHeader };
      response.writeHead(503, headers).end();
      return;
    }
    const { limits, nowMs } = this.#parts;
    let spent = 0;
    const over = new Promise<void>(resolve => onceOver(response, resolve));
    const spend: Spend = bytes => {
      const hasHalf = (this.#bufferedBytesOf.get(address) ?? 0) - spent > limits.mailboxBufferedBytes / 2;
      if (hasHalf || this.#bufferedBytes + bytes > limits.mailboxBufferedBytes)
        return this.#adviceOn(['mailboxBufferedBytes']);
      if (this.#rate.take(address, bytes, nowMs()) > 0)
        return this.#adviceOn(['mailboxBytesBurst', 'mailboxBytesPerSecond']);
      this.#buffer(address, bytes);
      spent += bytes;
      return undefined;
    };
    const answer = await this.#receive(request, address, spend).catch(this.#refuseForDisk);
    const body = encodeAnswer(answer);
    response.writeHead(answer.type === 'refused' ? statuses[answer.reason] : 200, {
      'content-type': 'application/octet-stream',
      'content-length': body.length,
      [limitHeader]: Math.floor(limits.mailboxMegabytes * megabyte),
      [fileLimitHeader]: Math.floor(limits.mailboxFileMegabytes * megabyte),
      [keptDaysHeader]: this.retention.keptDays,
      [expiryHeader]: this.retention.expires ? 'fixed' : 'when-full',
      'access-control-expose-headers': [expiryHeader, fileLimitHeader, keptDaysHeader, limitHeader].join(
        ', ',
      ),
    });
    response.end(body);
    await over;
    this.#buffer(address, -spent);
  }

  /** A signaling socket may ask for access parts, and nothing else. Its own limits bound what waits for it. */
  async answerSocket(body: Uint8Array, address: string): Promise<Uint8Array> {
    const spend: Spend = bytes =>
      this.#rate.take(address, bytes, this.#parts.nowMs()) > 0
        ? this.#adviceOn(['mailboxBytesBurst', 'mailboxBytesPerSecond'])
        : undefined;
    const request = decodeRequest(body);
    if (!request.ok || request.value.type !== 'access') return encodeAnswer(this.#refuse('malformed'));
    const advice = spend(requestCostMin);
    if (advice !== undefined) return encodeAnswer(this.#refuse('rate', advice));
    return encodeAnswer(await this.answer(body, address, spend).catch(this.#refuseForDisk));
  }

  readonly #refuseForDisk = (error: unknown): Answer => {
    if (this.#probed?.failure === undefined) this.#probed = undefined;
    this.#storeFailed(error);
    return this.#refuse('disk');
  };

  #buffer(address: string, bytes: number): void {
    const own = (this.#bufferedBytesOf.get(address) ?? 0) + bytes;
    this.#bufferedBytes += bytes;
    if (own > 0) this.#bufferedBytesOf.set(address, own);
    else this.#bufferedBytesOf.delete(address);
  }

  #adviceOn(names: readonly (keyof ServerLimits)[]): string {
    const values = names.map(name => `${name}=${String(this.#parts.limits[name])}`);
    return `The limit is ${values.join(' or ')}. --limit NAME=NUMBER raises it.`;
  }

  /** Counts and logs the refusal. `advice`: by default, on the limit that `reason` stands for. */
  #refuse(reason: Refusal, advice?: string): Answer {
    this.#parts.metrics.add('requestsRefused', `mailbox: ${reason}`);
    const names = limitNames[reason];
    const sentences = [
      `A mailbox request was refused: ${reason}.`,
      advice ?? (names && this.#adviceOn(names)),
    ];
    // A device that has not seen an access part fetches it and continues. A disk error has its own log line.
    if (reason !== 'unseen-lock' && reason !== 'disk') this.#log(sentences.join(' ').trimEnd());
    return { type: 'refused', reason };
  }
  /** Returns the error's code. */
  #storeFailed(error: unknown): string {
    const code = codeOf(error);
    if (this.#isClosed) return code;
    this.#parts.metrics.add('failures', 'mailboxes');
    if (error instanceof DatabaseFailure)
      this.#log(`The mailboxes’ database has failed (${code}): ${error.message}`, code);
    else this.#log(`The mailboxes’ disk has failed: ${code}.`);
    return code;
  }

  async #receive(message: IncomingMessage, address: string, spend: Spend): Promise<Answer> {
    const length = Number(message.headers['content-length'] ?? requestBytesMax);
    if (length > requestBytesMax) return this.#refuse('too-large', tooLarge);
    const advice = spend(Math.max(length, requestCostMin));
    if (advice !== undefined) return this.#refuse('rate', advice);
    const body = await bodyOf(message, length);
    if (message.complete) return this.answer(body, address, spend);
    return this.#refuse('malformed', 'Its body broke off, was too long, or took longer than requestMs.');
  }

  async answer(body: Uint8Array, address: string, spend: Spend): Promise<Answer> {
    const request = decodeRequest(body);
    if (!request.ok) return this.#refuse('malformed');
    const { value } = request;
    const name = mailboxNameOf(hashing, value.token);
    if (value.type === 'fetch') return this.#fetch(name, value, spend);
    if (value.type === 'access') return this.#fetchAccess(name, value, spend);
    if (value.type === 'piece')
      return {
        type: 'staged',
        length: this.#staging.add(name + value.id, value.offset, value.bytes, address),
      };
    if (value.staged === undefined) return this.#checkAndPut(name, value, address, spend);
    const key = name + value.staged.id;
    const before = this.#staging.get(key);
    if (before.length < value.staged.offset) return { type: 'staged', length: before.length };
    const bytes = concatBytes(before.subarray(0, value.staged.offset), value.bytes);
    // Anybody with the token can send pieces. The uploader then begins again.
    const isWhole = partIdOf(hashing, value.owner, bytes) === value.staged.id;
    const answer = isWhole ? await this.#checkAndPut(name, { ...value, bytes }, address, spend) : undefined;
    if (answer?.type !== 'refused') this.#staging.delete(key);
    return answer ?? { type: 'staged', length: 0 };
  }

  async #checkAndPut(name: string, value: Put, address: string, spend: Spend): Promise<Answer> {
    const id = partIdOf(hashing, value.owner, value.bytes);
    if (!this.#verify(fromHex(value.owner), signedPut(value, id), value.signature))
      return this.#refuse('signature');
    if (!mayPut(hashing, value.token, value.owner)) return this.#refuse('not-owner');
    const refused = await this.#put(name, address, value, id);
    if (refused !== undefined) return refused;
    if (value.isPointer) await this.#store.markPointer(name);
    // The uploader pays for each copy of its label, or the server would multiply a flood.
    const isPaid = spend((value.label?.length ?? 0) * this.watchers.countOf(name)) === undefined;
    this.watchers.announce(name, { id, label: isPaid ? value.label : undefined });
    return { type: 'stored' };
  }

  /** The mailbox's parts, with the bytes of those that `pageIn` picks, or the refusal. */
  async #read(
    name: string,
    pageIn: (listed: readonly StoredPart[]) => StoredPart[],
    isVisit: boolean,
    spend: Spend,
  ) {
    let advice: string | undefined;
    const choose: Choose = listed => {
      const page = pageIn(listed);
      advice = spend(page.reduce((sum, { size }) => sum + size, 0));
      return advice === undefined ? page : 'rate';
    };
    const parts = await this.#store.read(name, choose, isVisit ? this.#wallMs() : undefined);
    return typeof parts === 'string' ? this.#refuse(parts, advice) : parts;
  }

  async #fetch(name: string, fetch: Fetch, spend: Spend): Promise<Answer> {
    const read = await this.#read(name, listed => pageOf(listed, fetch), fetch.isVisit, spend);
    if ('type' in read) return read;
    const resume = fetch.page?.resume;
    const parts = read.map(part =>
      part.id === resume?.id && part.bytes ? { ...part, bytes: part.bytes.subarray(resume.from) } : part,
    );
    if (fetch.isPointer && parts.length > 0) await this.#store.markPointer(name);
    if (fetch.delta === undefined) return { type: 'parts', parts };
    const sent = parts.filter(({ bytes }) => bytes !== undefined);
    return {
      type: 'parts',
      parts: deltaOf(parts, fetch.delta.anchors, sent),
      digest: digestOf(hashing, parts),
    };
  }

  async #fetchAccess(name: string, fetch: AccessFetch, spend: Spend): Promise<Answer> {
    const parts = await this.#read(name, listed => accessPageOf(listed, fetch).page, false, spend);
    if ('type' in parts) return parts;
    const { wanted, page } = accessPageOf(parts, fetch);
    return { type: 'parts', parts: wanted.slice(0, page.length + 1) };
  }

  /** Resolves with a refusal, if any. */
  async #put(name: string, address: string, put: Put, id: string): Promise<Answer | undefined> {
    const { limits } = this.#parts;
    const payerBytesMax = limits.mailboxMegabytesPerAddress * megabyte;
    const hostBytesMax = limits.mailboxMegabytesInAll * megabyte;
    const { idleBeforeMs, expires } = this.#sweepRule;
    /** Of the last decision, if a limit on bytes has refused it. */
    let needed: RoomNeeded | undefined;
    const decide: Decide = ({ parts, payer, payerBytes, hostBytes }) => {
      const admitted = admit(parts, put, id, {
        mailboxBytesMax: limits.mailboxMegabytes * megabyte,
        address: payerBytesMax - payerBytes,
        host: hostBytesMax - hostBytes,
      });
      const growth = admitted.ok ? undefined : admitted.growth;
      needed =
        growth === undefined
          ? undefined
          : {
              name,
              payer,
              payerBytesMax: payerBytesMax - growth,
              hostBytesMax: hostBytesMax - growth,
              idleBeforeMs,
            };
      if (!admitted.ok) return admitted.reason;
      const { owner, isLock, bytes } = put;
      const number = (parts.at(-1)?.number ?? 0) + 1;
      // A repeated put is written again: the first may be from a process that died before it synced.
      const known = parts.find(part => part.id === id);
      const part = known ?? { number, id, owner, payer, isLock, size: bytes.length };
      return { add: { ...part, bytes }, drops: admitted.drops, payerBytesMax };
    };
    let refusal = await this.#store.change(name, address, decide);
    for (let evictions = 0; evictions < evictionsMax && !expires; evictions++) {
      if (needed === undefined || (refusal !== 'address-full' && refusal !== 'host-full')) break;
      const count = await this.#store.evict(needed);
      if (count === undefined) break;
      if (count > 0) this.#evicted(count, refusal);
      refusal = await this.#store.change(name, address, decide);
    }
    if (refusal === 'too-large') return this.#refuse(refusal, tooLarge);
    if (refusal === 'mailbox-full' && needed === undefined) return this.#refuse(refusal, tooMany);
    return refusal && this.#refuse(refusal);
  }

  #evicted(count: number, reason: Refusal): void {
    this.#parts.metrics.add('mailboxesEvicted', '', count);
    this.#log(`An idle mailbox was deleted to make room. ${this.#adviceOn(limitNames[reason] ?? [])}`);
  }

  /** Deletes what has expired, and counts the rest, with what other processes have stored. */
  sweep(): Promise<void> {
    this.#staging.expire();
    return this.#store.sweep(this.#sweepRule, error => {
      this.#parts.metrics.add('failures', 'mailboxes');
      this.#log(
        `A mailbox can’t be read, and is skipped: ${codeOf(error)}. "peerloom mailboxes usage" names it.`,
      );
    });
  }
}

/** Empty if the body is longer than `bytesMax`, or breaks off. */
export async function bodyOf(message: IncomingMessage, bytesMax: number): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let length = 0;
  try {
    for await (const chunk of message as AsyncIterable<Buffer>) {
      length += chunk.length;
      if (length > bytesMax) return new Uint8Array();
      chunks.push(chunk);
    }
  } catch {
    return new Uint8Array();
  }
  return Buffer.concat(chunks);
}

function verifyEd25519(owner: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  if (isWeakKey(owner)) return false;
  const jwk = { kty: 'OKP', crv: 'Ed25519', x: Buffer.from(owner).toString('base64url') };
  return verify(null, message, createPublicKey({ key: jwk, format: 'jwk' }), signature);
}
