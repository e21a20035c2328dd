/**
 * The history that a joiner's checkpoint covers, until it is verified (START2). The checkpoint is a peer's
 * signed state, from which the joiner has started; the **verifier** replays the history and compares the
 * result. Whatever arrives of it, from a peer, the mailbox or a file, is stored once its signatures are
 * checked. The verifier is fed from the disk, so after a reload it begins again without downloading anything
 * twice.
 */
import { type DeviceId, deviceIdOf } from '../../../base/ids.ts';
import { clockSentMax } from '../../../base/limits.ts';
import type { ReadonlyVectorClock } from '../../../clocks/vector-clock.ts';
import type { UnverifiedRange } from '../../../replica/history/adopt-checkpoint.ts';
import type { BatchIndex } from '../../../replica/history/batch-index.ts';
import type { HistoryPort } from '../../../replica/history/history-port.ts';
import { longLogBatches, unverifiedKey, type Verification } from '../../../replica/history/history.ts';
import {
  type SharedCheckpoint,
  clockOfShared,
  signerOf,
} from '../../../replica/history/shared-checkpoint.ts';
import type { Link } from '../../../replica/peers/peers.ts';
import type { Verdict } from '../../../replica/history/verifier.ts';
import { requestTimeoutMs } from '../../../replica/peers/requests.ts';
import type { BatchKey } from '../../../storage/store.ts';
import { type Batch, decodeBatch } from '../../../sync/batch.ts';
import type { Numbered } from '../../../sync/branches.ts';
import { certificateHolds } from '../../../sync/certificate.ts';
import { encodeSyncMessage } from '../../../sync/messages.ts';
import { rangesOf } from '../../../sync/packs/key.ts';
import type { Context } from '../context.ts';
import { firstId } from '../stored-log.ts';
import { noteRecordOf } from './unverified-note.ts';
import { type VerifierPort, verifierInThread } from './verifier-port.ts';
import { ignoreExpected, TransientFailure } from '../../runtime/failures.ts';

/** Each answer covers about 800 keystrokes, and a peer lets sixteen wait. */
const requestsAtOnce = 8;
const stalledAfterMs = 10_000;
/**
 * Gives up if a peer with a long history has lacked the rest for this long. Nobody can accept the joiner's
 * edits without it.
 */
const givenUpAfterMs = 120_000;

type Needs = Extract<Verdict, { type: 'needs' }>;

export class UnverifiedHistory {
  /** For each log with unverified batches, the first of them. */
  readonly firsts: ReadonlyVectorClock;
  readonly #port: HistoryPort;
  readonly #index: BatchIndex;
  readonly #shared: SharedCheckpoint;
  readonly #signed: Uint8Array;
  readonly #range: UnverifiedRange;
  readonly #clock: ReadonlyVectorClock;
  readonly #signer: DeviceId;
  #assumed: readonly BatchKey[] = [];
  #verifier: Promise<VerifierPort> | undefined;
  #hasWorkerFailed = false;
  #forgetService: (() => void) | undefined;
  /** The verifier's last answer. */
  #verdict: Verdict | undefined;
  #done = 0;
  #progressMs: number;
  /** Since when there has been no progress although a peer with a long history is linked. */
  #unhelpedSinceMs: number;
  #isStalled = false;
  /** The disk may have what the verifier needs. */
  #isDue = true;
  #advancing: Promise<unknown> = Promise.resolve();
  #asked: { readonly link: Link; readonly done: number; atMs: number; left: number } | undefined;

