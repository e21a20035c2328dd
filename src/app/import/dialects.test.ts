import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { markdownOfFile } from '../clipboard/formatted.ts';
import { brought } from './exports-of-others.testing.ts';
import { labels } from './label-strings.ts';
import { Parcel } from './parcel.ts';
import { markedAsOurs } from '../documents/dialects/own-files.ts';
import { translate } from '../documents/dialects/translate.ts';

const translated = async (text: string, isMdx = false) =>
  (await translate(text, isMdx, async html => (await markdownOfFile(html)).markdown)).text;

/** Links name pages by their paths. */
async function imported(files: Record<string, string>) {
  const ask = () => Promise.resolve(undefined);
  const parcel = new Parcel({ ask, readHtml: markdownOfFile, labels, progress: () => undefined });
  await parcel.open(Object.entries(files).map(([path, text]) => brought(path, text)));
  const documents = [...parcel.documents()];
  const named = (piece: unknown) =>
    String(piece).replace(
      /peerloom:(\w+)/g,
      (_, id) => documents.find(one => one.documentId === id)?.path ?? '',
    );
  return Object.fromEntries(
    documents.map(({ path, content, flaws }) => [
      path,
      { text: content.kind === 'page' ? content.pieces.map(named).join('') : '', flaws },
    ]),
  );
}

const dialects = [
  ['> [!warning]- Thin ice\n> Stay off.', '> [!WARNING]\n> **Thin ice**\n> Stay off.'],
  ['!!! danger High voltage\n    Keep off', '> [!CAUTION]\n> **High voltage**\n>\n> Keep off'],
  ['A <code>[Rule](#rule)[]</code>', 'A [`Rule`](#rule)`[]`'],
  ['> [!example]\n> One', '> [!NOTE]\n> **Example**\n> One'],
  [
    'Text\n!!! danger "Ice"\n    Thin\n\n    - a\nMore',
    'Text\n\n> [!CAUTION]\n> **Ice**\n>\n> Thin\n>\n> - a\n\nMore',
  ],
  ['- Item\n\n    ??? tip\n        Go', '- Item\n\n    > [!TIP]\n    > Go'],
  [
    '=== "C"\n    ```c\n    a\n\n    \tb\n    ```\n=== "Go"\n    x',
    '**C**\n\n```c\na\n\n\tb\n```\n\n\n**Go**\n\nx',
  ],
  ['::::info[Outer]\n:::tip\nIn\n:::\n::::', '> [!NOTE]\n> **Outer**\n>\n> > [!TIP]\n> > In'],
  ['/// details | More\n    type: warning\nText\n///', '> [!WARNING]\n> **More**\n>\n> Text'],
  ['<aside>\n💡 **New?** Ask.\n\n</aside>', '> [!NOTE]\n> 💡 **New?** Ask.'],
  ['<details><summary>Why</summary>\n\n    code\n\n</details>', '**Why**\n\n    code'],
  ['<div align="center">\n  <img src="a.png" alt="A">\n</div>', '![A](a.png)'],
  [
    'Press <kbd>Esc</kbd>, <b>*now* </b>or <a href="#b">later</a>. H<sub>2</sub>O',
    'Press `Esc`, ***now*** or [later](#b). H₂O',
  ],
  [
    '<table><tr><th>a</th><th>b</th></tr><tr><td>$|x|$</td><td>[c](d.md)</td></tr></table>',
    '| a | b |\n| --- | --- |\n| $\\|x\\|$ | [c](d.md) |',
  ],
  ['Speed \\(v = s_1\\), \\(t\\).\n\n\\[\nE = m^2\n\\]', 'Speed $v = s_1$, $t$.\n\n$$\nE = m^2\n$$'],
  ['the $k$th of 4$\\times$4, $`a`$', 'the $k$<!---->th of 4<!---->$\\times$<!---->4, $a$'],
  ['```math\na\n+ b\n```', '$$\na + b\n$$'],
  ['\\begin{align}\na &= b\n\\end{align}', '$$\n\\begin{align}\na &= b\n\\end{align}\n$$'],
  ['We offer ==forty==. %%Or less.%% ^offer', 'We offer forty. <!--Or less.--> '],
  ['Shown %%one\n\ntwo%% shown', 'Shown \n<!--one\n\ntwo-->\n shown'],
  ['## Fees {#costs}\n\n![a](b.png){ width="3" }', '## Fees\n\n![a](b.png)'],
] as const;

