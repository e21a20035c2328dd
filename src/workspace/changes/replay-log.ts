/**
 * Feeds the log to the replays, which work out what each value that a person has edited would be without
 * those edits. It streams the whole log, since an overwritten value may be of any age. A subject is a listed
 * document, or the list of documents or of files. Requested edits are those that the present undo is asked to
 * revert.
 */
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { readSlots, resourceOf } from '../../services/bookings/booking-sheet.ts';
import { readWaiters } from '../../services/bookings/waiting-list.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import { listKind, registerKind, setKind, treeKind } from '../../crdt/document/kinds.ts';
import { pathOf, type EditEntry } from '../../crdt/document/messages.ts';
import type { ListOp } from '../../crdt/list/messages.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import type { ORSetOp } from '../../crdt/sets/messages.ts';
import type { TreeOp } from '../../crdt/tree/messages.ts';
import type { Documents } from '../../replica/documents/documents.ts';
import { textOpsIn } from '../../replica/documents/text-ops.ts';
import { apply, changesOfSection, streamOf, type Change } from '../../space/erasure/operations.ts';
import { UnreadableLog, type LogReader } from '../../space/reading/log-reader.ts';
import { textSection, type Batch } from '../../sync/batch.ts';
import { carriedSection } from '../../sync/access/carried.ts';
import { copyStarts } from '../model/notes.ts';
import { EnteredReplay } from './entered-answers.ts';
import { readBackwards } from './list-changes.ts';
import { isUndone, type Origin, type Origins } from './origins.ts';
import { enteredIn, meaningOf, sectionsOf, type Irreversible, type LoggedSection } from './personal-edits.ts';
import type { SpaceLayout, Subject } from './space-layout.ts';
import { TextReplay } from './text-replay.ts';
import { TreeReplay } from './tree-replay.ts';
import { ListReplay, RegisterReplay, SetReplay } from './value-replays.ts';
import { fieldsTree } from '../model/board-fields.ts';

interface Located {
  readonly documentId: DocumentId;
  readonly path: readonly string[];
  readonly subject: Subject;
}
export interface ReplayedValue extends Located {
  readonly replay: RegisterReplay | SetReplay | ListReplay | TreeReplay;
}

const replayClasses = new Map<number, new () => ReplayedValue['replay']>([
  [registerKind.code, RegisterReplay],
  [setKind.code, SetReplay],
  [listKind.code, ListReplay],
  [treeKind.code, TreeReplay],
]);

/** The registers of a poll or a sheet that say what a vote or a booking means. Its title is in the catalogue. */
const termKeys = new Set(['title', 'by', 'several', 'question', 'questionWordings']);

export class LogReplay {
  readonly texts = new Map<DocumentId, TextReplay>();
  /** The values that have undone edits. */
  readonly values = new Set<ReplayedValue>();
  /** By poll or sheet, then by guest: those whom members have entered. */
  readonly entered = new Map<DocumentId, Map<DeviceId, EnteredReplay>>();
  /** The requested edits that no edit can undo. */
  readonly irreversible: (Located & { readonly type: Irreversible })[] = [];
  /** The subjects that have requested edits. */
  readonly requested = new Set<Subject>();
  /** By subject, and by note: when other people last worked on it. */
  readonly usedAt = new Map<Subject, number>();
  readonly #reader: LogReader;
  readonly #layout: SpaceLayout;
  readonly #origins: Origins;
  /** Says which transactions were refused, and what they name after a fork. */
  readonly #scratch: Documents;
  readonly #all = new Map<string, ReplayedValue>();
  /** By document: the tree of its items. */
  readonly trees = new Map<DocumentId, TreeReplay>();
  /** By poll or sheet: those of its `termKeys` that have undone edits. */
  readonly #terms = new Map<Subject, Set<RegisterReplay>>();
  /** By sheet, then by the id of a booking request that stands: the key of its slot. */
  readonly #requests = new Map<DocumentId, Map<string, string>>();
  /**
   * By `streamOf`, the counter after what has been replayed. After an erasure, several devices' rewritten
   * logs may hold the same operations.
   */
  readonly #ends = new Map<string, number>();
  /** Opening a card copies its stored note into a text, which versions up to 1.2 do not mark as automatic. */
  readonly #noteCopies = new Set<string>();
  /** `Origin.time` of the last operation. */
  #time = 0;

  constructor(reader: LogReader, layout: SpaceLayout, origins: Origins) {
    this.#reader = reader;
    this.#layout = layout;
    this.#origins = origins;
    this.#scratch = reader.replica.newDocuments();
  }

