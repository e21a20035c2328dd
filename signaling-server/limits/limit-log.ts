/** Logs which limit is behind a refusal. Every refusal is counted, so this goes by the counters. Mailboxes log their own. */
import { roomPeersMax } from '../../src/base/limits.ts';
import type { ServerLimits } from './limits.mjs';
import type { Family } from './metrics.ts';
import type { Log } from './throttled-log.ts';

/** By the counter's detail. */
type Causes = Readonly<Record<string, readonly (keyof ServerLimits)[]>>;

const frameLimits: Causes = {
  socket: ['frameBytesPerSecond'],
  room: ['frameBytesPerRoomPerSecond'],
  address: ['frameBytesPerAddressPerSecond'],
  server: ['frameBytesInAllPerSecond'],
};

const refusals: Partial<Record<Family, readonly [what: string, Causes]>> = {
  upgradesRefused: [
    'A socket was refused',
    {
      full: ['sockets'],
      'full for this address': ['socketsPerAddress'],
      'too fast': ['upgradesBurst', 'upgradesPerSecond'],
    },
  ],
  connectionsRefused: [
    'A connection was refused',
    { full: ['httpConnections'], 'full for this address': ['httpConnectionsPerAddress'] },
  ],
  requestsRefused: ['A request was refused', { 'too fast': ['requestsBurst', 'requestsPerSecond'] }],
  refused: ['A room was refused', { 'server-full': ['rooms', 'subscriptionsPerAddress'] }],
  tooFast: [
    'A message was refused',
    {
      socket: ['messageBytesBurst', 'messageBytesPerSecond'],
      address: ['messageBytesPerAddressBurst', 'messageBytesPerAddressPerSecond'],
      published: ['publishedBytesPerAddressBurst', 'publishedBytesPerAddressPerSecond'],
    },
  ],
  framesPaused: ['A relayed link was slowed', frameLimits],
  framesDropped: ['A relayed frame was dropped', frameLimits],
  rings: ['A notification was refused', { 'too fast': ['ringsBurst', 'ringsPerSecond'] }],
  stunDropped: ['A STUN request was dropped', { 'too fast': ['stunBurst', 'stunPerSecond'] }],
};

/** Returns a listener for `Metrics`. */
export function limitLog(limits: ServerLimits, log: Log): (family: Family, detail: string) => void {
  return (family, detail) => {
    const refusal = refusals[family];
    if (refusal === undefined) return;
    const [what, causes] = refusal;
    const values = causes[detail]?.map(name => `${name}=${limits[name]}`);
    if (values !== undefined)
      log(`${what} at the limit ${values.join(' or ')}. --limit NAME=NUMBER raises it.`);
    else if (detail === 'room-full')
      log(
        `A peer was refused: a room holds ${roomPeersMax}, and a topic of y-webrtc subscribersPerTopic=${limits.subscribersPerTopic}.`,
      );
  };
}
