/**
 * Checks that replicas with the same batches show the same text. At every event it compares the hash of the
 * batch set with the hash of the text, across all replicas and times of a run; now and then it compares byte
 * by byte.
 */
import { must, type SyncChecker } from '../../checker.ts';
import type { CheckedReplica, CheckedWorld } from './checked.ts';
import { nameOf } from './causality.ts';

const invariant = 'the same batches give the same text';
const remembered = 100_000;

/** A hash of all the texts that it shows. */
export function shownBy({ mirrors }: CheckedReplica): number {
  let text = 0;
  for (const mirror of mirrors.values()) text = Math.imul(text, 31) + mirror.hash + mirror.length;
  return text | 0;
}

export class Convergence implements SyncChecker<CheckedReplica> {
  readonly invariant = invariant;
  readonly #world: CheckedWorld;
  readonly #textOf = new Map<number, number>();

  constructor(world: CheckedWorld) {
    this.#world = world;
  }

  edited(process: CheckedReplica): void {
    process.changed = true;
  }

  after(process: CheckedReplica): void {
    if (!process.changed || this.#world.forked || process.replica.isBatching || process.replica.lacksStates)
      return;
    process.changed = false;
    const text = shownBy(process);
    const known = this.#textOf.get(process.seenKey);
    if (known === undefined) {
      if (this.#textOf.size >= remembered) this.#textOf.clear();
      this.#textOf.set(process.seenKey, text);
    } else
      must(
        known === text,
        invariant,
        () => `${nameOf(process)} shows another text than the replica that had these batches before`,
      );
  }

  checkpoint(processes: readonly CheckedReplica[]): void {
    if (this.#world.forked) return;
    const texts = new Map<number, string[]>();
    for (const process of processes.filter(one => !one.replica.lacksStates)) {
      if (process.replica.isBatching) continue;
      const shown = this.#world.documents.map(documentId => process.replica.text(documentId).toString());
      const known = texts.get(process.seenKey);
      if (known === undefined) texts.set(process.seenKey, shown);
      else
        must(
          known.every((text, n) => text === shown[n]),
          invariant,
          () => `${nameOf(process)} differs byte by byte`,
        );
    }
  }
}
