/**
 * Reads Peerloom's own JSON, as `export/exports.ts` writes it. It may have been edited, or come from anybody,
 * so every value is checked.
 *
 * Votes and bookings belong to devices. They come back as those of guests, whom the importer has entered. More
 * than a document takes come back as text, on a page beside it. Tallies belong to nobody, and go on counting.
 */
import { isKnownKind } from '../../base/document-kinds.ts';
import { assertNever } from '../../base/assert.ts';
import { spanInJson } from './dates/json.ts';
import { listOf, textOf, textsOf, valuesOf, type Values } from './json-values.ts';
import { literal } from '../../workspace/export/literal.ts';
import { readCardValues } from '../../workspace/model/card-values.ts';
import type {
  Content,
  Flaw,
  IncomingCard,
  IncomingComment,
  IncomingRequest,
  IncomingSlot,
  IncomingThread,
  PollContent,
  SheetContent,
} from './incoming.ts';
import { noReply, questionTagOf } from '../../base/sheet-reply.ts';
import type { GuestReply } from '../../services/guest-links/answer.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import { pickSlotValues } from '../../services/bookings/slot-values.ts';
import { cellsInJson, fieldsInJson } from './board/fields-json.ts';

/** The version of the format that this version writes. */
const versionMax = 1;

export interface ExportedDocument {
  /** Its id in the space that it was exported from; empty if the file does not say. */
  readonly id: string;
  readonly title: string;
  /** The path of one of the export's folders; empty at the top. */
  readonly folder: string;
  /** For a page its Markdown, with the addresses of that space. */
  readonly content: string | Exclude<Content, { readonly kind: 'page' | 'list' }>;
  readonly flaws: readonly Flaw[];
  readonly threads?: readonly IncomingThread[];
  /** It was its space's first page. */
  readonly isFirst?: boolean;
}

export type Exported =
  | {
      readonly ok: true;
      readonly documents: readonly ExportedDocument[];
      /** `data:` addresses by the ids of the pictures. */
      readonly pictures: ReadonlyMap<string, string>;
      /** How many documents are of a kind that this version does not know. */
      readonly unknown: number;
    }
  | { readonly ok: false; readonly reason: 'foreign-data' | 'newer-version' };

const countIn = (value: unknown): number =>
  typeof value === 'number' && Number.isSafeInteger(value) ? value : 0;

export function readExported(all: Values): Exported {
  const { peerloom, version, pictures } = all;
  if (peerloom !== 'document' && peerloom !== 'space') return { ok: false, reason: 'foreign-data' };
  if (typeof version !== 'number' || version > versionMax) return { ok: false, reason: 'newer-version' };
  const listed = peerloom === 'space' ? listOf(all.documents).map(valuesOf) : [all];
  const documents = listed.flatMap(readDocument);
  const known = listed.filter(one => readDocument(one).length > 0).length;
  return {
    ok: true,
    documents,
    pictures: new Map(
      Object.entries(valuesOf(pictures)).filter((entry): entry is [string, string] =>
        textOf(entry[1]).startsWith('data:image/'),
      ),
    ),
    unknown: listed.length - known,
  };
}

/** Empty for an unknown kind. A poll or a sheet with too many people comes with a page. */
export function readDocument(values: Values): readonly ExportedDocument[] {
  const title = textOf(values.title);
  const named = { id: textOf(values.id), title, folder: textOf(values.folder) };
  const { kind } = values;
  if (!isKnownKind(kind)) return [];
  switch (kind) {
    case 'page':
      return [
        {
          ...named,
          content: textOf(values.text),
          flaws: [],
          threads: threadsIn(values),
          isFirst: values.first === true,
        },
      ];
    case 'board':
      return [{ ...named, content: boardIn(values), flaws: [] }];
    case 'poll': {
      const answers = listOf(values.answers).map(valuesOf);
      const by = values.by === 'tally' ? 'tally' : 'votes';
      const votes = answers.map(
        answer =>
          [
            textOf(answer.title),
            [
              ...textsOf(answer.votes),
              ...textsOf(answer.ifNeedBe).map(name => `${name} (if need be)`),
              ...textsOf(answer.no).map(name => `${name} (no)`),
            ],
          ] as const,
      );
      const content = {
        kind: 'poll',
        by,
        several: values.several === true,
        ...(typeof values.description === 'string' && { description: values.description }),
        answers: answers.map(answer => ({
          title: textOf(answer.title),
          count: countIn(answer.count),
          ...spanInJson(answer),
        })),
        ...(Array.isArray(values.comments) && { comments: commentsIn(values) }),
        ...(typeof values.closedBy === 'string' && {
          closing: { winner: answers.findIndex(({ chosen }) => chosen === true) },
        }),
      } as const;
      const voters = votersIn(answers);
      if (
        voters.length <= guestLimits.guests &&
        voters.every(one => one.replies.size <= guestLimits.pollAnswers)
      )
        return [{ ...named, content: { ...content, voters }, flaws: [] }];
      return withPage({ ...named, content, flaws: [] }, 'votes', votes);
    }
    case 'bookings': {
      const bookings = listOf(values.bookings).map(valuesOf);
      const booked = bookings.map(one => {
        const confirmed = listOf(one.confirmed).map(valuesOf);
        const who = confirmed.map(({ place, name }) =>
          one.kind === 'slot' ? textOf(name) : `${String(countIn(place))} ${textOf(name)}`,
        );
        return [textOf(one.title), who] as const;
      });
      const content = { ...settingsIn(values), slots: bookings.map(slotIn) };
      const requests = bookings.map(one => requestsIn(one, textOf(values.question)));
      if (requests.flat().length <= guestLimits.guests) {
        const slots = content.slots.map((slot, at) => ({ ...slot, requests: requests[at] ?? [] }));
        return [{ ...named, content: { ...content, slots }, flaws: [] }];
      }
      return withPage({ ...named, content, flaws: [] }, 'bookings', booked);
    }
    default:
      return assertNever(kind);
  }
}

