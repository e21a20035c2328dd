/** Checks that every queue stays bounded, whatever peers send. */
import {
  messageBytesMax,
  openReassembliesMax,
  waitingBatchesMax,
  waitingBytesMax,
} from '../../../base/limits.ts';
import { heldBytesMax } from '../../../net/conditioner.ts';
import { uncertifiedBytesMax, verifyingBytesMax, type InboxUsage } from '../../../replica/log/inbox.ts';
import { must, type SyncChecker } from '../../checker.ts';
import type { CheckedReplica } from './checked.ts';
import { nameOf } from './causality.ts';

const invariant = 'bounded queues';

interface Brought {
  readonly batches: number;
  readonly bytes: number;
}
const nothing: Brought = { batches: 0, bytes: 0 };

function isBounded(held: InboxUsage, { batches, bytes }: Brought): boolean {
  return (
    held.verifyingBytes <= verifyingBytesMax &&
    held.uncertifiedBytes <= uncertifiedBytesMax &&
    held.waitingBatches <= waitingBatchesMax + batches &&
    held.waitingBytes <= waitingBytesMax + bytes
  );
}

export class Queues implements SyncChecker<CheckedReplica> {
  readonly invariant = invariant;
  /** Batches read from the disk may exceed the limits. */
  readonly #atOpen = new WeakMap<CheckedReplica, Brought>();

  opened(process: CheckedReplica): void {
    const { waitingBatches: batches, waitingBytes: bytes } = process.replica.held;
    this.#atOpen.set(process, { batches, bytes });
  }

  after(process: CheckedReplica): void {
    const { held } = process.replica;
    if (isBounded(held, nothing)) return;
    const loaded = this.#atOpen.get(process) ?? nothing;
    must(isBounded(held, loaded), invariant, () => `${nameOf(process)} holds ${JSON.stringify(held)}`);
  }

  checkpoint(processes: readonly CheckedReplica[]): void {
    for (const process of processes) {
      if (process.session === undefined) continue;
      for (const linkId of process.session.links) {
        const { framed } = process.session;
        const halves = framed.heldBytes(linkId);
        must(
          halves <= 2 * openReassembliesMax * messageBytesMax,
          invariant,
          () => `${nameOf(process)} holds ${String(halves)} bytes of half messages`,
        );
        const held = framed.conditioner.heldBytes(linkId, 'out') + framed.conditioner.heldBytes(linkId, 'in');
        must(
          held <= 2 * heldBytesMax,
          invariant,
          () => `${nameOf(process)} holds ${String(held)} bytes in its conditioner`,
        );
      }
    }
  }
}
