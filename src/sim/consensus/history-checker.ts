/**
 * Zab's invariants of epochs and logs (Junqueira, Reed and Serafini, section III; ZooKeeper's own
 * specification). They are checked after every event at a member and for every message sent, with a global
 * view of all disks.
 */
import { equalBytes } from '../../base/bytes.ts';
import { majorityVote } from '../../consensus/majority.ts';
import type { MemberId } from '../../consensus/member.ts';
import { decodeDatagram } from '../../consensus/zab/codec.ts';
import type { Entry, History } from '../../consensus/zab/history.ts';
import type { ChannelMessage } from '../../consensus/zab/messages.ts';
import { isNext, isSame, type Zxid } from '../../consensus/zab/zxid.ts';
import { must } from '../checker.ts';
import { DecidedLog } from './decided-log.ts';
import { deviceOf } from './device.ts';
import type { EngineChecker } from './world.ts';
import type { ZabDevice } from './zab-world.ts';

const zxidText = ({ epoch, counter }: Zxid): string => `${epoch}.${counter}`;
function isSameEntry(one: Entry, other: Entry): boolean {
  if (!isSame(one.zxid, other.zxid)) return false;
  if (one.value.type === 'command')
    return other.value.type === 'command' && equalBytes(one.value.data, other.value.data);
  return other.value.type === 'members' && one.value.voters.join() === other.value.voters.join();
}
/** Compares as far as both still have the entries. */
const hasSame = (one: History, other: History, index: number): boolean =>
  index < Math.max(one.compacted.index, other.compacted.index) ||
  isSame(one.zxidAt(index), other.zxidAt(index));

export class HistoryChecker implements EngineChecker<ZabDevice, unknown> {
  readonly #devices: readonly ZabDevice[];
  readonly #onDecided: (index: number, entry: Entry) => void;
  readonly #decided = new DecidedLog(isSameEntry);
  /** The voters after all decided changes. */
  #voters: readonly MemberId[];
  readonly #appliedTo = new Map<MemberId, number>();
  /** By epoch: its established leader. */
  readonly #led = new Map<number, MemberId>();
  readonly #durable = new Map<MemberId, { readonly accepted: number; readonly current: number }>();
  /**
   * The histories of members whose stores are lost: they acknowledged them before, and will not vote again.
   */
  readonly #lost = new Map<MemberId, History>();

  constructor(
    devices: readonly ZabDevice[],
    founders: readonly MemberId[],
    onDecided: (index: number, entry: Entry) => void,
  ) {
    this.#devices = devices;
    this.#voters = founders;
    this.#onDecided = onDecided;
  }
  get committedIndex(): number {
    return this.#decided.lastIndex;
  }
  get leaders(): number {
    return this.#led.size;
  }

