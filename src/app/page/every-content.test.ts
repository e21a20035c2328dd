/**
 * Every kind of content, at the top level and inside a list and a callout, with every operation on a page. The judge
 * reads only what is drawn. testing/content/kinds.ts has the kinds, and names the pairs that do not apply.
 */
import { render } from 'lit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { newDocumentId } from '../../base/ids.ts';
import { pageOf as guestPageOf } from '../../guests/page/page.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { markdownParser } from '../../workspace/text/syntax/parser.ts';
import { exportSpace } from '../export/exports.ts';
import { copyPage } from '../guests/page-copy.ts';
import { Delivery } from '../import/delivery.ts';
import type { PageSession } from '../session/document-session.ts';
import type { ContentSession } from '../session/space-session.ts';
import { finishBlocks } from '../technical/finish.ts';
import { kinds, leads, nodeNames, placed, places, reasonAgainst } from '../testing/content/kinds.ts';
import type { Kind, Operation, Place } from '../testing/content/kinds.ts';
import { PlainPage } from '../testing/plain-page.ts';
import { documentsOf } from '../testing/random-space.ts';
import { act } from '../testing/random-user/turns.ts';
import { openTwo, type Two } from '../testing/returning.ts';
import { openSession } from '../testing/session.ts';
import './ws-reading.ts';

const textOf = (node: Node): string =>
  node instanceof Text
    ? node.data
    : node instanceof Element && !node.matches('.by, annotation, .code-head, header')
      ? [...node.childNodes].map(textOf).join('') +
        (node.matches('br, p, li, td, th, div, pre, h1, h2, h3, h4, h5, h6') ? ' ' : '')
      : '';
const wordsOf = (node: Node): string => textOf(node).replace(/[☐☑]/g, '').replace(/\s+/g, ' ').trim();

/** The elements and their words. Whether a list is loose shows only in its spacing. */
function outlineOf(node: Node): string {
  if (!(node instanceof Element) || node.matches('.by, .formula')) return ` ${textOf(node)} `;
  const inner = [...node.childNodes].map(outlineOf).join('');
  const name = `${node.localName}${/callout-\w+/.exec(node.className)?.[0] ?? ''}${node.getAttribute('href') ?? ''}`;
  return (node.matches('span, li > p') ? inner : `<${name}>${inner}</>`).replace(/\s+/g, ' ');
}

/** The reading view of a page. */
async function read(session: ContentSession, page: PageSession): Promise<Element> {
  const reading = Object.assign(document.createElement('ws-reading'), { session, page });
  document.body.append(reading);
  await reading.updateComplete;
  await finishBlocks(reading.renderRoot);
  const article = reading.renderRoot.querySelector('article') ?? reading;
  reading.remove();
  return article;
}

function expectDrawn(
  root: Element,
  { drawn: [selector, text], isHidden, signs = '' }: Kind,
  place: Place,
): void {
  const container = {
    top: root,
    list: root.querySelector('li'),
    callout: root.querySelector('.callout-note'),
  }[place];
  const found = [root, ...(container?.querySelectorAll(selector) ?? [])]
    .slice(selector === '*' ? 0 : 1)
    .map(wordsOf);
  expect(
    found.some(words => words.includes(text)),
    `${selector} with “${text}” in ${outlineOf(root)}`,
  ).toBe(true);
  expect(wordsOf(root).includes('zebra'), 'the word shows').toBe(isHidden !== true);
  expectNoSyntax(wordsOf(root), signs);
}

