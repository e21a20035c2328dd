/** Feeds the log to the replays of all that a person has edited. It streams the whole log, since an overwritten value may be of any age. */
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { opKey } from '../../crdt/context.ts';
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
import { carriedSection } from '../../sync/locks/carried.ts';
import { copyStarts } from '../model/notes.ts';
import { readBackwards } from './list-changes.ts';
import { meaningOf, sectionsOf, type Irreversible, type LoggedSection } from './personal-edits.ts';
import type { SpaceLayout, Subject } from './space-layout.ts';
import { TextReplay } from './text-replay.ts';
import { TreeReplay } from './tree-replay.ts';
import { ListReplay, RegisterReplay, SetReplay } from './value-replays.ts';

/** The edits of one person's devices whose stamp is `sinceMs` or later. */
export interface Selection {
  readonly devices: readonly DeviceId[];
  readonly sinceMs: number;
}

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

export class LogReplay {
  readonly texts = new Map<DocumentId, TextReplay>();
  /** The values that the selection has edited. */
  readonly values = new Set<ReplayedValue>();
  readonly irreversible: (Located & { readonly type: Irreversible })[] = [];
  /** The subjects, and the notes, that other people worked on after the selection's first edit of that subject. */
  readonly used = new Set<Subject>();
  readonly #reader: LogReader;
  readonly #layout: SpaceLayout;
  readonly #selection: Selection;
  /** Says which transactions were refused, and what they name after a fork. */
  readonly #scratch: Documents;
  readonly #edited = new Set<Subject>();
  readonly #all = new Map<string, ReplayedValue>();
  readonly #trees = new Map<DocumentId, TreeReplay>();
  /** By `streamOf`, the counter after what has been replayed. Several carriers may hold the same operations. */
  readonly #ends = new Map<string, number>();
  /** Opening a card copies its stored note into a text, which versions up to 1.2 do not mark as automatic. */
  readonly #noteCopies = new Set<string>();

  constructor(reader: LogReader, layout: SpaceLayout, selection: Selection) {
    this.#reader = reader;
    this.#layout = layout;
    this.#selection = selection;
    this.#scratch = reader.replica.inspect(({ delivery }) => delivery.newDocuments());
  }

  /** Resolves once it has reached the end of the log. Rejects with `UnreadableLog`. */
  async run(): Promise<void> {
    const { replica } = this.#reader;
    await readBackwards(this.#reader, this.#selection.devices, batch => {
      if (!this.#isSelected(batch)) return false;
      for (const [id, ops] of textOpsIn(batch, replica)) this.#textOf(id)?.watch(ops);
      return true;
    });
    for (let from = 0; from < replica.delivered.length;) {
      const to = replica.delivered.length;
      for await (const some of this.#reader.stream(from, to))
        for (const { batch } of some)
          for (const section of sectionsOf(batch, replica)) this.#takeSection(batch, section);
      if (replica.history?.hasLost(from, to) === true)
        throw new UnreadableLog('a part of the history is damaged');
      from = to;
    }
  }

  #textOf(id: DocumentId): TextReplay | undefined {
    const { replica } = this.#reader;
    const subject = this.#layout.subjectOf(id);
    if (!this.texts.has(id) && subject !== undefined && subject !== 'catalogue' && subject !== 'files') {
      this.texts.set(id, new TextReplay(replica.text(id)));
      for (const start of copyStarts(replica.document(subject))) this.#noteCopies.add(opKey(start));
    }
    return this.texts.get(id);
  }

  #isSelected({ replicaId, stamp }: Batch): boolean {
    const { devices, sinceMs } = this.#selection;
    return (
      stamp.wallMs >= sinceMs && devices.some(device => device === this.#reader.replica.deviceOf(replicaId))
    );
  }

  #takeSection(batch: Batch, section: LoggedSection): void {
    const { documentId, kind, isPersonal, firstCounter } = section;
    const subject = this.#layout.subjectOf(documentId);
    if (subject === undefined) return;
    const isUndone = isPersonal && this.#isSelected(batch);
    if (kind === textSection && isUndone) this.#edited.add(subject);
    else if (kind === textSection && isPersonal && this.#edited.has(subject))
      this.used.add(subject).add(documentId);
    const text = this.texts.get(documentId);
    if (kind === textSection && text === undefined) return;
    for (const change of changesOfSection(batch, section, firstCounter, this.#scratch, this.#reader.log)) {
      if (change.end <= (this.#ends.get(streamOf(change)) ?? 0) || !this.#isAccepted(change)) continue;
      this.#ends.set(streamOf(change), change.end);
      if (change.type === 'text')
        for (const op of change.ops) text?.take(op, isUndone && !this.#noteCopies.has(opKey(op.id)));
      if (change.type === 'document')
        for (const entry of change.batch.entries)
          if (entry.type === 'edit') this.#takeEntry(section, entry, isUndone);
    }
  }

  #isAccepted(change: Change): boolean {
    return change.type !== 'document' || apply(this.#scratch, change);
  }

  #takeEntry({ documentId, kind }: LoggedSection, { container, ops }: EditEntry, isSelected: boolean): void {
    const path = pathOf(container);
    const subject = this.#layout.subjectOf(documentId, path);
    if (subject === undefined) return;
    const located = { documentId, path, subject };
    const meaning = meaningOf(path, this.#selection.devices);
    const isUndone = isSelected && meaning !== undefined;
    if (isUndone) this.#edited.add(subject);
    else if (isUse(path, meaning, isSelected)) this.#markUsed(located, ops);
    if (isUndone && meaning !== 'content') this.irreversible.push({ ...located, type: meaning });
    const Replay = replayClasses.get(container.kind);
    if (meaning !== 'content' || Replay === undefined) return;

    const key = JSON.stringify([documentId, path, container.kind]);
    const value = this.#all.get(key) ?? { ...located, replay: new Replay() };
    this.#all.set(key, value);
    if (isUndone) this.values.add(value);
    const { replay } = value;
    if (replay instanceof TreeReplay) this.#trees.set(documentId, replay);
    for (const op of ops)
      if (replay instanceof RegisterReplay) replay.take(op as MVSetOp, isUndone, kind === carriedSection);
      else if (replay instanceof SetReplay) replay.take(op as ORSetOp, isUndone);
      else if (replay instanceof ListReplay) replay.take(op as ListOp, isUndone);
      else replay.take(op as TreeOp, isUndone);
  }

  /** Tags and comments name their node in the path, and votes and folders in the value. */
  #markUsed({ documentId, path, subject }: Located, ops: EditEntry['ops']): void {
    if (this.#edited.has(subject)) this.used.add(subject);
    for (const name of [...path, ...ops.flatMap((op): unknown => ('value' in op ? op.value : []))])
      if (typeof name === 'string') this.#trees.get(documentId)?.markUsed(name);
  }
}

/** Whether an edit that stays is somebody's work. A guest's answer is, whichever device took it in. Deleting is not. */
function isUse([top, , field]: readonly string[], meaning: string | undefined, isSelected: boolean): boolean {
  if (top === 'documents') return field === 'title' || field === 'folder';
  if (top === 'wishes' || top === 'waiting') return !isSelected && field === 'who';
  return meaning !== undefined || top === 'guests' || top === 'ballots' || top === 'replies';
}