  opened({ member, driver }: ZabDevice): void {
    this.#appliedTo.set(member, driver?.machine.index ?? 0);
  }
  after(device: ZabDevice): void {
    const { member, driver, disk } = device;
    if (driver === undefined) return;
    const { server, machine } = driver;
    const { compacted } = server.history;
    const isOnDisk = disk.indexOf(compacted.zxid) === compacted.index;
    const before = this.#appliedTo.get(member) ?? 0;
    must(machine.index >= before, 'applied never falls', () => `of ${member}`);
    for (let at = before + 1; at <= machine.index; at++) {
      // The entry may have left memory since. What a received snapshot stands for is compared with the state
      // machine.
      const entry = server.history.at(at) ?? (isOnDisk ? disk.at(at) : undefined);
      if (entry !== undefined && this.#decided.see(member, at, entry)) this.#onFirst(member, at, entry);
    }
    must(
      machine.index <= this.committedIndex,
      'decisions are seen',
      () => `${member} applied ${machine.index}`,
    );
    this.#appliedTo.set(member, machine.index);
    if (server.phase !== 'broadcast') return;
    if (server.isLeading) this.#onLeader(device, server.history);
    else this.#onFollower(device, server.history, server.leaderId);
  }
  #onLeader({ member }: ZabDevice, history: History): void {
    const epoch = history.currentEpoch;
    const known = this.#led.get(epoch);
    must(
      known === undefined || known === member,
      'one leader an epoch',
      () => `${known} and ${member}: ${epoch}`,
    );
    if (known !== undefined) return;
    this.#led.set(epoch, member);
    // A leader that slept may be established after a later one.
    let index = this.committedIndex;
    while ((this.#decided.at(index)?.zxid.epoch ?? 0) > epoch) index--;
    const last = this.#decided.at(index)?.zxid;
    must(
      history.lastIndex >= index &&
        (last === undefined || index <= history.compacted.index || isSame(history.zxidAt(index), last)),
      'a leader has all that is committed',
      () => `${member} leads ${epoch} up to ${zxidText(history.last)}, ${index} are committed`,
    );
  }
  #onFollower({ member }: ZabDevice, history: History, leaderId: MemberId): void {
    const leader = this.#devices[deviceOf(leaderId)];
    const server = leader?.member === leaderId ? leader.driver?.server : undefined;
    // A leader that was killed and is a candidate again may have forgotten what it sent, and has to find out.
    if (server?.isLeading !== true || server.phase !== 'broadcast') return;
    if (server.history.currentEpoch !== history.currentEpoch) return;
    const { lastIndex } = history;
    must(
      lastIndex <= server.history.lastIndex && hasSame(history, server.history, lastIndex),
      "a follower's log is the beginning of its leader's",
      () =>
        `${member} has ${zxidText(history.last)} at ${lastIndex}, ${leaderId} ends at ${zxidText(server.history.last)}`,
    );
  }
  #onFirst(member: MemberId, index: number, entry: Entry): void {
    const before = this.#decided.at(index - 1)?.zxid;
    must(
      before === undefined || isNext(before, entry.zxid),
      'entries come in the order of their epochs, without gaps',
      () => `${zxidText(entry.zxid)} after ${before === undefined ? '' : zxidText(before)}`,
    );
    const has = (voter: MemberId): boolean => {
      const disk = this.#diskOf(voter);
      if (disk === undefined) return false;
      const stored = disk.at(index);
      return index <= disk.compacted.index || (stored !== undefined && isSame(stored.zxid, entry.zxid));
    };
    const { value } = entry;
    const sets = value.type === 'members' ? [this.#voters, value.voters] : [this.#voters];
    for (const voters of sets)
      must(
        majorityVote(voters, has) === 'won',
        'a decision is durable on a majority of its voters',
        () => `${member} delivered ${zxidText(entry.zxid)} at ${index}, of which ${voters.join()} vote`,
      );
    if (value.type === 'members') this.#voters = value.voters;
    this.#onDecided(index, entry);
  }
  #diskOf(voter: MemberId): History | undefined {
    const device = this.#devices[deviceOf(voter)];
    return device?.member === voter ? device.disk : this.#lost.get(voter);
  }

  written({ member, disk }: ZabDevice): void {
    const { acceptedEpoch: accepted, currentEpoch: current, snapshot } = disk;
    const before = this.#durable.get(member) ?? { accepted: 0, current: 0 };
    must(accepted >= before.accepted && current >= before.current, 'epochs never fall', () => `of ${member}`);
    must(current <= accepted, 'an epoch is accepted first', () => `${member}: ${current} over ${accepted}`);
    must((snapshot?.index ?? 0) <= this.committedIndex, 'applied is decided', () => `snapshot of ${member}`);
    this.#durable.set(member, { accepted, current });
  }
  lost({ member, disk }: ZabDevice): void {
    this.#lost.set(member, disk);
  }

  sends(device: ZabDevice, frame: Uint8Array): void {
    const decoded = frame[1] === 0 ? decodeDatagram(frame.subarray(2)) : undefined;
    if (decoded?.ok !== true || decoded.value.type !== 'frame') return;
    for (const message of decoded.value.messages) this.#onMessage(device, message);
  }
  /** Nothing is promised that a restart could forget. */
  #onMessage({ member, disk, driver }: ZabDevice, message: ChannelMessage): void {
    const promises = (holds: boolean): void => {
      must(holds, 'a promise is durable', () => `${member} told ${message.type}, and its disk has less`);
    };
    switch (message.type) {
      case 'ack-epoch':
        promises(disk.acceptedEpoch >= message.epoch);
        return;
      case 'ack-new-leader':
        promises(disk.currentEpoch >= message.epoch);
        return;
      case 'ack':
        promises(disk.indexOf(message.zxid) !== undefined || disk.upTo(message.zxid) <= disk.compacted.index);
        return;
      case 'proposal': {
        const { epoch } = message.entry.zxid;
        if (driver?.server.history.currentEpoch !== epoch) return;
        must(
          driver.machine.index >= driver.server.history.upTo({ epoch, counter: 0 }),
          'a leader proposes when it has delivered all of earlier epochs',
          () => `${member} proposes ${zxidText(message.entry.zxid)} at ${driver.machine.index}`,
        );
        return;
      }
      default:
    }
  }
}
