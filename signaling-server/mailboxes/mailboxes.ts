/**
 * `--mailboxes DIR`: stores encrypted parts for spaces whose members are not online together. The rules are
 * in src/services/mailbox/admission.ts; this file adds HTTP, signatures and the host's limits.
 */
import { createHmac, createPublicKey, verify } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { fromHex } from '../../src/base/bytes.ts';
import { isWeakKey } from '../../src/base/weak-keys.ts';
import { admit, chargesOf, pageOf } from '../../src/services/mailbox/admission.ts';
import { mailboxNameOf, mayPut } from '../../src/services/mailbox/keys.ts';
import {
  decodeRequest,
  encodeAnswer,
  fileLimitHeader,
  partIdOf,
  requestBytesMax,
  signedPut,
  type Answer,
  type Fetch,
  type Put,
  type Refusal,
  keptDaysHeader,
  limitHeader,
  protocolVersion,
  versionHeader,
} from '../../src/services/mailbox/messages.ts';
import type { FolderMarkers, MailboxHost, MailboxParts } from '../server.ts';
import { throttledLog, type Log } from '../limits/throttled-log.ts';
import { TokenBuckets } from '../limits/token-buckets.ts';
import { hashing, MailboxFolder, type StoredPart } from './folder.ts';
import { deltaOf, digestOf } from '../../src/services/mailbox/list-delta.ts';
import { Watchers } from './watchers.ts';
import type { MailboxHealth } from '../http/endpoints.ts';

const megabyte = 1024 * 1024;
const dayMs = 24 * 3_600_000;
/** What a request costs of an address's rate at least: a listing or a sync costs more than its bytes. */
const requestCostMin = 16 * 1024;
/** How often a fetch lists the folder again because a part has gone while it was being read. */
const relistsMax = 3;

const statuses: Readonly<Record<Refusal, number>> = {
  malformed: 400,
  signature: 403,
  'not-owner': 403,
  'unseen-lock': 409,
  'too-large': 413,
  rate: 429,
  disk: 500,
  'mailbox-full': 507,
  'address-full': 507,
  'host-full': 507,
};
/** The limit behind a refusal, as `--limit` names it. */
const limitNames: Readonly<Partial<Record<Refusal, string>>> = {
  rate: 'mailboxBytesPerSecond',
  'mailbox-full': 'mailboxMegabytes',
  'address-full': 'mailboxMegabytesPerAddress',
  'host-full': 'mailboxMegabytesInAll',
};
/** Anybody can ask for the server's health, so the disk is asked no more often than this. */
const probeEveryMs = 1000;
const refused = (reason: Refusal): Answer => ({ type: 'refused', reason });

/** Reserves bytes of memory and of the caller's rate for the rest of the request. False: over a limit. */
type Spend = (bytes: number) => boolean;

/** The simulator has one in memory. */
export interface Folder extends Omit<MailboxFolder, 'sweep' | 'probe' | 'leaveMarker' | 'hasMarker'> {
  probe?(): Promise<void>;
  sweep(expiredMs: number): AsyncIterable<StoredPart[]> | Iterable<StoredPart[]>;
}

export class Mailboxes implements MailboxHost {
  readonly watchers: Watchers;
  markers: FolderMarkers | undefined;
  readonly #folder: Folder;
  readonly #wallMs: () => number;
  readonly #verify: typeof verifyEd25519;
  readonly #parts: MailboxParts;
  readonly #rate: TokenBuckets;
  /** The last put under way in each mailbox. */
  readonly #putting = new Map<string, Promise<unknown>>();
  /** Stored bytes, as of the last sweep and this process's puts since. */
  #used = { all: 0, byPayer: new Map<string, number>() };
  readonly #log: Log;
  #probed: { readonly atMs: number; readonly failure: Promise<string | undefined> } | undefined;
  #bufferedBytes = 0;
  /** By address. Uploads may be slow, so one address could otherwise hold all of the memory. */
  readonly #bufferedBytesOf = new Map<string, number>();
  #sweeping: NodeJS.Timeout | undefined;

  constructor(folder: Folder, parts: MailboxParts, wallMs = () => Date.now(), isSigned = verifyEd25519) {
    const { mailboxBytesBurst: burst, mailboxBytesPerSecond: perSecond, addresses } = parts.limits;
    this.watchers = new Watchers(parts.bus);
    this.#folder = folder;
    this.#parts = parts;
    this.#log = throttledLog(parts);
    this.#wallMs = wallMs;
    this.#verify = isSigned;
    this.#rate = new TokenBuckets({ burst, perSecond }, addresses);
  }