const commentsIn = ({ comments }: Values): IncomingComment[] =>
  listOf(comments)
    .map(valuesOf)
    .map(({ name, at, text }) => ({
      name: textOf(name),
      wallMs: Date.parse(textOf(at)) || 0,
      text: textOf(text),
    }));

const threadsIn = ({ threads }: Values): IncomingThread[] =>
  listOf(threads)
    .map(valuesOf)
    .map(thread => {
      const from = Math.max(0, countIn(thread.from));
      const to = countIn(thread.to);
      return {
        quote: textOf(thread.quote),
        range: to > from ? { from, to } : undefined,
        isResolved: thread.resolved === true,
        comments: commentsIn(thread),
      };
    });

/** A guest's name gets that mark again. */
const guestNameOf = (name: string): string => name.replace(/ \(guest\)$/, '').trim() || 'Someone';

/** A name that one answer has twice is two people. */
function votersIn(answers: readonly Values[]): NonNullable<PollContent['voters']> {
  const voters = new Map<string, { name: string; replies: Map<number, GuestReply> }>();
  for (const [at, answer] of answers.entries()) {
    const seen = new Map<string, number>();
    for (const [names, reply] of [
      [answer.votes, 'y'],
      [answer.ifNeedBe, 'm'],
      [answer.no, 'n'],
    ] as const)
      for (const name of textsOf(names)) {
        const count = (seen.get(name) ?? 0) + 1;
        seen.set(name, count);
        const key = `${String(count)} ${name}`;
        const voter = voters.get(key) ?? { name: guestNameOf(name), replies: new Map<number, GuestReply>() };
        voters.set(key, voter);
        voter.replies.set(at, reply);
      }
  }
  return [...voters.values()];
}

const settingsIn = (values: Values): Omit<SheetContent, 'slots'> => ({
  kind: 'bookings',
  description: textOf(values.description),
  question: textOf(values.question),
  sharesReplies: values.sharesReplies === true,
  limit: countIn(values.limit),
  hasOfflineSignUp: values.offlineSignUp === true,
  isClosed: values.closed === true,
});

function requestsIn(slot: Values, question: string): IncomingRequest[] {
  const replies = listOf(slot.replies).map(valuesOf);
  const requestOf = (name: string, place: IncomingRequest['place'], asked?: unknown): IncomingRequest => {
    const at = replies.findIndex(one => one.name === name);
    const [given] = at === -1 ? [] : replies.splice(at, 1);
    const reply = given && {
      text: textOf(given.text),
      isShared: given.shared === true,
      question: questionTagOf(typeof given.question === 'string' ? given.question : question),
    };
    return {
      name: guestNameOf(name),
      place,
      wallMs: Date.parse(textOf(asked)) || undefined,
      reply: reply ?? noReply,
    };
  };
  return [
    // A reader's file has `requests`.
    ...[...listOf(slot.confirmed), ...listOf(slot.requests)]
      .map(valuesOf)
      .map(({ name, place, asked }) =>
        requestOf(textOf(name), slot.kind === 'seats' ? countIn(place) : 0, asked),
      ),
    ...textsOf(slot.requested).map(name => requestOf(name, 0)),
    ...textsOf(slot.waiting).map(name => requestOf(name, 'waiting-list')),
  ];
}

function boardIn(values: Values): ExportedDocument['content'] {
  const columns = listOf(values.columns)
    .map(valuesOf)
    .map(column => ({
      title: textOf(column.title),
      cards: listOf(column.cards)
        .map(valuesOf)
        .map((card): IncomingCard => ({
          ...(typeof card.key === 'string' && { key: card.key }),
          title: textOf(card.title),
          note: textOf(card.note),
          tags: textsOf(card.tags),
          people: textsOf(card.people),
          ...readCardValues(key => card[key]),
          ...(card.values !== undefined && { cells: cellsInJson(card.values) }),
          ...(Array.isArray(card.comments) && { comments: commentsIn(card) }),
        })),
    }));
  return {
    kind: 'board',
    columns,
    ...(values.table === true && { isTable: true }),
    ...(Array.isArray(values.fields) && { fields: fieldsInJson(values.fields) }),
  };
}

function slotIn({ title, kind, places, ...rest }: Values): IncomingSlot {
  const known = kind === 'seats' || kind === 'tickets' ? kind : 'slot';
  return {
    title: textOf(title),
    kind: known,
    places: Math.max(1, countIn(places)),
    ...spanInJson(rest),
    ...pickSlotValues(rest),
    isPooled: rest.pooled === true,
  };
}

type Names = readonly (readonly [title: string, names: readonly string[]])[];

function withPage(one: ExportedDocument, what: 'votes' | 'bookings', names: Names): ExportedDocument[] {
  const given = names.filter(([, who]) => who.length > 0);
  if (given.length === 0) return [one];
  const title = `${one.title}: ${what}`;
  const lines = given.map(([thing, who]) => `- ${literal(thing)}: ${who.map(literal).join(', ')}`);
  return [
    { ...one, flaws: [{ type: 'as-text', what }] },
    { id: '', title, folder: one.folder, content: `# ${literal(title)}\n\n${lines.join('\n')}\n`, flaws: [] },
  ];
}
