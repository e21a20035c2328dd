/**
 * Turns the replays of a person's edits into the ordinary edits that undo them, and a list of what stays
 * (WHO5 to WHO8). A **replay** is a value as it would be without those edits. A **subject** is a listed
 * document, or the list of documents or of files.
 */
import { isGuestId, type DocumentId } from '../../base/ids.ts';
import { cleanTitle } from '../../base/values.ts';
import type { OpId } from '../../crdt/context.ts';
import type { DocumentList } from '../../crdt/document/handles/list.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { DocumentSet } from '../../crdt/document/handles/sets.ts';
import type { Value } from '../../crdt/value.ts';
import type { Replica } from '../../replica/replica.ts';
import { profileOf } from '../../services/bookings/booking-sheet.ts';
import { readFileList } from '../../space/files/file-list.ts';
import { LogReader } from '../../space/reading/log-reader.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { until } from '../../space/until.ts';
import { boardTree } from '../model/board.ts';
import { readMoves } from '../model/card-moves.ts';
import { removeDocument, restoreDocument } from '../model/catalogue.ts';
import { nodeOf } from '../model/edits.ts';
import { noteIdOf } from '../../replica/documents/note-id.ts';
import type { PersonRef } from '../model/people.ts';
import type { EnteredStep } from './entered-answers.ts';
import { MovedCards } from './moved-cards.ts';
import { Origins } from './origins.ts';
import { isChoiceTree, type Irreversible } from './personal-edits.ts';
import { LogReplay, type ReplayedValue } from './replay-log.ts';
import { SpaceLayout, type Subject } from './space-layout.ts';
import type { TextReplay, TextUndoing } from './text-replay.ts';
import { TreePlan, type NodeStep } from './tree-plan.ts';
import { TreeReplay } from './tree-replay.ts';
import { readUndoRecords, type UndoFacts, type UndoRequest } from './undo-records.ts';
import { isSame } from './value-history.ts';
import { ListReplay, RegisterReplay, type SetReplay, type Write } from './value-replays.ts';
import { fieldAt, fieldsTree } from '../model/board-fields.ts';

export type Effect =
  | NodeStep['effect']
  | EnteredStep['effect']
  | Irreversible
  | ('restored' | 'deleted' | 'kept' | 'renamed' | 'moved' | 'reordered')
  | ('text' | 'votes' | 'comments' | 'versions' | 'settings')
  | ('guest-place' | 'guest-turn')
  | ('comment-deleted' | 'comment-kept' | 'guest-link-ends')
  | ('text-left' | 'name-left' | 'votes-left' | 'setting-left');

/** With neither `write` nor `text`, it names something that stays as it is. */
export interface UndoStep {
  readonly subject: Subject;
  readonly effect: Effect;
  /** The document or text that it edits. */
  readonly documentId: DocumentId;
  /** The item's title, the name that comes back, or the text of a comment. */
  readonly title?: string;
  readonly node?: OpId;
  /** The id of the guest whom it concerns. */
  readonly guest?: string;
  /** For a value or a passage that is left as it is: what it held before the undone edits. */
  readonly earlier?: string;
  readonly write?: Write;
  readonly text?: TextUndoing;
  /** For wiped lines that are left as they are: how to put them back all the same. See `withPassagesBack`. */
  readonly putBack?: TextUndoing;
}
type ValueStep = Omit<UndoStep, 'subject' | 'documentId'>;

export interface UndoPlan extends Pick<UndoFacts, 'request' | 'logEnds'> {
  readonly steps: readonly UndoStep[];
}

export const isEdit = ({ write, text }: UndoStep): boolean => write !== undefined || text !== undefined;

/** The same steps, if the admin wants wiped passages back beside what others have written there since (WHO17). */
export const withPassagesBack = (steps: readonly UndoStep[]): UndoStep[] =>
  steps.map(step => (step.putBack ? { ...step, effect: 'text', text: step.putBack } : step));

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

const leftEffects = new Map<Effect, Effect>([
  ['renamed', 'name-left'],
  ['votes', 'votes-left'],
]);

/** Comments of pages and of cards both end with their text. */
function commentText(value: Value): string {
  const text: unknown = Array.isArray(value) ? value.at(-1) : undefined;
  return typeof text === 'string' ? text : '';
}

class Planner {
  readonly #replica: Replica;
  readonly #layout: SpaceLayout;
  readonly #replay: LogReplay;
  readonly #by: PersonRef & { readonly wallMs: number };
  /** The documents whose creation is undone, with `Origin.author` of that. */
  readonly #creators = new Map<Subject, string | undefined>();
  readonly #trees = new Map<DocumentId, TreePlan>();
  readonly #movedCards: MovedCards;
  /** Earlier undos are completed only in these subjects. */
  readonly #scope: Set<Subject>;

