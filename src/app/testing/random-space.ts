/** For tests: a random space with every kind of content, and what its screens show. */
import * as fc from 'fast-check';
import { toHex } from '../../base/bytes.ts';
import { newDocumentId, type DocumentId } from '../../base/ids.ts';
import { questionTagOf } from '../../base/sheet-reply.ts';
import { datedTitle } from '../../base/time-span.ts';
import { keyOf } from '../../base/values.ts';
import type { OpId } from '../../crdt/context.ts';
import { replyOf } from '../../guests/members/guest-requests.ts';
import { earlier, readBookings } from '../../services/bookings/booking-sheet.ts';
import { addRequest, addSlotNode } from '../../services/bookings/sheet-edits.ts';
import { slotEdits } from '../../services/bookings/dated-slots.ts';
import { hasOfflineSignUp, setOfflineSignUp } from '../../services/bookings/held-tickets.ts';
import { limitOf } from '../../services/bookings/sheet-rules.ts';
import {
  closingKey,
  closingOf,
  closingValue,
  questionOf,
  setMemberReply,
} from '../../services/bookings/sign-up.ts';
import { fileLinkOf } from '../../space/files/address.ts';
import { addCard, addColumn, boardTree, fillCard } from '../../workspace/model/board.ts';
import { addComment } from '../../workspace/model/card-comments.ts';
import { addDocument, nameSpace, readCatalogue } from '../../workspace/model/catalogue.ts';
import { chooseWinner, readResult, reply as replyToDate } from '../../workspace/model/date-poll.ts';
import { addFolder, moveInto, rowsOf } from '../../workspace/model/folders.ts';
import { Note } from '../../workspace/model/notes.ts';
import { Directory } from '../../workspace/model/people.ts';
import { addAnswer, beginPoll, count, setSeveral, vote } from '../../workspace/model/poll.ts';
import { listedFiles, moveFile } from '../attachments/listed-files.ts';
import { beginThread, readThreads, reply, setResolved } from '../comments/comments.ts';
import { positionOfThread } from '../comments/thread-position.ts';
import { contentOf } from '../documents/by-kind.ts';
import { shownTitleOf } from '../documents/deleted-documents.ts';
import { ImageStore } from '../images/image-store.ts';
import { fragmentOf } from '../page/as-html.ts';
import { device } from './plain-status.ts';
import type { TestSession } from './session.ts';
import { loadTypesetter } from '../technical/formula.ts';

const name = fc.constantFrom(
  'Plan',
  'plan',
  'Café',
  '旅行',
  'a/b',
  'files',
  'what? (50%)',
  '*x* #1',
  'v1.md',
);
const person = fc.nat(2);
const people = ['Ana', 'Bo', 'ana'].map((who, n) => ({ deviceId: device(n + 5), name: who, colour: 2 }));
const some = <T>(of: fc.Arbitrary<T>, minLength = 0) => fc.array(of, { minLength, maxLength: 3 });
/** A number counts among the documents or the files. */
const text = some(
  fc.oneof(
    fc.constantFrom(
      '# Minutes',
      '**The fee** goes up',
      '- [x] The fee',
      '> [out](https://example.org/)',
      '> [!TIP]\n> $a_1 * b_2$ and [above](#minutes)',
      '```js\nlet fee = 5\n```',
      'picture',
    ),
    fc.record({ to: fc.constantFrom('document', 'file'), at: fc.nat() }),
  ),
  1,
);
const comments = some(fc.constantFrom('Only *new* members', 'Agreed\nat last'), 1);
const thread = fc.record({ line: fc.nat(), comments, isResolved: fc.boolean() });
const card = fc.record({
  name,
  text,
  comments: fc.option(comments),
  isLong: fc.boolean(),
  isDone: fc.boolean(),
});
const document = fc.oneof(
  fc.record({ kind: fc.constant('page' as const), text, threads: some(thread) }),
  fc.record({
    kind: fc.constant('board' as const),
    columns: some(fc.record({ name, cards: some(card) }), 1),
  }),
  fc.record({
    kind: fc.constant('poll' as const),
    by: fc.constantFrom('one', 'dates', 'tally'),
    answers: some(name, 1),
    votes: some(fc.record({ person, at: fc.nat(), reply: fc.constantFrom('yes', 'maybe', 'no') })),
    isClosed: fc.boolean(),
  }),
  fc.record({
    kind: fc.constant('bookings' as const),
    slots: some(
      fc.record({ name, kind: fc.constantFrom('slot', 'seats', 'tickets'), isDated: fc.boolean() }),
      1,
    ),
    requests: some(fc.record({ person, at: fc.nat() })),
    hasRules: fc.boolean(),
  }),
);
export const randomSpace = fc.record({
  name: fc.constantFrom('', 'Harbour'),
  first: text,
  folders: some(fc.record({ name, parent: fc.nat() })),
  files: some(
    fc.record({ name: fc.constantFrom('notes.md', 'a (1).csv', 'what?.pdf', 'dot.png'), parent: fc.nat() }),
  ),
  documents: fc.array(fc.record({ name, parent: fc.nat(), content: document }), {
    minLength: 3,
    maxLength: 6,
  }),
});
type Space = typeof randomSpace extends fc.Arbitrary<infer Value> ? Value : never;
type Content = Space['documents'][number]['content'];

