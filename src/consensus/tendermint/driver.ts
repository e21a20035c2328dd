/** A member of a Tendermint group: the driver that all engines share, plus signatures. */
import { assert } from '../../base/assert.ts';
import { foundingSnapshot, type BftOptions } from '../bft/decisions.ts';
import { BftDriver, type BftDriverConfig } from '../bft/driver.ts';
import type { Signing } from '../bft/outside.ts';
import type { EngineKind } from '../driver/driver.ts';
import type { EngineDriverEffect } from '../driver/effects.ts';
import type { MemberId } from '../member.ts';
import { changeChain, MemoryChain, type ChainChange, type StoredChain } from './chain.ts';
import { TendermintEngine } from './engine.ts';
import type { SignedVote } from './messages.ts';

/** What `TendermintDriver` asks its host to do. */
export type TendermintDriverEffect = EngineDriverEffect<ChainChange, Signing<SignedVote>>;
/** The configuration of `TendermintDriver`. */
export type TendermintDriverConfig = BftDriverConfig;

/** Runs the replicated state machine on Tendermint. */
export class TendermintDriver extends BftDriver<ChainChange, TendermintEngine, SignedVote> {
  constructor(config: TendermintDriverConfig, stored: StoredChain, nowMs: number) {
    super(config, (...wiring) => new TendermintEngine(config, stored, ...wiring), nowMs);
  }

  /**
   * Proposes voters. They vote from the next height on, once more than two thirds of the current voters
   * propose the same. A proposal lasts some election timeouts. The name is public.
   */
  wishVoters(voters: readonly MemberId[]): readonly TendermintDriverEffect[] {
    assert(voters.length > 0, 'somebody votes');
    this.engine.wishVoters(voters);
    return this.work();
  }
}

/** The store of a group's first voters: they begin with the same state. */
export function foundingChain(voters: readonly MemberId[], options?: BftOptions): StoredChain {
  const chain = new MemoryChain([], options);
  chain.keep(foundingSnapshot(voters), 0);
  return chain.stored();
}
/** The store of a member that joins. It trusts these voters, of whom less than a third may lie. */
export const joiningChain = (trusted: readonly MemberId[], options?: BftOptions): StoredChain =>
  new MemoryChain(trusted, options).stored();

/** `trusted`: who votes, as the host that lets members in knows it. */
export const tendermint = (
  hash: BftDriverConfig['hash'],
  trusted: () => readonly MemberId[],
  options?: BftOptions,
): EngineKind<ChainChange, MemoryChain, TendermintDriver> => ({
  founded: voters => MemoryChain.restored(foundingChain(voters, options)),
  empty: () => MemoryChain.restored(joiningChain(trusted(), options)),
  // A member that inherits another's disk is not bound by that one's votes.
  inherited: disk => MemoryChain.restored({ ...disk.stored(), said: undefined }),
  write: changeChain,
  run: (config, disk, nowMs) => new TendermintDriver({ ...config, hash }, disk.stored(), nowMs),
});
