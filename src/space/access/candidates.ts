/** Reads from the log what is known of each device that a new access list can include. */
import { decisionRecordIdOf, type DeviceId, type DocumentId, type SpaceId } from '../../base/ids.ts';
import { hasPersonalEdit } from '../../replica/documents/automatic-edits.ts';
import { editsIn, type Edit } from '../../replica/documents/edits-in.ts';
import { writersIn } from '../../replica/access/new-access-list.ts';
import type { ReplicaDriver } from '../../replica/replica-driver.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { isListed } from '../../sync/access/access.ts';
import { readRecord, type PublicKey } from '../../sync/access/records.ts';
import { deviceOf } from './access-state.ts';
import type { Candidate, EditingLink } from './api.ts';
import { readLogEnds } from './log-ends.ts';

/** Typing makes a batch per keystroke, so the last words typed are spread over this many batches. */
const lastBatches = 200;
const lastUnits = 60;

/** Rejects with `UnreadableLog`. */
export async function readCandidates(
  driver: ReplicaDriver,
  spaceId: SpaceId,
  goodLinks: () => readonly EditingLink[],
): Promise<Candidate[]> {
  const { replica } = driver;
  // Some of a device's batches are not a person's edits.
  const ends = await readLogEnds(driver, replica, 2 * lastBatches).catch((error: unknown) => {
    if (driver.replica === replica) throw error;
  });
  // Another admin's key rotation has replaced the replica meanwhile.
  if (ends === undefined || driver.replica !== replica) return readCandidates(driver, spaceId, goodLinks);
  const delivered = replica.history === undefined ? [...replica.delivered] : ends();
  const decisions = decisionRecordIdOf(nobleCrypto, spaceId);
  const links = new Map<PublicKey, NonNullable<Candidate['link']>>();
  const entries = new Map<DeviceId, PublicKey>();
  const edits = new Map<DeviceId, Parameters<typeof editsIn>[0][]>();
  for (const batch of [...(replica.history?.records ?? []), ...delivered]) {
    const deviceId = batch && replica.deviceOf(batch.replicaId);
    if (batch === undefined || deviceId === undefined) continue;
    const record = readRecord(batch);
    if (record?.type === 'link' && !links.has(record.link))
      links.set(record.link, { deviceId, wallMs: batch.stamp.wallMs });
    if (record?.type === 'entry') entries.set(deviceId, record.link);
    // The app writes that record automatically.
    if (batch.body.type !== 'operations' || batch.body.sections.every(one => one.documentId === decisions))
      continue;
    if (!hasPersonalEdit(batch)) continue;
    const own = edits.get(deviceId) ?? [];
    edits.set(deviceId, own);
    own.push(batch);
  }
  const accessLists = replica.gate?.access.accessLists ?? [];
  return writersIn({ gate: replica.gate, delivered }).flatMap(({ deviceKey, firstMs, lastMs }) => {
    const deviceId = deviceOf(deviceKey);
    if (deviceId === replica.deviceId) return [];
    return {
      deviceId,
      firstMs,
      lastMs,
      invitedBy: goodLinks().find(({ entered }) => entered.includes(deviceId))?.deviceId,
      link: links.get(entries.get(deviceId) ?? ''),
      // An access list that leaves the old link valid includes everybody without asking.
      wasKept:
        accessLists.length > 0 &&
        accessLists.every(accessList => !accessList.keptLink && isListed(accessList, deviceKey)),
      lastEdit: lastEditOf(edits.get(deviceId)?.slice(-lastBatches).flatMap(editsIn) ?? []),
    };
  });
}

function lastEditOf(edits: readonly Edit[]): Candidate['lastEdit'] {
  let last: { documentId: DocumentId; wallMs: number } | undefined;
  /** The code units that it typed in that document and did not delete, by their ids. */
  const typed = new Map<string, string>();
  for (const { documentId, wallMs, textOps } of edits) {
    if (documentId !== last?.documentId) typed.clear();
    last = { documentId, wallMs };
    for (const op of textOps) {
      if (op.type !== 'insert' && op.type !== 'delete') continue;
      const [first, length] = op.type === 'insert' ? [op.id, op.text.length] : [op.target, op.length];
      for (let at = Math.max(0, length - lastUnits); at < length; at++) {
        const id = `${first.replicaId} ${String(first.counter + at)}`;
        if (op.type === 'insert') typed.set(id, op.text.charAt(at));
        else typed.delete(id);
      }
    }
  }
  const text = [...typed.values()]
    .slice(-lastUnits)
    .join('')
    .replace(/\p{Cs}/gu, '');
  return (
    last && { ...last, text: `${typed.size >= lastUnits ? '…' : ''}${text.replace(/\s+/g, ' ').trim()}` }
  );
}