test.for(dialects)('%j is translated', async ([foreign, ours]) => {
  expect((await translated(foreign)).trimEnd()).toBe(ours.trimEnd());
});

test.for([
  'See \\[1\\] \\(and more\\), \\[x = 1\\].',
  '$5 or $10, $HOME/$USER, $FOO$BAR, US$5-US$6',
  'a == b and c == d, List<T> and <name>, 100%% or 5%%',
  '> [!NOTE]\n> Ours, with $x$\n\n$$\na\n$$',
  '!!! Do not switch off the pump\n\n??? who has the key',
  'Use {#if x} and {#fff}, then {#each items}',
  'Start ==> middle <== end. Set <input> and run git log ^main',
  'for %%i in files do echo %%i done',
  'Call \\(mornings\\) or \\(2 + 3\\)',
  'Title\n===\n\n::: module.name',
])('%j stays', async text => {
  expect(await translated(text)).toBe(text);
});

test('code is never rewritten, and our own export comes back as it was', async () => {
  const pieces = fc.array(fc.constantFrom(...dialects.map(([foreign]) => foreign)), {
    minLength: 1,
    maxLength: 4,
  });
  await fc.assert(
    fc.property(pieces, async all => {
      const text = all.join('\n\n');
      const fenced = `~~~~~\n${text}\n~~~~~`;
      for (const code of [fenced, text.replace(/^/gm, '    ')]) expect(await translated(code)).toBe(code);
      expect(await translated(`:::tip\n${fenced}\n:::`)).toContain(
        fenced.replace(/^(?=.)/gm, '> ').replace(/^$/gm, '>'),
      );
      const own = text.replace(/<img[^>]*>/g, '');
      expect((await imported({ 'a.md': await markedAsOurs(own) }))['a.md']?.text).toBe(own);
    }),
    { numRuns: 25 },
  );
});

test('components keep their text, and the summary names those that have none', async () => {
  const page = `import Tabs from '@theme/Tabs';\n\n# Rules {/* #all */}\n\n<Tabs values={[{ value: 'a>', label: 'Hall' }]}>\n  <TabItem value="a>">\n        No <Red>shoes</Red>.{' '}\n  </TabItem>\n</Tabs>\n\n<Chart />`;
  const pages = await imported({ 'rules.mdx': page, 'a.md': '[r](/docs/rules#all) [s](rules.mdx#gone)' });
  expect(pages['rules.mdx']?.text.trimEnd()).toBe(
    `<!--\nimport Tabs from '@theme/Tabs';\n-->\n\n# Rules\n\n**Hall**\n\nNo shoes.`,
  );
  expect(pages['rules.mdx']?.flaws).toEqual([{ type: 'skipped-named', what: 'web-parts', names: ['Chart'] }]);
  expect(pages['a.md']).toEqual({
    text: '[r](rules.mdx#rules) [s](rules.mdx#gone)',
    flaws: [{ type: 'skipped-named', what: 'link-parts', names: ['#gone'] }],
  });
});

test('links of a GitHub wiki, and links to named places, arrive', async () => {
  const pages = await imported({
    'Home.md':
      '[[House Rules]] [[Home|House Rules]] [[House Rules#^key]] [up](#old) $[[a]]$\n\n<a name="old"></a>\n## New',
    'House-Rules.md': '## Keys\n\nAsk. ^key',
    '_Sidebar.md': 'Menu',
  });
  expect(pages['Home.md']?.text).toContain(
    '[House Rules](House-Rules.md) [Home](House-Rules.md) [House Rules > ^key](House-Rules.md#keys) [up](#new) $[[a]]$',
  );
});
