/**
 * Computes a carrier from a disk's batches: the log that brings their operations, with deleted content
 * blanked, into a new **generation**, the logs that follow an erasure of history (SPEC.md). A **base** is the
 * carrier of the device that signed the erasure. It does no I/O.
 */
import { equalBytes } from '../../base/bytes.ts';
import { deviceIdOf, type DocumentId, type ReplicaId, type SpaceId } from '../../base/ids.ts';
import { compareHybridTime, HybridLogicalClock, type HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { treeKind } from '../../crdt/document/kinds.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import { Documents } from '../../replica/documents/documents.ts';
import { BatchLog } from '../../sync/batch-log.ts';
import type { Batch, Operations } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { generationOf } from '../../sync/generation.ts';
import type { Carried } from '../../sync/access/carried.ts';
import { Blanker } from './blank.ts';
import { unnamedYjsKeys } from './blank-yjs.ts';
import { updatesMap } from '../yjs/names.ts';
import { contentsOf } from './contents.ts';
import { deleteCopies } from './copies.ts';
import type { Digest } from './digest.ts';
import { editsOf, storeUnmerged, offerHidden } from './offer.ts';
import { apply, byDocument, changesIn, joined, streamOf, type Change, ownChangesIn } from './operations.ts';
import { Described } from './described.ts';
import { revive, trashedIn, withErasedNodeKeys } from './revive.ts';
import { clashesWith, ignoresForks, rivalsFor } from './forks.ts';
import { redo } from './redo.ts';
import { separateVersions, viewsOf } from './spliced-words.ts';
import type { Text } from '../../crdt/text/text.ts';
import { unshared } from '../../crdt/text/shared-insert.ts';

export interface ConversionContext {
  readonly spaceId: SpaceId;
  readonly generation: number;
  readonly deviceKey: Uint8Array;
  /** The carrier's replica id. */
  readonly replicaId: ReplicaId;
  readonly wallMs: number;
  /** Own edits may rest on a false checkpoint, so those that every replica refuses are kept too (START3). */
  readonly isUnverified?: boolean;
}

export class Conversion {
  readonly log: BatchLog;
  readonly stamps = new HybridLogicalClock();
  /** The present contents. Its pending edits are the entries for Review. */
  readonly merged: Documents;
  /** For each document, what the new generation lacks. */
  readonly carried: Carried[][] = [];
  /** Edits that go after those, and before the pending ones. */
  readonly deletions: Operations[] = [];
  /** False if something is carried as it was, since this version cannot blank it. */
  isBlanked = true;
  readonly #context: ConversionContext;
  /** What `#replay` has refused. */
  readonly #invalid: Change[] = [];
  /** Set while an erased write is restored. */
  #stamp: HybridTime | undefined;

  /** `batches`: those that count, of all generations. `digest` stands for the first of them. For `inSlices`. */
  static *of(
    context: ConversionContext,
    batches: readonly Batch[],
    digest?: Digest,
  ): Generator<void, Conversion> {
    const conversion = new Conversion(context);
    yield* conversion.#convert(batches, digest);
    return conversion;
  }

  private constructor(context: ConversionContext) {
    this.#context = context;
    this.log = new BatchLog(nobleCrypto, { isRoot: batch => batch.sequence === 0 && this.#isOld(batch) });
    this.merged = this.#newDocuments();
  }

  readonly #isOld = (batch: Batch): boolean => generationOf(batch) < this.#context.generation;

  *#convert(batches: readonly Batch[], digest: Digest | undefined): Generator<void, void> {
    const { spaceId, deviceKey, replicaId, wallMs, isUnverified } = this.#context;
    const { log, merged } = this;
    const isOld = this.#isOld;
    if (digest !== undefined) {
      for (const [name, { logIndexes: places, tail }] of digest.logs) log.resume(name, places, tail);
      log.delivered.useStoredIndex(digest.storedIndex);
      this.stamps.observe(digest.stamp, wallMs);
    }
    const delivered: Batch[] = [];
    log.load([...batches, ...rivalsFor(batches, isOld)], batch => void delivered.push(batch));
    for (const { stamp } of delivered) this.stamps.observe(stamp, wallMs);
    const current = yield* this.#replay(
      delivered.filter(batch => !isOld(batch)),
      merged,
    );
    const ends = new Map<string, number>();
    const isNew = (change: Change): boolean =>
      change.type === 'unknown' || change.end > (ends.get(streamOf(change)) ?? 0);
    for (const change of current) if (isNew(change)) ends.set(streamOf(change), change.end);

    // An old batch may have been written on top of a base.
    const everything = this.#newDocuments();
    const renamed = yield* applied(everything, digest?.changes ?? []);
    const batchOf = new Map<Change, Batch>();
    for (const batch of delivered)
      for (const change of yield* this.#replay([batch], everything)) {
        if (isOld(batch)) renamed.push(change);
        batchOf.set(change, batch);
      }
    const old =
      digest === undefined && ignoresForks(current, renamed, ends)
        ? delivered.filter(isOld).flatMap(batch => [...changesIn(batch)])
        : renamed;
    // Another tab has moved the disk, and has deleted what these build on.
    const late = batches.filter(batch => isOld(batch) && log.isWaiting(batch.id));
    late.sort((a, b) => compareHybridTime(a.stamp, b.stamp) || a.sequence - b.sequence);
    for (const batch of late) for (const change of changesIn(batch)) old.push(change);
    const before = this.#newDocuments();
    const { clashing, side } = clashesWith(current, old);
    yield* applied(before, side);

    const space = new Described(merged, spaceId);
    const { catalogueId } = space;
    const isBase = current.length === 0;
    const trashed = isBase
      ? []
      : trashedIn(merged, new Set(old.filter(isNew).map(one => one.carried.documentId)));
    const shared = byDocument(old.filter(change => !isNew(change)));
    const lacking: Change[] = [];
    const refused = new Set<Change>();
    for (const change of old) {
      if (!isNew(change) || clashing.has(change)) continue;
      // A key may exist both as it is and as a hash, so blanking has to know where the change went.
      const placed = apply(merged, isBase ? change : withErasedNodeKeys(merged, change));
      if (placed !== undefined) {
        lacking.push(placed);
        ends.set(streamOf(change), change.end);
      } else refused.add(change);
      yield;
    }
    const changes = { old: byDocument(old), current: byDocument(current), lacking: byDocument(lacking) };
    if (!isBase) deleteCopies(merged, space, changes);
    while (merged.hasPending) this.deletions.push(merged.drainPending());
    yield* this.#blank(changes, space);
    if (lacking.some(isUnknown) || space.hasUnknownKind) this.isBlanked = false;
    const changesOf = (id: DocumentId) => {
      const known = shared.get(id) ?? [];
      const seen = new Map(known.map(change => [streamOf(change), change.end]));
      const unseen = changes.current
        .get(id)
        ?.filter(change => change.end > (seen.get(streamOf(change)) ?? 0));
      return { shared: known, unseen: unseen ?? [] };
    };
    const lengthAfter = (id: DocumentId, some: readonly Change[]): number => {
      const documents = this.#newDocuments();
      for (const change of some) apply(documents, change);
      return documents.text(id).length;
    };
    const stamped = (stamp: HybridTime, edit: () => void): void => {
      this.#stamp = stamp;
      edit();
      this.#stamp = undefined;
    };
    for (const id of isBase ? [] : changes.lacking.keys())
      for (const key of unnamedYjsKeys(before.document(id), merged.document(id)))
        merged.transact(
          id,
          document => void document.map(updatesMap).list(replicaId.slice(0, 12)).push([key]),
        );
    revive({ before, merged, space, changesOf, lengthAfter, stamped }, trashed);

    const ownLogs = new Set(
      batches.flatMap(({ body, replicaId: id }) =>
        body.type === 'certificate' && equalBytes(body.deviceKey, deviceKey) ? id : [],
      ),
    );
    const isOwn = ({ carried }: Change): boolean => ownLogs.has(log.authorOf(carried.author));
    const sides = { before, merged, catalogueId, device: deviceIdOf(nobleCrypto, deviceKey) };
    const left = redo(before, merged, [...clashing].filter(isOwn));
    offerHidden(sides, [...lacking.filter(isOwn), ...left]);
    const { listed } = space;
    for (const [id, carried] of byDocument(lacking.filter(({ type }) => type === 'text'))) {
      // A note's id begins like its board's.
      if (!listed.some(one => one.startsWith(id.slice(0, 16)))) continue;
      const known = changes.current.get(id);
      const views = viewsOf(changes.old.get(id) ?? [], batchOf, delivered);
      if (known !== undefined) views.unshift(known);
      if (views.length < 2) continue;
      const texts: Text[] = [];
      for (const view of views) {
        const documents = this.#newDocuments();
        yield* applied(documents, view);
        texts.push(documents.text(id));
      }
      separateVersions({ views: texts, merged, catalogueId }, id, carried);
    }
    // Review offers the values of nodes, and the titles in the catalogue.
    const unoffered = left.filter(({ carried }) => carried.documentId !== catalogueId).map(withoutTrees);
    const invalid = [...(isUnverified === true ? this.#invalid : []), ...unoffered];
    for (const change of invalid) refused.add(change);
    storeUnmerged(sides, old.concat(invalid).filter(isOwn), refused, replicaId as string as DocumentId);
  }

  #newDocuments(): Documents {
    const { replicaId, wallMs } = this.#context;
    return new Documents(replicaId, documentEngine, {
      stamp: overwritten => this.#stamp ?? this.stamps.stampOver(overwritten, wallMs),
    });
  }

  /** Returns the changes that were not refused. */
  *#replay(batches: readonly Batch[], documents: Documents): Generator<void, Change[]> {
    const accepted: Change[] = [];
    for (const batch of batches)
      for (const change of changesIn(batch, { log: this.log, documents })) {
        (apply(documents, change) ? accepted : this.#invalid).push(change);
        yield;
      }
    return accepted;
  }

  *#blank(
    { old, current, lacking }: Record<'old' | 'current' | 'lacking', Map<DocumentId, Change[]>>,
    space: Described,
  ): Generator<void, void> {
    const { merged } = this;
    const deletions = byDocument(this.deletions.flatMap(body => ownChangesIn(body, this.#context.replicaId)));
    for (const [id, changes] of lacking) {
      const known = current.get(id) ?? [];
      const blanker = new Blanker(
        merged.text(id),
        merged.document(id),
        known,
        changes,
        space.kindOf(id),
        current.size === 0,
      );
      blanker.restoreSeeds(changes, old.get(id) ?? []);
      const blanked: Change[] = [];
      for (const change of joined(changes)) {
        blanked.push(blanker.blank(change));
        yield;
      }
      // The old log is deleted for good, so a mistake here must not cost any content.
      const proof = this.#newDocuments();
      const all = [...known, ...blanked, ...(deletions.get(id) ?? [])];
      const isFaithful =
        (yield* applied(proof, all)).length === all.length &&
        contentsOf(proof, id) === contentsOf(merged, id);
      this.isBlanked &&= isFaithful;
      this.carried.push((isFaithful ? blanked : changes).map(({ carried }) => carried));
    }
  }
}

/** Returns the changes that were not refused. */
function* applied(documents: Documents, changes: readonly Change[]): Generator<void, Change[]> {
  const accepted: Change[] = [];
  for (const change of changes) {
    if (apply(documents, change)) accepted.push(change);
    yield;
  }
  return accepted;
}

function withoutTrees(change: Change): Change {
  if (change.type !== 'document') return change;
  const entries = editsOf([change]).filter(({ container }) => container.kind !== treeKind.code);
  return { ...change, batch: { ...change.batch, entries } };
}

function isUnknown(change: Change): boolean {
  if (change.type === 'unknown') return true;
  if (change.type === 'text') return change.ops.some(({ type }) => type === 'unknown');
  return change.batch.entries.some(
    entry => entry.type === 'unread' || entry.ops.some(op => op.type === 'unknown' && unshared(op) === op),
  );
}
