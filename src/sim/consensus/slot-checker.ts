/**
 * Multi-Paxos's invariants of ballots and slots (van Renesse and Altinbuken, section 4; Lamport, *Paxos Made
 * Simple*). They are checked after every event at a member and for every message sent, with a global view of
 * all disks.
 */
import { equalBytes } from '../../base/bytes.ts';
import type { MemberId } from '../../consensus/member.ts';
import { majorityVote } from '../../consensus/majority.ts';
import { isAbove, noBallot, type Ballot } from '../../consensus/multi-paxos/ballot.ts';
import { decodeMessage } from '../../consensus/multi-paxos/codec.ts';
import type { Members, Voters } from '../../consensus/multi-paxos/members.ts';
import type { Accept } from '../../consensus/multi-paxos/messages.ts';
import type { MemorySlots, SlotChange, Value } from '../../consensus/multi-paxos/slots.ts';
import { must } from '../checker.ts';
import { DecidedLog } from './decided-log.ts';
import { deviceOf } from './device.ts';
import type { MultiPaxosDevice } from './multi-paxos-world.ts';
import type { EngineChecker } from './world.ts';

const ballotText = ({ round, owner }: Ballot): string => `${round}.${owner}`;
function isSame(one: Value, other: Value): boolean {
  if (one.type === 'command') return other.type === 'command' && equalBytes(one.data, other.data);
  return other.type === 'members' && one.voters.join() === other.voters.join();
}
/** Sent values are remembered for this many slots. */
const sentSlotsMax = 4096;

export class SlotChecker implements EngineChecker<MultiPaxosDevice, SlotChange> {
  readonly #devices: readonly MultiPaxosDevice[];
  readonly #onDecided: (index: number, value: Value) => void;
  readonly #decided = new DecidedLog(isSame);
  /** Computed independently here: who votes from which slot on. */
  readonly #voters: Voters[];
  readonly #window: number;
  readonly #appliedTo = new Map<MemberId, number>();
  readonly #led = new Set<string>();
  readonly #durable = new Map<MemberId, { readonly promised: Ballot; readonly decidedTo: number }>();
  /** The slots of members whose stores are lost: they acknowledged them before, and will not vote again. */
  readonly #lost = new Map<MemberId, MemorySlots>();
  /** By slot and ballot: a ballot has one value for a slot. */
  readonly #sent = new Map<number, Map<string, Value>>();

  constructor(
    devices: readonly MultiPaxosDevice[],
    founded: Members,
    onDecided: (index: number, value: Value) => void,
  ) {
    this.#devices = devices;
    this.#voters = [...founded.voters];
    this.#window = founded.window;
    this.#onDecided = onDecided;
  }
  get committedIndex(): number {
    return this.#decided.lastIndex;
  }
  get leaders(): number {
    return this.#led.size;
  }

  opened({ member, driver }: MultiPaxosDevice): void {
    this.#appliedTo.set(member, driver?.machine.index ?? 0);
  }
  after({ member, driver }: MultiPaxosDevice): void {
    if (driver === undefined) return;
    if (driver.isLeader) this.#led.add(ballotText(driver.ballot));
    const { index } = driver.machine;
    const before = this.#appliedTo.get(member) ?? 0;
    must(index >= before, 'applied never falls', () => `of ${member}`);
    for (let at = before + 1; at <= index; at++) {
      // Slots that a snapshot has replaced are checked by comparing state machines instead.
      const value = driver.accepted(at)?.value;
      if (value !== undefined && this.#decided.see(member, at, value)) this.#onFirst(member, at, value);
    }
    must(index <= this.committedIndex, 'decisions are seen', () => `${member} applied ${index}`);
    this.#appliedTo.set(member, index);
  }
  #onFirst(member: MemberId, slot: number, value: Value): void {
    const has = (voter: MemberId): boolean => {
      const disk = this.#diskOf(voter);
      const stored = disk?.at(slot)?.value;
      return slot <= (disk?.compactedTo ?? 0) || (stored !== undefined && isSame(stored, value));
    };
    const voters = this.#voters.findLast(({ from }) => from <= slot)?.ids ?? [];
    must(
      majorityVote(voters, has) === 'won',
      'a decision is durable on a majority of its voters',
      () => `${member} decided ${slot}, of which ${voters.join()} vote`,
    );
    if (value.type === 'members') this.#voters.push({ from: slot + this.#window, ids: value.voters });
    this.#onDecided(slot, value);
  }
  #diskOf(voter: MemberId): MemorySlots | undefined {
    const device = this.#devices[deviceOf(voter)];
    return device?.member === voter ? device.disk : this.#lost.get(voter);
  }

  written({ member, disk }: MultiPaxosDevice): void {
    const { promised, decidedTo, snapshot } = disk;
    const before = this.#durable.get(member) ?? { promised: noBallot, decidedTo: 0 };
    must(!isAbove(before.promised, promised), 'promises never fall', () => `of ${member}`);
    must(decidedTo >= before.decidedTo, 'decided never falls', () => `of ${member}`);
    must((snapshot?.index ?? 0) <= this.committedIndex, 'applied is decided', () => `snapshot of ${member}`);
    this.#durable.set(member, { promised, decidedTo });
  }
  lost({ member, disk }: MultiPaxosDevice): void {
    this.#lost.set(member, disk);
  }

  /** Nothing is promised, and no ballot used, that a restart could forget. */
  sends({ member, disk }: MultiPaxosDevice, frame: Uint8Array): void {
    const decoded = frame[1] === 0 ? decodeMessage(frame.subarray(2)) : undefined;
    if (decoded?.ok !== true) return;
    const message = decoded.value;
    const { type } = message;
    if (type === 'accept') this.#onAccept(member, message);
    if (type !== 'prepare' && type !== 'prepare-response' && type !== 'accept-response') return;
    const { ballot } = message;
    must(
      !isAbove(ballot, disk.promised),
      'a promise is durable',
      () => `${member} told of ${ballotText(ballot)}, its disk has ${ballotText(disk.promised)}`,
    );
    if (type !== 'accept-response') return;
    for (let { slot } = message; slot <= message.upTo; slot++) {
      const stored = disk.at(slot)?.ballot;
      must(
        slot <= Math.max(disk.compactedTo, disk.decidedTo, stored === undefined ? 0 : this.committedIndex) ||
          (stored !== undefined && !isAbove(ballot, stored)),
        'what is accepted is durable',
        () => `${member} accepted ${slot} under ${ballotText(ballot)}, which its disk does not have`,
      );
    }
  }
  #onAccept(member: MemberId, { ballot, decidedTo, slot, values }: Accept): void {
    for (const [at, value] of values.entries()) {
      const sent = this.#sent.get(slot + at) ?? new Map<string, Value>();
      const before = sent.get(ballotText(ballot)) ?? value;
      must(
        isSame(before, value),
        'one value a ballot',
        () => `${member} sent out two for ${slot + at} under ${ballotText(ballot)}`,
      );
      this.#sent.set(slot + at, sent.set(ballotText(ballot), value));
      this.#sent.delete(slot + at - sentSlotsMax);
    }
    must(
      slot + values.length - 1 <= decidedTo + this.#window,
      'nothing is sent out beyond the window',
      () => `${member} sent out ${slot + values.length - 1}, and knows ${decidedTo}`,
    );
  }
}
