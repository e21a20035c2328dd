/**
 * How many people wrote on a page, and how often: as many changes as its history lists. It counts
 * along with the log, so nothing is read from the disk for it. If memory has dropped the beginning
 * of the log before it was counted, the changes stay unknown.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { hasPersonalEdit, isAutomatic } from '../../replica/documents/automatic-edits.ts';
import { textsIn } from '../../replica/log/divergence.ts';
import type { Replica } from '../../replica/replica.ts';
import type { SyncStatus } from '../../replica/status.ts';
import { noteIdPrefix } from '../../workspace/model/note-ids.ts';
import type { Written } from '../session/document-session.ts';
import type { AuthorOf } from './moments.ts';

/** A new period begins after a pause this long, or when someone else writes. */
export const pauseMs = 60_000;

type Batch = NonNullable<ReturnType<Replica['delivered']['at']>>;

interface Moment {
  readonly replicaId: ReplicaId;
  readonly wallMs: number;
  readonly isPersonal?: boolean;
}
const beginsChange = (before: Moment | undefined, { replicaId, wallMs, isPersonal }: Moment): boolean =>
  before?.replicaId !== replicaId ||
  before.isPersonal !== isPersonal ||
  Math.abs(wallMs - before.wallMs) >= pauseMs;

/** How many changes these batches are, as History counts: a typed word is one, not one for each letter. */
export const changesIn = (batches: readonly Moment[]): number =>
  batches.filter((batch, at) => beginsChange(batches[at - 1], batch)).length;

/** The same for batches of any documents, without what devices wrote by themselves. */
export function changesAmong(batches: readonly Batch[], catalogueId: DocumentId): number {
  /** By document. A card's note counts with its board. */
  const moments = new Map<string, Moment[]>();
  for (const { body, replicaId, stamp } of batches) {
    const sections = body.type === 'operations' ? body.sections : [];
    const edited = sections.filter((_section, index) => !isAutomatic(sections, index));
    for (const key of new Set(edited.map(({ documentId }) => noteIdPrefix(documentId)))) {
      const moment = { replicaId, wallMs: stamp.wallMs };
      if (moments.get(key)?.push(moment) === undefined) moments.set(key, [moment]);
    }
  }
  // Creating a document, or taking a name, edits the catalogue beside what the person has in mind.
  if (moments.size > 1) moments.delete(noteIdPrefix(catalogueId));
  return [...moments.values()].reduce((sum, some) => sum + changesIn(some), 0);
}

/** The status is read many times a second, also while memory holds a whole long log. */
const countedMax = 4096;

/**
 * The status with its numbers of batches turned into changes. What a device lacks is taken to be the
 * end of the log; of that, at most `countedMax` batches are counted.
 */
export function countedInChanges(
  status: SyncStatus,
  replica: Pick<Replica, 'delivered' | 'deviceOf' | 'deviceId'>,
  catalogueId: DocumentId,
): SyncStatus {
  const { delivered } = replica;
  const from = Math.max(0, delivered.length - countedMax);
  const latest = (count: number, isOwn = false): number => {
    const batches: Batch[] = [];
    for (let at = delivered.length - 1; at >= from && batches.length < count; at--) {
      const batch = delivered.at(at);
      if (batch === undefined) break;
      if (!isOwn || replica.deviceOf(batch.replicaId) === replica.deviceId) batches.push(batch);
    }
    return Math.max(Math.min(count, 1), changesAmong(batches, catalogueId));
  };
  const { pill, peers, devices } = status;
  return {
    ...status,
    pill:
      pill.type === 'offline' || pill.type === 'alone'
        ? { ...pill, changes: latest(pill.changes, true) }
        : pill,
    peers: peers.map(peer => ({ ...peer, behind: latest(peer.behind) })),
    devices: devices.map(device => ({ ...device, lacks: device.lacks && latest(device.lacks) })),
  };
}

export class WrittenCount {
  readonly replica: Replica;
  readonly #documentId: DocumentId;
  readonly #authorOf: AuthorOf;
  /** How much of the log has been counted. */
  #read = 0;
  #changes = 0;
  #last: Moment | undefined;

  constructor(replica: Replica, documentId: DocumentId, authorOf: AuthorOf) {
    this.replica = replica;
    this.#documentId = documentId;
    this.#authorOf = authorOf;
  }

  now(): Written {
    const { replica } = this;
    const people = new Set<string>();
    for (const { replicaId, end } of replica.text(this.#documentId).tree.agents.all()) {
      const { self, profile } = this.#authorOf(replicaId);
      // Several tabs and devices may be one person's.
      if (end > 0) people.add(self ? '' : JSON.stringify(profile));
    }
    this.#count();
    const isWhole = this.#read === replica.delivered.length && replica.verification.type === 'verified';
    return { people: people.size, changes: isWhole ? this.#changes : undefined };
  }

  #count(): void {
    const { delivered } = this.replica;
    for (let batch = delivered.at(this.#read); batch !== undefined; batch = delivered.at(++this.#read)) {
      const { body, replicaId, stamp } = batch;
      if (!textsIn(body).includes(this.#documentId)) continue;
      const last = this.#last;
      this.#last = { replicaId, wallMs: stamp.wallMs, isPersonal: hasPersonalEdit(batch, this.#documentId) };
      if (beginsChange(last, this.#last)) this.#changes++;
    }
  }
}
