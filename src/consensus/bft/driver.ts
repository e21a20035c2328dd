/** A member of a Byzantine fault tolerant group: the driver that all engines share, plus signatures. */
import { EngineDriver, type EngineDriverConfig } from '../driver/driver.ts';
import type { EngineDriverEffect } from '../driver/effects.ts';
import type { Engine, EngineHost } from '../engine.ts';
import type { MemberId } from '../member.ts';
import type { Decision } from './decisions.ts';
import type { BftConfig, BftEngine } from './engine.ts';
import type { Signing } from './outside.ts';

/** The configuration of a Byzantine fault tolerant engine's driver. */
export type BftDriverConfig = EngineDriverConfig & Pick<BftConfig, 'hash'>;
type Surface = Pick<BftEngine, 'time' | 'signed' | 'verified' | 'next' | 'round' | 'voters' | 'chain'>;

export class BftDriver<
  Change,
  E extends Engine<Change> & Surface = Engine<Change> & Surface,
  Vote = unknown,
> extends EngineDriver<Change, E, Signing<Vote>> {
  constructor(
    config: BftDriverConfig,
    begin: (host: EngineHost<Change, Signing<Vote>>, before: Uint8Array, timeCounts: () => boolean) => E,
    nowMs: number,
  ) {
    super(
      // The engine decides when to take a snapshot, so that all members take theirs at the same heights.
      { ...config, snapshotEveryEntries: Infinity },
      (host, before) => begin(host, before, () => this.machine.expiresSoon),
      nowMs,
    );
  }

  override pass(nowMs: number): readonly EngineDriverEffect<Change, Signing<Vote>>[] {
    this.engine.time.pass(nowMs);
    return super.pass(nowMs);
  }
  signed(token: number, signature: Uint8Array): readonly EngineDriverEffect<Change, Signing<Vote>>[] {
    this.engine.signed(token, signature);
    return this.work();
  }
  verified(token: number, areGenuine: boolean): readonly EngineDriverEffect<Change, Signing<Vote>>[] {
    this.engine.verified(token, areGenuine);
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
  /** The decision with the signatures that prove it, unless it is compacted. */
  decision(height: number): Decision | undefined {
    return this.engine.chain.at(height);
  }
}
