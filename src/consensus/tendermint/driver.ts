/** A member of a group that agrees although some of it lie: the driver of all engines, and keys. */
import { assert } from '../../base/assert.ts';
import { EngineDriver, type EngineDriverConfig, type EngineKind } from '../driver/driver.ts';
import type { EngineDriverEffect } from '../driver/effects.ts';
import { Machine } from '../machine/machine.ts';
import type { MemberId } from '../member.ts';
import { changeChain, MemoryChain, type ChainChange, type Decision, type StoredChain } from './chain.ts';
import { TendermintEngine, type TendermintConfig } from './engine.ts';
import type { Signing } from './outside.ts';

export type TendermintDriverEffect = EngineDriverEffect<ChainChange, Signing>;
export type TendermintDriverConfig = EngineDriverConfig & Pick<TendermintConfig, 'hash'>;

export class TendermintDriver extends EngineDriver<ChainChange, TendermintEngine, Signing> {
  constructor(config: TendermintDriverConfig, stored: StoredChain, nowMs: number) {
    super(
      // The engine says when: all take theirs at the same heights.
      { ...config, snapshotEveryEntries: Infinity },
      (host, before) => new TendermintEngine(config, stored, host, before, () => this.machine.expiresSoon),
      nowMs,
    );
  }

  override pass(nowMs: number): readonly TendermintDriverEffect[] {
    this.engine.time.pass(nowMs);
    return super.pass(nowMs);
  }
  signed(token: number, signature: Uint8Array): readonly TendermintDriverEffect[] {
    this.engine.signed(token, signature);
    return this.work();
  }
  verified(token: number, areGenuine: boolean): readonly TendermintDriverEffect[] {
    this.engine.verified(token, areGenuine);
    return this.work();
  }
  /**
   * These vote from the next height on, when more than two thirds of those who vote were told the
   * same by their people. A wish holds for some election timeouts.
   */
  wishVoters(voters: readonly MemberId[]): readonly TendermintDriverEffect[] {
    assert(voters.length > 0, 'somebody votes');
    this.engine.wishVoters(voters);
    return this.work();
  }

  /** The height to be decided next, and who votes on it. */
  get height(): number {
    return this.engine.next;
  }
  get round(): number {
    return this.engine.round;
  }
  get voters(): readonly MemberId[] {
    return this.engine.voters;
  }
  /** With what shows it to anybody, unless it is compacted. */
  decision(height: number): Decision | undefined {
    return this.engine.chain.at(height);
  }
}

/** The store of a group's first voters: they begin with the same state. */
export function foundingChain(voters: readonly MemberId[]): StoredChain {
  assert(voters.length > 0, 'somebody votes');
  const machine = new Machine();
  machine.apply(1, new Uint8Array(0));
  const chain = new MemoryChain([]);
  const ids = [...new Set(voters)].sort((a, b) => a - b);
  chain.keep({ height: 0, index: 1, voters: ids, data: machine.snapshot() }, 0);
  return chain.stored();
}
/** Of a member that joins. It believes these, of whom less than a third may lie. */
export const joiningChain = (trusted: readonly MemberId[]): StoredChain => new MemoryChain(trusted).stored();

/** `trusted`: who votes, as the host that lets members in knows it. */
export const tendermint = (
  hash: TendermintConfig['hash'],
  trusted: () => readonly MemberId[],
): EngineKind<ChainChange, MemoryChain, TendermintDriver> => ({
  founded: voters => MemoryChain.restored(foundingChain(voters)),
  empty: () => MemoryChain.restored(joiningChain(trusted())),
  // What another has said is not this one's to stand by.
  inherited: disk => MemoryChain.restored({ ...disk.stored(), said: undefined }),
  write: changeChain,
  run: (config, disk, nowMs) => new TendermintDriver({ ...config, hash }, disk.stored(), nowMs),
});
