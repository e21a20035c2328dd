/** One host name before two processes, with a real nats-server between them. */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';
import { NatsServer } from '../../signaling-server/nats/nats-server.testing.ts';
import type { AppServer } from '../support/server.ts';
import { expect, needs, test } from '../support/test.ts';
import { withoutWebRtc } from '../network/without-webrtc.ts';
import { allEqual, Writer } from '../support/writer.ts';

async function healthOf({ url }: AppServer) {
  const response = await fetch(`${url}/healthz`);
  return (await response.json()) as { counters: Record<string, number> };
}

test('pages on two processes meet, directly and relayed, and outlive one of them @rest', async ({
  browser,
  startServer,
}) => {
  needs('nats-server');
  const nats = await NatsServer.start();
  const args = ['--no-stun', '--nats', nats.url];
  const [one, two] = await Promise.all([startServer(args), startServer(args)]);
  // The load balancer knows Ana's browser by its name, and keeps her on the first process.
  let forGuests = two;
  const balancer = createServer(socket => {
    socket.on('error', () => undefined);
    socket.once('data', request => {
      const server = connect((request.includes('Ana/1') ? one : forGuests).port, '127.0.0.1');
      server.write(request);
      pipeline(socket, server, socket, () => undefined);
    });
  }).listen(0, '127.0.0.1');
  try {
    await once(balancer, 'listening');
    const url = `http://localhost:${(balancer.address() as AddressInfo).port}`;
    const ana = await Writer.open(await browser.newContext({ userAgent: 'Ana/1' }), url);
    await ana.type('One.');
    const link = await ana.shareLink();
    const bo = await Writer.open(await browser.newContext(), link);
    const cy = await Writer.open(await withoutWebRtc(browser, 'forbidden'), link);
    await allEqual([ana, bo, cy], text => text === 'One.');
    await bo.page.close();
    await cy.append(' Two.');
    await allEqual([ana, cy], text => text === 'One. Two.');
    // Ana's answers to Cy have no other way.
    expect((await healthOf(one)).counters.frames).toBeGreaterThan(0);

    forGuests = one;
    await two.stop();
    await cy.append(' Three.');
    await allEqual([ana, cy], text => text === 'One. Two. Three.');
  } finally {
    balancer.close();
    await nats.kill();
  }
});