  static async open(root: string, parts: MailboxParts): Promise<Mailboxes> {
    const folder = await MailboxFolder.open(root);
    const mailboxes = new Mailboxes(folder, parts);
    const failed = (error: unknown): false => {
      mailboxes.#diskFailed(error);
      return false;
    };
    mailboxes.markers = {
      leave: id => folder.leaveMarker(id).then(() => true, failed),
      has: id => folder.hasMarker(id).catch(failed),
    };
    await mailboxes.sweep();
    // Logs a full disk.
    await mailboxes.#probe();
    mailboxes.#sweeping = setInterval(() => {
      mailboxes.sweep().catch((error: unknown) => mailboxes.#diskFailed(error));
    }, parts.limits.mailboxSweepMs).unref();
    return mailboxes;
  }

  close(): void {
    clearInterval(this.#sweeping);
  }

  async health(): Promise<MailboxHealth> {
    const { limits, nowMs } = this.#parts;
    if (this.#probed === undefined || nowMs() - this.#probed.atMs >= probeEveryMs)
      this.#probed = { atMs: nowMs(), failure: this.#probe() };
    return {
      failure: await this.#probed.failure,
      bytes: this.#used.all,
      bytesMax: limits.mailboxMegabytesInAll * megabyte,
    };
  }
  async #probe(): Promise<string | undefined> {
    try {
      await this.#folder.probe?.();
      return undefined;
    } catch (error) {
      this.#diskFailed(error);
      return (error as NodeJS.ErrnoException).code ?? 'unknown error';
    }
  }

  async serve(request: IncomingMessage, response: ServerResponse, address: string): Promise<void> {
    const { limits, nowMs } = this.#parts;
    let spent = 0;
    let isMemoryFull = false;
    const closed = new Promise(resolve => response.once('close', resolve));
    const spend: Spend = bytes => {
      const hasHalf = (this.#bufferedBytesOf.get(address) ?? 0) - spent > limits.mailboxBufferedBytes / 2;
      isMemoryFull = hasHalf || this.#bufferedBytes + bytes > limits.mailboxBufferedBytes;
      if (isMemoryFull || this.#rate.take(address, bytes, nowMs()) > 0) return false;
      this.#buffer(address, bytes);
      spent += bytes;
      return true;
    };
    const answer = await this.#receive(request, address, spend).catch((error: unknown) => {
      this.#diskFailed(error);
      return refused('disk');
    });
    const body = encodeAnswer(answer);
    if (answer.type === 'refused') this.#refused(answer.reason, isMemoryFull);
    response.writeHead(answer.type === 'refused' ? statuses[answer.reason] : 200, {
      'content-type': 'application/octet-stream',
      'content-length': body.length,
      [limitHeader]: Math.floor(limits.mailboxMegabytes * megabyte),
      [fileLimitHeader]: Math.floor(limits.mailboxFileMegabytes * megabyte),
      [keptDaysHeader]: limits.mailboxDays,
      [versionHeader]: protocolVersion,
      'access-control-expose-headers': `${fileLimitHeader}, ${keptDaysHeader}, ${versionHeader}, ${limitHeader}`,
    });
    response.end(body);
    await closed;
    this.#buffer(address, -spent);
  }

  #buffer(address: string, bytes: number): void {
    const own = (this.#bufferedBytesOf.get(address) ?? 0) + bytes;
    this.#bufferedBytes += bytes;
    if (own > 0) this.#bufferedBytesOf.set(address, own);
    else this.#bufferedBytesOf.delete(address);
  }

  #refused(reason: Refusal, isMemoryFull: boolean): void {
    this.#parts.metrics.add('requestsRefused', `mailbox: ${reason}`);
    // A device that has not seen an access part fetches it and continues. A disk error has its own log line.
    if (reason === 'unseen-lock' || reason === 'disk') return;
    const limit = isMemoryFull ? 'mailboxBufferedBytes' : limitNames[reason];
    this.#log(
      `A mailbox request was refused: ${reason}.${limit === undefined ? '' : ` --limit ${limit}=NUMBER raises that limit.`}`,
    );
  }
  /** Only the code: the message has the path, and with it a mailbox's name. */
  #diskFailed(error: unknown): void {
    this.#parts.metrics.add('failures', 'mailboxes');
    this.#log(`The mailboxes’ disk has failed: ${(error as NodeJS.ErrnoException).code ?? 'unknown error'}.`);
  }

  async #receive(message: IncomingMessage, address: string, spend: Spend): Promise<Answer> {
    const length = Number(message.headers['content-length'] ?? requestBytesMax);
    if (length > requestBytesMax) return refused('too-large');
    if (!spend(Math.max(length, requestCostMin))) return refused('rate');
    return this.answer(await bodyOf(message, length), address, spend);
  }

  async answer(body: Uint8Array, address: string, spend: Spend): Promise<Answer> {
    const request = decodeRequest(body);
    if (!request.ok) return refused('malformed');
    const { value } = request;
    const name = mailboxNameOf(hashing, value.token);
    if (value.type === 'fetch') return this.#fetch(name, value, spend);
    const id = partIdOf(hashing, value.owner, value.bytes);
    if (!this.#verify(fromHex(value.owner), signedPut(value, id), value.signature))
      return refused('signature');
    if (!mayPut(hashing, value.token, value.owner)) return refused('not-owner');
    const answer = await this.#inTurn(name, () => this.#put(name, value, id, address));
    if (answer.type === 'stored') {
      // The uploader pays for each copy of its label, or the server would multiply a flood.
      const isPaid = spend((value.label?.length ?? 0) * this.watchers.countOf(name));
      this.watchers.announce(name, { id, label: isPaid ? value.label : undefined });
    }
    return answer;
  }

  async #fetch(name: string, fetch: Fetch, spend: Spend, relists = 0): Promise<Answer> {
    const listed = await this.#folder.list(name);
    const page = new Set(pageOf(listed, fetch));
    if (!spend([...page].reduce((sum, { size }) => sum + size, 0))) return refused('rate');
    const parts = [];
    for (const part of listed) {
      const bytes = page.has(part) ? await this.#folder.read(name, part) : undefined;
      if (bytes !== undefined) parts.push({ ...part, bytes });
      else if (!page.has(part)) parts.push(part);
    }
    // Its replacement is missing from this list, which would look complete without those batches.
    if (parts.length < listed.length && relists < relistsMax)
      return this.#fetch(name, fetch, spend, relists + 1);
    if (fetch.isVisit && listed.length > 0) await this.#folder.visit(name, this.#wallMs());
    if (fetch.delta === undefined) return { type: 'parts', parts };
    return {
      type: 'parts',
      parts: deltaOf(parts, fetch.delta.anchors, page),
      digest: digestOf(hashing, parts),
    };
  }

  async #put(name: string, put: Put, id: string, address: string): Promise<Answer> {
    const { limits } = this.#parts;
    const payer = createHmac('sha256', this.#folder.salt).update(address).digest('hex').slice(0, 12);
    const parts = await this.#folder.list(name);
    const admitted = admit(parts, put, id, {
      mailboxBytesMax: limits.mailboxMegabytes * megabyte,
      address: limits.mailboxMegabytesPerAddress * megabyte - (this.#used.byPayer.get(payer) ?? 0),
      host: limits.mailboxMegabytesInAll * megabyte - this.#used.all,
    });
    if (!admitted.ok) return refused(admitted.reason);
    const { owner, isLock, bytes } = put;
    const number = (parts.at(-1)?.number ?? 0) + 1;
    // A repeated put is written again: the first may be from a process that died before it synced.
    const known = parts.find(part => part.id === id);
    const part = known ?? { number, id, owner, payer, isLock, size: bytes.length };
    const after = [...parts.filter(one => !admitted.drops.includes(one)), ...(known ? [] : [part])];
    // Counted before the disk is asked, so that puts into other mailboxes see it.
    const count = (sign: number): void => {
      for (const [one, charge] of chargesOf(parts)) addTo(this.#used, one.payer, -sign * charge);
      for (const [one, charge] of chargesOf(after)) addTo(this.#used, one.payer, sign * charge);
    };
    count(1);
    try {
      await this.#folder.add(name, part, bytes);
    } catch (error) {
      count(-1);
      throw error;
    }
    await this.#folder.drop(name, admitted.drops);
    return { type: 'stored' };
  }

  async #inTurn(name: string, put: () => Promise<Answer>): Promise<Answer> {
    const turn = (this.#putting.get(name) ?? Promise.resolve()).then(put, put);
    this.#putting.set(name, turn);
    try {
      return await turn;
    } finally {
      if (this.#putting.get(name) === turn) this.#putting.delete(name);
    }
  }

  /** Deletes what has expired, and counts the rest, with what other processes have stored. */
  async sweep(): Promise<void> {
    const used = { all: 0, byPayer: new Map<string, number>() };
    for await (const parts of this.#folder.sweep(this.#wallMs() - this.#parts.limits.mailboxDays * dayMs))
      for (const [{ payer }, charge] of chargesOf(parts)) addTo(used, payer, charge);
    this.#used = used;
  }
}

function addTo(used: { all: number; byPayer: Map<string, number> }, payer: string, bytes: number): void {
  used.all += bytes;
  used.byPayer.set(payer, (used.byPayer.get(payer) ?? 0) + bytes);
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
