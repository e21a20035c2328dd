/** Plain servers that share nothing: where members meet, and what they notice when one dies. */
import { decodeLinkFragment, spaceKeysOf } from '../../src/base/space-keys.ts';
import { rankServers } from '../../src/net/webrtc/server-ranks.ts';
import { nobleCrypto } from '../../src/base/crypto.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import type { AppServer } from '../support/server.ts';
import { expect, test, type StartServer } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';

/** Each names all the others, as docs/hosting.md says. */
async function serversOf(
  startServer: StartServer,
  count: number,
): Promise<[AppServer, AppServer, ...AppServer[]]> {
  const ports = await Promise.all(Array.from({ length: count }, freePort));
  const hosts = ports.map(port => `localhost:${String(port)}`);
  const origins = hosts.flatMap(host => ['--origin', `http://${host}`]);
  const running: AppServer[] = [];
  for (const [at, port] of ports.entries()) {
    const also = hosts.flatMap((host, other) => (other === at ? [] : ['--also', `ws://${host}`]));
    running.push(await startServer([...origins, ...also], port));
  }
  return running as [AppServer, AppServer];
}

const signalOf = ({ url }: AppServer): string => `${url.replace('http', 'ws')}/signal`;

async function socketsOf({ url }: AppServer): Promise<number> {
  return ((await (await fetch(`${url}/healthz`)).json()) as { sockets: number }).sockets;
}

/** From now on, every state of signaling and every lost link that this page's mesh tells of. */
async function watch({ page }: Writer): Promise<() => Promise<string[]>> {
  const noticed = await page.evaluateHandle(() => {
    const events: string[] = [];
    globalThis.peerloom?.session.mesh.subscribe(event => {
      if (event.type === 'signaling' || event.type === 'link-down') events.push(JSON.stringify(event));
    });
    return events;
  });
  return () => noticed.jsonValue();
}

test('one of two servers is killed: no member notices, and a guest comes in by the other @rest', async ({
  browser,
  startServer,
}) => {
  const [first, second] = await serversOf(startServer, 2);
  const ana = await Writer.open(await browser.newContext(), first.url, 'Ana');
  await ana.type('Before.');
  const link = await ana.shareLink();
  expect(link.split('#')[0]).toBe(`${first.url}/s?via=${signalOf(second)}`);
  const bo = await Writer.open(await browser.newContext(), link, 'Bo');
  await bo.shows('Before.');
  await expect.poll(() => Promise.all([first, second].map(socketsOf))).toEqual([2, 2]);
  for (const writer of [ana, bo]) await writer.loaded();
  const noticed = await Promise.all([ana, bo].map(watch));

  await first.stop();
  await bo.append(' After.');
  const cleo = await Writer.open(await browser.newContext(), `${second.url}/s${new URL(link).hash}`, 'Cleo');
  await cleo.shows('Before. After.');
  await cleo.append(' And a third.');
  await allEqual([ana, bo, cleo], text => text === 'Before. After. And a third.');
  await expect(ana.pill).toContainText('on 3 of 3 devices');
  expect(await Promise.all(noticed.map(events => events()))).toEqual([[], []]);
  expect([...ana.errors, ...bo.errors, ...cleo.errors]).toEqual([]);
});

test(
  'members pick the same two of four servers, wherever they came from, and the next replaces a dead one',
  { tag: '@slow' },
  async ({ browser, startServer }) => {
    const servers = await serversOf(startServer, 4);
    const ana = await Writer.open(await browser.newContext(), servers[0].url, 'Ana');
    await ana.type('Ranked.');
    const { hash } = new URL(await ana.shareLink());
    const read = decodeLinkFragment(hash.slice(1));
    if (!read.ok) throw new Error(read.reason);
    const { topic } = spaceKeysOf(nobleCrypto, read.secret);
    const ranked = rankServers(nobleCrypto, topic, servers.map(signalOf)).flatMap(url =>
      servers.filter(server => signalOf(server) === url),
    ) as [AppServer, AppServer, AppServer, AppServer];
    const sockets = (from = 0) => expect.poll(() => Promise.all(ranked.slice(from).map(socketsOf)));
    await sockets().toEqual([1, 1, 0, 0]);

    // A link of the released form, to a server on which nobody is.
    const bo = await Writer.open(await browser.newContext(), `${ranked[3].url}/s${hash}`, 'Bo');
    await bo.shows('Ranked.');
    await sockets().toEqual([2, 2, 0, 0]);
    await bo.append(' Yes.');
    await bo.kept();
    const opened: string[] = [];
    bo.page.on('websocket', socket => opened.push(socket.url()));
    await bo.page.reload();
    await bo.ready();
    await bo.connectedTo(1);
    await sockets().toEqual([2, 2, 0, 0]);
    expect(new Set(opened)).toEqual(new Set(ranked.slice(0, 2).map(signalOf)));

    await ranked[0].stop();
    await sockets(1).toEqual([2, 2, 0]);
    await ranked[0].start();
    await sockets().toEqual([2, 2, 0, 0]);
    await allEqual([ana, bo], text => text === 'Ranked. Yes.');
  },
);

test(
  'a space without a server list, as in all earlier releases, uses all of the page’s servers',
  { tag: '@slow' },
  async ({ browser, startServer }) => {
    const servers = await serversOf(startServer, 3);
    // Nobody founds it here.
    const link = `${servers[0].url}/s#AQEAAQIDBAUGBwgJCgsMDQ4PEBESExQVFhcYGRobHB0eHw`;
    await (await (await browser.newContext()).newPage()).goto(link);
    await expect.poll(() => Promise.all(servers.map(socketsOf))).toEqual([1, 1, 1]);
  },
);
