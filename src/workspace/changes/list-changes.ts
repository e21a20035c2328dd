/** Lists what one person did. It reads only the ends of that person's logs, whatever the space's age (WHO4). */
import type { DeviceId, SpaceId } from '../../base/ids.ts';
import type { LogReader } from '../../space/reading/log-reader.ts';
import type { Batch } from '../../sync/batch.ts';
import { span } from '../../sync/numbers.ts';
import { changesIn, type Action } from './batch-changes.ts';
import { SpaceLayout, type Subject } from './space-layout.ts';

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
    for (const { subject, action } of changesIn(batch, reader.replica, layout, devices).reverse()) {
      found.push({ subject, action, fromMs: wallMs, toMs: wallMs });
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