  constructor({ replica, profile, platform }: SpaceRuntime, layout: SpaceLayout, replay: LogReplay) {
    this.#replica = replica;
    this.#layout = layout;
    this.#replay = replay;
    this.#by = { ...profile, deviceId: replica.deviceId, wallMs: platform.clock.wallMs() };
    const moves = readMoves(replica.document(layout.catalogueId));
    this.#movedCards = new MovedCards(replica, moves, board => this.#trees.get(board));
    this.#scope = new Set(replay.requested);
    for (const { from } of moves) {
      const boards = [from, ...this.#movedCards.copiesOf(from)].map(({ documentId }) => documentId);
      if (boards.some(board => replay.requested.has(board)))
        for (const board of boards) this.#scope.add(board);
    }
    for (const { documentId, subject, path, replay: value } of replay.values) {
      if (value instanceof RegisterReplay && path[2] === 'kind' && value.value === undefined)
        this.#creators.set(subject, value.firstAuthor);
      if (value instanceof TreeReplay && path.length === 1 && path[0] !== fieldsTree)
        this.#trees.set(documentId, this.#planTree(documentId, path[0] ?? '', value));
    }
  }

  #planTree(documentId: DocumentId, name: string, replay: TreeReplay): TreePlan {
    return new TreePlan(replay, this.#replica.document(documentId).tree(name), {
      by: this.#by,
      hasChoices: isChoiceTree(name),
      isBoard: name === boardTree,
      usedOutsideAt: node =>
        name === boardTree ? (this.#replay.usedAt.get(noteIdOf(documentId, node)) ?? -1) : -1,
      isElsewhere: id => this.#movedCards.isElsewhere({ documentId, id }),
    });
  }

