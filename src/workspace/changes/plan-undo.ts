/** Turns the replays of a person's edits into the ordinary edits that undo them (WHO5 to WHO8). */
import type { DocumentId } from '../../base/ids.ts';
import { resourceOf, sheetTree, wishesFor } from '../../bookings/booking-sheet.ts';
import { readWaiters } from '../../bookings/waiting-list.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import type { Replica } from '../../replica/replica.ts';
import { readFileList } from '../../space/files/file-list.ts';
import { LogReader } from '../../space/reading/log-reader.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { until } from '../../space/until.ts';
import { cleanTitle } from '../../base/values.ts';
import { boardTree } from '../model/board.ts';
import { removeDocument, restoreDocument } from '../model/catalogue.ts';
import { isLive, nodeOf } from '../model/edits.ts';
import { noteIdOf } from '../model/notes.ts';
import type { PersonRef } from '../model/people.ts';
import type { Irreversible } from './personal-edits.ts';
import { LogReplay, type ReplayedValue, type Selection } from './replay-log.ts';
import { SpaceLayout, type Subject } from './space-layout.ts';
import type { TextUndoing } from './text-replay.ts';
import { TreeReplay, type NodeStep } from './tree-replay.ts';
import { ListReplay, RegisterReplay, SetReplay, type Write } from './value-replays.ts';

export type Effect =
  | NodeStep['effect']
  | Irreversible
  | ('restored' | 'deleted' | 'kept' | 'renamed' | 'moved' | 'reordered')
  | ('text' | 'votes' | 'comments' | 'versions' | 'settings');

/** With neither `write` nor `text`, it names something that stays as it is. */
export interface UndoStep {
  readonly subject: Subject;
  readonly effect: Effect;
  /** The document or text that it edits. */
  readonly documentId: DocumentId;
  /** Of the item, or the name that comes back. */
  readonly title?: string;
  readonly node?: OpId;
  readonly write?: Write;
  readonly text?: TextUndoing;
}
type ValueStep = Omit<UndoStep, 'subject' | 'documentId'>;

export const isEdit = ({ write, text }: UndoStep): boolean => write !== undefined || text !== undefined;

/** By the first key of a path. All else is a setting. */
const effects = new Map<string | undefined, Effect>([
  ['name', 'renamed'],
  ['ballots', 'votes'],
  ['replies', 'votes'],
  ['comments', 'comments'],
  ['versions', 'versions'],
  ['tags', 'item-changed'],
  ['people', 'item-changed'],
]);

class Planner {
  readonly #replica: Replica;
  readonly #layout: SpaceLayout;
  readonly #replay: LogReplay;
  readonly #selection: Selection;
  readonly #by: PersonRef & { readonly wallMs: number };
  readonly #createdDocuments = new Set<Subject>();
  /** Nodes that the selection created, by the ids of their notes. They go or stay with all that they hold. */
  readonly #createdNodes = new Set<DocumentId>();

  constructor(
    { replica, profile, platform }: SpaceRuntime,
    layout: SpaceLayout,
    replay: LogReplay,
    selection: Selection,
  ) {
    this.#replica = replica;
    this.#layout = layout;
    this.#replay = replay;
    this.#selection = selection;
    this.#by = { ...profile, deviceId: replica.deviceId, wallMs: platform.clock.wallMs() };
    for (const { documentId, subject, path, replay: value } of replay.values) {
      if (value instanceof RegisterReplay && path[2] === 'kind' && value.value === undefined)
        this.#createdDocuments.add(subject);
      if (value instanceof TreeReplay)
        for (const node of value.created) this.#createdNodes.add(noteIdOf(documentId, node));
    }
  }

