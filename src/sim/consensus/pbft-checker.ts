/**
 * The invariants of PBFT (src/consensus/pbft/SPEC.md), checked against every message that anybody has
 * sent. Quorums are counted as the paper's proof needs them, not as the code under test does.
 */
import { equalBytes, toHex } from '../../base/bytes.ts';
import { decodeValue, type Item } from '../../consensus/bft/value.ts';
import type { MemberId } from '../../consensus/member.ts';
import type { PbftDriver } from '../../consensus/pbft/driver.ts';
import type { PbftChange, PbftLog } from '../../consensus/pbft/log.ts';
import { decodePbftMessage, type PbftVote } from '../../consensus/pbft/messages.ts';
import { must } from '../checker.ts';
import { hash } from './byzantine-world.ts';
import type { Device } from './device.ts';
import type { EngineChecker } from './world.ts';

export type PbftDevice = Device<PbftChange, PbftLog, PbftDriver>;

export class PbftChecker implements EngineChecker<PbftDevice, PbftChange> {
  committedIndex = 1;
  /** Views after the first in which something was decided. */
  leaders = 0;
  readonly #voters: readonly MemberId[];
  readonly #liar: MemberId;
  readonly #onDecided: (index: number, item: Item) => void;
  /** By sequence number. */
  readonly #decided: Uint8Array[] = [new Uint8Array(0)];
  readonly #reached = new Map<PbftDevice, number>();
  readonly #views = new Set([0]);
  /** The honest members that have signed each statement. The liar counts as having signed everything. */
  readonly #signers = new Map<string, Set<MemberId>>();
  /** By member, phase, view and sequence number. */
  readonly #digests = new Map<string, string>();
  /** By sequence number: the first vote that enough have sent for the liar to complete a commit. */
  readonly #committable = new Map<number, PbftVote>();
  #stable = 0;
  #lastFrame: Uint8Array | undefined = undefined;

  constructor(voters: readonly MemberId[], liar: MemberId, onDecided: (index: number, item: Item) => void) {
    this.#voters = voters;
    this.#liar = liar;
    this.#onDecided = onDecided;
  }

  opened(device: PbftDevice): void {
    this.#reached.set(device, device.disk.snapshot?.height ?? 0);
  }
  after(device: PbftDevice): void {
    const { member, driver } = device;
    if (driver === undefined) return;
    for (let at = (this.#reached.get(device) ?? 0) + 1; at < driver.height; at++) {
      this.#reached.set(device, at);
      // Decisions that a snapshot has replaced are checked by comparing state machines instead.
      const decision = driver.decision(at);
      const known = this.#decided[at];
      must(
        known !== undefined || (decision !== undefined && at === this.#decided.length),
        'decisions are seen',
        () => `${member} at ${at}`,
      );
      if (decision === undefined) continue;
      must(
        equalBytes(known ?? decision.value, decision.value),
        'all decide the same',
        () => `${member} at ${at}`,
      );
      if (known !== undefined) continue;
      this.#decided.push(decision.value);
      this.leaders = this.#views.add(decision.round).size - 1;
      const items = decodeValue(decision.value);
      must(items.ok, 'what is decided passes the check', () => `at ${at}`);
      for (const { item } of items.ok ? items.value : []) this.#onDecided(++this.committedIndex, item);
    }
  }
  written(): void {
    // A disk is checked when a vote relies on it.
  }
  lost(): void {
    // Only members that do not vote lose their stores.
  }

  sends(device: PbftDevice, frame: Uint8Array): void {
    if (device.member === this.#liar || frame === this.#lastFrame || frame[1] !== 0) return;
    this.#lastFrame = frame;
    const decoded = decodePbftMessage(frame.subarray(2));
    if (!decoded.ok) return;
    const message = decoded.value;
    if (message.type === 'pre-prepare')
      this.#onVote(device, { ...message, type: 'prepare', digest: toHex(hash(message.value)) });
    else if (message.type === 'prepare' || message.type === 'commit') this.#onVote(device, message);
    else if (
      message.type === 'checkpoint' &&
      this.#sign(`${message.sequence} ${message.digest}`, device.member)
    )
      this.#stable = Math.max(this.#stable, message.sequence);
  }
  /** Returns whether a quorum has signed this now. */
  #sign(statement: string, by?: MemberId): boolean {
    const signers = this.#signers.get(statement) ?? new Set([this.#liar]);
    this.#signers.set(statement, by === undefined ? signers : signers.add(by));
    return signers.size > (2 * this.#voters.length) / 3;
  }
  #onVote({ member, disk, driver }: PbftDevice, vote: PbftVote): void {
    const { type, view, sequence, digest } = vote;
    const describe = (): string => `${member} sent a ${type} for ${sequence} in view ${view}`;
    const name = `${member} ${type} ${view} ${sequence}`;
    must((this.#digests.get(name) ?? digest) === digest, 'one vote for one thing', describe);
    if (this.#digests.has(name)) return;
    this.#digests.set(name, digest);

    const slot = disk.slots.get(sequence);
    const stored = type === 'prepare' ? slot?.accepted : slot?.prepared;
    must(sequence <= disk.stable.sequence || (stored?.view ?? -1) >= view, 'a vote is durable', describe);
    const { low = 0, high = 0 } = driver?.watermarks ?? {};
    must(sequence <= this.#stable + high - low, 'votes stay below the high watermark', describe);

    const isQuorum = this.#sign(`${type} ${view} ${sequence} ${digest}`, member);
    const committable = this.#committable.get(sequence);
    if (type === 'prepare') {
      const isKept = committable === undefined || committable.view >= view || committable.digest === digest;
      must(isKept, 'a new view keeps what may be committed', describe);
      return;
    }
    must(
      this.#sign(`prepare ${view} ${sequence} ${digest}`),
      'a quorum prepares before anybody commits',
      describe,
    );
    if (isQuorum && committable === undefined) this.#committable.set(sequence, vote);
  }
}
