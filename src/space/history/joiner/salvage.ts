/**
 * Rescues a joiner's edits after it has abandoned its checkpoint: a peer's signed state, from which it had
 * started without the history (START3). Most of them apply to the true state as they are, on every device
 * alike. This finds the rest, and puts their text on a new page that names the checkpoint's signer.
 */
import { type DocumentId, type ReplicaId, catalogueIdOf } from '../../../base/ids.ts';
import { countAhead } from '../../../clocks/vector-clock.ts';
import { type OpId, opKey } from '../../../crdt/context.ts';
import type { TextOp } from '../../../crdt/text/messages.ts';
import { textOpsIn } from '../../../replica/documents/text-ops.ts';
import { unverifiedKey } from '../../../replica/history/history.ts';
import type { Replica } from '../../../replica/replica.ts';
import { decodeStored } from '../../../replica/disk/stored-batches.ts';
import type { Batch } from '../../../sync/batch.ts';
import { span } from '../../../sync/numbers.ts';
import { changesIn } from '../../erasure/operations.ts';
import { stringsIn } from '../../erasure/offer.ts';
import { namedDocumentIdOf } from '../../names.ts';
import { LogReader, type Placed } from '../../reading/log-reader.ts';
import { loggedNameOf } from '../../services/names.ts';
import { until, within } from '../../until.ts';
import type { Context } from '../context.ts';
import type { UnverifiedNote } from './unverified-note.ts';
import { TransientFailure } from '../../runtime/failures.ts';
import { isShown } from '../../../crdt/text/is-shown.ts';

const salvageTitle = 'Edits on a wrong copy';
/** What has not arrived this long after catching up with a peer is assumed never to arrive. */
const patienceMs = 30_000;
/** Each further tab of a device waits this long for the one before it. */
const turnMs = 5000;

/** Resolves once the marker (unverified-note.ts) is gone, or the replica has closed. */
export async function salvage(context: Context, note: UnverifiedNote): Promise<void> {
  const { runtime, state } = context;
  const { replica, driver, platform } = runtime;
  const isClosed = (): boolean => !context.isOpen;
  const hasAll = (): boolean => isClosed() || replica.lacks(note.clock) + replica.undeliveredCount === 0;
  const isCaughtUp = (): boolean => {
    const links = state.port.links();
    const hasSource = links.length > 0 || state.hasMailbox;
    return (
      hasSource &&
      replica.delivered.length >= state.unit &&
      links.every(link => !link.resyncing && link.clock.ahead === 0)
    );
  };
  // Rewriting the log for an erasure preserves these edits itself (ERASE6).
  if (replica.gate?.isBehind === true) return;
  if ((replica.gate?.generation ?? 0) !== note.generation)
    return context.commit({ droppedPacks: [unverifiedKey] });
  await until(driver, () => hasAll() || isCaughtUp());
  await within(platform, patienceMs, driver, hasAll);
  await within(platform, platform.disk.tabIndex * turnMs, driver, isClosed);
  await until(driver, () => (hasAll() || isCaughtUp()) && !replica.isRecovering);

  const stored = await platform.disk.load();
  const ownLogs = new Set(stored.heads.map(({ replicaId }) => replicaId));
  const stranded = decodeStored(state.port.config, stored.batches).batches.filter(({ id }) =>
    state.port.log.isWaiting(id),
  );
  const reader = new LogReader(replica);
  const own: Batch[] = [];
  for (const name of ownLogs) {
    const sequences = span(note.clock.get(name) ?? 0, replica.clock.get(name) ?? 0);
    for await (const some of reader.read(sequences.map(sequence => reader.log.logIndexIn(name, sequence))))
      own.push(...some.map(({ batch }) => batch));
  }
  const deleted = note.isFalse ? await deletedBy(reader, own, ownLogs) : '';
  if (isClosed() || stranded.some(batch => replica.has(batch.id, batch)))
    throw new TransientFailure('the log has changed meanwhile');
  const lost = lostIn(replica, own.concat(stranded.filter(({ replicaId }) => ownLogs.has(replicaId))));
  if (note.isFalse || lost !== '') writePage(context, note, lost, deleted);
  await until(driver, () => replica.status().keeping.type === 'kept');

  // Their text is on the page now, and must not come a second time. A reader could not write that page.
  const packed = replica.isReader
    ? []
    : stranded.map(({ replicaId, sequence, id }) => ({ replicaId, sequence, batchId: id }));
  await context.commit({ droppedPacks: [unverifiedKey], packed, settled: packed });
  if (packed.length > 0) runtime.reopen('snapshot-refuted');
}

