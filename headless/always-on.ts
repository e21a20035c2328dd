/**
 * An always-on replica: one more member of a space, which is never away. Through it, people who are
 * never online at the same time still meet. It is the same replica as in a tab, in a Node process.
 * It keeps what it is told before it says so, and gives it to everybody who lacks it. It has the
 * space's secret, like everybody who was given the link.
 */
import type { ReplicaId } from '../src/base/ids.ts';
import { groupTuningDefault, type GroupTuning } from '../src/replica/group/config.ts';
import { Group } from '../src/replica/group/group.ts';
import type { Traits } from '../src/replica/group/messages.ts';
import { PeerNetwork } from '../src/replica/peers/peer-network.ts';
import { cleanName } from '../src/replica/peers/profile.ts';
import { DeviceNames } from '../src/replica/peers/device-names.ts';
import { SpaceDocuments } from '../src/space/documents.ts';
import { Files } from '../src/space/files/files.ts';
import { fileListIdOf } from '../src/space/files/list-id.ts';
import {
  NodeMember,
  nodeRandom,
  onlySlot,
  openNodeParts,
  type NodePlace,
} from '../src/space/process/node-member.ts';
import { DecisionRecord } from '../src/replica/group/decision-record.ts';
import { nobleCrypto } from '../src/sync/crypto.ts';

export interface AlwaysOnOptions extends NodePlace {
  /** The name that people see. */
  readonly name: string;
  /** The most that the space's files may take here. */
  readonly filesBytesMax?: number | undefined;
  /** The tuning of the group that decides; tests wait less long. */
  readonly tuning?: GroupTuning;
}

const filesBytesMaxDefault = 10e9;
/** One of the twelve peer hues. */
const colour = 7;
const alwaysOn: Traits = {
  isAlwaysOn: true,
  isVisible: false,
  isPersisted: true,
  isInstalled: true,
  isMobile: false,
};

export class AlwaysOn extends NodeMember {
  /**
   * Others know more of its log than its disk does, or a copy writes the log too. When it is opened
   * again it has another name, and everything is kept.
   */
  isNamedAnew = false;
  /** It has followed a lock. When it is opened again it works under the new key. */
  hasNewLock = false;
  /** Undefined while it is offline. */
  files: Files | undefined;

  /**
   * Rejects with `StoreBusy` if another process has the folder, and with the system's error if the
   * folder cannot be used.
   */
  static async open({
    name,
    tuning = groupTuningDefault,
    offline = false,
    filesBytesMax = filesBytesMaxDefault,
    ...place
  }: AlwaysOnOptions): Promise<AlwaysOn> {
    // Nobody waits for a caret here. And what it gives to others must be the log, from the first
    // moment.
    const config = { role: 'always-on', snapshots: false } as const;
    const parts = await openNodeParts({ ...place, offline }, config, {
      shown: effect => {
        const { type } = effect;
        if (type === 'document-changed')
          documents.valuesChanged(effect.documentId, effect.changes, undefined);
        if (type === 'group' || type === 'document-changed') queueMicrotask(writeRecord);
        // Not within the step that reports it.
        if (type === 'status-changed') queueMicrotask(writeName);
        if (type === 'own-log-elsewhere') peer.isNamedAnew = true;
      },
      reopen: () => (peer.hasNewLock = true),
    });
    const { driver, stored, isOriginal } = parts;
    const peer = new AlwaysOn(parts);
    const documents = new SpaceDocuments(driver);
    const list = documents.valuesOf(fileListIdOf(parts.keys.spaceId));
    if (!offline)
      peer.files = new Files({ ...parts.files, driver, list, isAlwaysOn: true, bytesMax: filesBytesMax });
    const record = new DecisionRecord(nobleCrypto, parts.keys.spaceId, driver);
    // It mostly leads. What it leaves to another leader, it looks at again with the next change.
    const writeRecord = (): void => {
      if (!driver.isClosed) record.write(performance.now());
    };
    const names = new DeviceNames(driver);
    names.read();
    const writeName = (): void => {
      if (!driver.isClosed) names.publish({ name, isAlwaysOn: true });
    };
    driver.meet(PeerNetwork);
    driver.open({ name: cleanName(name), colour });
    driver.setProtected(true);
    // It votes, ahead of everybody who comes and goes. It learns from the others which group was
    // founded.
    if (!offline && !peer.replica.isReader)
      driver.join(
        host =>
          new Group(host, {
            ...{ stored, seat: onlySlot, isFounder: false, traits: alwaysOn, random: nodeRandom, tuning },
            isOriginal,
          }),
      );
    peer.setOnline(!offline);
    return peer;
  }

  /**
   * A copy of this folder is at work elsewhere: as this very replica, or beside it once their logs
   * have parted.
   */
  get hasCopy(): boolean {
    const { replica } = this;
    if (replica.hasCopy) return true;
    const always = new Set<ReplicaId>();
    for (const { replicaId, role } of replica.members()) if (role === 'always-on') always.add(replicaId);
    // Only a replica that is heard on a link counts: if a process of this folder was killed, others
    // take it for alive for a while.
    return replica
      .status()
      .peers.some(
        ({ replicaId, sameDevice, state }) => sameDevice && state === 'connected' && always.has(replicaId),
      );
  }

  override async close(): Promise<void> {
    // So its successor need not find out from its silence.
    this.driver.withGroup(group => group.freezing());
    await Promise.all([this.files?.close(), super.close()]);
  }
}
