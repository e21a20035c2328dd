/** Programs on real servers, of which some requests are never answered. */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Mailboxes } from '../../signaling-server/mailboxes/mailboxes.ts';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { soon, useSpaces } from './spaces.testing.ts';
import { TestNetwork } from './testing.ts';

const { open, folderOf } = useSpaces();

async function host(hasMailboxes = true): Promise<number> {
  const server = await createSignalingServer({
    distDir: '/nowhere',
    host: '127.0.0.1',
    port: 0,
    ...(hasMailboxes && { openMailboxes: parts => Mailboxes.open(folderOf('mailboxes'), parts) }),
  });
  onTestFinished(() => server.close());
  return server.port;
}

/** Passes WebSockets, and swallows each POST. */
async function withoutPosts(port: number): Promise<number> {
  const sockets: Socket[] = [];
  const proxy = createServer(near => {
    const far = connect(port, '127.0.0.1');
    for (const socket of [near, far]) sockets.push(socket.on('error', () => socket.destroy()));
    near.once(
      'data',
      (data: Buffer) => data.subarray(0, 4).toString() !== 'POST' && far.write(data) && near.pipe(far),
    );
    far.pipe(near);
  });
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    proxy.close();
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return (proxy.address() as AddressInfo).port;
}
const at = (...ports: number[]) => ({
  store: false,
  signaling: ports.map(port => `ws://127.0.0.1:${port}/signal`),
});

test.each([true, false])(
  '[MAIL31] the check for access lists needs no HTTP request (mailboxes: %s)',
  async has => {
    const port = await host(has);
    const ana = await open('ana', at(port));
    const first = await open('bo', { ...at(port), link: ana.link });
    ana.page.insert(0, 'Ana');
    await expect.poll(() => first.page.toString(), soon).toBe('Ana');
    await first.close();
    ana.page.insert(3, ' again');
    const bo = await open('bo', { ...at(await withoutPosts(port)), link: ana.link });
    await expect.poll(() => bo.page.toString(), soon).toBe('Ana again');
    expect(bo.status.accessUnchecked).toBe(false);
  },
);

test('[MAIL31] a member who returns learns of a removal on the socket of the server that has the mailbox', async () => {
  const [port, other] = [await host(), await host(false)];
  const ana = await open('ana', { ...at(port), mailbox: true });
  const { link } = ana;
  const [first, eli] = [await open('bo', { ...at(port), link }), await open('eli', { ...at(port), link })];
  await vi.waitFor(() => expect([first, eli].map(one => one.status.copies.known)).toEqual([3, 3]), soon);
  const stay = [first.runtime.replica.deviceId];
  await Promise.all([first.close(), eli.close()]);
  await ana.locks.lock({ stay, name: 'Ana' });
  await ana.close();

  const removed = await open('eli', { ...at(other), link });
  const bo = await open('bo', { ...at(other, await withoutPosts(port)), link });
  bo.page.insert(0, 'secret');
  await expect.poll(() => bo.locks.state.lock, soon).toBeDefined();
  expect(removed.page.toString()).toBe('');
});

test('[NET66] a cut link carries nothing when the other side reopens', async () => {
  const network = new TestNetwork();
  onTestFinished(() => network.close());
  const ana = await network.open('ana');
  const first = await network.open('bo');
  await network.sync(ana, first);
  ana.network.setLink(first.presence.id, false);
  ana.page.insert(0, 'behind the cut');
  await ana.token();
  await first.close();
  const { mesh } = ana.runtime.platform.network;
  const send = vi.spyOn(mesh, 'send');
  const linkedAgain = new Promise(resolve =>
    mesh.subscribe(({ type }) => type === 'link-up' && resolve(undefined)),
  );
  const bo = await network.open('bo');
  await linkedAgain;
  expect(send.mock.results.filter(({ value }) => value.ok)).toEqual([]);
  ana.network.setLink(bo.presence.id, true);
  await network.sync(ana, bo);
  expect(bo.page.toString()).toBe('behind the cut');
});
