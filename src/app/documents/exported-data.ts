/**
 * Reads Peerloom's own JSON, as `export/exports.ts` writes it. It may have been edited, or come from anybody,
 * so every value is checked.
 *
 * Votes and bookings belong to devices, and nobody can cast them again for others. They come back as text, on
 * a page beside the poll or the sheet. Tallies belong to nobody, and go on counting.
 */
import { isKnownKind } from '../../base/document-kinds.ts';
import { assertNever } from '../../base/assert.ts';
import { spanInJson } from './dates/json.ts';
import { listOf, textOf, textsOf, valuesOf, type Values } from './json-values.ts';
import { literal } from '../../workspace/export/literal.ts';
import { readCardValues } from '../../workspace/model/card-values.ts';
import type { Content, Flaw, IncomingCard, IncomingSlot } from './incoming.ts';
import { pickSlotValues } from '../../services/bookings/slot-values.ts';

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

/** A poll that was voted on, and a sheet with bookings, come with a page. */
function readDocument(values: Values): readonly ExportedDocument[] {
  const title = textOf(values.title);
  const named = { id: textOf(values.id), title, folder: textOf(values.folder) };
  const { kind } = values;
  if (!isKnownKind(kind)) return [];
  switch (kind) {
    case 'page':
      return [{ ...named, content: textOf(values.text), flaws: [] }];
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
      } as const;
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
      const content = { kind: 'bookings', slots: bookings.map(slotIn) } as const;
      return withPage({ ...named, content, flaws: [] }, 'bookings', booked);
    }
    default:
      return assertNever(kind);
  }
}

function boardIn(values: Values): ExportedDocument['content'] {
  const columns = listOf(values.columns)
    .map(valuesOf)
    .map(column => ({
      title: textOf(column.title),
      cards: listOf(column.cards)
        .map(valuesOf)
        .map((card): IncomingCard => ({
          title: textOf(card.title),
          note: textOf(card.note),
          tags: textsOf(card.tags),
          people: textsOf(card.people),
          ...readCardValues(key => card[key]),
          ...(Array.isArray(card.comments) && {
            comments: card.comments.map(valuesOf).map(({ name, at, text }) => ({
              name: textOf(name),
              wallMs: Date.parse(textOf(at)) || 0,
              text: textOf(text),
            })),
          }),
        })),
    }));
  return { kind: 'board', columns };
}

function slotIn({ title, kind, places, ...rest }: Values): IncomingSlot {
  const known = kind === 'seats' || kind === 'tickets' ? kind : 'slot';
  return {
    title: textOf(title),
    kind: known,
    places: Math.max(1, countIn(places)),
    ...spanInJson(rest),
    ...pickSlotValues(rest),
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
