/**
 * The command of an installed package, PEERLOOM_COMMAND, as a household runs it: from a folder of
 * its own, with browsers that know nothing of it.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { narrowScreen, PlaygroundPage } from '../../e2e/playground/playground-page.ts';
import { freePort } from '../test/free-port.ts';
import { expect, test } from '../../e2e/support/test.ts';
import { Writer } from '../../e2e/support/writer.ts';

const [program = '', ...first] = JSON.parse(process.env.PEERLOOM_COMMAND ?? '[]') as string[];

/** As Docker asks, where there is a way that it does. */
async function isReady(port: number): Promise<boolean> {
  const [asks, ...args] = JSON.parse(process.env.PEERLOOM_HEALTHCHECK ?? '[]') as string[];
  if (asks !== undefined) {
    const check = spawn(asks, args, { env: { ...process.env, PORT: String(port) }, stdio: 'ignore' });
    const [code] = (await once(check, 'exit')) as [number | null];
    return code === 0;
  }
  return fetch(`http://127.0.0.1:${String(port)}/readyz`).then(
    ({ ok }) => ok,
    () => false,
  );
}

/** Until it is ready. */
async function start(folder: string, port: number, args: readonly string[] = []) {
  const options = ['--host', '127.0.0.1', ...args];
  const child = spawn(program, [...first, ...options], {
    cwd: folder,
    env: { ...process.env, PORT: String(port) },
    stdio: 'inherit',
  });
  const ended = once(child, 'exit');
  await expect.poll(() => isReady(port)).toBe(true);
  return async (signal: NodeJS.Signals) => {
    child.kill(signal);
    await ended;
  };
}

test('it serves, two browsers write one page, and what --keep has outlives them and kill -9', async ({
  browser,
}) => {
  const folder = await mkdtemp(join(tmpdir(), 'peerloom-household-'));
  const port = await freePort();
  let stop = await start(folder, port);
  try {
    const contexts = [await browser.newContext(), await browser.newContext()] as const;
    const ana = await Writer.open(contexts[0], `http://127.0.0.1:${String(port)}`, 'Ana');
    const link = await ana.shareLink();
    const bo = await Writer.open(contexts[1], link, 'Bo');
    await ana.append('Written by Ana. ');
    await expect(bo.editor).toContainText('Written by Ana.');
    await bo.append('And by Bo.');
    await expect(ana.editor).toContainText('And by Bo.');
    await stop('SIGTERM');

    const keeping = ['--keep', link, '--data', join(folder, 'data')];
    stop = await start(folder, port, keeping);
    const pill = async () => (await ana.status()).pill;
    await expect.poll(pill).toMatchObject({ type: 'together', holding: 3, known: 3 });
    const wrote = await ana.text();
    await Promise.all(contexts.map(context => context.close()));
    await stop('SIGKILL');

    stop = await start(folder, port, keeping);
    const eve = await Writer.open(await browser.newContext(), link, 'Eve');
    await expect.poll(() => eve.text()).toBe(wrote);
    expect(eve.errors).toEqual([]);
  } finally {
    await stop('SIGKILL');
    await rm(folder, { recursive: true, force: true });
  }
});

test('its playground starts, and its devices sync', async ({ browser }) => {
  const folder = await mkdtemp(join(tmpdir(), 'peerloom-playground-'));
  const port = await freePort();
  const stop = await start(folder, port);
  try {
    const context = await browser.newContext(narrowScreen);
    const playground = await PlaygroundPage.open(context, `http://127.0.0.1:${String(port)}`);
    await playground.type('Cleo', ' and pegs');
    await expect(playground.editor('Ana')).toContainText('Tent and pegs');
    await playground.isSound(3);
    await context.close();
  } finally {
    await stop('SIGKILL');
    await rm(folder, { recursive: true, force: true });
  }
});
