/** Finds the news for one person: in other people's batches, in texts, and in the Raft group's decisions. */
import { isId, type DeviceId, type DocumentId } from '../../base/ids.ts';
import { truncate } from '../../base/shorten.ts';
import { memberOf, readBookings } from '../../services/bookings/booking-sheet.ts';
import { isPromoted } from '../../services/bookings/waiting-list.ts';
import { pathOf, type EditEntry } from '../../crdt/document/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { perDocument } from '../../crdt/views/per-document.ts';
import { mentionsOf } from '../../ui/mentions.ts';
import { keyOf } from '../../base/values.ts';
import { isPast } from '../../workspace/model/sheet.ts';
import { shownText } from '../../workspace/text/shown-text.ts';
import { readThreads } from '../comments/comments.ts';
import { boardTree, cardReader, type Card } from '../../workspace/model/board.ts';
import {
  cardCommentsMap,
  decodeCardComment,
  pollCommentsList,
  readComments,
  type Commented,
} from '../../workspace/model/card-comments.ts';
import type { CatalogueEntry } from '../../workspace/model/catalogue.ts';
import { isLive, nodeOf } from '../../workspace/model/edits.ts';
import { isNoteOf } from '../../workspace/model/note-ids.ts';
import { noteIdOf } from '../../replica/documents/note-id.ts';
import { nodeOfNote } from '../../workspace/model/notes.ts';
import { decodePerson, type Directory } from '../../workspace/model/people.ts';
import { directoryOf } from '../people/directory.ts';
import type { DocumentsSession, ContentSession } from '../session/space-session.ts';
import { readResult } from '../../workspace/model/date-poll.ts';
import { isRegisterKey, cardFields } from '../../workspace/model/fields.ts';
import { readReview } from '../../workspace/model/review.ts';
import { shownTitle } from '../documents/dates/local-dates.ts';
import type { TreeOp } from '../../crdt/tree/messages.ts';
import { treeKind } from '../../crdt/document/kinds.ts';
import { pollTree } from '../../workspace/model/poll.ts';
import { readGuests } from '../../services/guest-links/records.ts';
import { followMoves } from '../../workspace/merge/moved-cards.ts';
import { describeShown } from '../documents/shown-fields.ts';
import { withLinksAsLabels } from '../../workspace/text/address.ts';
import { readFields } from '../../workspace/model/board-fields.ts';
import { describeCells } from '../documents/board/card-face.ts';

export interface NewsEntry {
  /** The same whenever the same thing is found. */
  readonly id: string;
  readonly type:
    | 'assigned'
    | 'mention'
    | 'reply'
    | 'comment'
    | 'poll'
    | 'date'
    | 'guests'
    | 'confirmed'
    | 'booked-for'
    | 'cancelled-for'
    | 'moved-up'
    | 'refused'
    | 'closed'
    | 'changed'
    | 'notice';
  readonly documentId: DocumentId;
  /** The key of a card, a thread or a slot; empty for the document itself. */
  readonly key: string;
  /** Where a mention is in a page's text. */
  readonly at?: number;
  /** A guest's request on a sheet. `wish` is the booking request's id; the name is stored. */
  readonly request?: {
    readonly wish: string;
    readonly did: 'asked' | 'cancelled' | 'changed';
    readonly isMovedUp?: true;
  };
  readonly by?: DeviceId | undefined;
  /** The comment, or the title of the card or slot. */
  readonly text: string;
  readonly wallMs: number;
}

const excerptLength = 160;
const excerpt = (text: string): string => truncate(withLinksAsLabels(text), excerptLength);

/** A mention quotes its whole line up to this length, and of a longer one the part around it. */
const lineLengthMax = 400;
function lineAround(line: string, at: number): string {
  const from = Math.max(0, Math.min(at - 100, line.length - lineLengthMax));
  const part = line.slice(from, from + lineLengthMax).replace(/^[\udc00-\udfff]|[\ud800-\udbff]$/g, '');
  return `${from > 0 ? '…' : ''}${part}${from + lineLengthMax < line.length ? '…' : ''}`;
}

const cardCommentId = (by: DeviceId | undefined, wallMs: number): string => `${String(by)} ${String(wallMs)}`;