function expectNoSyntax(text: string, signs = ''): void {
  const shown = [...text.replace(/https:\S+/g, '')].filter(sign => !signs.includes(sign)).join('');
  expect(shown, text).not.toMatch(/[*_~`#[\]|<>\\$=]|---|&\w+;/);
}

const pageWith = (block: string): string =>
  block.startsWith('---\n') ? `${block}\n\nMiddle\n\nLast` : `# Title\n\n${block}\n\nMiddle\n\nLast`;

interface Scene extends Two {
  readonly kind: Kind;
  readonly place: Place;
  /** The content with its container. */
  readonly block: string;
  /** Both people's pages are drawn as this Markdown is. */
  expectPage(markdown: string): Promise<void>;
}

const selectBlock = ({ ana, block }: Scene, keys: string): Promise<void> => act(ana, `‸${block}\n\n‸`, keys);

const inEditor = {
  async type(scene) {
    const { ana, kind, place, pages } = scene;
    await scene.startOver(pageWith(leads[place]));
    const keys = `\n\n${kind.keys ?? kind.markdown}`
      .replaceAll('\n', '{Shift-Enter}')
      .replaceAll('⏎', '{Enter}');
    // Braces name keys.
    await act(ana, 'Lead‸', '');
    for (const part of keys.split(/(\{(?:Shift-)?Enter\})/))
      await (part.endsWith('Enter}') ? act(ana, '', part) : ana.type(part));
    expectDrawn(await read(ana.session, pages.ana), kind, place);
  },
  async move(scene) {
    const { ana, bo, block, driver } = scene;
    await bo.setOnline(false);
    await selectBlock(scene, '{cut}');
    await act(ana, '‸Last', '{paste}');
    await act(bo, 'zebra‸', 'fish');
    await driver.settle();
    await driver.wait(11_000);
    await scene.expectPage(`# Title\n\nMiddle\n\n${block.replace('zebra', 'zebrafish')}\n\nLast`);
  },
  async delete(scene) {
    const { ana, block, pages } = scene;
    const { history } = pages.ana;
    await selectBlock(scene, '{Backspace}');
    await scene.expectPage(pageWith(block).replace(`${block}\n\n`, ''));
    await act(ana, '', '{Mod-z}');
    await scene.expectPage(pageWith(block));
    expect(await scene.sentences(), 'an undone deletion').toEqual([]);
    await history.read();
    const before = history.moments().length;
    await selectBlock(scene, '{Backspace}');
    await scene.driver.settle();
    expect(history.restore(before)).toBe(true);
    await scene.expectPage(pageWith(block));
  },
  async return(scene) {
    await act(scene.ana, '‸zebra‸', 'okapi');
    const isHidden = scene.kind.isHidden === true;
    expect(await scene.sentences()).toEqual([
      isHidden ? 'changed hidden text' : 'replaced “zebra” with “okapi”',
    ]);
    if (!isHidden) expect(scene.marked()).toEqual(['-zebra', expect.stringMatching(/^\+.*okapi/s)]);
  },
  async 'put back'(scene) {
    await selectBlock(scene, '{Backspace}');
    for (const text of [...(await scene.sentences()), ...scene.marked()])
      expectNoSyntax(text, scene.kind.signs);
    expect(scene.putBackButtons()).toHaveLength(1);
    scene.putBackButtons()[0]?.click();
    await scene.expectPage(pageWith(scene.block));
  },
  async find({ ana, kind }) {
    await ana.focus();
    expect((await ana.find('zebra')).status).toMatch(kind.isHidden ? /^None/ : /^1\b/);
  },
  async copy(scene) {
    const { ana, block, kind, views } = scene;
    await selectBlock(scene, '');
    const plain = await ana.copy(false);
    expect(plain.includes('zebra')).toBe(kind.isHidden !== true);
    expectNoSyntax(plain, kind.signs);
    await act(ana, '‸Last', '{paste}');
    await scene.expectPage(pageWith(block).replace('Last', () => `${block}\n\nLast`));
    const button = views.ana.contentDOM.querySelector<HTMLElement>('.code-head [role=button]');
    if (!kind.markdown.startsWith('```')) return;
    const written = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
    button?.click();
    expect(written.mock.calls).toEqual([['cd zebra\nmake *all*']]);
    written.mockRestore();
  },
} satisfies Partial<Record<Operation, (scene: Scene) => Promise<void>>>;

async function inEditors(kind: Kind, place: Place): Promise<void> {
  const block = placed(kind.markdown, place);
  const two = await openTwo(pageWith(block));
  onTestFinished(() => two.driver.close());
  const expectPage = async (markdown: string): Promise<void> => {
    await two.driver.settle();
    const expected = outlineOf(await read(two.ana.session, new PlainPage(markdown)));
    for (const who of ['ana', 'bo'] as const)
      expect(outlineOf(await read(two[who].session, two.pages[who])), two.pages[who].text()).toBe(expected);
  };
  const faults: string[] = [];
  for (const [operation, run] of Object.entries(inEditor)) {
    if (reasonAgainst(kind, place, operation as Operation) !== undefined) continue;
    await two.startOver(pageWith(block));
    await run({ ...two, kind, place, block, expectPage }).catch((error: unknown) =>
      faults.push(`${operation}: ${String(error)}`),
    );
  }
  expect(faults).toEqual([]);
}

/** One space with a page for each of these kinds. */
async function spaceWith(some: typeof kinds, place: Place) {
  const session = await openSession();
  for (const [n, [name, kind]] of some.entries()) {
    const id = newDocumentId(new Uint8Array(16).fill(100 + n));
    session.pageOf(id).insertUntracked(0, pageWith(placed(kind.markdown, place)));
    session.catalogue.transact(catalogue => addDocument(catalogue, id, 'page', name));
  }
  return session;
}

type Space = Awaited<ReturnType<typeof spaceWith>>;
const listed = (session: Space, name: string) => documentsOf(session).find(({ shown }) => shown === name)!;
const readPage = (session: Space) => (name: string) =>
  read(session, session.pageOf(listed(session, name).documentId));

const exportedAs = (format: 'markdown' | 'json' | 'html') => async (first: Space) => {
  const documents = documentsOf(first).filter(({ documentId }) => documentId !== first.firstPage);
  const { name, blob } = await exportSpace(first, 'Space', documents, format);
  const session = await openSession('', 2);
  await new Delivery({ session, files: [{ path: name, file: blob }], onStage: () => undefined }).run();
  return readPage(session);
};

/** Each gives a function that draws a page as it arrives there. */
const elsewhere = {
  markdown: exportedAs('markdown'),
  json: exportedAs('json'),
  html: exportedAs('html'),
  reader: session => Promise.resolve(readPage(Object.defineProperty(session, 'isReader', { value: true }))),
  guest: session =>
    Promise.resolve(async name => {
      const { title, nodes } = await copyPage(session, listed(session, name));
      const root = document.createElement('div');
      render(guestPageOf(title, nodes), root);
      return root;
    }),
} satisfies Record<
  Exclude<Operation, keyof typeof inEditor>,
  (session: Space) => Promise<(name: string) => Promise<Element>>
>;

async function carried(some: typeof kinds, place: Place, operation: keyof typeof elsewhere): Promise<void> {
  const applying = some.filter(([, kind]) => reasonAgainst(kind, place, operation) === undefined);
  const draw = await elsewhere[operation](await spaceWith(applying, place));
  const faults: string[] = [];
  for (const [name, kind] of applying)
    await draw(name)
      .then(root => expectDrawn(root, kind, place))
      .catch((error: unknown) => faults.push(`${name}: ${String(error)}`));
  expect(faults).toEqual([]);
}

test('the list of kinds has every node of the parser, and each kind has its node', () => {
  expect(markdownParser.nodeSet.types.map(({ name }) => name).slice(1)).toEqual(nodeNames);
  const found = new Set<string>();
  for (const [, { markdown }] of kinds)
    markdownParser.parse(markdown).iterate({ enter: ({ name }) => void found.add(name) });
  expect(nodeNames.filter(name => !found.has(name))).toEqual([]);
});

const pairs = kinds.flatMap(([name, kind]) =>
  places.flatMap(place => (kind.except?.[place] === undefined ? [[name, place, kind] as const] : [])),
);
const isSample = ([name, place]: (typeof pairs)[number]): boolean =>
  name === 'FencedCode' && place === 'list';

test.for(pairs.filter(isSample))('%s (%s) survives every operation of the editor', ([, place, kind]) =>
  inEditors(kind, place),
);
test.for(pairs.filter(pair => !isSample(pair)))(
  '%s (%s) survives every operation of the editor',
  { tags: 'rest' },
  ([, place, kind]) => inEditors(kind, place),
);

test.for(
  places.flatMap(place =>
    (Object.keys(elsewhere) as (keyof typeof elsewhere)[]).map(one => [place, one] as const),
  ),
)('every kind (%s) arrives whole: %s', { tags: 'rest' }, ([place, operation]) =>
  carried(kinds, place, operation),
);
