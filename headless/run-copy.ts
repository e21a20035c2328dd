/**
 * Runs one always-on copy, and logs what happens for its operator: each line gives the situation and what to
 * do.
 */
import { questionDeadlineMs } from '../src/net/webrtc/server-round-trips.ts';
import type { AlwaysOnOptions } from './always-on.ts';
import { StoreBusy } from '../src/space/process/level-store.ts';
import { nodeFetch } from '../src/net/node-webrtc/node-fetch.ts';
import { faultOf, type ServerFault } from '../src/net/webrtc/server-check.ts';
import { warnOfOtherVersions } from '../src/space/services/versions.ts';
import { Service, type ServiceEvent } from './service.ts';
import { plainLine } from '../src/base/plain-line.ts';
import { errorMessage } from '../src/base/errors.ts';

export interface Log {
  readonly print: (line: string) => void;
  readonly warn: (line: string) => void;
}

/** Explanations of the values of a status. */
const reasons: Readonly<Record<string, string>> = {
  full: 'the disk is full',
  failed: 'the disk doesn’t accept them',
  crowded: 'this space has reached its limit of devices',
};

/** Why a server accepts no socket, if more is known than that it is silent. */
const faults: Readonly<Partial<Record<ServerFault, string>>> = {
  certificate:
    'has a certificate that doesn’t fit: it has expired, is for another name, or its issuer is unknown here. NODE_EXTRA_CA_CERTS=FILE names an issuer of your own.',
  upgrade: 'answers, but takes no WebSocket. The proxy in front of it has to pass on the Upgrade header.',
  'behind-proxy': 'has a proxy in front of it that answers, but can’t reach it.',
  'no-server': 'isn’t there: something else answers at that address.',
  full: 'has reached a limit, in all or for this address.',
};

/** A name that somebody gave themselves: it must not end the line or steer a terminal. */
const quoted = (name: string): string => `"${plainLine(name.replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]/gu, ' '))}"`;

/**
 * Rejects with a readable message. `failed` is called if it could not restart after a duplicate of it had
 * gone, and has logged that.
 */
export async function runCopy(options: AlwaysOnOptions, log: Log, failed: () => void): Promise<Service> {
  const service = await Service.open(options, event => {
    report(event, options, log);
    if (event.type === 'failed') failed();
  }).catch((error: unknown) => {
    throw new Error(openFailure(error, options.dataDir), { cause: error });
  });
  warnOfOtherVersions(service.peer.runtime, log.warn);
  const { replica, store, isCopy } = service.peer;
  const { dataDir } = options;
  log.print(
    `Peerloom's always-on copy ${replica.replicaId.slice(0, 8)} is running. It keeps its copy in ${dataDir}.`,
  );
  if (store.putAside > 0)
    log.print(
      'It couldn’t read some of its data, and has moved that aside. It gets everything again from others.',
    );
  if (isCopy)
    log.warn(
      `${dataDir} was copied or restored from a backup since it last ran. Nothing in it is lost. It confirms bookings as a new device, so that the original never counts twice.`,
    );
  return service;
}

export function openFailure(error: unknown, dataDir: string): string {
  return error instanceof StoreBusy
    ? `Another process has this space open in ${dataDir}.`
    : `Could not open ${dataDir}: ${errorMessage(error)}`;
}

function report(
  event: ServiceEvent,
  { dataDir, signalingUrls }: AlwaysOnOptions,
  { print: say, warn }: Log,
): void {
  switch (event.type) {
    case 'copied':
      warn(
        `Another process runs with a copy of the folder ${dataDir}, as the same device. People connect to only one of the two. Stop one of them. To run both, stop the copy, delete device.json in its folder and start it again. It then is a device of its own, and keeps everything it has.`,
      );
      break;
    case 'alone-again':
      say('The other process with a copy of this folder has stopped. People connect to this one again.');
      break;
    case 'renamed':
      warn(
        `Others have changes of this device that are missing in ${dataDir}. It was restored from an older backup, or a copy of it has run. Peerloom fetches them, and continues under a new name.`,
      );
      break;
    case 'erased':
      say('The space’s history was erased, and this copy has deleted its old log.');
      break;
    case 'new-lock':
      say(`Access to the space has changed, and this copy has the new key. It keeps the key in ${dataDir}.`);
      break;
    case 'left-out':
      warn(
        `${quoted(event.name)} has gone on without this copy. It keeps what it has, and gets nothing new from them. To let it in again, start it with a new link from Share.`,
      );
      break;
    case 'left-behind':
      warn(
        `${quoted(event.name)} and others have gone on without this copy, so it has stopped confirming bookings. To follow them, start it with a new link from their Share. To go on without them, remove them in the app.`,
      );
      break;
    case 'offer':
      warn(
        `${quoted(event.name)} asks everyone to go on with them, and a copy cannot answer that. This copy needs a new link: to go along, start it with one from their Share.`,
      );
      break;
    case 'unreached':
      warn(
        `The server at ${signalingUrls.join(' or ')} doesn’t answer, so new people can’t find this copy. Trying again.`,
      );
      for (const url of signalingUrls)
        void faultOf(url, undefined, AbortSignal.timeout(questionDeadlineMs([url])), nodeFetch).then(
          fault => {
            if (faults[fault] !== undefined) warn(`The server at ${url} ${faults[fault]}`);
          },
        );
      break;
    case 'reached':
      say('The server answers again.');
      break;
    case 'not-kept':
      warn(
        `New changes can’t be saved in ${dataDir}: ${reasons[event.reason] ?? event.reason}. Others still have them.`,
      );
      break;
    case 'no-room-for-files':
      warn(
        `Some attached files don’t fit in ${dataDir}, so other devices keep them. Raise --files-max, or free space on the disk.`,
      );
      break;
    case 'kept-again':
      say('New changes are saved again.');
      break;
    case 'failed':
      warn(`Could not open ${dataDir} again: ${errorMessage(event.error)}`);
  }
}
