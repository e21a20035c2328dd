/** What `--nats` adds to a server. Without the flag nothing in this folder is loaded. */
import { randomBytes } from 'node:crypto';
import type { Cluster, ClusterParts } from '../server.ts';
import { Bus } from './bus.ts';
import { FolderCheck } from './folder-check.ts';
import { SharedRooms } from './shared-rooms.ts';
import { sharedTopics } from './shared-topics.ts';

/** A process serves its own rooms while NATS is away, also from the start. */
export function natsCluster(
  urls: readonly string[],
  { rooms, topics, frames, metrics, limits, nowMs }: ClusterParts,
  log: (line: string) => void,
): Cluster {
  const connected = (): void => {
    shared.publishRosters();
    // y-webrtc announces a peer only when its socket opens. Peers that missed each other's announcement would
    // never connect, so they are made to connect again.
    topics?.dropSubscribers();
  };
  const bus = new Bus({ urls, limits, metrics, log, connected });
  const { rosterEveryMs } = limits;
  const process = randomBytes(16).toString('hex');
  const shared = new SharedRooms({ process, bus, rooms, frames, metrics, rosterEveryMs, nowMs });
  rooms.shareWith(shared);
  topics?.shareWith(sharedTopics(bus, topics, metrics));
  const renew = (): void => {
    shared.renewDue();
  };
  let renewing: NodeJS.Timeout | undefined;
  let folders: FolderCheck | undefined;
  return {
    bus,
    open(markers, warn) {
      folders = new FolderCheck({ bus, markers, everyMs: rosterEveryMs / 5, nowMs, log: warn });
      renewing = setInterval(renew, Math.min(250, rosterEveryMs / 4)).unref();
      bus.open();
    },
    isConnected: () => bus.isConnected,
    folderProblem: () => folders?.problem,
    close() {
      folders?.close();
      clearInterval(renewing);
      return bus.close();
    },
  };
}
