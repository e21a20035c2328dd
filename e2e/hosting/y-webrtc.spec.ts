/**
 * y-webrtc's own clients write over this server, beside Peerloom's pages, while things go wrong.
 * During each fault one app is replaced by a new one with empty documents, which gets the text only
 * if the server introduces it. Each fault comes once; with `PEERLOOM_MINUTES=60` they take turns for
 * an hour, and each lasts up to 50 seconds.
 */
import { setTimeout as wait } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { median } from '../../bench/report.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { serveApp } from './y-webrtc/app.ts';
import { faults } from './y-webrtc/faults.ts';

const playMs = 60_000 * Number(process.env.PEERLOOM_MINUTES ?? 0);
/** The longest outlasts the silence after which y-webrtc gives up a socket. */
const faultsMs = playMs > 0 ? [2000, 10_000, 0, 50_000, 20_000] : [0];

const wordsOf = (text: string): string[] => (text.match(/w\d+-\d;/g) ?? []).sort();

/** Until all have one text, with each of `words` once. */
async function agree(texts: () => Promise<string[]>, words: readonly string[], round: string): Promise<void> {
  const versions = async () => [...new Set(await texts())].map(wordsOf);
  await expect.poll(versions, { message: round, intervals: [100, 250] }).toEqual([words.toSorted()]);
}

/**
 * What the server owes, whatever y-webrtc makes of it. Each app has got its own publications back,
 * and from the first of them on the same ones as the others, in the same order.
 */
async function losses(apps: readonly Page[]): Promise<string[]> {
  const all = await Promise.all(apps.map(app => app.evaluate(() => yWebrtcApp.traffic())));
  return ['open room', 'locked room'].flatMap(room => {
    const inRoom = (list: (typeof all)[number]['sent']) =>
      list.filter(({ topic }) => topic === room).map(({ data }) => data);
    const [longest = []] = all.map(({ received }) => inRoom(received)).sort((a, b) => b.length - a.length);
    return all.flatMap((traffic, n) => {
      const [sent, received] = [inRoom(traffic.sent), inRoom(traffic.received)];
      const isWhole =
        sent.length > 0 &&
        sent.every(data => received.includes(data)) &&
        longest.slice(-received.length).join() === received.join();
      return isWhole ? [] : [`app ${n}, ${room}`];
    });
  });
}

test('y-webrtc apps of another origin write one text through faults @rest', async ({
  browser,
  startServer,
}) => {
  test.setTimeout(playMs + test.info().timeout);
  const site = await serveApp();
  const server = await startServer(['--host', '127.0.0.1', '--no-stun']);
  // A context each: within one, y-webrtc would use a BroadcastChannel and no server.
  const openApp = async (path: string): Promise<Page> => {
    const page = await (await browser.newContext()).newPage();
    await page.goto(`${site.url}?signaling=ws://127.0.0.1:${server.port}${path}`);
    return page;
  };
  try {
    const ana = await Writer.open(await browser.newContext(), server.url);
    const bo = await Writer.open(await browser.newContext(), await ana.shareLink());
    const apps = [await openApp('/'), await openApp('/rooms/v1?key=1'), await openApp('/')];
    const [appWords, pageWords, recoveriesMs]: [string[], string[], number[]] = [[], [], []];
    let stuck = 0;
    const startMs = performance.now();
    do {
      for (const [name, fault] of Object.entries(faults)) {
        const round = recoveriesMs.length;
        await fault({ server, apps }, async () => {
          await apps.shift()?.context().close();
          apps.push(await openApp(round % 2 === 0 ? '/' : '/any/path'));
          for (const [n, app] of apps.entries()) {
            appWords.push(`w${round}-${n};`);
            await app.evaluate(word => {
              yWebrtcApp.write(word);
            }, `w${round}-${n};`);
          }
          const writer = round % 2 === 0 ? ana : bo;
          pageWords.push(`w${round}-0;`);
          await writer.append(` w${round}-0;`);
          await wait(faultsMs[round % faultsMs.length]);
        });
        const endMs = performance.now();
        for (const room of [0, 1]) {
          const texts = async () => {
            for (const app of apps) stuck += await app.evaluate(() => yWebrtcApp.endStuck(10_000));
            return Promise.all(apps.map(app => app.evaluate(at => yWebrtcApp.texts()[at] ?? '', room)));
          };
          await agree(texts, appWords, `round ${round}, ${name}, room ${room}`);
        }
        recoveriesMs.push(performance.now() - endMs);
        await expect.poll(() => losses(apps), { message: `round ${round}, ${name}` }).toEqual([]);
        await agree(() => Promise.all([ana.text(), bo.text()]), pageWords, `round ${round}, ${name}`);
      }
      // Peerloom's pages need the server too, when they are opened.
      await bo.page.reload();
      await bo.ready();
    } while (performance.now() - startMs < playMs);
    await ana.append(' w0-1;');
    await agree(() => Promise.all([ana.text(), bo.text()]), [...pageWords, 'w0-1;'], 'the end');
    expect([...ana.errors, ...bo.errors]).toEqual([]);
    if (playMs > 0)
      process.stdout.write(
        `${recoveriesMs.length} faults, ${appWords.length} words a room. One text again after ` +
          `${median(recoveriesMs).toFixed(0)} ms (median), ${Math.max(...recoveriesMs).toFixed(0)} ms at most. ` +
          `${stuck} connections were stuck.\n`,
      );
  } finally {
    await site.close();
  }
});