  /** A new field stays if others have filled it in. */
  #planFields(documentId: DocumentId, replay: TreeReplay): TreePlan {
    const document = this.#replica.document(documentId);
    const tree = document.tree(fieldsTree);
    const cells = this.#replay.trees.get(documentId)?.cellsUsedAt;
    return new TreePlan(replay, tree, {
      by: this.#by,
      hasChoices: false,
      isBoard: false,
      usedOutsideAt: node => cells?.get((tree.spotOf(node) && fieldAt(document, node)?.key) ?? '') ?? -1,
      isElsewhere: () => false,
    });
  }

  /** A new document that nobody else has used goes to the trash as it is. */
  #isDiscarded(subject: Subject): boolean {
    return this.#creators.has(subject) && !this.#replay.usedAt.has(subject);
  }
  /** A new card that nobody else has used goes to the trash too, with all that it holds. */
  #isDiscardedCard(board: DocumentId, card: OpId): boolean {
    const plan = this.#trees.get(board);
    return plan?.creatorOf(card) !== undefined && plan.isDropped(card);
  }

  steps(): UndoStep[] {
    const { values, texts, entered, irreversible } = this.#replay;
    const { catalogueId } = this.#layout;
    const isPlanned = (subject: Subject | undefined): boolean =>
      subject !== undefined && this.#scope.has(subject) && !this.#isDiscarded(subject);
    const created = [...this.#creators.keys()]
      .filter(subject => this.#scope.has(subject))
      .flatMap(subject =>
        this.#ofRemoval(subject as DocumentId, true, -1).map(step => ({
          ...step,
          subject,
          documentId: catalogueId,
        })),
      );
    const steps = [
      ...created,
      ...[...values]
        .filter(({ subject }) => isPlanned(subject))
        .flatMap(value =>
          this.#ofValue(value).map(step => ({
            ...step,
            subject: value.subject,
            documentId: value.documentId,
          })),
        ),
      ...[...texts].flatMap(([id, text]) =>
        isPlanned(this.#layout.subjectOf(id)) ? this.#ofText(id, text) : [],
      ),
      ...[...entered]
        .filter(([documentId]) => isPlanned(documentId))
        .flatMap(([documentId, guests]) =>
          [...guests].flatMap(([guest, replay]) =>
            replay
              .steps(this.#replica.document(documentId), guest)
              .map(step => ({ ...step, guest, subject: documentId, documentId })),
          ),
        ),
      ...irreversible.flatMap(({ type, subject, documentId, path }) =>
        path[0] === 'guestLinks' || !isPlanned(subject)
          ? []
          : { ...this.#ofIrreversible(type, documentId, path), subject, documentId },
      ),
    ];
    return [...steps, ...this.#guestLinks(steps)];
  }

  /** Names the guest who lost a place or their turn, unless their name was deleted too. */
  #ofIrreversible(
    effect: Irreversible,
    documentId: DocumentId,
    [top = '', key = '']: readonly string[],
  ): ValueStep {
    const id = key.slice(0, 32);
    if ((effect !== 'cancelled-booking' && effect !== 'guest-answer') || !isGuestId(id)) return { effect };
    const document = this.#replica.document(documentId);
    const isRemoved = document.map('guests').map(id).keys().at(-1)?.endsWith('removed') === true;
    if (effect === 'guest-answer' || isRemoved) return { effect: 'guest-answer', guest: id };
    const [title] = profileOf(document.map(top).map(key).get('who'));
    return { effect: top === 'waiting' ? 'guest-turn' : 'guest-place', title, guest: id };
  }

  /** Deleting a document ends its guest link for good. */
  #guestLinks(steps: readonly UndoStep[]): UndoStep[] {
    const { catalogueId } = this.#layout;
    const links = this.#replica.document(catalogueId).map('guestLinks');
    return links.keys().flatMap((id): UndoStep | [] => {
      const [, target] = [links.map(id).get('link') as unknown].flat();
      const subject = typeof target === 'string' ? this.#layout.subjectOf(target as DocumentId) : undefined;
      if (subject === undefined) return [];
      const isRequested = (type: Irreversible): boolean =>
        this.#replay.irreversible.some(edit => edit.type === type && edit.path[1] === id);
      const will = (effect: Effect): boolean =>
        steps.some(step => step.subject === subject && step.effect === effect);
      const stepOf = (effect: Effect): UndoStep => ({ effect, subject, documentId: catalogueId });
      if (links.map(id).has('ended'))
        return isRequested('guest-link') || will('restored') ? stepOf('guest-link') : [];
      if (will('deleted')) return stepOf('guest-link-ends');
      return isRequested('new-guest-link') ? stepOf('new-guest-link') : [];
    });
  }

  #ofText(textId: DocumentId, replay: TextReplay): UndoStep[] {
    const subject = this.#layout.subjectOf(textId) as DocumentId;
    const tree = this.#replica.document(subject).tree(boardTree);
    const cards = subject === textId ? [] : [...tree.walk(), ...tree.walk('trash')];
    const node = cards.find(({ id }) => noteIdOf(subject, id) === textId)?.id;
    if (subject !== textId && (node === undefined || this.#isDiscardedCard(subject, node))) return [];
    const { undoing, left, adopted } = replay.finish();
    const where = {
      subject,
      documentId: textId,
      ...(node && { node, title: cleanTitle(tree.get(node, 'title')) }),
    };
    return [
      ...(undoing ? [{ ...where, effect: node ? 'item-changed' : 'text', text: undoing } as const] : []),
      ...left.map(({ earlier, putBack }): UndoStep =>
        node
          ? { ...where, effect: 'item-left', earlier }
          : { ...where, effect: 'text-left', earlier, ...(putBack && { putBack }) },
      ),
      ...adopted.map(title => ({ ...where, effect: 'item-kept', title }) as const),
    ];
  }

  #ofValue(value: ReplayedValue): ValueStep[] {
    const { documentId, path, replay } = value;
    if (replay instanceof TreeReplay) {
      const plan =
        path[0] === fieldsTree ? this.#planFields(documentId, replay) : this.#trees.get(documentId);
      return path.length === 1 ? (plan?.steps() ?? []) : [];
    }
    const document = this.#replica.document(documentId);
    const map = path.slice(0, -1).reduce((outer, name) => outer.map(name), document.root);
    const key = path.at(-1) ?? '';
    if (replay instanceof RegisterReplay) return this.#ofRegister(value, replay, map, key);
    const [top] = path;
    if (replay instanceof ListReplay && top === 'order')
      return replay.moves(map.list(key)).map(write => ({ effect: 'reordered', write }));

    const board = document.tree(boardTree);
    const card = nodeOf(path[1]);
    const isCard = card !== undefined && board.spotOf(card) !== undefined;
    if (isCard && this.#isDiscardedCard(documentId, card)) return [];
    const creator = isCard ? this.#trees.get(documentId)?.creatorOf(card) : undefined;
    if (replay instanceof ListReplay) return this.#ofComments(replay, map.list(key), creator);
    const title = isCard ? cleanTitle(board.get(card, 'title')) : '';
    return this.#ofSet(replay, map.orSet(key), effects.get(top) ?? 'settings', creator).map(step => ({
      ...step,
      title,
    }));
  }

  #ofSet(replay: SetReplay, live: DocumentSet, effect: Effect, creator: string | undefined): ValueStep[] {
    const { surplus, missing } = replay.difference(live, creator);
    const removals = surplus.map(value => ({ effect, write: () => live.remove(value) }));
    // The voter has chosen again.
    if (effect === 'votes' && replay.isAddedTo && missing.length > 0)
      return [...removals, { effect: 'votes-left' }];
    return [...removals, ...missing.map(value => ({ effect, write: () => live.add(value) }))];
  }

  /** `creator`: of a card that stays. It may be a moved card, whose comments they have only copied. */
  #ofComments(replay: ListReplay, live: DocumentList, creator: string | undefined): ValueStep[] {
    const steps = replay.comments(live).flatMap(({ origin, value, write }): ValueStep | [] => {
      const title = commentText(value);
      if (origin.keepsComments !== true && origin.author !== creator)
        return { effect: 'comment-deleted', title, write };
      return origin.role === 'requested' ? { effect: 'comment-kept', title } : [];
    });
    // Written again, a comment would bear another person's signature.
    return replay.hasLostElement ? [...steps, { effect: 'comment' }] : steps;
  }

  #ofRegister(
    { subject, path }: ReplayedValue,
    replay: RegisterReplay,
    map: DocumentMap,
    key: string,
  ): ValueStep[] {
    const [top] = path;
    const { history } = replay;
    if (top === 'documents' && key === 'removed')
      return this.#ofRemoval(subject as DocumentId, replay.value === true, history.undoneSince);
    // A thread keeps its position for others' replies, and a new document its name and settings.
    if (top === 'comments' && key !== 'resolved' && replay.value === undefined) return [];
    const creator = top === 'replies' ? undefined : this.#creators.get(subject);
    const value = history.wanted(replay.value, creator);
    const write = () => (value === undefined ? map.delete(key) : map.set(key, value));
    const differs = !isSame(map.get(key), value);
    if (subject === 'files') return differs && value === undefined ? this.#ofFile(key, write) : [];

    const entryEffect = key === 'title' ? 'renamed' : 'moved';
    const effect = top === 'documents' ? entryEffect : (effects.get(top) ?? 'settings');
    const left = (earlier: Value | undefined): ValueStep => ({
      effect: leftEffects.get(effect) ?? 'setting-left',
      ...(typeof earlier === 'string' &&
        ['title', 'name', 'description', 'question'].includes(key) && { earlier }),
    });
    const { earlier } = history;
    const isOverwritten = earlier !== undefined && creator === undefined && !isSame(earlier.value, value);
    return [
      ...(differs ? [{ effect, title: cleanTitle(effect === 'renamed' ? value : ''), write }] : []),
      ...(isOverwritten && key !== 'purged' ? [left(earlier.value)] : []),
    ];
  }

  /** `since`: work on the document after this time keeps it in the list. */
  #ofRemoval(documentId: DocumentId, isRemoved: boolean, since: number): ValueStep[] {
    const catalogue = this.#replica.document(this.#layout.catalogueId);
    if ((catalogue.map('documents').map(documentId).get('removed') === true) === isRemoved) return [];
    if (!isRemoved) return [{ effect: 'restored', write: () => restoreDocument(catalogue, documentId) }];
    if ((this.#replay.usedAt.get(documentId) ?? -1) > since) return [{ effect: 'kept' }];
    return [{ effect: 'deleted', write: () => removeDocument(catalogue, documentId, this.#by) }];
  }

  #ofFile(id: string, write: Write): ValueStep[] {
    const { removedDevices } = this.#replica;
    const list = this.#replica.document(this.#layout.fileListId);
    const file = readFileList(list, device => !removedDevices.includes(device)).files.get(id);
    if (file === undefined) return [];
    const isHeld = [...file.claims.values()].includes('held');
    return [
      isHeld ? { effect: 'item-restored', title: file.name, write } : { effect: 'file', title: file.name },
    ];
  }
}

/**
 * Changes nothing. The steps hold only until the next edit, so plan again to carry them out. Rejects with
 * `UnreadableLog`.
 */
export async function planUndo(runtime: SpaceRuntime, request: UndoRequest): Promise<UndoPlan> {
  const { driver, spaceId, locks } = runtime;
  // The log must have all that the documents show.
  const isSettled = (): boolean => !runtime.replica.isBatching && !locks.state.isMoving;
  for (;;) {
    if (!(await until(driver, isSettled))) throw new Error('the space was closed');
    const { replica } = runtime;
    const reader = await LogReader.open(driver, replica);
    const layout = new SpaceLayout(replica, spaceId);
    const catalogue = replica.document(layout.catalogueId);
    const { admins, founder } = locks.state;
    const readRecords = () => readUndoRecords(catalogue, replica, admins ?? (founder ? [founder] : []));
    const records = readRecords();
    const origins = new Origins(replica, request, records);
    const replay = new LogReplay(reader, layout, origins);
    await replay.run();
    // A fork or a key rotation replaces the documents, and another admin may have undone someone meanwhile.
    const isCurrent =
      runtime.replica.document(layout.catalogueId) === catalogue &&
      isSettled() &&
      readRecords().length === records.length;
    if (isCurrent && ![...replay.texts.values()].some(({ isOutdated }) => isOutdated))
      return { request, logEnds: origins.logEnds, steps: new Planner(runtime, layout, replay).steps() };
  }
}
