/**
 * Keeps the decision record up to date with the Raft group's state, and stops a member whose epoch has ended
 * by that record (AGREE31 and AGREE33 in src/replica/raft-group/SPEC.md).
 */
import { DecisionRecord } from '../../replica/raft-group/decision-record.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { DeviceId } from '../../base/ids.ts';

export class DecisionService implements Service {
  readonly record: DecisionRecord;
  readonly #runtime: SpaceRuntime;
  #isQueued = false;
  /** When a follower writes the decisions that the leader has not written. */
  #dueMs = Infinity;

  constructor(runtime: SpaceRuntime) {
    this.#runtime = runtime;
    this.record = new DecisionRecord(nobleCrypto, runtime.spaceId, runtime.driver);
    runtime.use(this);
  }

  onEffect(effect: Shown): void {
    const isRecord = effect.type === 'document-changed' && effect.documentId === this.record.documentId;
    if (this.#isQueued || !(isRecord || effect.type === 'group')) return;
    this.#isQueued = true;
    queueMicrotask(() => this.flush());
  }
  tick(): void {
    if (this.#runtime.platform.clock.monotonicMs() >= this.#dueMs) this.flush();
  }
  flush(): void {
    const { driver, platform } = this.#runtime;
    const nowMs = platform.clock.monotonicMs();
    this.#isQueued = false;
    if (driver.isClosed) return;
    const later = this.record.laterEpoch();
    if (JSON.stringify(later) !== JSON.stringify(driver.replica.group?.supersededBy))
      driver.withRaftGroup(group => group.supersede(later));
    this.#dueMs = nowMs + (this.record.write(nowMs) ?? Infinity);
  }
}

/** The deciders according to the record, for a runtime without a Raft member. */
export function decidersOf({ driver, locks, spaceId }: SpaceRuntime): readonly (DeviceId | undefined)[] {
  return new DecisionRecord(nobleCrypto, spaceId, driver).deciders() ?? [locks.state.founder];
}
