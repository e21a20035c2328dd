/** A push service on loopback. It takes messages by HTTP, and speaks enough of Mozilla's autopush protocol for Firefox. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { WebSocketServer } from 'ws';

export async function startPushService() {
  const received: { path: string; headers: IncomingHttpHeaders; body: Buffer }[] = [];
  const channels = new Set<string>();
  /** For the next messages, which are then not passed on. */
  const answers: [status: number, headers?: Record<string, string>][] = [];
  let connections = 0;
  const http = createServer((request, response) => {
    const { url: path = '', headers } = request;
    void buffer(request).then(body => {
      received.push({ path, headers, body });
      const answer = answers.shift();
      if (answer !== undefined) {
        response.writeHead(...answer).end();
        return;
      }
      response.writeHead(path === '/moved' ? 307 : 201, { location: '/elsewhere' }).end();
      const message = {
        messageType: 'notification',
        channelID: path.slice(1),
        version: randomUUID(),
        data: body.toString('base64url'),
        headers: { encoding: headers['content-encoding'] },
      };
      for (const socket of sockets.clients) socket.send(JSON.stringify(message));
    });
  }).on('connection', () => connections++);
  const sockets = new WebSocketServer({ server: http }).on('connection', socket =>
    socket.on('message', (data: Buffer) => {
      const { messageType, channelID = '' } = JSON.parse(String(data)) as Record<string, string | undefined>;
      const answer = (fields: object) => socket.send(JSON.stringify({ messageType, status: 200, ...fields }));
      if (messageType === 'hello') answer({ uaid: 'a'.repeat(32), use_webpush: true });
      if (messageType !== 'register' && messageType !== 'unregister') return;
      channels[messageType === 'register' ? 'add' : 'delete'](channelID);
      answer({ channelID, pushEndpoint: `${origin}/${channelID}` });
    }),
  );
  await once(http.listen(0, '127.0.0.1'), 'listening');
  const origin = `http://127.0.0.1:${String((http.address() as AddressInfo).port)}`;
  return {
    origin,
    received,
    answers,
    channels,
    connections: () => connections,
    close: () => http.close().closeAllConnections(),
  };
}
