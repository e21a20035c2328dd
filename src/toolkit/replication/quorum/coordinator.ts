/**
 * Runs reads and writes (Dynamo, section 4.5): asks the key's **homes** (the N members that store it), and
 * answers the client after R or W replies. The operation then stays open for the stragglers, to repair them
 * or to leave them hints. In a sloppy quorum a **stand-in** replaces a silent home, and stores a hint: a copy
 * that it hands over later.
 */
import { descends } from '../../../clocks/dotted-version-vector.ts';
import type { MemberId } from '../../../consensus/member.ts';
import { firstOperationOf, requestsMax } from '../wire.ts';
import type { Hints } from './hints.ts';
import type { Host } from './host.ts';
import { newest, readRepairs } from './read-repair.ts';
import { isEnough, verdictOf, type Tally } from './tally.ts';
import { contextOf, mergeVersions, type Version } from './versions.ts';

interface Operation {
  readonly id: number;
  readonly request: number;
  readonly key: string;
  /** The siblings to store; undefined for a read. */
  readonly written: readonly Version[] | undefined;
  readonly homes: readonly MemberId[];
  /** Stand-ins not yet asked, in order of preference. */
  readonly spares: MemberId[];
  /** Each replica asked, and the home that it is or stands in for. */
  readonly asked: Map<MemberId, MemberId>;
  /** By replica, so that a repeated reply counts once. */
  readonly replies: Map<MemberId, readonly Version[]>;
  readonly deadlineMs: number;
  retryAtMs: number;
  isAnswered: boolean;
}

export class Coordinator {
  readonly #host: Host;
  readonly #hints: Hints;
  readonly #operations = new Map<number, Operation>();
  /** Members that missed a retry and have been silent since. They get a stand-in without delay. */
  readonly #suspects = new Set<MemberId>();
  #lastId: number;
  #unanswered = 0;

  constructor(host: Host, hints: Hints) {
    this.#host = host;
    this.#hints = hints;
    this.#lastId = firstOperationOf(host.state.incarnation);
  }