  /** A new document that nobody else has used goes to the trash as it is. */
  #isDiscarded(subject: Subject): boolean {
    return this.#createdDocuments.has(subject) && !this.#replay.used.has(subject);
  }

  steps(): UndoStep[] {
    const { values, texts, irreversible } = this.#replay;
    const { catalogueId } = this.#layout;
    const steps = [
      ...[...values].flatMap(value =>
        this.#ofValue(value).map(step => ({ ...step, subject: value.subject, documentId: value.documentId })),
      ),
      ...[...texts].flatMap(([textId, text]) => this.#ofText(textId, text.finish())),
      ...irreversible.flatMap(({ type, subject, documentId }) =>
        type === 'guest-link' ? [] : { effect: type, subject, documentId },
      ),
    ].filter(({ subject }) => !this.#isDiscarded(subject));
    const created = [...this.#createdDocuments].flatMap(subject =>
      this.#ofRemoval(subject as DocumentId, true).map(step => ({
        ...step,
        subject,
        documentId: catalogueId,
      })),
    );
    return [...created, ...steps, ...this.#endedLinks(steps)];
  }

  /** Those that the person ended, or that ended when they deleted the document. */
  #endedLinks(steps: readonly UndoStep[]): UndoStep[] {
    const { catalogueId } = this.#layout;
    const links = this.#replica.document(catalogueId).map('guestLinks');
    return links.keys().flatMap(id => {
      const [, target] = [links.map(id).get('link') as unknown].flat();
      const subject = typeof target === 'string' ? this.#layout.subjectOf(target as DocumentId) : undefined;
      const isTheirDoing =
        this.#replay.irreversible.some(({ type, path }) => type === 'guest-link' && path[1] === id) ||
        steps.some(step => step.subject === subject && step.effect === 'restored');
      return subject !== undefined && isTheirDoing && links.map(id).has('ended')
        ? { effect: 'guest-link', subject, documentId: catalogueId }
        : [];
    });
  }

  #ofText(textId: DocumentId, text: TextUndoing | undefined): UndoStep[] {
    if (text === undefined || (this.#createdNodes.has(textId) && !this.#replay.used.has(textId))) return [];
    const subject = this.#layout.subjectOf(textId) as DocumentId;
    if (subject === textId) return [{ effect: 'text', subject, documentId: textId, text }];
    const tree = this.#replica.document(subject).tree(boardTree);
    const node = [...tree.walk(), ...tree.walk('trash')].find(
      ({ id }) => noteIdOf(subject, id) === textId,
    )?.id;
    return node
      ? [
          {
            effect: 'item-changed',
            subject,
            documentId: textId,
            text,
            node,
            title: cleanTitle(tree.get(node, 'title')),
          },
        ]
      : [];
  }

  #ofValue({ documentId, subject, path, replay }: ReplayedValue): ValueStep[] {
    const document = this.#replica.document(documentId);
    const map = path.slice(0, -1).reduce((outer, name) => outer.map(name), document.root);
    const key = path.at(-1) ?? '';
    const [top] = path;
    const card = nodeOf(path[1]);
    const board = document.tree(boardTree);
    const cardTitle = card && isLive(board, card) ? cleanTitle(board.get(card, 'title')) : '';
    const stepsOf = (
      writes: readonly Write[],
      effect = effects.get(top) ?? 'settings',
      title = cardTitle,
    ): ValueStep[] => writes.map(write => ({ effect, title, write }));
    const isOfNewCard = card !== undefined && this.#createdNodes.has(noteIdOf(documentId, card));

    if (replay instanceof TreeReplay)
      return replay.steps(map.tree(key), this.#by, node => this.#isHeld(documentId, node));
    if (replay instanceof SetReplay) return stepsOf(replay.writes(map.orSet(key), isOfNewCard));
    if (replay instanceof ListReplay) {
      if (top === 'order') return stepsOf(replay.moves(map.list(key)), 'reordered');
      // Written again, a comment would bear another person's signature.
      const lost: ValueStep[] = replay.hasLostElement ? [{ effect: 'comment' }] : [];
      return isOfNewCard ? lost : [...stepsOf(replay.deletions(map.list(key)), 'comments'), ...lost];
    }
    const writes = replay.writes(map, key);
    if (subject === 'files') return this.#ofFile(key, writes, replay.value === undefined);
    if (top === 'documents' && key === 'removed')
      return this.#ofRemoval(subject as DocumentId, replay.value === true);
    // A thread keeps its place for others' replies, and a new document its name and settings.
    const isNeeded =
      top === 'comments' ? key !== 'resolved' : this.#createdDocuments.has(subject) && top !== 'replies';
    if (isNeeded && replay.value === undefined) return [];
    if (top !== 'documents')
      return stepsOf(writes, undefined, cleanTitle(top === 'name' ? replay.value : ''));
    return key === 'title' ? stepsOf(writes, 'renamed', cleanTitle(replay.value)) : stepsOf(writes, 'moved');
  }

  #ofRemoval(documentId: DocumentId, isRemoved: boolean): ValueStep[] {
    const catalogue = this.#replica.document(this.#layout.catalogueId);
    if ((catalogue.map('documents').map(documentId).get('removed') === true) === isRemoved) return [];
    if (!isRemoved) return [{ effect: 'restored', write: () => restoreDocument(catalogue, documentId) }];
    if (this.#replay.used.has(documentId)) return [{ effect: 'kept' }];
    return [{ effect: 'deleted', write: () => removeDocument(catalogue, documentId, this.#by) }];
  }

  #ofFile(id: string, writes: readonly Write[], isWanted: boolean): ValueStep[] {
    const { removedDevices } = this.#replica;
    const list = this.#replica.document(this.#layout.fileListId);
    const file = readFileList(list, device => !removedDevices.includes(device)).files.get(id);
    if (file === undefined || !isWanted) return [];
    const isHeld = [...file.claims.values()].includes('held');
    return writes.map(write =>
      isHeld ? { effect: 'item-restored', title: file.name, write } : { effect: 'file', title: file.name },
    );
  }

  /** Someone else has written in its note, asked for it or waits for it. */
  #isHeld(documentId: DocumentId, node: OpId): boolean {
    const document = this.#replica.document(documentId);
    if (document.tree(sheetTree).spotOf(node) === undefined)
      return this.#replay.used.has(noteIdOf(documentId, node));
    const resource = resourceOf(documentId, opKey(node));
    const parties = [
      ...wishesFor(document, documentId, node).filter(({ isWithdrawn }) => !isWithdrawn),
      ...readWaiters(document, documentId).filter(one => one.resource === resource && !one.hasLeft),
    ];
    return parties.some(({ deviceId }) => !this.#selection.devices.includes(deviceId));
  }
}

/**
 * Changes nothing. The steps hold only until the next edit, so plan again to carry them out. Rejects with
 * `UnreadableLog`.
 */
export async function planUndo(runtime: SpaceRuntime, selection: Selection): Promise<UndoStep[]> {
  const { driver, spaceId, locks } = runtime;
  // The log must have all that the documents show.
  const isSettled = (): boolean => !runtime.replica.isBatching && !locks.state.isMoving;
  for (;;) {
    if (!(await until(driver, isSettled))) throw new Error('the space was closed');
    const { replica } = runtime;
    const reader = await LogReader.open(driver, replica);
    const layout = new SpaceLayout(replica, spaceId);
    const catalogue = replica.document(layout.catalogueId);
    const replay = new LogReplay(reader, layout, selection);
    await replay.run();
    // A fork or a lock replaces the documents.
    const isCurrent = runtime.replica.document(layout.catalogueId) === catalogue && isSettled();
    if (isCurrent && ![...replay.texts.values()].some(({ isOutdated }) => isOutdated))
      return new Planner(runtime, layout, replay, selection).steps();
  }
}
