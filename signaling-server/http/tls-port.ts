/**
 * Lets an HTTP server speak TLS and plain http on one port, by the first byte of each connection. With
 * `https.Server`, somebody who leaves out "https://" gets an empty reply.
 */
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { createServer, type Server as TlsServer } from 'node:tls';
import { hostNameOf } from './headers.ts';
import { answer } from './static.ts';

/** PEM texts. */
export interface KeyPair {
  readonly cert: string | Buffer;
  readonly key: string | Buffer;
}

/** RFC 8446, section 5.1. No HTTP method begins with it. */
const handshakeRecord = 22;

/** Call it before anything else listens for connections. */
export function addTls(http: Server, { cert, key }: KeyPair, timeoutMs: number): TlsServer {
  const parsers = http.listeners('connection') as ((socket: Socket) => void)[];
  const speakHttp = (socket: Socket): void => {
    for (const parse of parsers) parse.call(http, socket);
  };
  const tls = createServer(
    { cert, key, handshakeTimeout: timeoutMs, ALPNProtocols: ['http/1.1'] },
    speakHttp,
  );
  tls.on('tlsClientError', (error, socket) => http.emit('clientError', error, socket));
  http.removeAllListeners('connection').on('connection', socket => {
    const drop = (): void => void socket.destroy();
    const timer = setTimeout(drop, timeoutMs).unref();
    // An HTTP server's sockets stay half open, and only its parser would end them.
    socket.allowHalfOpen = false;
    socket.on('error', drop).once('data', (first: Buffer) => {
      clearTimeout(timer);
      socket.pause().unshift(first);
      if (first[0] === handshakeRecord) tls.emit('connection', socket);
      else speakHttp(socket.resume());
    });
  });
  return tls;
}

/** Temporary, since a browser would remember it when this port next serves plain http. */
export function redirectToHttps(
  { headers: { host = '' }, url = '' }: IncomingMessage,
  response: ServerResponse,
): void {
  const sentence = 'This server needs an address that begins with https.';
  if (hostNameOf(host) === undefined || !/^\/[!-~]*$/.test(url)) answer(response, 400, sentence, {});
  else answer(response, 307, sentence, { location: `https://${host}${url}` });
}