  /** Resolves once it has reached the end of the log. Rejects with `UnreadableLog`. */
  async run(): Promise<void> {
    const { replica } = this.#reader;
    const origins = this.#origins;
    await readBackwards(this.#reader, origins.devices, batch => {
      for (const [id, ops] of textOpsIn(batch, replica))
        for (const op of ops)
          if (isUndone(origins.of(batch, op.id, undefined, 0))) this.#textOf(id)?.watch(op);
      return origins.reaches(batch);
    });
    for (let from = 0; from < replica.delivered.length;) {
      const to = replica.delivered.length;
      for await (const some of this.#reader.stream(from, to))
        for (const { batch } of some) {
          origins.noteBatch(batch);
          for (const section of sectionsOf(batch, replica)) this.#replaySection(batch, section);
        }
      if (replica.history?.hasLost(from, to) === true)
        throw new UnreadableLog('a part of the history is damaged');
      from = to;
    }
  }

  #textOf(id: DocumentId): TextReplay | undefined {
    const { replica } = this.#reader;
    if (this.texts.has(id)) return this.texts.get(id);
    const subject = this.#layout.subjectOf(id);
    if (subject === undefined || subject === 'catalogue' || subject === 'files') return undefined;
    this.texts.set(id, new TextReplay(replica.text(id)));
    for (const start of copyStarts(replica.document(subject))) this.#noteCopies.add(opKey(start));
    return this.texts.get(id);
  }

  #originOf(batch: Batch, { kind, documentId, isPersonal }: LoggedSection, id: OpId): Origin {
    const time = ++this.#time;
    const isText = kind === textSection;
    if (!isPersonal || (isText && this.#noteCopies.has(opKey(id))))
      return { role: 'automatic', author: '', time };
    return this.#origins.of(batch, id, isText ? undefined : documentId, time);
  }

  #replaySection(batch: Batch, section: LoggedSection): void {
    const { documentId, kind, firstCounter } = section;
    const subject = this.#layout.subjectOf(documentId);
    if (subject === undefined) return;
    const text = this.texts.get(documentId);
    if (kind === textSection && text === undefined) {
      if (section.isPersonal) this.#noteTextEdit(subject, documentId, 'kept', ++this.#time);
      return;
    }
    const replay = { log: this.#reader.log, documents: this.#scratch };
    for (const change of changesOfSection(batch, section, firstCounter, replay)) {
      if (change.end <= (this.#ends.get(streamOf(change)) ?? 0) || !this.#isAccepted(change)) continue;
      this.#ends.set(streamOf(change), change.end);
      if (change.type === 'text')
        for (const op of change.ops) {
          const origin = this.#originOf(batch, section, op.id);
          this.#noteTextEdit(subject, documentId, origin.role, origin.time);
          text?.replay(op, origin);
        }
      if (change.type !== 'document') continue;
      const first = { replicaId: change.carried.author, counter: change.batch.firstCounter };
      const origin = this.#originOf(batch, section, first);
      for (const entry of change.batch.entries)
        if (entry.type === 'edit') this.#replayEntry(section, entry, { ...origin, time: ++this.#time });
    }
  }

  #noteTextEdit(subject: Subject, textId: DocumentId, role: Origin['role'], time: number): void {
    if (role === 'requested') this.requested.add(subject);
    if (role === 'kept') this.usedAt.set(subject, time).set(textId, time);
  }

  #isAccepted(change: Change): boolean {
    return change.type !== 'document' || apply(this.#scratch, change) !== undefined;
  }

  #replayEntry({ documentId, kind }: LoggedSection, { container, ops }: EditEntry, signed: Origin): void {
    const path = pathOf(container);
    const subject = this.#layout.subjectOf(documentId, path);
    if (subject === undefined) return;
    const located = { documentId, path, subject };
    const meaning = meaningOf(path, [signed.author as DeviceId], ops);
    const origin: Origin = meaning === undefined ? { ...signed, role: 'automatic' } : signed;
    const isEntry = this.#replayEntered(located, ops, meaning, origin);
    if (origin.role === 'requested') {
      this.requested.add(subject);
      if (documentId === this.#layout.catalogueId) this.requested.add('catalogue');
      if (meaning !== 'content' && meaning !== 'entered' && meaning !== undefined && !isEntry)
        this.irreversible.push({ ...located, type: meaning });
    }
    // The ballots and requests of an entry that is undone go with it.
    if (this.entered.get(documentId)?.get(path[1]?.slice(0, 32) as DeviceId)?.isUndone === true) return;
    if (!isUndone(origin) && isUse(path, ops, meaning, isUndone(signed)))
      this.#markUsed(located, ops, origin.time);
    for (const node of this.#agreedBy(located, ops, origin, signed)) {
      this.trees.get(documentId)?.noteAgreement(node, origin.time);
      for (const { history } of this.#terms.get(subject) ?? []) history.noteAgreement();
    }
    const Replay = replayClasses.get(container.kind);
    if (meaning !== 'content' || Replay === undefined) return;

    const key = JSON.stringify([documentId, path, container.kind]);
    const value = this.#all.get(key) ?? { ...located, replay: new Replay() };
    this.#all.set(key, value);
    const { replay } = value;
    if (isUndone(origin)) this.values.add(value);
    if (isUndone(origin) && replay instanceof RegisterReplay && termKeys.has(path.at(-1) ?? ''))
      this.#terms.set(subject, (this.#terms.get(subject) ?? new Set<RegisterReplay>()).add(replay));
    if (replay instanceof TreeReplay && path[0] !== fieldsTree) this.trees.set(documentId, replay);
    for (const op of ops)
      if (replay instanceof RegisterReplay) replay.replay(op as MVSetOp, origin, kind === carriedSection);
      else if (replay instanceof SetReplay) replay.replay(op as ORSetOp, origin);
      else if (replay instanceof ListReplay) replay.replay(op as ListOp, origin);
      else replay.replay(op as TreeOp, origin);
  }

  /** Returns whether an undo can revert this edit as that of an entered guest. */
  #replayEntered(
    { documentId, path }: Located,
    ops: EditEntry['ops'],
    meaning: ReturnType<typeof meaningOf>,
    origin: Origin,
  ): boolean {
    const id = path[1] as DeviceId;
    if (meaning === 'entered') {
      const guests = this.entered.get(documentId) ?? new Map<DeviceId, EnteredReplay>();
      const replay = guests.get(id) ?? new EnteredReplay();
      this.entered.set(documentId, guests.set(id, replay));
      replay.replay(enteredIn(path, ops, this.#scratch.document(documentId)), origin);
      return true;
    }
    const replay = meaning === 'guest-answer' ? this.entered.get(documentId)?.get(id) : undefined;
    // Deleting a superseded removal is no removal.
    if (replay === undefined || (ops.at(-1) as MVSetOp).value === null) return replay !== undefined;
    // A name that a person has removed stays removed, as any guest's does.
    const isOfUndo = origin.isTakeBack !== undefined;
    replay.replay(undefined, isOfUndo ? origin : { ...origin, role: 'kept' });
    return isOfUndo;
  }

  /** Tags and comments name their node in the path, and votes and folders in the value. */
  #markUsed({ documentId, path, subject }: Located, ops: EditEntry['ops'], time: number): void {
    this.usedAt.set(subject, time);
    for (const name of [...path, ...stringsIn(ops)]) this.trees.get(documentId)?.markUsed(name, time);
  }

  /** The keys of the answers or slots that someone who is not undone votes for or asks for with this edit. */
  #agreedBy({ documentId, path }: Located, ops: EditEntry['ops'], origin: Origin, signed: Origin): string[] {
    const [top, name = '', field = ''] = path;
    if (top === 'wishes' || top === 'waiting') {
      // A guest's request is written by whichever device ingests it.
      const isOwn = isUndone(signed) && name.startsWith(signed.author);
      const slot = field === 'for' && !isOwn ? this.#requestsIn(documentId).get(name) : undefined;
      return slot === undefined ? [] : [slot];
    }
    if (isUndone(origin)) return [];
    if (top === 'ballots') return stringsIn(ops);
    if (top === 'counts') return [name];
    return top === 'replies' ? [field] : [];
  }

  #requestsIn(sheet: DocumentId): ReadonlyMap<string, string> {
    const known = this.#requests.get(sheet);
    if (known !== undefined) return known;
    const document = this.#reader.replica.document(sheet);
    const standing = [
      ...readSlots(document, sheet).requests.filter(({ isWithdrawn }) => !isWithdrawn),
      ...readWaiters(document, sheet).filter(({ hasLeft }) => !hasLeft),
    ];
    const { length } = resourceOf(sheet, '');
    const requests = new Map(standing.map(({ name, resource }) => [name, resource.slice(length)]));
    this.#requests.set(sheet, requests);
    return requests;
  }
}

const stringsIn = (ops: EditEntry['ops']): string[] =>
  ops.flatMap(op => ('value' in op && typeof op.value === 'string' ? op.value : []));

/**
 * Whether an edit that stays is somebody's work. A guest's answer is, whichever device ingested it. Deleting
 * is not.
 */
function isUse(
  [top, , field]: readonly string[],
  ops: EditEntry['ops'],
  meaning: string | undefined,
  isSelected: boolean,
): boolean {
  if (top === 'documents' && field === 'removed')
    return (ops as readonly MVSetOp[]).some(({ value }) => Array.isArray(value) && value[2] === false);
  if (top === 'documents') return field === 'title' || field === 'folder';
  if (top === 'wishes' || top === 'waiting') return !isSelected && field === 'who';
  return meaning !== undefined || top === 'guests' || top === 'ballots' || top === 'replies';
}
