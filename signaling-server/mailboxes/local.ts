/** The mailboxes of a plain `npm start`. Nobody has chosen to store other people's data, so they serve only this computer. */
import type { IncomingHttpHeaders } from 'node:http';
import { errorMessage } from '../../src/base/errors.ts';
import { hostNameOf } from '../http/headers.ts';
import type { MailboxHost, MailboxParts } from '../server.ts';
import { Mailboxes } from './mailboxes.ts';
import { isLoopback } from '../limits/addresses.ts';

const proxyHeader = /^(?:forwarded|via|x-forwarded-.*|.*-(?:real|client|connecting)-ip)$/;

/**
 * A proxy on this computer connects from loopback too. It shows in its own headers, in the name that the
 * browser asked for, or in HTTP/1.0, which nginx speaks by default and no browser does.
 */
export function isLocal(
  address: string | undefined,
  headers: IncomingHttpHeaders,
  httpVersion: string,
): boolean {
  const isProxied = httpVersion === '1.0' || Object.keys(headers).some(name => proxyHeader.test(name));
  return !isProxied && isLoopback(address) && isLoopback(hostNameOf(headers.host));
}

/** Undefined if the folder is unusable, as in a read-only clone. The server then runs without mailboxes. */
export async function openLocalMailboxes(
  folder: string,
  parts: MailboxParts,
): Promise<MailboxHost | undefined> {
  try {
    const mailboxes = await Mailboxes.open(folder, parts);
    return {
      watchers: mailboxes.watchers,
      isOfferedTo: ({ socket, headers, httpVersion }) => isLocal(socket.remoteAddress, headers, httpVersion),
      serve: (request, response, address) => mailboxes.serve(request, response, address),
      answerSocket: (body, address) => mailboxes.answerSocket(body, address),
      health: () => mailboxes.health(),
      close: () => mailboxes.close(),
    };
  } catch (error) {
    parts.warn?.(`Mailboxes are off: ${folder} can’t be used: ${errorMessage(error)}`);
    return undefined;
  }
}
