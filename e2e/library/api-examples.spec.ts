/** Every `@example` in the package's declarations compiles, and prints what its comments say. */
import { execFile } from 'node:child_process';
import { readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build, preview, transformWithOxc } from 'vite';
import manifest from '../../package.json' with { type: 'json' };
import { packedProject } from './packed-project.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { expect, test } from '../support/test.ts';

const PACKAGES = [
  '@codemirror',
  '@playwright/test',
  '@types/node',
  '@types/react',
  '@types/react-dom',
  'classic-level',
  'lit',
  'node-datachannel',
  'react',
  'react-dom',
  'y-protocols',
  'yjs',
];

function examplesIn(folder: string) {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(file => file.endsWith('.d.ts'))
    .flatMap(file => {
      const text = readFileSync(join(folder, file), 'utf8').replace(/^ *\* ?/gm, '');
      return [...text.matchAll(/@example\n```ts\n(.*?)```/gs)].map(([, code = ''], at) => ({
        name: `${file.replace(/\W/g, '-')}-${String(at)}`,
        code,
        output: [...code.matchAll(/console\.log\(.*\); \/\/ (.*)/g)].map(([, line]) => line),
        // Playwright would have to run it, on somebody's app. react.spec.ts runs such tests.
        isTest: code.includes('peerloom/playwright'),
        // Only a browser opens a space without a folder.
        needsBrowser: /openSpace\((?:{ name: '\w+' })?\)/.test(code),
      }));
    });
}

let project: Awaited<ReturnType<typeof packedProject>>;
let examples: ReturnType<typeof examplesIn>;
const write = (file: string, text: string) => writeFileSync(join(project.root, file), text);

test.beforeAll(async () => {
  project = await packedProject(undefined, PACKAGES);
  examples = examplesIn(join(project.root, 'node_modules/peerloom/dist-lib'));
  for (const { name, code } of examples) write(`${name}.ts`, code);
});
test.afterAll(() => {
  rmSync(project.folder, { recursive: true, force: true });
  // Vite sets it, and other files' builds expect it unset.
  delete process.env.NODE_ENV;
});

test('every entry point has an example, and all compile @rest', async () => {
  const code = examples.map(one => one.code).join();
  expect(
    Object.keys(manifest.exports)
      .filter(path => path !== './package.json')
      .filter(entry => !code.includes(`'peerloom${entry.slice(1)}'`)),
  ).toEqual([]);
  expect(examples.filter(({ output, isTest }) => output.length === 0 && !isTest)).toEqual([]);
  for (const group of Map.groupBy(examples, one => String([one.needsBrowser, one.isTest])).values()) {
    const files = group.map(({ name }) => `${name}.ts`);
    const module = group[0]?.needsBrowser ? 'preserve' : 'nodenext';
    // Playwright's own types need those of Node.
    const compilerOptions = { strict: true, noEmit: true, module, types: group[0]?.isTest ? ['node'] : [] };
    write('tsconfig.json', JSON.stringify({ files, compilerOptions }));
    expect(await project.typeErrors()).toBe('');
  }
});

test('the examples for Node print what they say, and end @rest', async () => {
  for (const { name, code, output } of examples.filter(one => !one.needsBrowser && !one.isTest)) {
    write(`${name}.js`, (await transformWithOxc(code, `${name}.ts`)).code);
    const options = { cwd: project.root, env: { ...process.env, FORCE_COLOR: '0' } };
    const { stdout } = await promisify(execFile)(process.execPath, [`${name}.js`], options);
    expect.soft(stdout.trim().split('\n'), name).toEqual(output);
  }
});

test('the examples for browsers print what they say @rest', async ({ browser }) => {
  const pages = examples.filter(one => one.needsBrowser);
  for (const { name } of pages) write(`${name}.html`, `<script type="module" src="./${name}.ts"></script>`);
  const input = pages.map(({ name }) => join(project.root, `${name}.html`));
  const config = { root: project.root, configFile: false, logLevel: 'error' } as const;
  await build({ ...config, build: { rolldownOptions: { input } } });
  const port = await freePort();
  const site = await preview({ ...config, preview: { port } });
  try {
    for (const { name, output } of pages) {
      const page = await browser.newPage();
      const printed: string[] = [];
      page.on('console', message => {
        if (message.type() === 'log') printed.push(message.text());
      });
      page.on('pageerror', error => printed.push(error.message));
      await page.goto(`http://localhost:${String(port)}/${name}.html`);
      await expect.poll(() => printed, name).toEqual(output);
      await page.close();
    }
  } finally {
    await site.close();
  }
});
