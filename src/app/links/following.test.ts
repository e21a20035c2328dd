/** A link follows its target through edits in a real editor, an erasure, and an export and import. */
import { StateEffect } from '@codemirror/state';
import { afterEach, expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { keyOf } from '../../base/values.ts';
import type { OpId } from '../../crdt/context.ts';
import { page as pageId } from '../../replica/line.testing.ts';
import { relabel } from '../../workspace/editing/relabel.ts';
import { addCard, addColumn, boardTree } from '../../workspace/model/board.ts';
import { addComment, readComments } from '../../workspace/model/card-comments.ts';
import { moveCardToBoard } from '../../workspace/model/card-moves.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { nodeOf, trashNode } from '../../workspace/model/edits.ts';
import { HeadingLinks } from '../../workspace/model/heading-links.ts';
import { cardsIn } from '../../workspace/model/linking.ts';
import { Directory } from '../../workspace/model/people.ts';
import { commentLinks } from '../../workspace/text/address.ts';
import { beginThread, readThreads } from '../comments/comments.ts';
import { rewording } from '../editor/rewording.ts';
import { exportSpace } from '../export/exports.ts';
import { Delivery } from '../import/delivery.ts';
import { selfOf } from '../people/directory.ts';
import { documentsOf } from '../testing/random-space.ts';
import { act } from '../testing/random-user/turns.ts';
import { openTwo, type Two } from '../testing/returning.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { cardOf, headingOf, headingsIn, partOf, type LinkSession } from './targets.ts';

let two: Two | undefined;
afterEach(async () => {
  await two?.driver.close();
  two = undefined;
});

const minutes =
  '# Minutes\n\n## March\n\n### Decisions\n\nForty.\n\n## February\n\n### Decisions\n\nThirty.\n\n## Fees\n\nDue in May.\n\nEnd';
const parts = ['decisions', 'decisions-1', 'fees'];

/** The first words below the heading that a part leads to. */
function sectionOf(session: Pick<LinkSession, 'pageOf' | 'valuesOf'>, id: DocumentId, part: string): string {
  const heading = headingOf(session, id, part);
  return heading ? (/\w+/.exec(session.pageOf(id).text().slice(heading.to))?.[0] ?? '') : 'gone';
}

async function open(): Promise<Two> {
  const opened = await openTwo(minutes);
  for (const who of ['ana', 'bo'] as const)
    opened.views[who].dispatch({
      effects: StateEffect.appendConfig.of(rewording(opened[who].session, pageId)),
    });
  return (two = opened);
}

type Keys = readonly (readonly [place: string, keys: string])[];
const april: Keys = [['Minutes‸', '\n## April\n### Decisions\nFifty.']];
const march = '## March\n\n### Decisions\n\nForty.\n\n';
const edits: [name: string, Keys, sections: string][] = [
  ['a heading of the same name is added above', april, 'Forty Thirty Due'],
  [
    'it is reworded',
    [
      ['‸Fees‸', 'Dues'],
      ['‸Decisions‸', 'Votes'],
    ],
    'Forty Thirty Due',
  ],
  [
    'it is reworded, and another gets its name',
    [
      ['‸Fees‸', 'Dues'],
      ['End‸', '\n## Fees\nNone'],
    ],
    'Forty Thirty Due',
  ],
  [
    'its section moves past a namesake',
    [
      [`‸${march}‸`, '{cut}'],
      ['‸End', '{paste}'],
    ],
    'Forty Thirty Due',
  ],
  [
    'it is moved and reworded',
    [
      [`‸${march}‸`, '{cut}'],
      ['‸End', '{paste}'],
      ['Forty‸', '{ArrowLeft}'],
      ['March\n\n### ‸Decisions‸', 'Votes'],
    ],
    'Forty Thirty Due',
  ],
  ['it is deleted', [[`‸${march}‸`, '{Backspace}']], 'gone Thirty Due'],
  ['it is deleted, and a namesake is added', [[`‸${march}‸`, '{Backspace}'], ...april], 'gone Thirty Due'],
  ['a namesake is added, and it is deleted', [...april, [`‸${march}‸`, '{Backspace}']], 'gone Thirty Due'],
  [
    'it is reworded, another gets its name, and it is deleted',
    [
      ['‸Fees‸', 'Dues'],
      ['End‸', '\n## Fees\nNone'],
      ['‸## Dues\n\n‸', '{Backspace}'],
    ],
    'Forty Thirty gone',
  ],
  ['its deletion is undone', [[`‸${march}‸`, '{Backspace}{Mod-z}']], 'Forty Thirty Due'],
  [
    'it is deleted and typed again',
    [
      ['‸## Fees\n\n‸', '{Backspace}'],
      ['Thirty.‸', '\n## Fees'],
    ],
    'Forty Thirty Due',
  ],
];

async function follows([, keys, sections]: (typeof edits)[number]): Promise<void> {
  const { ana, bo, driver } = await open();
  for (const [place, typed] of keys) await act(ana, place, typed);
  await ana.select(0, 0);
  await driver.settle();
  expect(parts.map(part => sectionOf(bo.session, pageId, part)).join(' ')).toBe(sections);
  // A new link to any heading leads to that one.
  for (const { part, from } of headingsIn(bo.session, pageId))
    expect(headingOf(bo.session, pageId, part)?.from).toBe(from);
}

test.for(edits.slice(0, 1))('a link follows its heading when %s', follows);
test.for(edits.slice(1))('a link follows its heading when %s', { tags: 'rest' }, follows);

test('two people who each add a namesake and link to it keep their links', { tags: 'rest' }, async () => {
  const { ana, bo, driver } = await open();
  await bo.setOnline(false);
  const added: string[] = [];
  for (const [person, word] of [
    [ana, 'Fifty'],
    [bo, 'Sixty'],
  ] as const) {
    await act(person, 'Minutes‸', `\n### Decisions\n${word}.`);
    await person.select(0, 0);
    const links = new HeadingLinks(person.session, pageId);
    const heading = links.all()[1]!;
    links.pin(heading);
    added.push(heading.part);
  }
  await driver.settle();
  expect([...added, ...parts].map(part => sectionOf(ana.session, pageId, part)).join(' ')).toBe(
    'Fifty Sixty Forty Thirty Due',
  );
});

const idOf = (n: number) => String(n).repeat(32) as DocumentId;
const [rules, autumn, spring, index] = [1, 2, 3, 4].map(idOf) as [
  DocumentId,
  DocumentId,
  DocumentId,
  DocumentId,
];

/** Links to a reworded heading, a repeated one, a deleted one, the second of two cards of one name, a moved card and a deleted one. */
async function linkedSpace() {
  const session = await openSession();
  session.catalogue.transact(catalogue => {
    addDocument(catalogue, rules, 'page', 'Rules');
    addDocument(catalogue, autumn, 'board', 'Autumn');
    addDocument(catalogue, spring, 'board', 'Spring');
    addDocument(catalogue, index, 'page', 'Index');
  });
  const page = session.pageOf(rules);
  page.insertUntracked(0, minutes);
  const before = headingsIn(session, rules);
  const replace = (old: string, insert: string): void =>
    page.replace(page.text().indexOf(old), page.text().indexOf(old) + old.length, insert);
  replace('Fees', 'Dues');
  replace('### Decisions\n\nThirty.', '');
  page.replace(9, 9, '\n\n### Decisions\n\nFifty.\n\n### Decisions\n\nSixty.');
  new HeadingLinks(session, rules).keep(before);
  let cards: OpId[] = [];
  session.valuesOf(autumn).transact(document => {
    const column = addColumn(document, 'Open');
    cards = ['Jetty', 'Jetty', 'Mast', 'Jetty'].flatMap(title => addCard(document, column, title) ?? []);
  });
  const [first, second, moved, deleted] = cards as [OpId, OpId, OpId, OpId];
  const links = [
    ...parts.map(part => `${rules}#${part}`),
    ...[second, moved, deleted].map(id => `${autumn}#${keyOf(id)}`),
  ]
    .map(address => `[this](peerloom:${address})`)
    .join(' ');
  const copy = moveCardToBoard(session, { documentId: autumn, id: moved }, spring, selfOf(session));
  session.valuesOf(autumn).transact(document => {
    trashNode(document.tree(boardTree), deleted, selfOf(session));
    addComment(first, { by: selfOf(session), wallMs: 1, text: links })(document);
  });
  session.pageOf(index).insertUntracked(0, links);
  const quoted = { anchor: session.pageOf(index).anchorOf(1, 5), quote: 'this' };
  session
    .valuesOf(index)
    .transact(document =>
      beginThread(document, 'a'.repeat(32), quoted, { name: 'Ana', colour: 1, wallMs: 1, text: links }),
    );
  return { session, moved, copy };
}

/** Where the links of the page, of its comment and of a card's comment lead. */
function targetsIn(session: TestSession): string[] {
  const idOfTitle = (title: string) => documentsOf(session).find(({ shown }) => shown === title)!.documentId;
  const [board, page] = ['Autumn', 'Index'].map(idOfTitle) as [DocumentId, DocumentId];
  const texts = [
    session.pageOf(page).text(),
    readThreads(session.valuesOf(page).document)[0]?.comments[0]?.text,
    readComments(
      session.valuesOf(board).document,
      nodeOf(cardsIn(session, board)[0]?.key)!,
      new Directory(),
    )[0]?.text,
  ];
  return texts.map((text = '') =>
    [...text.matchAll(commentLinks)]
      .map(({ 2: id, 3: part = '' }) => {
        const now = partOf(session, id as DocumentId, part);
        const title = documentsOf(session).find(({ documentId }) => documentId === now?.documentId)?.shown;
        if (now === undefined || title === 'Rules')
          return now ? sectionOf(session, now.documentId, part) : 'gone';
        return `${String(title)}${String(cardsIn(session, now.documentId).findIndex(({ key }) => key === now.part))}`;
      })
      .join(' '),
  );
}

const expected = Array.from({ length: 3 }, () => 'Forty gone Due Autumn1 Spring0 gone');

test('a link follows a card to another board, and its label the card’s new title', async () => {
  const { session, moved, copy } = await linkedSpace();
  expect(targetsIn(session)).toEqual(expected);
  expect(cardOf(session, autumn, 'mast')?.documentId).toBe(spring);
  const link = (label: string): string => `[${label}](peerloom:${autumn}#${keyOf(moved)})`;
  session.page.insertUntracked(0, link('Mast'));
  relabel(session, { documentId: spring, key: keyOf(copy!.id), before: 'Mast', after: 'Boom' });
  expect(session.page.text()).toBe(link('Boom'));
});

test.for(['json', 'markdown'] as const)(
  'links keep their targets through two exports as %s and imports',
  { tags: 'rest' },
  async format => {
    let { session } = await linkedSpace();
    for (const device of [2, 3]) {
      const { name, blob } = await exportSpace(session, 'Club', documentsOf(session), format);
      session = await openSession('', device);
      await new Delivery({ session, files: [{ path: name, file: blob }], onStage: () => undefined }).run();
      expect(targetsIn(session)).toEqual(expected);
    }
  },
);

test('links to the ids of imported web pages lead to their headings', { tags: 'rest' }, async () => {
  const session = await openSession();
  const pages = {
    'Rules.html':
      '<h1>Rules</h1><p><a href="#k2">again</a></p><h2 id="k1">Keys</h2><p>One</p><a name="k2"></a><h2>Keys</h2><p id="in">Two</p>',
    'Welcome.html': '<h1>Welcome</h1><p><a href="Rules.html#k1">a</a> <a href="Rules.html#in">b</a></p>',
  };
  const files = Object.entries(pages).map(([path, html]) => ({ path, file: new Blob([html]) }));
  await new Delivery({ session, files, onStage: () => undefined }).run();
  const all = documentsOf(session).map(({ documentId }) => session.pageOf(documentId).text());
  expect(all.join().match(/#[\w-]+(?=\))/g)).toEqual(['#keys-1', '#keys', '#keys-1']);
});
