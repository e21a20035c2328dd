/**
 * An always-on replica: one more member of a space, which is never offline. Through it, people who are never
 * online at the same time still sync. It is the same replica as in a tab, in a Node process. It stores what
 * it receives before it acknowledges it, and sends it to everybody who lacks it. It has the space's secret,
 * like everybody who was given the link.
 */
import type { ReplicaId } from '../src/base/ids.ts';
import { countAhead } from '../src/clocks/vector-clock.ts';
import { documentEngine } from '../src/replica/documents/document-engine.ts';
import type { RaftGroupTuning } from '../src/replica/raft-group/config.ts';
import { cleanName } from '../src/replica/peers/profile.ts';
import type { Replica } from '../src/replica/replica.ts';
import type { Files } from '../src/space/files/files.ts';
import { openFolder, type FolderOptions, type OpenedFolder } from '../src/space/process/folder.ts';
import type { LevelStore } from '../src/space/process/level-store.ts';
import type { Service } from '../src/space/runtime/service.ts';
import type { SpaceRuntime } from '../src/space/runtime/space-runtime.ts';
import { useBookings } from '../src/space/services/bookings.ts';
import { useFiles } from '../src/space/services/files.ts';
import { MailboxService } from '../src/space/services/mailbox.ts';
import { useNames } from '../src/space/services/names.ts';
import { useGuests } from '../src/guests/members/serve.ts';

export interface AlwaysOnOptions extends FolderOptions {
  /** The name that people see. */
  readonly name: string;
  /** The most that the space's files may take here. */
  readonly filesBytesMax?: number | undefined;
  /** The tuning of the Raft group; tests wait less long. */
  readonly tuning?: RaftGroupTuning;
}

const filesBytesMaxDefault = 10e9;
/** One of the twelve peer hues. */
const colour = 7;

export class AlwaysOn {
  readonly runtime: SpaceRuntime;
  readonly store: LevelStore;
  /** The folder was copied or restored since it last ran. */
  readonly isCopy: boolean;
  /** Undefined while it is offline. */
  files: Files | undefined;

  private constructor({ runtime, store, isCopy }: OpenedFolder) {
    this.runtime = runtime;
    this.store = store;
    this.isCopy = isCopy;
  }

  /** Rejects as `openFolder` does. `observer` follows the runtime from its start. */
  static async open(options: AlwaysOnOptions, observer: Service = {}): Promise<AlwaysOn> {
    const { name, tuning, offline = false, filesBytesMax = filesBytesMaxDefault } = options;
    const peer = new AlwaysOn(
      await openFolder(options, {
        profile: { name: cleanName(name), colour },
        // Nobody waits for a caret here, and what it serves must be the log from the first moment.
        replica: { documents: documentEngine, role: 'always-on' },
        reopensInPlace: () => !offline,
      }),
    );
    const { runtime } = peer;
    const names = useNames(runtime);
    runtime.use(observer);
    const started = runtime.start();
    const mailbox = offline ? undefined : new MailboxService(runtime);
    await started;
    if (mailbox === undefined) return peer;
    names.setName(name);
    peer.files = useFiles(runtime, { isAlwaysOn: true, bytesMax: filesBytesMax });
    // It votes, and is preferred to devices that come and go.
    const bookings = useBookings(runtime, tuning);
    useGuests(runtime, { mailbox, decisions: bookings.knownDecisions() });
    return peer;
  }

  get replica(): Replica {
    return this.runtime.replica;
  }
  /** Batches that were delivered and are not on the disk yet. */
  get unstored(): number {
    return countAhead(this.replica.clock, this.replica.durableClock);
  }

  /**
   * A copy of this folder is running elsewhere: as this very replica, or beside it once their logs have
   * forked.
   */
  get hasCopy(): boolean {
    const { replica } = this;
    if (replica.hasCopy) return true;
    const always = new Set<ReplicaId>();
    for (const { replicaId, role } of replica.members()) if (role === 'always-on') always.add(replicaId);
    // Only a replica with an active link counts: if a process of this folder was killed, others consider it
    // alive for a while.
    return replica
      .status()
      .peers.some(
        ({ replicaId, sameDevice, state }) => sameDevice && state === 'connected' && always.has(replicaId),
      );
  }

  close(): Promise<void> {
    return this.runtime.close();
  }
}