const directory = new Directory();
const pick = <T>(all: readonly T[], at: number): T | undefined => all[at % all.length];
const hour = (n: number, label: string) => {
  const startMs = Date.UTC(2090, 0, 1 + n, 9);
  return { startMs, endMs: startMs + 3_600_000, zone: 'Europe/Berlin', isAllDay: false, label };
};

async function picture(): Promise<Uint8Array> {
  const canvas = new OffscreenCanvas(30, 20);
  canvas.getContext('2d')?.fillRect(2, 2, 8, 8);
  return new Uint8Array(await (await canvas.convertToBlob({ type: 'image/webp' })).arrayBuffer());
}

export async function furnish(session: TestSession, space: Space): Promise<void> {
  const folders: (OpId | undefined)[] = [undefined];
  session.catalogue.transact(catalogue => {
    if (space.name !== '') nameSpace(catalogue, space.name);
    for (const one of space.folders) folders.push(addFolder(catalogue, one.name, pick(folders, one.parent)));
  });
  const links: string[] = [];
  for (const [n, one] of space.files.entries()) {
    const content = new Blob([`file ${String(n)}`], { type: 'application/x-test' });
    const file = await (await session.files()).add(content, { name: one.name });
    const folder = pick(folders, one.parent);
    moveFile(session, file.id, folder && keyOf(folder));
    links.push(fileLinkOf(file.name, file.id));
  }
  const ids = space.documents.map((_, n) => newDocumentId(new Uint8Array(16).fill(100 + n)));
  const address = new ImageStore(session).put(await picture());
  const markdown = (lines: Space['first']): string =>
    lines
      .map(line => {
        if (typeof line === 'string') return line === 'picture' ? `![pier](${address})` : line;
        const link = line.to === 'file' ? pick(links, line.at) : undefined;
        return link ?? `See [it](peerloom:${pick([...ids, session.firstPage], line.at) ?? ''}) here`;
      })
      .join('\n\n');
  session.page.insertUntracked(0, `Welcome\n\n${markdown(space.first)}`);
  for (const [n, { name: title, parent, content }] of space.documents.entries()) {
    const id = ids[n] ?? session.firstPage;
    fill(session, id, content, markdown);
    session.catalogue.transact(catalogue => {
      addDocument(catalogue, id, content.kind, title);
      moveInto(catalogue, id, pick(folders, parent));
    });
  }
  decide(session);
}

