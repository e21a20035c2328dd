/**
 * Answers requests for history. A stored pack (compressed run of batches) is sent as it is, so a newcomer
 * costs us almost nothing.
 */
import type { ReplicaId } from '../../base/ids.ts';
import { inMessages } from '../../replica/peers/answers.ts';
import type { Link } from '../../replica/peers/peers.ts';
import { encodeSyncMessage } from '../../sync/messages.ts';
import { itemsOf } from '../../sync/packs/items.ts';
import { rangesOf } from '../../sync/packs/key.ts';
import type { Context } from './context.ts';

/** Answers to one peer that may wait for the disk: twice as many as it asks for ahead. */
const waitingMax = 16;
/** Checkpoints that are kept for joiners, each of up to 6 MB, and for how long after a joiner's last link began. */
const checkpointsMax = 4;
const checkpointKeptMs = 10 * 60_000;

interface Answer {
  readonly link: Link;
  readonly logIndexes: readonly number[];
  readonly given: () => void;
}

export class Sender {
  readonly #context: Context;
  readonly #queue: Answer[] = [];
  /** A pack reaches into the next answers, which need not send it again. */
  readonly #progress = new WeakMap<Link, { readonly sent: Set<string>; last: number }>();

  /** Each link gets one checkpoint at most. */
  readonly #offered = new WeakSet<Link>();
  /** By joiner: the checkpoint that it was last sent. */
  readonly #checkpoints = new Map<
    ReplicaId,
    { readonly pieces: Uint8Array[]; readonly cancelExpiry: () => void }
  >();

  constructor(context: Context) {
    this.#context = context;
  }

  get isDue(): boolean {
    return this.#queue.length > 0;
  }

  add(answer: Answer): void {
    if (this.#queue.filter(({ link }) => link === answer.link).length < waitingMax) this.#queue.push(answer);
    else this.#context.state.port.refuse('request: too many at once', answer.link.peer);
  }

  /** An answer that lacks a batch has no end, so the peer asks somebody else. */
  async step(): Promise<boolean> {
    const { port } = this.#context.state;
    const answer = this.#queue.shift();
    if (answer === undefined) return false;
    if (!port.links().includes(answer.link)) return true;
    const { link, logIndexes } = answer;
    const { unverified, unit } = this.#context.state;
    if (link.hasPast && link.clock.behind >= unit) await this.#offerCheckpoint(link);
    const held = unverified
      ? { ...answer, logIndexes: logIndexes.filter(logIndex => !unverified.has(logIndex)) }
      : answer;
    const isSent = await this.#sendPacked(held);
    if (isSent && held.logIndexes.length === logIndexes.length) answer.given();
    this.#context.flush();
    return true;
  }

  /** A joiner whose link has broken gets the rest of the same checkpoint, although the log may have grown since. */
  async #offerCheckpoint(link: Link): Promise<void> {
    const { state, runtime } = this.#context;
    const { peer } = link;
    const count = state.port.checkpointPiecesOf(link);
    if (peer === undefined || count === undefined || this.#offered.has(link)) return;
    this.#offered.add(link);
    const earlier = this.#checkpoints.get(peer);
    const pieces = earlier?.pieces ?? (await state.share());
    this.#send(link, pieces.slice(earlier === undefined ? 0 : count));
    earlier?.cancelExpiry();
    if (pieces.length === 0 || (earlier === undefined && this.#checkpoints.size >= checkpointsMax)) return;
    const cancelExpiry = runtime.jobs.after(checkpointKeptMs, () => this.#checkpoints.delete(peer));
    this.#checkpoints.set(peer, { pieces, cancelExpiry });
  }

  async #sendPacked({ link, logIndexes }: Answer): Promise<boolean> {
    const { port, log, unit } = this.#context.state;
    const sent = this.#sentOn(link, logIndexes);
    // A stored pack may hold far more than a few batches that were asked for.
    const packedMin = unit / 4;
    const { hasForkAside } = port;
    const loose: number[] = [];
    // A stored pack may reach below the floor, or hold what an access list has cut off.
    const isAboveFloor = (key: string): boolean =>
      rangesOf(key).every(
        ({ replicaId, from, count }) =>
          port.config.gate?.isWithheld({ replicaId, sequence: from }, port.log) !== true &&
          from + count <= (port.log.clock.get(replicaId) ?? 0),
      );
    let missing = 0;
    const sendLoose = async (): Promise<void> => {
      const batches = await log.read(loose);
      missing += loose.splice(0).length - batches.length;
      this.#send(
        link,
        itemsOf(port.config.crypto, batches, packedMin, !link.hasPast).map(({ bytes }) => bytes),
      );
    };
    for (const logIndex of logIndexes) {
      const position = port.log.at(logIndex);
      // A pack with this number may hold another branch.
      const isAmbiguous = hasForkAside || port.log.nameAt(logIndex) !== position.replicaId;
      const stored = isAmbiguous ? undefined : log.directory.keyAt(position);
      const key = stored !== undefined && (link.hasPast || isAboveFloor(stored)) ? stored : undefined;
      if (key !== undefined && sent.has(key)) continue;
      if (key === undefined || logIndexes.length < packedMin) {
        loose.push(logIndex);
        continue;
      }
      await sendLoose();
      const [pack] = await log.disk.readPacks([key]);
      if (pack === undefined) {
        log.directory.setDamaged(key);
        loose.push(logIndex);
      } else {
        sent.add(key);
        this.#send(link, [pack]);
      }
    }
    await sendLoose();
    return missing === 0;
  }

  /** Begins anew if the peer asks for something again. */
  #sentOn(link: Link, logIndexes: readonly number[]): Set<string> {
    const before = this.#progress.get(link);
    const goesOn = before !== undefined && (logIndexes[0] ?? Infinity) > before.last;
    const sent = goesOn ? before.sent : new Set<string>();
    this.#progress.set(link, { sent, last: logIndexes.at(-1) ?? Infinity });
    return sent;
  }

  #send(link: Link, items: readonly Uint8Array[]): void {
    if (this.#context.state.port.config.gate?.isBehind === true) return;
    for (const batches of inMessages(items))
      this.#context.send(link, encodeSyncMessage({ type: 'batches', batches }));
  }
}