export const isComment = ({ type, key }: NewsEntry): boolean =>
  key !== '' && ['comment', 'reply', 'mention'].includes(type);

/** Who wrote a batch, and when. */
export interface Writing {
  readonly by: DeviceId | undefined;
  readonly wallMs: number;
}

export class Finder {
  readonly #session: ContentSession;
  readonly #reader: { readonly deviceId: DeviceId; readonly name: string };
  #listed: Directory | undefined;
  /** A finder holds for one moment, so each document is read once, however many of its edits are new. */
  readonly #resultOf = perDocument(document => {
    const result = readResult(document, this.#directory);
    return { ...result, byKey: new Map(result.answers.map(answer => [answer.key, answer])) };
  });
  readonly #sheetOf = perDocument((document, documentId: DocumentId) => readBookings(document, documentId));
  readonly #threadsOf = perDocument(
    document => new Map(readThreads(document).map(thread => [thread.id, thread])),
  );

  /** `reader`: for whom things are news. */
  constructor(
    session: ContentSession,
    reader = { deviceId: session.deviceId, name: session.profile().name },
  ) {
    this.#reader = reader;
    this.#session = session;
  }

  /** Only comments and mentions need names. */
  get #directory(): Directory {
    return (this.#listed ??= directoryOf(this.#session));
  }

  isOwn(device: DeviceId | undefined): boolean {
    return device !== undefined && this.#session.devicesOfPerson(this.#reader.deviceId).includes(device);
  }
  #mentions(text: string): number[] {
    if (!text.includes('@')) return [];
    return mentionsOf(this.#reader.name, text, this.#directory, this.#reader.deviceId);
  }

  /** One container's operations in another person's batch. */
  inEdit(documentId: DocumentId, { container, ops }: EditEntry, writing: Writing): NewsEntry[] {
    const [map, key = '', last] = pathOf(container);
    const found = { documentId, key, ...writing };
    return ops.flatMap((op): NewsEntry[] => {
      if (map === 'documents' && last === 'kind' && isId(key)) {
        const isPoll = this.#session.catalogue.document.map(map).map(key).get(last) === 'poll';
        return isPoll
          ? [{ ...writing, id: key, type: 'poll', documentId: key as DocumentId, key: '', text: '' }]
          : [];
      }
      if (map === 'closed' || map === 'winner' || map === 'counted') {
        const { closedBy, winner } = this.#resultOf(this.#session.valuesOf(documentId).document);
        const id = `${documentId} closed ${winner?.key ?? ''}`;
        return closedBy === undefined
          ? []
          : [{ ...found, id, type: 'closed', text: winner ? shownTitle(winner) : '' }];
      }
      if (map === 'wishes' && (last === 'member' || last === 'cancelledFor'))
        return this.#onBehalf(last === 'member' ? 'booked-for' : 'cancelled-for', found);
      if (map === pollTree && container.kind === treeKind.code) return this.#newDate(op as TreeOp, found);
      if (map === boardTree && container.kind === treeKind.code) return this.#cardChange(op as TreeOp, found);
      if (
        map === 'people' &&
        op.type === 'add' &&
        'value' in op &&
        this.isOwn(decodePerson(op.value).deviceId)
      ) {
        const card = this.#card(documentId, key);
        return card?.isMine ? [{ ...found, id: keyOf(op.id), type: 'assigned', text: card.title }] : [];
      }
      if (op.type !== 'insert' || !('values' in op) || !Array.isArray(op.values)) return [];
      const values = op.values as readonly Value[];
      if (map === cardCommentsMap) return values.flatMap(value => this.#cardComment(value, found));
      if (map === pollCommentsList) return values.flatMap(value => this.#pollComment(value, found));
      if (map !== 'comments' || last !== 'words') return [];
      const { comments = [] } = this.#threadsOf(this.#session.valuesOf(documentId).document).get(key) ?? {};
      const comment = comments.find(one => one.key === keyOf(op.id));
      const isInvolved = comments.some(({ author }) => this.isOwn(this.#session.replica.deviceOf(author)));
      return comment ? [{ ...found, id: comment.key, ...this.#commentEntry(comment.text, isInvolved) }] : [];
    });
  }

  /** Someone made or cancelled a request for this person (BOOK11). `found.key` is the request's id. */
  #onBehalf(
    type: 'booked-for' | 'cancelled-for',
    found: Omit<NewsEntry, 'id' | 'type' | 'text'>,
  ): NewsEntry[] {
    const { documentId, key: requestId } = found;
    const { document } = this.#session.valuesOf(documentId);
    if (!this.isOwn(memberOf(document, requestId))) return [];
    const { slots, requests } = this.#sheetOf(document, documentId);
    const slot = slots.find(
      ({ resource }) => resource === requests.find(({ name }) => name === requestId)?.resource,
    );
    return slot
      ? [{ ...found, id: `${requestId} ${type}`, type, key: slot.key, text: shownTitle(slot) }]
      : [];
  }

  #pollComment(value: Value, found: Omit<NewsEntry, 'id' | 'type' | 'text'>): NewsEntry[] {
    const { by, wallMs, text } = decodeCardComment(value, this.#directory);
    const comments = readComments(this.#session.valuesOf(found.documentId).document, 'poll', this.#directory);
    // An import brings copies of old comments.
    if (by.deviceId !== found.by || !comments.some(one => one.wallMs === wallMs)) return [];
    const isInvolved = comments.some(one => one.wallMs < wallMs && this.isOwn(one.by.deviceId));
    const id = cardCommentId(by.deviceId, wallMs);
    return [{ ...found, id, key: pollCommentsList, ...this.#commentEntry(text, isInvolved) }];
  }

  /** Someone added a date to a poll that this person has answered. */
  #newDate(op: TreeOp, found: Omit<NewsEntry, 'id' | 'type' | 'text'>): NewsEntry[] {
    if (op.type !== 'set' || op.key !== 'when') return [];
    const key = keyOf(op.node);
    const { byKey, people } = this.#resultOf(this.#session.valuesOf(found.documentId).document);
    const answer = byKey.get(key);
    const isAsked = people.some(({ deviceId, replies }) => this.isOwn(deviceId) && !replies.has(key));
    return answer && isAsked ? [{ ...found, key, id: key, type: 'date', text: shownTitle(answer) }] : [];
  }

  /** Guests' answers, the earliest first. Entries hold no names, so removing an answer leaves none here. */
  ofGuests(documentId: DocumentId): NewsEntry[] {
    return readGuests(this.#session.valuesOf(documentId).document).flatMap(
      ({ id, revision, receivedMs, isRemoved, enteredBy }) =>
        isRemoved || this.isOwn(enteredBy as DeviceId | undefined)
          ? []
          : {
              id: `${id} ${String(revision)}`,
              type: 'guests',
              documentId,
              key: '',
              text: '',
              wallMs: receivedMs,
            },
    );
  }

  /** Someone changed a field of a card that is assigned to this person. */
  #cardChange(op: TreeOp, found: Omit<NewsEntry, 'id' | 'type' | 'text'>): NewsEntry[] {
    if (op.type !== 'set' || !isRegisterKey(op.key)) return [];
    const key = keyOf(op.node);
    const card = this.#card(found.documentId, key);
    if (card?.isMine !== true) return [];
    const { document } = this.#session.valuesOf(found.documentId);
    const text = [
      card.title,
      ...describeCells(
        card,
        readFields(document).filter(field => field.key === op.key),
        'whole',
      ),
      ...describeShown<Card>(cardFields, { ...card, note: '', tags: [], people: [], comments: [] }),
    ].join(' · ');
    return [{ ...found, key, id: keyOf(op.id), type: 'changed', text }];
  }

  /** What others did to this person's bookings and votes. These are stored in the space until they are dismissed. */
  notices(): NewsEntry[] {
    return readReview(this.#session.catalogue.document).flatMap(
      ({ key, type, target: { documentId, node }, text, author, to }) =>
        type === 'notice' && documentId && this.isOwn(to)
          ? [
              {
                id: key,
                type,
                documentId,
                key: node ? keyOf(node.id) : '',
                by: author,
                text,
                wallMs: Date.now(),
              },
            ]
          : [],
    );
  }

  /** Whether the entry quotes a comment that has been deleted since, alone or with its card. */
  isDeleted(entry: NewsEntry): boolean {
    if (!isComment(entry)) return false;
    const { documentId, key } = located(this.#session, entry);
    const { document } = this.#session.valuesOf(documentId);
    const hasIt = (subject: Commented): boolean =>
      readComments(document, subject, this.#directory).some(
        ({ by, wallMs }) => cardCommentId(by.deviceId, wallMs) === entry.id,
      );
    if (key === pollCommentsList) return !hasIt('poll');
    if (!document.root.has(boardTree))
      return ![...this.#threadsOf(document).values()].some(({ comments }) =>
        comments.some(one => one.key === entry.id),
      );
    const id = nodeOf(key);
    if (id === undefined || !isLive(document.tree(boardTree), id)) return true;
    // A mention in the card's note has the id of a character instead.
    const isInNote = nodeOf(entry.id) !== undefined;
    return !isInNote && !hasIt(id);
  }

  #commentEntry(text: string, isInvolved: boolean): Pick<NewsEntry, 'type' | 'text'> {
    return {
      type: this.#mentions(text).length > 0 ? 'mention' : isInvolved ? 'reply' : 'comment',
      text: excerpt(text),
    };
  }

  #card(documentId: DocumentId, key: string) {
    const { document } = this.#session.valuesOf(documentId);
    const id = nodeOf(key);
    if (id === undefined || document.tree(boardTree).spotOf(id) === undefined) return undefined;
    const card = cardReader(document)(id);
    const comments = readComments(document, id, this.#directory);
    return { ...card, comments, isMine: card.people.some(({ deviceId }) => this.isOwn(deviceId)) };
  }

  #cardComment(value: Value, found: Omit<NewsEntry, 'id' | 'type' | 'text'>): NewsEntry[] {
    const { by, wallMs, text } = decodeCardComment(value, this.#directory);
    const card = this.#card(found.documentId, found.key);
    // A card that moves to another board brings copies of old comments.
    if (card === undefined || by.deviceId !== found.by || !card.comments.some(one => one.wallMs === wallMs))
      return [];
    const isInvolved = card.comments.some(
      one => one.wallMs < wallMs && (card.isMine || this.isOwn(one.by.deviceId)),
    );
    return [{ ...found, id: cardCommentId(by.deviceId, wallMs), ...this.#commentEntry(text, isInvolved) }];
  }

  /** A page or a card's note. A mention is known by the id of its `@`, so edits around it do not repeat it. */
  inText(
    textId: DocumentId,
    wallMs: number,
    documents: readonly CatalogueEntry[],
    mentionsIn = (text: string) => this.#mentions(text),
  ): NewsEntry[] {
    const page = this.#session.pageOf(textId);
    return mentionedLines(page.text())
      .flatMap(({ from, shown }) =>
        mentionsIn(shown.text).map(offset => ({
          at: from + shown.toStored(offset, offset + 1).from,
          line: lineAround(shown.text, offset),
        })),
      )
      .flatMap(({ at, line }): NewsEntry[] => {
        const { id } = page.anchorOf(at, at + 1).start;
        const by = id === null ? undefined : this.#session.replica.deviceOf(id.replicaId);
        if (id === null || this.isOwn(by)) return [];

        const mention = { id: keyOf(id), type: 'mention', by, wallMs, text: line } as const;
        const board = documents.find(({ documentId }) => isNoteOf(textId, documentId))?.documentId;
        if (board === undefined) return [{ ...mention, documentId: textId, key: '', at }];
        const card = nodeOfNote(this.#session.valuesOf(board).document, boardTree, textId);
        return card ? [{ ...mention, documentId: board, key: keyOf(card) }] : [];
      });
  }

  /** What names this person in the documents as they are now. `@everyone` meant those who were there. */
  inPresent(documents: readonly CatalogueEntry[]): NewsEntry[] {
    const byName = (text: string): number[] => {
      const toEveryone = mentionsOf('', text);
      return this.#mentions(text).filter(at => !toEveryone.includes(at));
    };
    const inText = (textId: DocumentId) => this.inText(textId, Date.now(), documents, byName);
    const inComment = (comment: Omit<NewsEntry, 'type'>): NewsEntry[] =>
      this.isOwn(comment.by) || byName(comment.text).length === 0
        ? []
        : [{ ...comment, type: 'mention', text: excerpt(comment.text) }];
    return documents.flatMap(({ documentId, kind }) => {
      const { document } = this.#session.valuesOf(documentId);
      if (kind === 'board')
        return [...document.tree(boardTree).walk()].flatMap(({ id: card }) => [
          ...inText(noteIdOf(documentId, card)),
          ...readComments(document, card, this.#directory).flatMap(({ by: { deviceId: by }, wallMs, text }) =>
            inComment({ id: cardCommentId(by, wallMs), documentId, key: keyOf(card), by, wallMs, text }),
          ),
        ]);
      if (kind === 'poll')
        return readComments(document, 'poll', this.#directory).flatMap(
          ({ by: { deviceId: by }, wallMs, text }) =>
            inComment({ id: cardCommentId(by, wallMs), documentId, key: pollCommentsList, by, wallMs, text }),
        );
      if (kind !== 'page') return [];
      const inThreads = readThreads(document)
        .filter(({ resolved }) => !resolved)
        .flatMap(({ id: key, comments }) =>
          comments.flatMap(({ key: id, author, wallMs, text }) =>
            inComment({ id, documentId, key, by: this.#session.replica.deviceOf(author), wallMs, text }),
          ),
        );
      return [...inText(documentId), ...inThreads];
    });
  }

  /** The Raft group's decisions on this person's requests. `askedMs`: when each was made. */
  inSheet(
    documentId: DocumentId,
    isKnown: (id: string) => boolean,
  ): (NewsEntry & { readonly askedMs: number })[] {
    const { group, deviceId } = this.#session;
    const { document } = this.#session.valuesOf(documentId);
    const devices = this.#directory.devicesOf(deviceId);
    const answered = document
      .map('wishes')
      .keys()
      .filter(
        name =>
          !isKnown(name) &&
          (devices.some(device => name.startsWith(device)) || this.isOwn(memberOf(document, name))),
      )
      .filter(name =>
        ['confirmed', 'taken', 'refused', 'expired'].includes(group.decisionOf(name)?.type ?? ''),
      );
    if (answered.length === 0) return [];
    const { slots, deleted, requests } = readBookings(document, documentId);
    return requests.flatMap(({ name, resource, wallMs = 0, isWithdrawn, parts, enteredBy }) => {
      if (!answered.includes(name) || isWithdrawn) return [];
      const [isConfirmed, isFromList] = [
        group.decisionOf(name)?.type === 'confirmed',
        isPromoted(document, name),
      ];
      // The member has been told of the request, and only a refusal changes that.
      if (isConfirmed && enteredBy !== undefined) return [];
      // A lost attempt leaves the person on the waiting list, and half a joint booking is no outcome yet.
      const keepsTurn = isFromList && group.decisionOf(name)?.type === 'taken';
      if (isConfirmed ? parts.some(part => group.decisionOf(part)?.type !== 'confirmed') : keepsTurn)
        return [];
      const slot = [...slots, ...deleted].find(one => one.resource === resource);
      const { key = '', title = '' } = slot ?? {};
      // They may have begun to wait before this device came.
      const askedMs = isFromList && slot && !isPast(slot) ? Infinity : wallMs;
      const type = isConfirmed ? (isFromList ? 'moved-up' : 'confirmed') : 'refused';
      return [{ id: name, type, documentId, key, text: title, wallMs: Date.now(), askedMs } as const];
    });
  }
}

/** Where its subject is now: a card may have moved to another board. */
export function located(session: DocumentsSession, entry: NewsEntry): NewsEntry {
  const id = nodeOf(entry.key);
  const card = id && followMoves(session, { documentId: entry.documentId, id });
  return card ? { ...entry, documentId: card.documentId, key: keyOf(card.id) } : entry;
}

/** Only these lines are parsed, since a page is searched after each change. */
const mentionedLines = (markdown: string) =>
  [...markdown.matchAll(/^[^@\n]*@.*/gm)].map(({ index, 0: line }) => ({
    from: index + line.search(/\S/),
    shown: shownText(line.trimStart(), { isExcerpt: true }),
  }));
