/**
 * Transfers the signatures of the batches inside packs between peers, after the history itself has arrived
 * (PACK5). A pack is a compressed run of batches, and carries only the last signature of each hash chain.
 * The others let a batch be sent alone. Peers cut their packs differently, so a request names a run of
 * one log.
 */
import { concatBytes } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import { batchIdBytes, type BatchId } from '../../base/ids.ts';
import { packBatchesMax } from '../../base/limits.ts';
import { signaturesMessage, type SignatureSource } from '../../replica/history/history.ts';
import type { Link } from '../../replica/peers/peers.ts';
import { fillSignature, isSigned, signatureBytes, type Batch } from '../../sync/batch.ts';
import { signaturesKeyOf } from '../../sync/packs/key.ts';
import { runsIn } from '../../sync/packs/pack.ts';
import { within } from '../until.ts';
import type { Context } from './context.ts';
import { signatureAt } from './stored-log.ts';

const answerWithinMs = 10_000;
/** A pack whose signatures nobody had is asked for again after this, doubling up to the second value. */
const retryMs = 2000;
const retryMsMax = 300_000;
/** In a tab, the Worker that checks them also stores what is typed. */
const verifiedAtOnce = 128;

/** The `count` batches of one log that end with `last`. */
interface Request {
  readonly last: BatchId;
  readonly count: number;
}

const encodeMessage = ({ last, count }: Request, signatures: Uint8Array = new Uint8Array()): Uint8Array =>
  new Writer().byte(signaturesMessage).id(last).varUint(count).bytes(signatures).finish();

/** A peer, or the mailbox. */
type Source = Link | SignatureSource;

export class Signatures {
  readonly #context: Context;
  /** A peer asks for one run at a time. */
  readonly requests = new Map<Link, Request>();
  /** By source, then by pack. */
  readonly #retries = new WeakMap<Source, Map<string, { readonly atMs: number; readonly afterMs: number }>>();
  /**
   * Packs that no peer has completed, for which our own disk is searched too. A tab can store an unsigned pack
   * of what its sibling has stored with signatures, and reads prefer the pack.
   */
  readonly #searched = new Set<string>();
  #asked: { readonly link: Link; readonly last: BatchId; answer?: Uint8Array } | undefined;

  constructor(context: Context) {
    this.#context = context;
  }

