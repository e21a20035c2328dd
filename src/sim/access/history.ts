/**
 * Records every batch that its author's disk has ever had, and the plain model of what **counts** among them:
 * a batch whose author may write, or on which such a batch depends. It knows who really wrote each, so it
 * checks no signature of a device. Of the production code it uses the decoders alone.
 */
import { fromHex } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import type { Batch } from '../../sync/batch.ts';
import { entryMessage, readRecord, type AccessList, type AccessRecord } from '../../sync/access/records.ts';
import { isSignedBy } from '../signer.ts';

export interface Written {
  readonly batch: Batch;
  /** The key that signed it, in hex. */
  readonly author: string;
  /** Where it was written: copies of a profile have one key. */
  readonly device: number;
  /** The access lists that its tab had followed by then. */
  readonly under: readonly BatchId[];
}

export class History {
  readonly batches = new Map<BatchId, Written>();
  /** Those whose signer is their author, the oldest first. */
  readonly records = new Map<BatchId, AccessRecord>();
  /** By log and number: several where a log has forked. */
  readonly #byPosition = new Map<string, Written[]>();

  add(written: Written): void {
    const { batch, author } = written;
    if (this.batches.has(batch.id)) return;
    this.batches.set(batch.id, written);
    this.#byPosition.set(positionOf(batch), [...this.at(batch), written]);
    const record = readRecord(batch);
    if (record?.signer === author) this.records.set(batch.id, record);
  }
  at(position: Pick<Batch, 'replicaId' | 'sequence'>): readonly Written[] {
    return this.#byPosition.get(positionOf(position)) ?? [];
  }

  get accessLists(): AccessList[] {
    return [...this.records.values()].filter(record => record.type === 'lock');
  }
  accessListsOf(ids: readonly BatchId[]): AccessList[] {
    return this.accessLists.filter(({ batch }) => ids.includes(batch.id));
  }
  /** The first access list from which a list descends, if one signer has made all in between. */
  firstOf(accessList: AccessList): AccessList | undefined {
    if (accessList.before.length === 0) return accessList;
    const firsts = this.accessListsOf(accessList.before).map(before => this.firstOf(before));
    const isWhole =
      firsts.length === accessList.before.length &&
      firsts.every(first => first?.signer === accessList.signer);
    return isWhole ? firsts[0] : undefined;
  }
  /** The last access lists after a first one, by id. */
  inForce(first: AccessList): BatchId[] {
    const line = this.accessLists.filter(accessList => this.firstOf(accessList) === first);
    const ids = line.map(({ batch }) => batch.id);
    return ids.filter(id => !line.some(({ before }) => before.includes(id))).sort();
  }

  writers(under: readonly BatchId[]): Set<string> {
    const accessLists = this.accessListsOf(under);
    const lists = accessLists.map(({ devices }) => devices.map(({ deviceKey }) => deviceKey));
    const writers = new Set(lists.flat().filter(device => lists.every(list => list.includes(device))));
    const links = new Set(
      accessLists.length === 1 ? accessLists.flatMap(({ keptLink }) => keptLink?.link ?? []) : [],
    );
    // A link is written before its entries, and a newcomer's entry before its links.
    for (const record of this.records.values()) {
      const { signer, batch } = record;
      if (record.type === 'link' && writers.has(signer) && String(record.under) === String(under))
        links.add(record.link);
      if (record.type !== 'entry' || !links.has(record.link)) continue;
      if (isSignedBy(fromHex(record.link), entryMessage(batch.spaceId, signer), record.proof))
        writers.add(signer);
    }
    return writers;
  }

  /** The batches that are `chosen`, and all that those name, directly or through others. */
  closure(chosen: (written: Written) => boolean): Set<BatchId> {
    const ids = new Set([...this.batches.values()].filter(chosen).map(({ batch }) => batch.id));
    for (const id of ids) {
      const { previous, dependencies = [] } = this.batches.get(id)?.batch ?? {};
      for (const named of dependencies) ids.add(named);
      if (previous !== undefined) ids.add(previous);
    }
    return ids;
  }
}

function positionOf({ replicaId, sequence }: Pick<Batch, 'replicaId' | 'sequence'>): string {
  return `${replicaId} ${String(sequence)}`;
}