function fill(
  session: TestSession,
  id: DocumentId,
  content: Content,
  markdown: (lines: Space['first']) => string,
): void {
  const values = session.valuesOf(id);
  const said = (body: string) => ({ name: 'Yoko', colour: 1, wallMs: 1e12, text: body });
  if (content.kind === 'page') {
    const page = session.pageOf(id);
    page.insertUntracked(0, markdown(content.text));
    for (const [n, one] of content.threads.entries()) {
      const { 0: quote = '', index = 0 } = pick([...page.text().matchAll(/.+/g)], one.line) ?? {};
      const key = toHex(new Uint8Array(16).fill(n));
      const anchor = page.anchorOf(index, index + quote.length);
      values.transact(document => {
        beginThread(document, key, { anchor, quote }, said(one.comments[0] ?? ''));
        for (const body of one.comments.slice(1)) reply(document, key, said(body));
        setResolved(document, key, one.isResolved);
      });
    }
  } else if (content.kind === 'board')
    for (const column of content.columns) {
      const notes: [OpId, string][] = [];
      values.transact(document => {
        const parent = addColumn(document, column.name);
        for (const one of column.cards) {
          const node = addCard(document, parent, one.name);
          if (node === undefined) continue;
          const due = one.isDone ? '2090-01-02' : undefined;
          fillCard(document, node, {
            note: '',
            tags: ['sea'],
            people: people.slice(0, 1),
            isDone: one.isDone,
            due,
          });
          for (const body of one.comments ?? [])
            addComment(node, { by: { name: 'Bo', colour: 1 }, wallMs: 1e12, text: body })(document);
          notes.push([node, markdown(one.text) + (one.isLong ? '\n\nword'.repeat(4000) : '')]);
        }
      });
      for (const [node, body] of notes) {
        const note = new Note(session, id, boardTree, node);
        note.page.insertUntracked(0, body);
        note.settle();
      }
    }
  else if (content.kind === 'poll')
    values.transact(document => {
      const isDated = content.by === 'dates';
      beginPoll(document, content.by === 'tally' ? 'tally' : 'votes', []);
      setSeveral(document, isDated);
      document.root.set('description', 'Say *when*');
      const keys = content.answers.map((label, n) =>
        keyOf(
          isDated
            ? addAnswer(document, datedTitle(hour(n, label)), hour(n, label))
            : addAnswer(document, label),
        ),
      );
      for (const one of content.votes) {
        const voter = people[one.person];
        const key = pick(keys, one.at) ?? '';
        if (content.by === 'tally') count(key, 1)(document);
        else if (voter)
          (isDated ? replyToDate(voter, key, one.reply, directory) : vote(voter, key))(document);
      }
      const self = { deviceId: session.deviceId, name: 'Yoko', colour: 1 };
      if (content.isClosed) chooseWinner(self, keys[0] ?? '', directory, { awaitsGuests: false })(document);
    });
  else
    values.transact(document => {
      setOfflineSignUp(document, content.hasRules);
      for (const [n, { name: label, kind, isDated }] of content.slots.entries())
        if (isDated) for (const edit of slotEdits([hour(n, label)], 1, kind === 'seats')) edit(document);
        else addSlotNode(document, { title: label, kind, places: kind === 'slot' ? 1 : 3 });
      const { slots } = readBookings(document, id);
      for (const [n, one] of content.requests.entries()) {
        const slot = pick(slots, one.at);
        const who = people[one.person];
        if (slot === undefined || who === undefined) continue;
        const place = { slot: 1, tickets: 0, seats: 3 - n }[slot.kind];
        const random = new Uint8Array(8).fill(n);
        const request = addRequest(document, {
          ...who,
          who: who.name,
          slot,
          place,
          random,
          wallMs: 1e12 + n,
        });
        if (content.hasRules)
          setMemberReply(document, request, {
            text: `Dish ${String(n)}`,
            isShared: false,
            question: questionTagOf('Dish?'),
          });
      }
      if (!content.hasRules) return;
      document.root.set('limit', 3);
      document.root.set('question', 'Dish?');
      document.root.set('description', 'Bring one');
      document.root.set(closingKey, closingValue(document, 1e12));
    });
}

export const documentsOf = (session: TestSession) =>
  readCatalogue(session.catalogue.document, session.firstPage).documents.map(entry => ({
    ...entry,
    shown: shownTitleOf(session, entry),
    href: '',
  }));