const idsFrom = ({ replicaId, counter }: OpId, length: number): OpId[] =>
  span(counter, counter + length).map(at => ({ replicaId, counter: at }));

const targetsIn = (ops: readonly TextOp[]): OpId[] =>
  ops.flatMap(op => (op.type === 'delete' ? idsFrom(op.target, op.length) : []));

/** What these batches write, and the documents do not have. */
function lostIn(replica: Replica, batches: readonly Batch[]): string {
  const changes = batches.flatMap(batch => [...changesIn(batch)]);
  const reverted = new Set(
    targetsIn(changes.flatMap(change => (change.type === 'text' ? change.ops : []))).map(opKey),
  );
  const lost = new Map<DocumentId, string>();
  for (const change of changes) {
    const { documentId, author } = change.carried;
    const isLost = (id: OpId): boolean =>
      isShown(replica.text(documentId), id) === undefined && !reverted.has(opKey(id));
    let lostText = '';
    if (change.type === 'text') lostText = lettersIn(change.ops, isLost);
    else if (
      change.type === 'document' &&
      (replica.document(documentId).version.get(author) ?? 0) < change.end
    )
      lostText = stringsIn(change.batch.entries.filter(entry => entry.type === 'edit'));
    if (lostText !== '') lost.set(documentId, (lost.get(documentId) ?? '') + lostText);
  }
  return [...lost.values()].join('\n\n');
}

/**
 * Others' real text that these batches have deleted. The checkpoint may have shown different text at those
 * positions.
 */
async function deletedBy(
  reader: LogReader,
  batches: readonly Batch[],
  ownLogs: ReadonlySet<ReplicaId>,
): Promise<string> {
  const { replica } = reader;
  const targets = batches
    .flatMap(batch => [...textOpsIn(batch, replica)])
    .flatMap(([documentId, ops]) =>
      targetsIn(ops).filter(
        id => !ownLogs.has(id.replicaId) && isShown(replica.text(documentId), id) === false,
      ),
    );
  const left = new Set(targets.map(opKey));
  let lostText = '';
  const collect = (some: readonly Placed[]): void => {
    for (const change of some.flatMap(({ batch }) => [...changesIn(batch)]))
      if (change.type === 'text') lostText += lettersIn(change.ops, id => left.delete(opKey(id)));
  };
  for await (const some of reader.around(targets)) collect(some);
  // The rest is from before an erasure, in the log that carried it over.
  for await (const some of reader.stream(0, replica.delivered.length)) {
    if (left.size === 0) break;
    collect(some);
  }
  return lostText;
}

function lettersIn(ops: readonly TextOp[], isWanted: (id: OpId) => boolean): string {
  return ops
    .flatMap(op =>
      op.type === 'insert'
        ? idsFrom(op.id, op.text.length).map((id, at) => (isWanted(id) ? op.text.charAt(at) : ''))
        : [],
    )
    .join('');
}

/** The page's id follows from the note, so that it is written once, also after a crash. */
function writePage(
  { runtime, state }: Context,
  { signer, isFalse, clock }: UnverifiedNote,
  lost: string,
  deleted: string,
): void {
  const { replica, documents, spaceId, profile } = runtime;
  const { crypto } = state.port.config;
  const pageId = namedDocumentIdOf(
    crypto,
    spaceId,
    `salvage ${replica.deviceId} ${String(countAhead(clock, new Map()))}`,
  );

  const who = `${loggedNameOf(runtime, signer) ?? 'somebody'} (device ${signer.slice(0, 8)})`;
  const finding = isFalse
    ? 'It was false: the signed history says something else.'
    : 'Its history could not be confirmed.';
  const paragraphs = [
    `${profile.name || 'A guest'} started from a copy of this space that was signed by ${who}. ${finding}`,
    ...(lost === '' ? [] : ['## Written there, and found no place', lost]),
    ...(deleted === ''
      ? []
      : ['## Deleted there, perhaps unseen', deleted, 'The History of each page can restore it.']),
  ];
  if (replica.text(pageId).length === 0) documents.textOf(pageId).insertUntracked(0, paragraphs.join('\n\n'));
  documents.valuesOf(catalogueIdOf(crypto, spaceId)).transact(catalogue => {
    if (catalogue.map('documents').has(pageId)) return;
    const entry = catalogue.map('documents').map(pageId);
    entry.set('kind', 'page');
    entry.set('title', salvageTitle);
    catalogue.list('order').push(pageId);
  });
}