  /** A request has a count. Its answer has the count 0, and all of the signatures or none. */
  message(link: Link, bytes: Uint8Array): void {
    const read = decode(bytes.subarray(1), reader => ({
      last: reader.id(batchIdBytes) as BatchId,
      count: reader.varUint(packBatchesMax),
      signatures: reader.bytes(reader.left),
    }));
    if (!read.ok) this.#context.state.port.refuse(`signatures: ${read.reason}`, link.peer);
    else if (read.value.count > 0) this.requests.set(link, read.value);
    else if (this.#asked?.link === link && this.#asked.last === read.value.last)
      this.#asked.answer = read.value.signatures.slice();
  }

  async answerNext(): Promise<boolean> {
    const { port } = this.#context.state;
    for (const [link, request] of this.requests) {
      this.requests.delete(link);
      await this.#context.idle();
      const run = await this.#runOf(request);
      // A signature would confirm a guess at a batch from below the floor.
      const mayGive = (batch: Batch): boolean =>
        isSigned(batch) && (link.hasPast || port.config.gate?.isWithheld(batch, port.log) !== true);
      const signatures =
        run.length === request.count && run.every(mayGive) ? run.map(one => one.signature) : [];
      this.#context.send(link, encodeMessage({ ...request, count: 0 }, concatBytes(...signatures)));
    }
    return false;
  }

  async #runOf({ last, count }: Request): Promise<Batch[]> {
    const { port, log } = this.#context.state;
    await this.#context.state.loadIndex();
    const end = port.log.find(last);
    if (end === undefined || this.#context.state.unverified !== undefined || end.sequence + 1 < count)
      return [];
    const name = port.log.nameOf(end);
    const line = [name, ...port.log.forebearsOf(name)];
    const logIndexes = log.logIndexesOf({ replicaId: end.replicaId, from: end.sequence + 1 - count, count });
    return log.read(log.slice(logIndexes.filter(logIndex => line.includes(port.log.nameAt(logIndex)))));
  }

  /** Completes one pack. False if none can be completed now. */
  async fetchNext(): Promise<boolean> {
    const context = this.#context;
    const { port, log, isCompacted } = context.state;
    if (isCompacted || port.inbox.packs.length > 0) return false;
    const links = port.links().filter(link => !link.silent);
    links.sort((a, b) => a.clock.behind - b.clock.behind);
    for (const source of [links, context.state.signatureSource ?? []].flat()) {
      const retries = this.#retries.get(source) ?? new Map<string, { atMs: number; afterMs: number }>();
      this.#retries.set(source, retries);
      const key = [...log.directory.unsigned].find(
        one => (retries.get(one)?.atMs ?? -Infinity) <= context.nowMs,
      );
      if (key === undefined) continue;
      if (await this.#complete(key, source)) return true;
      const afterMs = Math.min(retryMsMax, 2 * (retries.get(key)?.afterMs ?? retryMs / 2));
      retries.set(key, { atMs: context.nowMs + afterMs, afterMs });
    }
    const key = [...log.directory.unsigned].find(one => !this.#searched.has(one));
    if (key === undefined) return false;
    this.#searched.add(key);
    return this.#complete(key, undefined);
  }

  async #complete(key: string, source: Source | undefined): Promise<boolean> {
    const context = this.#context;
    const { port, log } = context.state;
    await context.idle();
    // Another tab may have stored them.
    log.dropCache();
    const batches = await log.unpack(key);
    if (batches.length === 0) return true;
    if (this.#searched.has(key)) await log.fillSignatures(batches);
    // Batches that an access list has cut off serve only as proof, and are never sent alone.
    const isCutOff = (batch: Batch): boolean =>
      port.config.gate !== undefined && !port.log.has(batch.id, batch) && !port.log.isWaiting(batch.id);
    for (const run of runsIn(batches.filter(batch => !isCutOff(batch))))
      if (!run.every(isSigned) && (source === undefined || !(await this.#fetch(run, source)))) return false;
    await context.commit({
      packs: [
        { key: signaturesKeyOf(key), bytes: concatBytes(...batches.map(({ signature }) => signature)) },
      ],
    });
    for (const batch of batches.filter(isSigned)) {
      const inMemory = port.log.get(batch.id);
      if (inMemory !== undefined) fillSignature(inMemory.bytes, batch.signature);
    }
    log.dropCache();
    log.directory.setSigned(
      key,
      batches.every(batch => isSigned(batch) || isCutOff(batch)),
    );
    port.acknowledge(batches);
    context.flush();
    return true;
  }

  async #ask(run: readonly Batch[], link: Link): Promise<Uint8Array | undefined> {
    const context = this.#context;
    const last = (run.at(-1) as Batch).id;
    this.#asked = { link, last };
    context.send(link, encodeMessage({ last, count: run.length }));
    const isAnswered = (): boolean => this.#asked?.answer !== undefined;
    do await within(context.runtime.platform, answerWithinMs, context.runtime.driver, isAnswered);
    while (!isAnswered() && context.isOpen && context.nowMs < link.busyUntilMs);
    const { answer } = this.#asked;
    this.#asked = undefined;
    return answer;
  }

  /** Fills in those of the run's signatures that are valid. */
  async #fetch(run: readonly [Batch, ...Batch[]], source: Source): Promise<boolean> {
    const context = this.#context;
    const { port } = context.state;
    const answer = await (typeof source === 'function' ? source(run) : this.#ask(run, source));
    const deviceKey = port.devices.keyOf(run[0].replicaId);
    if (answer?.length !== run.length * signatureBytes || deviceKey === undefined) return false;
    for (let from = 0; from < run.length && context.isOpen; from += verifiedAtOnce) {
      const some = run
        .slice(from, from + verifiedAtOnce)
        .map(({ id, bytes }, at) => ({ id, bytes, signature: signatureAt(answer, from + at) }));
      if ((await Promise.all(some.map(one => context.verify(deviceKey, one)))).includes(false)) {
        port.refuse('signatures: forged', typeof source === 'function' ? undefined : source.peer);
        return false;
      }
      for (const { bytes, signature } of some) fillSignature(bytes, signature);
    }
    return context.isOpen;
  }
}
