/** Lists what one person did. It reads only the ends of that person's logs, whatever the space's age (WHO4). */
import type { DeviceId, DocumentId, SpaceId } from '../../base/ids.ts';
import { mapCode } from '../../crdt/document/kinds.ts';
import { pathOf, type EditEntry } from '../../crdt/document/messages.ts';
import type { ListOp } from '../../crdt/list/messages.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import type { Replica } from '../../replica/replica.ts';
import type { LogReader } from '../../space/reading/log-reader.ts';
import { documentSection, textSection, type Batch } from '../../sync/batch.ts';
import { span } from '../../sync/numbers.ts';
import { derivedNodeKeys, meaningOf, sectionsOf } from './personal-edits.ts';
import { SpaceLayout, type Subject } from './space-layout.ts';

export type Action = 'changed' | 'created' | 'renamed' | 'moved' | 'deleted' | 'restored' | 'emptied';

/**
 * Equal actions on one subject (a document, or the list of documents or of files), without a pause. Times are
 * batches' stamps, in milliseconds since 1970.
 */
export interface ListedChange {
  readonly subject: Subject;
  readonly action: Action;
  readonly fromMs: number;
  toMs: number;
}
type SingleChange = Pick<ListedChange, 'subject' | 'action'>;

export interface ChangeList {
  /** The latest first. */
  readonly changes: readonly ListedChange[];
  /** The person's logs go back further. */
  readonly hasEarlier: boolean;
}

/** A pause of this length begins a new change, as in the History panel. */
const pauseMs = 60_000;
const batchesPerRead = 512;

/**
 * Visits each log of these devices from its end, until `visit` returns false. Stamps never fall within a log.
 * Resolves to whether it stopped before the beginning of one.
 */
export async function readBackwards(
  reader: LogReader,
  devices: readonly DeviceId[],
  visit: (batch: Batch) => boolean,
): Promise<boolean> {
  const { replica, log } = reader;
  let hasStopped = false;
  for (const name of [...replica.clock.keys()]) {
    const logIndexes = log.branchNamed(name)?.logIndexes;
    if (logIndexes === undefined || !devices.some(device => device === replica.deviceOf(name))) continue;
    for (let end = logIndexes.length; end > 0; end -= batchesPerRead) {
      const batches: Batch[] = [];
      const wanted = span(Math.max(0, end - batchesPerRead), end).map(at => logIndexes.at(at) as number);
      for await (const some of reader.read(wanted)) batches.push(...some.map(({ batch }) => batch));
      if (batches.reverse().every(batch => batch.body.type !== 'operations' || visit(batch))) continue;
      hasStopped = true;
      break;
    }
  }
  return hasStopped;
}

function actionOnEntry(field: string | undefined, { ops }: EditEntry): Action {
  if (field === 'kind') return 'created';
  if (field === 'title') return 'renamed';
  if (field === 'folder') return 'moved';
  if (field === 'purged') return 'emptied';
  const { value } = ops.at(-1) as MVSetOp;
  return Array.isArray(value) && value[2] === true ? 'deleted' : 'restored';
}

function reorderedBy({ ops }: EditEntry, replica: Replica, layout: SpaceLayout): SingleChange[] {
  const order = replica.document(layout.catalogueId).list('order');
  return (ops as readonly ListOp[]).flatMap(op => {
    const id = 'element' in op ? order.get(order.indexOf(op.element) ?? order.length) : undefined;
    const subject = typeof id === 'string' ? layout.subjectOf(id as DocumentId) : undefined;
    return subject === undefined ? [] : { subject, action: 'moved' };
  });
}

function changesIn(
  batch: Batch,
  replica: Replica,
  layout: SpaceLayout,
  devices: readonly DeviceId[],
): SingleChange[] {
  return sectionsOf(batch, replica).flatMap(
    ({ documentId, kind, operations, isPersonal }): SingleChange[] => {
      const whole = layout.subjectOf(documentId);
      if (!isPersonal || whole === undefined) return [];
      if (kind === textSection) return [{ subject: whole, action: 'changed' }];
      const read = kind === documentSection ? documentEngine.read(operations, batch.replicaId) : undefined;
      return (read?.ok === true ? read.value.entries : []).flatMap((entry): SingleChange[] => {
        const path = pathOf(entry.container);
        const subject = layout.subjectOf(documentId, path);
        const meaning = meaningOf(path, devices, entry.type === 'edit' ? entry.ops : []);
        // A device also ends guest links by itself, after a key rotation.
        if (subject === undefined || meaning === undefined || meaning === 'guest-link') return [];
        if (entry.type !== 'edit' || entry.container.kind === mapCode) return [];
        if (entry.ops.every(op => 'key' in op && derivedNodeKeys.has(op.key))) return [];
        if (path[0] === 'order') return reorderedBy(entry, replica, layout);
        return [{ subject, action: path[0] === 'documents' ? actionOnEntry(path[2], entry) : 'changed' }];
      });
    },
  );
}

/** The changes in the `spanMs` up to the person's latest one. A stamp beyond `nowMs` hides no earlier change. */
export async function listChanges(
  reader: LogReader,
  spaceId: SpaceId,
  devices: readonly DeviceId[],
  spanMs: number,
  nowMs: number,
): Promise<ChangeList> {
  const layout = new SpaceLayout(reader.replica, spaceId);
  const found: ListedChange[] = [];
  let sinceMs = -Infinity;
  const hasStopped = await readBackwards(reader, devices, batch => {
    const { wallMs } = batch.stamp;
    if (wallMs < sinceMs) return false;
    for (const change of changesIn(batch, reader.replica, layout, devices).reverse()) {
      found.push({ ...change, fromMs: wallMs, toMs: wallMs });
      sinceMs = Math.max(sinceMs, Math.min(wallMs, nowMs) - spanMs);
    }
    return true;
  });
  const recent = found.filter(({ fromMs }) => fromMs >= sinceMs).reverse();
  const changes: ListedChange[] = [];
  const latest = new Map<string, ListedChange>();
  for (const change of recent.sort((a, b) => a.fromMs - b.fromMs)) {
    const key = `${change.subject} ${change.action}`;
    const last = latest.get(key);
    if (last !== undefined && change.fromMs - last.toMs < pauseMs) last.toMs = change.toMs;
    else {
      latest.set(key, change);
      changes.push(change);
    }
  }
  return { changes: changes.reverse(), hasEarlier: hasStopped || recent.length < found.length };
}
