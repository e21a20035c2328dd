/** examples/react as a developer gets it: from the tarball, in a Vite project without configuration. */
import { execFile, execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { build, createServer, preview } from 'vite';
import { packedProject } from './packed-project.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { binOf } from '../../scripts/run.mjs';
import { expect, test } from '../support/test.ts';

let project: Awaited<ReturnType<typeof packedProject>>;
test.beforeAll(async () => {
  test.setTimeout(300_000);
  project = await packedProject('react', [
    'react',
    'react-dom',
    '@types/react',
    '@types/react-dom',
    'lit',
    '@playwright/test',
    '@types/node',
  ]);
});
test.afterAll(() => {
  rmSync(project.folder, { recursive: true, force: true });
  // Vite takes React's mode from here. Other files' builds expect it unset.
  delete process.env.NODE_ENV;
});

/** Counts renders of rows, and shows the document to the test. */
const probe = {
  name: 'probe',
  enforce: 'pre',
  transform: (code: string, id: string) =>
    id.endsWith('main.tsx')
      ? `${code.replace('const toggle', 'globalThis.rows++; const toggle')}\nglobalThis.shopping = shopping;`
      : undefined,
} as const;

async function serve(mode: 'development' | 'production', port: number) {
  process.env.NODE_ENV = mode;
  const config = {
    root: project.root,
    configFile: false as const,
    logLevel: 'error' as const,
    plugins: [probe],
  };
  if (mode === 'development') return (await createServer({ ...config, server: { port } })).listen();
  await build(config);
  return preview({ ...config, preview: { port } });
}

test('the example is short and has no cast, and shapes refuse what does not fit @rest', async () => {
  const code = readFileSync(join(project.root, 'main.tsx'), 'utf8');
  expect(code.split('\n').length).toBeLessThan(80);
  expect(code).not.toMatch(/\bas\b|\bany\b|\w!/);
  writeFileSync(
    join(project.root, 'types.ts'),
    `import { LitElement } from 'lit';
    import { DocumentController } from 'peerloom/lit';
    import type { Space, TreeNode } from 'peerloom/space';
    interface Card { title: string; tags: string[] }
    interface Shape { cards: Card[]; votes: number; look: { theme: 'dark' | 'light'; pins: number[] }; outline: TreeNode<Card>[] }
    declare const space: Space;
    const board = space.document<Shape>('board');
    export const titles: (string | undefined)[] = [
      board.list('cards').get(0)?.title,
      board.map('look').get('theme'),
      board.toJSON().outline?.[0]?.values.title,
      new DocumentController(new LitElement(), board).value.cards?.[0]?.tags[0],
    ];
    board.map('look').list('pins').push(1);
    board.counter('votes').add(1);
    const notes = space.document<{ notes: { id: string; body: string; x: number }[]; votes: number }>('notes');
    notes.collection('notes', { texts: ['body'] }).update(notes.collection('notes').add({ body: '', x: 1 }), { x: 2 });
    space.document('untyped').collection('any name', { texts: ['body'] }).add({ body: '', tags: ['a'] });
    // @ts-expect-error: fields are missing
    notes.collection('notes').add({ x: 1 });
    // @ts-expect-error: a number cannot be a text
    notes.collection('notes', { texts: ['x'] });
    // @ts-expect-error: a counter is not a collection
    notes.collection('votes');
    board.tree('outline').create({ parent: 'root', index: 0 }, { title: '', tags: [] });
    space.document('untyped').map('any name').text('words').insert(0, 'a');
    // @ts-expect-error
    board.list('votes');
    // @ts-expect-error
    board.list('cards').push({ title: 1, tags: [] });
    // @ts-expect-error
    board.map('look').set('theme', 'pink');
    // @ts-expect-error
    board.toJSON().cards?.[0]?.tags.push('a');`,
  );
  expect(await project.typeErrors()).toBe('');
});

test('a server can import the entry points, and render with the hooks @rest', () => {
  const code = `
    import { createElement } from 'react';
    import { renderToString } from 'react-dom/server';
    import { useDocument } from 'peerloom/react';
    for (const entry of ['space', 'lit', 'testing', 'crdt', 'consensus', 'replication']) await import('peerloom/' + entry);
    await import('./node_modules/peerloom/dist-lib/space/index.js');
    const text = { toJSON: () => 'hello', subscribe: () => () => {} };
    console.log(renderToString(createElement(() => useDocument(text))));`;
  const options = { cwd: project.root, encoding: 'utf8' } as const;
  expect(execFileSync(process.execPath, ['--input-type=module', '-e', code], options)).toBe('hello\n');
});

/** Runs the example's own tests with Playwright's command, on a production build. */
async function playwrightOutput(...args: string[]): Promise<string> {
  const port = await freePort();
  const site = await serve('production', port);
  const use = {
    baseURL: `http://localhost:${String(port)}`,
    launchOptions: test.info().project.use.launchOptions,
  };
  const config = join(project.root, 'here.config.js');
  writeFileSync(
    config,
    `export default ${JSON.stringify({ use, timeout: 120_000, expect: { timeout: 30_000 } })};`,
  );
  const command = [binOf('playwright', 'playwright'), 'test', '-c', config, '--reporter=line', ...args];
  const { PATH, HOME, SystemRoot, TEMP } = process.env;
  const env = { PATH, HOME, SystemRoot, TEMP };
  return new Promise<string>(resolve =>
    execFile(process.execPath, command, { cwd: project.root, env }, (_, out, errors) =>
      resolve(out + errors),
    ),
  ).finally(() => site.close());
}

test('the example’s tests with many peers pass from the tarball @rest', async () => {
  expect(await playwrightOutput()).toMatch(/\b2 passed/);
});

test('they find a row that keeps its own copy of a field @rest', async () => {
  const file = join(project.root, 'main.tsx');
  const code = readFileSync(file, 'utf8');
  const planted = code
    .replace('{ memo }', '{ memo, useState }')
    .replace(
      /const toggle = \(\) => (.*);/,
      'const [done, set] = useState(item.done);\nconst toggle = () => (set(!done), $1);',
    )
    .replace('checked={item.done}', 'checked={done}');
  writeFileSync(file, planted);
  const output = await playwrightOutput('-g', 'same list').finally(() => writeFileSync(file, code));
  expect(output).toContain('All copies are equal, but the app shows them differently.');
  expect(output).toMatch(/Peer \d shows.*checkbox "item [\d.]+" \[checked\]/s);
  expect(output).toContain('chaos-1.html');
});

for (const mode of ['development', 'production'] as const)
  test(
    `two browsers share, undo and claim in a ${mode} build`,
    { tag: mode === 'production' ? [] : '@slow' },
    async ({ browser, startServer }) => {
      const port = await freePort();
      const origin = `http://localhost:${String(port)}`;
      const signaling = `ws://localhost:${String((await startServer(['--origin', origin])).port)}/signal`;
      const site = await serve(mode, port);
      const errors: string[] = [];
      const open = async (name: string, hash = '') => {
        const page = await (await browser.newContext()).newPage();
        page.on('pageerror', error => errors.push(error.message));
        await page.goto(`${origin}/?name=${name}&signaling=${signaling}${hash}`);
        await expect(page.getByRole('status')).toContainText(`Here: ${name}`, { timeout: 60_000 });
        return page;
      };
      try {
        const ana = await open('Ana');
        const bo = await open('Bo', new URL(ana.url()).hash);
        await expect(ana.getByRole('status')).toHaveText('Here: Ana, Bo');
        for (const [page, title] of [
          [ana, 'tea'],
          [bo, 'milk'],
        ] as const) {
          await page.getByLabel('Item').fill(title);
          await page.getByRole('button', { name: 'Add' }).click();
          for (const one of [ana, bo]) await expect(one.getByLabel(title)).toBeVisible();
        }
        await ana.getByRole('button', { name: 'Undo' }).click();
        for (const page of [ana, bo]) await expect(page.getByRole('listitem')).toHaveText(['milk Claim']);

        const buttons = await Promise.all([ana, bo].map(page => page.getByText('Claim').elementHandle()));
        await Promise.all(buttons.map(async button => button.evaluate((one: HTMLElement) => one.click())));
        await expect(ana.getByRole('listitem')).toHaveText(/milk (Ana|Bo) brings it/);
        await expect(bo.getByRole('listitem')).toHaveText(await ana.getByRole('listitem').innerText());

        await ana.evaluate(`shopping.transact(() => {
        for (let n = 1; n < 1000; n++) shopping.collection('items').add({ title: 'item ' + n, done: false });
      })`);
        await expect(bo.locator('li')).toHaveCount(1000);
        for (const page of [ana, bo]) await page.evaluate('globalThis.rows = 0');
        await ana.getByLabel('item 500').check();
        await expect(bo.getByLabel('item 500')).toBeChecked();
        for (const page of [ana, bo]) expect(await page.evaluate('rows')).toBe(1);
        expect(errors).toEqual([]);
      } finally {
        for (const context of browser.contexts()) await context.close();
        await site.close();
      }
    },
  );