  constructor(
    port: HistoryPort,
    index: BatchIndex,
    shared: SharedCheckpoint,
    signed: Uint8Array,
    range: UnverifiedRange,
  ) {
    const { crypto, clock, replicaId } = port.config;
    this.#port = port;
    this.#index = index;
    this.#shared = shared;
    this.#signed = signed;
    this.#range = range;
    this.#clock = clockOfShared(shared);
    this.#signer = deviceIdOf(crypto, signerOf(shared));
    this.#progressMs = this.#unhelpedSinceMs = clock.monotonicMs();
    // The disk has our own log, also where the checkpoint covers it.
    this.firsts = new Map(
      [...this.#clock].flatMap(([name, count]) => {
        const first = range.held.get(name)?.count ?? 0;
        return first < count && name !== replicaId ? [[name, first]] : [];
      }),
    );
  }

  get verification(): Verification {
    return {
      type: 'promised',
      signer: this.#signer,
      done: this.#done,
      of: this.#shared.order.length,
      isStalled: this.#isStalled,
    };
  }
  has(logIndex = -1): boolean {
    return this.#range.from <= logIndex && logIndex < this.#range.to;
  }
  /** The verifier has not had this unverified batch. */
  lacks(batch: Batch): boolean {
    const isReplayed = batch.sequence < (this.#needs?.clock.get(batch.replicaId) ?? 0);
    return !isReplayed && this.has(this.#port.log.delivered.logIndexOf(batch.id, batch));
  }
  get #needs(): Needs | undefined {
    return this.#verdict?.type === 'needs' ? this.#verdict : undefined;
  }

  /**
   * Takes stored batches for the checkpoint's of the same numbers, so that what depends on them can be
   * delivered. The checkpoint names only the last batch of each log. Verifying checks the assumption.
   */
  assume(stored: readonly BatchKey[]): void {
    this.#assumed = stored;
    for (const key of stored) this.#index.learn({ ...key, id: key.batchId });
  }

  /** Called when the disk has more of the history. */
  stored(): void {
    this.#isDue = true;
    this.#renewRequest();
  }
  answerEnded(link: Link): void {
    if (this.#asked?.link !== link) return;
    this.#asked.left--;
    this.#renewRequest();
  }
  #renewRequest(): void {
    if (this.#asked !== undefined) this.#asked.atMs = this.#port.config.clock.monotonicMs();
  }

  /** Called after every step of the replica. */
  run(context: Context): void {
    const { nowMs } = context;
    const isLong = ({ clock }: Link): boolean =>
      this.#port.log.delivered.length - clock.behind >= context.state.unit;
    if (!this.#port.links().some(isLong)) this.#unhelpedSinceMs = nowMs;
    const isComing = nowMs < (this.#asked?.link.busyUntilMs ?? nowMs);
    if (nowMs - this.#unhelpedSinceMs > givenUpAfterMs && this.#needs !== undefined && !isComing) {
      this.#verdict = { type: 'other-history' };
      this.#isDue = true;
    }
    const isStalled = nowMs - this.#progressMs > stalledAfterMs;
    if (isStalled !== this.#isStalled) {
      this.#isStalled = isStalled;
      queueMicrotask(() => context.flush());
    }
    if (this.#isDue || this.#nextSource(nowMs) !== undefined)
      context.run('verifying', async () => {
        await this.advance(context);
        this.#ask(context);
        return this.#isDue;
      });
  }

  // ── Fetching ──────────────────────────────────────────────────────────────────────────────────────────────

  /** Whom to ask now, if anybody. A peer is asked again for as long as that helps. */
  #nextSource(nowMs: number): Link | undefined {
    const { inbox } = this.#port;
    const asked = this.#asked;
    if (this.#needs === undefined || inbox.packs.length > 0 || !inbox.isIdle) return undefined;
    const links = this.#port.links().sort((a, b) => a.clock.behind - b.clock.behind);
    if (asked === undefined || !links.includes(asked.link)) return links[0];
    if (asked.left <= 0 && this.#done > asked.done) return asked.link;
    return nowMs - asked.atMs > requestTimeoutMs && nowMs >= asked.link.busyUntilMs
      ? links[(links.indexOf(asked.link) + 1) % links.length]
      : undefined;
  }

  #ask(context: Context): void {
    const link = this.#nextSource(context.nowMs);
    const { log } = this.#port;
    if (link === undefined || !context.isOpen) return;
    const lacking = [...this.#clock.keys()]
      .map(name => [name, this.#needs?.clock.get(name) ?? 0] as const)
      .filter(([name, first]) => first < (this.#clock.get(name) ?? 0))
      .sort((a, b) => log.logIndexIn(...a) - log.logIndexIn(...b));
    const from = new Map(lacking.slice(0, clockSentMax));
    this.#asked = { link, done: this.#done, atMs: context.nowMs, left: requestsAtOnce };
    for (let n = 0; n < requestsAtOnce; n++)
      this.#port.send(link, encodeSyncMessage({ type: 'lacking', goesOn: n > 0, from }));
    context.flush();
  }

  /** Stores a sound pack of the checkpoint's batches, without unpacking it in this thread. False for any other pack. */
  async ingestPack(context: Context, bytes: Uint8Array): Promise<boolean> {
    const { config, devices } = this.#port;
    const { directory } = context.state.log;
    this.#renewRequest();
    const { key = '', proofs = [] } =
      (await this.#call(context, verifier => verifier.outline(bytes)).catch(ignoreExpected)) ?? {};
    const isWithin = rangesOf(key).every(
      ({ replicaId, from, count }) => from + count <= (this.#clock.get(replicaId) ?? 0),
    );
    if (key === '' || !isWithin) return false;
    if (directory.packs.has(key)) return true;
    const holds = async (proof: Uint8Array): Promise<boolean> => {
      const batch = decodeBatch(config.crypto, proof);
      if (!batch.ok) return false;
      const isCertified =
        batch.value.body.type !== 'certificate' ||
        certificateHolds(config.crypto, config.keys, batch.value, config.gate !== undefined);
      return isCertified && context.verify(devices.keyOf(batch.value.replicaId) as Uint8Array, batch.value);
    };
    if ((await Promise.all(proofs.map(holds))).includes(false)) return false;
    await context.commit({ packs: [{ key, bytes: bytes.slice() }], durability: 'relaxed' });
    directory.add(key);
    // The verifier replays this pack while the next is being checked and stored.
    await this.#advancing;
    void context.jobs.attempt('verifying', () => this.advance(context));
    return true;
  }

  // ── Verifying ─────────────────────────────────────────────────────────────────────────────────────────────

  /** Verifies as far as the disk allows, and acts on a verdict. */
  advance(context: Context): Promise<void> {
    const advancing = this.#advancing.then(() => this.#advance(context));
    this.#advancing = advancing.catch(() => (this.#isDue = true));
    return advancing;
  }

  async #advance(context: Context): Promise<void> {
    this.#isDue = false;
    if (
      context.state.unverified !== this ||
      context.runtime.state === 'rekeying' ||
      context.runtime.mustReopen
    )
      return;
    this.#verdict ??= await this.#call(context, verifier => verifier.replay([]));
    for (let needs = this.#needs; needs !== undefined && context.isOpen; needs = this.#needs) {
      const items = await this.#readFrom(context, needs.next);
      if (items.length === 0) return;
      this.#verdict = await this.#call(context, verifier => verifier.replay(items));
      if (this.#needs?.done === needs.done) return;
      this.#done = this.#needs?.done ?? this.#shared.order.length;
      this.#progressMs = this.#unhelpedSinceMs = context.nowMs;
    }
    if (context.isOpen) await this.#conclude(context, this.#verdict);
  }

  /** A stored pack with this batch, or it and the next single ones of its log. */
  async #readFrom({ state: { log } }: Context, next: Numbered): Promise<Uint8Array[]> {
    for (const key of log.directory.keysAt(next)) {
      const [pack] = await log.disk.readPacks([key]);
      if (pack !== undefined) return [pack];
      log.directory.setDamaged(key);
    }
    const step = await log.disk.scrub({ ...next, batchId: firstId }, longLogBatches / 4);
    if (!step.ok) throw new TransientFailure(`the disk cannot be read: ${step.reason}`);
    return step.whole.filter(({ replicaId }) => replicaId === next.replicaId).map(({ bytes }) => bytes);
  }

  async #conclude(context: Context, replayed: Verdict): Promise<void> {
    const port = this.#port;
    if (replayed.type === 'true') this.#index.fill(this.#range, replayed.fingerprints);
    const isAsAssumed = this.#assumed.every(key => this.#index.logIndexOf(key.batchId, key) !== undefined);
    const verdict: Verdict = isAsAssumed ? replayed : { type: 'other-history' };
    if (verdict.type === 'true') {
      await context.commit({ droppedPacks: [unverifiedKey] });
      context.state.unverified = undefined;
      // A record that closes a log may name a batch that was known only by its sequence number.
      for (const record of this.#shared.records)
        if (port.log.closedLogs.all.every(({ closing }) => closing.id !== record.id))
          port.log.closedLogs.note(record);
      port.renewCheckpoint();
      port.releaseWaiting();
    } else {
      await context.commit({
        snapshot: null,
        packs: [noteRecordOf(port.config, this.#shared, verdict.type === 'false')],
      });
      port.refuse(`checkpoint: ${verdict.type}`, this.#shared.state.writer);
      context.runtime.reopen('snapshot-refuted');
    }
    this.#stopVerifier();
    context.flush();
  }

  /** If a Worker fails, verification begins again in this thread. */
  async #call<Answer>(
    { runtime }: Context,
    call: (verifier: VerifierPort) => Promise<Answer>,
  ): Promise<Answer> {
    if (this.#verifier === undefined) {
      const { gate, documents } = this.#port.config;
      const setup = {
        spaceId: runtime.spaceId,
        checkpoint: this.#signed,
        generation: gate?.generation ?? 0,
        indexKey: this.#index.key,
        held: this.#range.held,
      };
      const inWorker = this.#hasWorkerFailed ? undefined : runtime.platform.load.verifier?.(setup);
      this.#verifier = inWorker ?? Promise.resolve(verifierInThread(setup, documents));
      const stop = (): void => this.#stopVerifier();
      const service = runtime.use({ detach: stop, close: stop });
      this.#forgetService = () => runtime.remove(service);
    }
    const verifier = this.#verifier;
    try {
      return await call(await verifier);
    } catch (error) {
      if (verifier === this.#verifier && (this.#verdict?.type ?? 'needs') === 'needs') {
        this.#stopVerifier();
        this.#hasWorkerFailed = true;
        this.#verifier = this.#verdict = undefined;
      }
      throw error;
    }
  }
  #stopVerifier(): void {
    this.#forgetService?.();
    this.#verifier?.then(verifier => verifier.close()).catch(() => undefined);
  }
}
