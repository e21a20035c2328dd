/** `peerloom/workspace`, installed from the tarball, beside a person in the app. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import ts from 'typescript';
import { installPackage } from '../../scripts/package/install.ts';
import { binOf, ROOT } from '../../scripts/run.mjs';
import { Booker } from '../bookings/booking.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

let folder: string;
let cwd: string;
test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'peerloom-bot-'));
  cwd = join(folder, 'project');
  await installPackage(folder, cwd);
  for (const name of ['classic-level', 'node-datachannel'])
    symlinkSync(join(ROOT, 'node_modules', name), join(cwd, 'node_modules', name), 'junction');
  for (const name of ['card-bot', 'export-space']) {
    const source = readFileSync(join(ROOT, 'examples', `${name}.ts`), 'utf8');
    writeFileSync(join(cwd, `${name}.ts`), source);
    writeFileSync(
      join(cwd, `${name}.js`),
      ts.transpile(source, { target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.ESNext }),
    );
  }
});
test.afterAll(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));

const node = async (...args: string[]) =>
  (await promisify(execFile)(process.execPath, args, { cwd, timeout: 120_000 })).stdout;

test('both examples compile against the declarations of the package @rest', async () => {
  const types = ['--types', 'node', '--typeRoots', join(ROOT, 'node_modules', '@types')];
  const options = ['--strict', '--noEmit', '--module', 'nodenext', ...types];
  expect(await node(binOf('typescript-7', 'tsc'), ...options, 'card-bot.ts', 'export-space.ts')).toBe('');
});

test('the bot and a person change one board at the same time, and a script exports it @slow', async ({
  context,
  server,
}) => {
  const ana = await Writer.open(context, server.url, 'Ana');
  const { page } = ana;
  const link = await ana.shareLink();
  await page.getByRole('button', { name: 'New document' }).click();
  await page.getByRole('menuitem', { name: 'Board' }).click();
  await page.getByRole('textbox', { name: 'Name of the board' }).fill('Jobs');
  const toDo = page.getByRole('region', { name: 'To do', exact: true });
  const add = async (title: string): Promise<void> => {
    await page.getByRole('textbox', { name: 'Add a card to To do' }).fill(title);
    await page.keyboard.press('Enter');
  };
  await add('Ana 0');
  await ana.kept();

  const bot = spawn(process.execPath, ['card-bot.js', link, 'Jobs'], {
    cwd,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exit = once(bot, 'exit');
  let output = '';
  bot.stdout.on('data', (text: Buffer) => (output += text.toString()));
  const titles = ['0', '1', '2', '3'].flatMap(n => [`Ana ${n}`, `Bot ${n}`]);
  try {
    bot.stdin.write('Bot 0\n');
    await expect(toDo).toContainText('Bot 0');
    for (const n of ['1', '2']) {
      bot.stdin.write(`Bot ${n}\n`);
      await add(`Ana ${n}`);
    }
    await expect.poll(() => output).toContain('To do: 6,');
    // These two are certain to be concurrent.
    await page.evaluate(() => globalThis.peerloom?.session.setNetwork(false));
    bot.stdin.write('Bot 3\n');
    await add('Ana 3');
    await expect.poll(() => output).toContain('To do: 7,');
    await page.evaluate(() => globalThis.peerloom?.session.setNetwork(true));
    await expect.poll(() => output).toContain('To do: 8,');
    bot.stdin.end();
    expect(await exit).toEqual([0, null]);
  } finally {
    bot.kill('SIGKILL');
  }
  for (const title of titles) await expect(toDo).toContainText(title);

  await node('export-space.js', link, 'out');
  const file = readdirSync(join(cwd, 'out')).find(name => /^Jobs .*csv$/.test(name)) ?? 'no CSV';
  const cardsIn = (text: string) => text.match(/(?:Ana|Bot) \d/g);
  expect(cardsIn(readFileSync(join(cwd, 'out', file), 'utf8'))).toEqual(
    cardsIn((await toDo.locator('.card').allTextContents()).join()),
  );
  expect(ana.errors).toEqual([]);
});

test('what a program creates shows in the app, and the app decides its bookings @rest', async ({
  context,
  server,
}) => {
  const ana = new Booker(await Writer.open(context, server.url, 'Ana'), 'Ana');
  const link = await ana.writer.shareLink();
  await ana.makeSheet('Hall');
  await ana.offer('Friday');
  await ana.offer('Sunday');
  await ana.book('Friday');
  await expect(ana.wish('Friday')).toContainText('Confirmed');
  const program = `
    import { openSpace, serversOf } from 'peerloom/space';
    import { openWorkspace } from 'peerloom/workspace';
    const link = process.argv[1];
    const space = await openSpace({ folder: 'program', link, signaling: serversOf(link) });
    space.presence.set({ name: 'Robot' });
    await space.whenSynced();
    const workspace = await openWorkspace(space);
    workspace.create('page', 'Minutes').text.set('We sail in May.');
    const poll = workspace.create('poll', 'Which harbour?');
    poll.vote(poll.addAnswer('North'));
    const board = workspace.create('board', 'Repairs');
    board.updateCard(board.addCard('Doing', { title: 'Mast', note: 'Paint' }), { note: 'Paint it green' });
    const outcomes = await Promise.all(['Friday', 'Sunday'].map(day => workspace.open('bookings', 'Hall').book(day)));
    console.log(outcomes.map(({ status }) => status).join());
    await space.whenDelivered();
    await space.close();`;
  expect(await node('--input-type=module', '-e', program, link)).toBe('taken,confirmed\n');

  const main = ana.page.getByRole('main');
  const open = (name: string) =>
    ana.page.getByRole('navigation', { name: 'Documents' }).getByRole('link', { name }).click();
  await expect(main.getByRole('listitem').filter({ hasText: 'Sunday' }).first()).toContainText('Robot');
  await open('Minutes');
  await expect(ana.writer.editor).toContainText('We sail in May.');
  await open('Which harbour?');
  await expect(main.getByRole('button', { name: 'North, 1 vote' })).toBeVisible();
  await open('Repairs');
  await expect(main.locator('.card .note')).toHaveText('Paint it green');
  expect(ana.writer.errors).toEqual([]);
});
