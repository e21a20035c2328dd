/**
 * What the names in a batch's operations mean if logs have branches.
 *
 * An operation is named by replica and counter, and both branches of a fork continue the same
 * counters. An author who wrote a batch without knowing of the fork had seen only one branch, and
 * meant that one. The batch's dependencies say which, because they are hashes. So we follow a name
 * from its branch up to where its counter was used, or down through the branches that the batch has
 * in its past. An author who knew of the fork used the branches' own names. No honest author writes
 * anything that is still ambiguous after that.
 */
import type { ReplicaId } from '../base/ids.ts';
import type { Batch } from './batch.ts';
import { endOf, startOf, type Branch, type Branches } from './branches.ts';
import type { DeliveryOrder } from './delivery-order.ts';

/**
 * Where an operation is: under this name. `room`: how many counters from there on are there too.
 */
export interface Meaning {
  readonly replicaId: ReplicaId;
  readonly room: number;
}

export interface Names {
  /** Undefined if the batch could mean either of two branches. */
  meaningOf(replicaId: ReplicaId, counter: number): Meaning | undefined;
}

export interface Reading extends Names {
  /** The name that the batch's own operations have. */
  readonly author: ReplicaId;
  /**
   * The same for a document, which has counters of its own. `endOf`: the first counter that this
   * name has not used there; undefined if it has used none.
   */
  counting(endOf: (name: ReplicaId) => number | undefined): Names;
  /**
   * The names, from `replicaId` on, of what was one log to the batch's author. There are several if it has
   * forked since.
   */
  lineOf(replicaId: ReplicaId): readonly ReplicaId[];
  /** As `Context.forebears`. */
  forebearsOf(name: ReplicaId): readonly ReplicaId[];
}

/** Where the counters of branches begin and end. */
interface Counting {
  start(branch: Branch): number;
  end(branch: Branch): number;
}
const byLog: Counting = { start: startOf, end: endOf };

type Past = ReadonlySet<Branch>;
const nothing: Past = new Set();

/**
 * From this log index on, the batches of one branch have these branches of forked logs in their past, their
 * own included.
 */
export interface PastStep {
  readonly logIndex: number;
  readonly past: Past;
}

export class Pasts {
  readonly #branches: Branches;
  readonly #delivered: DeliveryOrder;
  readonly #branchAt: (logIndex: number) => Branch;
  /**
   * By ascending log index. A past only grows along a log, so each has at most one step for each forked
   * branch.
   */
  readonly #steps = new Map<Branch, PastStep[]>();
  /** The steps cover the log indexes below this. Infinite until a log forks. Memory has all later batches. */
  #known = Infinity;

  constructor(branches: Branches, delivered: DeliveryOrder, branchAt: (logIndex: number) => Branch) {
    this.#branches = branches;
    this.#delivered = delivered;
    this.#branchAt = branchAt;
  }

  /** A log is about to fork, so the batches from `logIndex` on get other branches in their past. */
  forgetFrom(logIndex: number): void {
    this.#known = Math.min(this.#known, logIndex);
    for (const [branch, steps] of this.#steps)
      this.#steps.set(
        branch,
        steps.filter(step => step.logIndex < logIndex),
      );
  }

  /** For a checkpoint. */
  save(): PastStep[] {
    this.update();
    return [...this.#steps.values()].flat();
  }
  restore(steps: readonly PastStep[]): void {
    for (const step of steps) this.#add(step);
    this.#known = this.#delivered.length;
  }

  /** Must be called before memory drops batches. */
  update(): void {
    for (; this.#known < this.#delivered.length; this.#known++) this.#note(this.#known);
  }

  /** How to read a delivered batch. */
  readingOf(batch: Batch): Reading {
    this.update();
    const past = this.#pastAt(this.#delivered.logIndexOf(batch.id, batch));
    const branches = this.#branches;
    const namesBy = (counting: Counting): Names => ({
      meaningOf: (replicaId, counter) => {
        const named = branches.named(replicaId);
        return named === undefined ? { replicaId, room: Infinity } : follow(named, counter, past, counting);
      },
    });
    return {
      author: branches.of(batch)?.name ?? batch.replicaId,
      ...namesBy(byLog),
      counting: endOf => namesBy(countingBy(endOf)),
      lineOf: replicaId => lineFrom(branches.named(replicaId), past) ?? [replicaId],
      forebearsOf: name => branches.forebearsOf(name),
    };
  }

  #pastAt(logIndex: number | undefined): Past {
    if (logIndex === undefined) return nothing;
    return (
      this.#steps.get(this.#branchAt(logIndex))?.findLast(step => step.logIndex <= logIndex)?.past ?? nothing
    );
  }

  #note(logIndex: number): void {
    const { dependencies } = this.#delivered.at(logIndex) as Batch;
    const branch = this.#branchAt(logIndex);
    const before = this.#pastAt(logIndex);
    let past = before;
    if (branch.parent !== undefined && !past.has(branch))
      past = new Set([...this.#pastAt(branch.parent.logIndexes.at(-1)), branch]);
    for (const id of dependencies) past = union(past, this.#pastAt(this.#delivered.logIndexOf(id)));
    if (past !== before) this.#add({ logIndex, past });
  }

  #add(step: PastStep): void {
    const branch = this.#branchAt(step.logIndex);
    this.#steps.set(branch, [...(this.#steps.get(branch) ?? []), step]);
  }
}

function union(one: Past, other: Past): Past {
  if ([...other].every(branch => one.has(branch))) return one;
  return one.size === 0 ? other : new Set([...one, ...other]);
}

function follow(named: Branch, counter: number, past: Past, by: Counting): Meaning | undefined {
  let branch = named;
  while (counter < by.start(branch) && branch.parent !== undefined) branch = branch.parent;
  while (branch.children.length > 0 && counter >= by.end(branch)) {
    const next = onlyHeir(branch, past);
    if (next === undefined) return undefined;
    branch = next;
  }
  const room = branch.children.length > 0 ? by.end(branch) - counter : Infinity;
  return { replicaId: branch.name, room };
}

/**
 * The one branch in this past that continues here; undefined if there is none, or more than one.
 */
function onlyHeir({ children }: Branch, past: Past): Branch | undefined {
  const [child, ...others] = children.filter(one => past.has(one));
  return others.length === 0 ? child : undefined;
}

function lineFrom(named: Branch | undefined, past: Past): readonly ReplicaId[] | undefined {
  if (named === undefined) return undefined;
  const line = [named.name];
  for (let heir = onlyHeir(named, past); heir !== undefined; heir = onlyHeir(heir, past))
    line.push(heir.name);
  return line;
}

function countingBy(endOf: (name: ReplicaId) => number | undefined): Counting {
  const start = ({ parent }: Branch): number => (parent === undefined ? 0 : end(parent));
  const end = (branch: Branch): number => endOf(branch.name) ?? start(branch);
  return { start, end };
}