  get dueMs(): number {
    let dueMs = Infinity;
    for (const { retryAtMs, deadlineMs } of this.#operations.values())
      dueMs = Math.min(dueMs, retryAtMs, deadlineMs);
    return dueMs;
  }
  get isFull(): boolean {
    return this.#unanswered >= requestsMax;
  }
  heardFrom(member: MemberId): void {
    this.#suspects.delete(member);
  }

  begin(request: number, key: string, written?: readonly Version[]): void {
    const { clock, retryMs, timeoutMs, sloppy } = this.#host.settings;
    const { homes, standIns } = this.#host.placement.of(key);
    const nowMs = clock.monotonicMs();
    const operation: Operation = {
      id: ++this.#lastId,
      request,
      key,
      written,
      homes,
      spares: sloppy ? [...standIns] : [],
      asked: new Map(homes.map(home => [home, home])),
      replies: new Map(),
      deadlineMs: nowMs + timeoutMs,
      retryAtMs: nowMs + retryMs,
      isAnswered: false,
    };
    this.#operations.set(operation.id, operation);
    this.#unanswered++;
    this.#send(operation);
  }

  /** `versions` is undefined for an acknowledgement. */
  reply(from: MemberId, id: number, versions: readonly Version[] | undefined): void {
    const operation = this.#operations.get(id);
    if (operation?.asked.has(from) !== true || operation.replies.has(from)) return;
    const { written, homes, replies } = operation;
    if ((written === undefined) === (versions === undefined)) return;
    replies.set(from, versions ?? []);
    this.#answerIfEnough(operation, false);
    if (written === undefined && operation.isAnswered) this.#repair(operation);
    if (operation.isAnswered && homes.every(home => replies.has(home))) this.#operations.delete(id);
  }

  pass(nowMs: number): void {
    for (const operation of this.#operations.values()) {
      if (nowMs >= operation.deadlineMs) this.#expire(operation);
      else if (nowMs >= operation.retryAtMs) {
        operation.retryAtMs = nowMs + this.#host.settings.retryMs;
        for (const replica of operation.asked.keys())
          if (!operation.replies.has(replica)) this.#suspects.add(replica);
        if (operation.written !== undefined || !operation.isAnswered) this.#send(operation);
      }
    }
  }

  /** Homes from which there is no reply, neither their own nor a stand-in's. */
  #uncovered({ homes, asked, replies }: Operation): MemberId[] {
    const covered = [...replies.keys()].map(replica => asked.get(replica));
    return homes.filter(home => !covered.includes(home));
  }
  #send(operation: Operation): void {
    const { id, key, written, asked, spares } = operation;
    const uncovered = this.#uncovered(operation);
    for (const home of uncovered) {
      if (!this.#suspects.has(home)) continue;
      const trusted = spares.findIndex(spare => !this.#suspects.has(spare));
      for (const standIn of spares.splice(Math.max(0, trusted), 1)) asked.set(standIn, home);
    }
    for (const [replica, home] of asked) {
      if (operation.replies.has(replica) || (operation.isAnswered && !uncovered.includes(home))) continue;
      this.#host.outbox.send(
        replica,
        written === undefined
          ? { type: 'get', operation: id, key }
          : { type: 'put', operation: id, home, key, versions: written },
      );
    }
  }
  #expire(operation: Operation): void {
    const { id, key, written } = operation;
    this.#operations.delete(id);
    this.#answerIfEnough(operation, true);
    if (written === undefined || !this.#host.settings.coordinatorHints) return;
    for (const home of this.#uncovered(operation))
      if (home !== this.#host.settings.id) this.#hints.store(home, key, written);
  }

  /** A home and its stand-ins count as one, since a handoff leaves only one copy of theirs. */
  #tally({ written, homes, asked, replies }: Operation, hasExpired: boolean): Tally {
    const { n, r, w, fromHome, notFoundOk } = this.#host.settings;
    const count = (counts: (versions: readonly Version[], replica: MemberId) => boolean): number =>
      new Set([...replies].flatMap(([id, versions]) => (counts(versions, id) ? [asked.get(id)] : []))).size;
    const needsVersions = written === undefined && !notFoundOk;
    const isAnswer = (versions: readonly Version[]): boolean => !needsVersions || versions.length > 0;
    const [replied, answers] = [count(() => true), count(isAnswer)];
    return {
      n,
      wanted: written === undefined ? r : w,
      fromHome,
      // A silent replica fails only at the deadline, so there is no earlier point at which to give up.
      failuresMax: n,
      answers,
      answersFromHome: count((versions, replica) => isAnswer(versions) && homes.includes(replica)),
      deleted: needsVersions
        ? answers - count(versions => versions.some(({ value }) => value !== undefined))
        : 0,
      notFound: replied - answers,
      failures: hasExpired ? n - replied : 0,
    };
  }
  #answerIfEnough(operation: Operation, hasExpired: boolean): void {
    if (operation.isAnswered) return;
    const tally = this.#tally(operation, hasExpired);
    if (!isEnough(tally)) return;
    operation.isAnswered = true;
    this.#unanswered--;
    const { request, key, written, replies } = operation;
    const verdict = verdictOf(tally);
    if (verdict.type === 'met' || verdict.type === 'not-found') {
      const versions = written ?? newest([...replies.values()].flat(), descends);
      const values = versions.flatMap(({ value }) => (value === undefined ? [] : [value.slice()]));
      this.#host.outbox.answer(request, { ok: true, values, context: { key, clock: contextOf(versions) } });
    } else {
      const { type: reason, wanted, had } = verdict;
      this.#host.outbox.fail(request, { ok: false, reason, wanted, had });
    }
  }
  /** Notes what it sends as the replica's reply, so that each version is sent once. */
  #repair({ key, homes, replies }: Operation): void {
    if (!this.#host.settings.readRepair) return;
    for (const [replica, versions] of readRepairs(replies, descends)) {
      if (!homes.includes(replica)) continue;
      this.#host.outbox.send(replica, { type: 'repair', key, versions });
      replies.set(replica, mergeVersions(replies.get(replica) ?? [], versions));
    }
  }
}
