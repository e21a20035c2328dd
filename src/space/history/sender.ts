/**
 * Answers requests for history. A stored pack (compressed run of batches) is sent as it is, so a newcomer
 * costs us almost nothing.
 */
import { inMessages } from '../../replica/peers/answers.ts';
import type { Link } from '../../replica/peers/peers.ts';
import { encodeSyncMessage } from '../../sync/messages.ts';
import { itemsOf } from '../../sync/packs/items.ts';
import { rangesOf } from '../../sync/packs/key.ts';
import type { Context } from './context.ts';

/** Answers to one peer that may wait for the disk: twice as many as it asks for ahead. */
const waitingMax = 16;

interface Answer {
  readonly link: Link;
  readonly logIndexes: readonly number[];
  readonly given: () => void;
}

export class Sender {
  readonly #context: Context;
  readonly #queue: Answer[] = [];
  /** A pack reaches into the next answers, which need not send it again. */
  readonly #progress = new WeakMap<Link, { readonly sent: Set<string>; last: number; atMs: number }>();

  /** Each link gets one checkpoint at most. */
  readonly #offered = new WeakSet<Link>();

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
    if (link.hasPast && port.wantsCheckpoint(link) && link.clock.behind >= unit && !this.#offered.has(link)) {
      this.#offered.add(link);
      this.#send(link, await this.#context.state.share());
    }
    const held = unverified
      ? { ...answer, logIndexes: logIndexes.filter(logIndex => !unverified.has(logIndex)) }
      : answer;
    const isSent = await this.#sendPacked(held);
    if (isSent && held.logIndexes.length === logIndexes.length) answer.given();
    this.#context.flush();
    return true;
  }

  async #sendPacked({ link, logIndexes }: Answer): Promise<boolean> {
    const { port, log, unit } = this.#context.state;
    const sent = this.#sentOn(link, logIndexes);
    // A few batches go with their signatures, which saves the peer a second request.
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

  /** Begins anew if the peer asks for something again, or after a pause. */
  #sentOn(link: Link, logIndexes: readonly number[]): Set<string> {
    const [before, atMs] = [this.#progress.get(link), this.#context.nowMs];
    const goesOn =
      before !== undefined && (logIndexes[0] ?? Infinity) > before.last && atMs - before.atMs < 3000;
    const sent = goesOn ? before.sent : new Set<string>();
    this.#progress.set(link, { sent, last: logIndexes.at(-1) ?? Infinity, atMs });
    return sent;
  }

  #send(link: Link, items: readonly Uint8Array[]): void {
    if (this.#context.state.port.config.gate?.isBehind === true) return;
    for (const batches of inMessages(items))
      this.#context.send(link, encodeSyncMessage({ type: 'batches', batches }));
  }
}