/** Stands in for the Raft group: each request gets its place if that is free. */
export function decide(session: TestSession): void {
  const { requests, placesOf } = session.group;
  for (const { documentId } of documentsOf(session).filter(({ kind }) => kind === 'bookings')) {
    const sheet = readBookings(session.valuesOf(documentId).document, documentId);
    for (const request of sheet.requests.toSorted(earlier)) {
      const pool = sheet.slots.find(({ resource }) => resource === request.resource)?.pool;
      const owners = placesOf.get((pool ?? request).resource) ?? new Map<number, string>();
      const place = (pool ?? request).place || owners.size + 1;
      requests.set(request.name, owners.has(place) ? { type: 'taken' } : { type: 'confirmed', place });
      if (!owners.has(place)) placesOf.set((pool ?? request).resource, owners.set(place, request.name));
    }
  }
}

/** The list, and each document as the reading view renders it, with what stands beside it. Ids are left out. */
export async function screensOf(session: TestSession): Promise<unknown> {
  // Until then, a formula shows its source.
  await loadTypesetter();
  const rows = rowsOf(session.catalogue.document, documentsOf(session));
  const imageStore = new ImageStore(session);
  const files = listedFiles(session);
  const hrefOf = (id: DocumentId): string =>
    `row-${String(rows.findIndex(row => row.document?.documentId === id))}`;
  const filesIn = async (folder: string | null) =>
    Promise.all(
      files
        .filter(one => (one.folder ?? null) === folder)
        .sort((a, b) => a.id.localeCompare(b.id))
        .map(async ({ id, name: title, type }) => {
          const blob = await (await session.files()).get(id)?.blob({ signal: AbortSignal.timeout(5000) });
          return [title, type, await blob?.text()];
        }),
    );
  const shown: unknown[] = [
    readCatalogue(session.catalogue.document, session.firstPage).name,
    await filesIn(null),
  ];
  for (const { folder, document: listed, depth } of rows) {
    if (folder !== undefined) {
      shown.push([depth, folder.title, await filesIn(folder.key)]);
      continue;
    }
    const { documentId: id, kind } = listed;
    const content = await contentOf(kind);
    const box = window.document.createElement('div');
    for (const render of ['asMarkdown', 'asPaper'] as const)
      box.append(
        fragmentOf(
          content?.[render]?.(session, id, listed.shown) ?? '',
          imageStore,
          ({ documentId = id, part }) => `${hrefOf(documentId)}#${part}`,
        ),
      );
    const page = session.pageOf(id);
    const values = session.valuesOf(id).document;
    const threads = readThreads(values).map(one => {
      const { from = 0, to = 0 } = positionOfThread(page, one) ?? {};
      const words = one.comments.map(({ profile, wallMs, text: body }) => [profile.name, wallMs, body]);
      const marked = [page.text().slice(0, from), page.text().slice(from, to)];
      return JSON.stringify([marked, one.resolved, words]).replace(/peerloom:\w{32}/g, '');
    });
    const { several, closedBy, winner } = readResult(values, directory);
    const rules = [
      several,
      closedBy !== undefined,
      winner?.title,
      limitOf(values),
      questionOf(values),
      !closingOf(values),
    ];
    const { slots, requests } = readBookings(values, id);
    const standing = requests.filter(one => session.group.decisionOf(one.name)?.type === 'confirmed');
    const sheet = kind === 'bookings' && [
      hasOfflineSignUp(values),
      slots.map(({ pool }) => !pool),
      standing.map(one => replyOf(values, one.name)).sort(),
    ];
    // People come back as guests, and lists of names are in the order of ids.
    const html = box.innerHTML.replaceAll(' (guest)', '');
    const plain =
      kind === 'poll' || kind === 'bookings'
        ? html
            .split(/(?=<)|[(),;]|: /)
            .map(part => part.trim())
            .sort()
        : html;
    shown.push([depth, kind, listed.shown, plain, threads.sort(), rules, sheet]);
  }
  imageStore.close();
  return shown;
}
