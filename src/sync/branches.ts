/**
 * The logs of a space, and what becomes of one that two replicas have written. That is a **fork**: two
 * batches with one number, both signed. It takes a copied profile or a lie. If each replica took the batch
 * that came first, each would keep what it happened to receive.
 *
 * Batches name their predecessor by hash, so a log with forks is a tree. We cut it where it forks. What all
 * branches share keeps the replica's name. From there on each branch is a log of its own, under the **virtual
 * replica** `hash(replica, id of the branch's first batch)`. Names, and so clocks, depend only on the set of
 * batches: replicas that receive the branches in another order end with the same names. A branch continues
 * its replica's sequence numbers, so its entry in a clock begins with the count of the stem.
 *
 * Kleppmann 2022, *Making CRDTs Byzantine fault tolerant*: a vector clock cannot see equivocation, hashes
 * can.
 */
import { fromHex, toHex } from '../base/bytes.ts';
import { idBytes, type BatchId, type ReplicaId } from '../base/ids.ts';
import type { Crypto } from '../base/ports.ts';
import type { Batch } from './batch.ts';
import { Numbers } from './numbers.ts';

export interface LogTail {
  readonly id: BatchId;
  /** The counter after the last one used: where the next batch must begin. */
  readonly nextCounter: number;
}

/** A segment of a log without forks. It is the whole log if nobody forked. */
export interface Branch {
  /** Its name in clocks. */
  readonly name: ReplicaId;
  /** Who signed it. */
  readonly author: ReplicaId;
  parent: Branch | undefined;
  /** The number of its first batch. */
  readonly base: number;
  /** Where it ends, if it has any batches. */
  tail: LogTail | undefined;
  /** The log index of each of its batches in the order of delivery. */
  logIndexes: Numbers;
  /** If there are any, the branch is closed, and each of them continues from its end. */
  readonly children: Branch[];
}

export function virtualReplicaOf(crypto: Crypto, author: ReplicaId, first: BatchId): ReplicaId {
  const hash = crypto.hashParts('peerloom/branch', [fromHex(author), fromHex(first)]);
  return toHex(hash.subarray(0, idBytes)) as ReplicaId;
}

/** The counter with which a branch begins. */
export function startOf({ parent }: Branch): number {
  return parent === undefined ? 0 : endOf(parent);
}
/** The counter after the last one it has used. */
export function endOf(branch: Branch): number {
  return branch.tail?.nextCounter ?? startOf(branch);
}
/** How many batches a log has up to its end. Clocks hold this number. */
export function countOf({ base, logIndexes }: Branch): number {
  return base + logIndexes.length;
}

export type Numbered = Pick<Batch, 'replicaId' | 'sequence'>;
export type Named = Numbered & Pick<Batch, 'id'>;

export class Branches {
  readonly #crypto: Crypto;
  readonly #logIndexOf: (batch: Named) => number | undefined;
  /** By author, its log up to where it first forks. */
  readonly #stems = new Map<ReplicaId, Branch>();
  readonly #byName = new Map<ReplicaId, Branch>();
  /** How many branches there are, for each author who forked. */
  readonly #forked = new Map<ReplicaId, number>();

  /** `logIndexOf`: where a delivered batch stands in the order of delivery. */
  constructor(crypto: Crypto, logIndexOf: (batch: Named) => number | undefined) {
    this.#crypto = crypto;
    this.#logIndexOf = logIndexOf;
  }

  /** Authors whose log forks somewhere. */
  get forked(): ReadonlyMap<ReplicaId, number> {
    return this.#forked;
  }
  all(): Iterable<Branch> {
    return this.#byName.values();
  }
  named(name: ReplicaId): Branch | undefined {
    return this.#byName.get(name);
  }
  /** The names of the branches that this one continues, latest first. */
  forebearsOf(name: ReplicaId): ReplicaId[] {
    const names: ReplicaId[] = [];
    for (let at = this.named(name)?.parent; at !== undefined; at = at.parent) names.push(at.name);
    return names;
  }
  stemOf(author: ReplicaId): Branch | undefined {
    return this.#stems.get(author);
  }

  /** The branch that holds this batch. */
  of(batch: Named): Branch | undefined {
    const stem = this.#stems.get(batch.replicaId);
    const logIndex = stem && this.#logIndexOf(batch);
    return logIndex === undefined ? undefined : find(stem, batch.sequence, logIndex);
  }

  /** The stem of a log and all its branches, each after its parent. */
  allOf(author: ReplicaId): Branch[] {
    const stem = this.#stems.get(author);
    const all = stem === undefined ? [] : [stem];
    // The loop also visits what it adds.
    for (const { children } of all) all.push(...children);
    return all;
  }

  /** Adds a branch as a checkpoint has it, after its parent. */
  resume(name: ReplicaId, parent: Branch | undefined): Branch {
    return this.#open(
      { name, author: parent?.author ?? name, parent, base: parent ? countOf(parent) : 0 },
      parent,
    );
  }

  /** Adds a log of which we will never have the first `base` batches. */
  startAt(name: ReplicaId, base: number, tail: LogTail): void {
    this.#open({ name, author: name, parent: undefined, base }, undefined).tail = tail;
  }

  /** A log begins, or a branch at the end of `parent`. */
  begin({ replicaId: author, sequence, id }: Named, parent: Branch | undefined): Branch {
    const name = parent === undefined ? author : virtualReplicaOf(this.#crypto, author, id);
    return this.#open({ name, author, parent, base: sequence }, parent);
  }

  /**
   * Closes `branch` after `tail`, before its batch number `at`, which is `first`. Returns what
   * follows as a branch of its own.
   */
  split(branch: Branch, at: number, first: BatchId, tail: LogTail | undefined): Branch {
    const { author } = branch;
    const name = virtualReplicaOf(this.#crypto, author, first);
    const grandchildren = branch.children.splice(0);
    const rest = this.#open({ name, author, parent: branch, base: at }, branch);
    rest.tail = branch.tail;
    branch.tail = tail;
    rest.logIndexes = branch.logIndexes.cut(at - branch.base);
    for (const child of grandchildren) {
      child.parent = rest;
      rest.children.push(child);
    }
    return rest;
  }

  #open(of: Pick<Branch, 'name' | 'author' | 'parent' | 'base'>, parent: Branch | undefined): Branch {
    const branch: Branch = { ...of, tail: undefined, logIndexes: new Numbers(), children: [] };
    this.#byName.set(of.name, branch);
    if (parent === undefined) this.#stems.set(of.author, branch);
    else {
      parent.children.push(branch);
      this.#forked.set(of.author, (this.#forked.get(of.author) ?? 0) + 1);
    }
    return branch;
  }
}

function find(branch: Branch | undefined, sequence: number, logIndex: number): Branch | undefined {
  if (branch === undefined) return undefined;
  const at = sequence - branch.base;
  if (at < branch.logIndexes.length) return branch.logIndexes.at(at) === logIndex ? branch : undefined;
  for (const child of branch.children) {
    const found = find(child, sequence, logIndex);
    if (found !== undefined) return found;
  }
  return undefined;
}
