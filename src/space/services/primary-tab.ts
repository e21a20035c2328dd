/**
 * Chooses which member of the Raft group this tab runs. The primary tab (tab index 0) has the device's vote,
 * so some running tab must always be it (AGREE17, and AGREE35 to AGREE39).
 *
 *     own member ──▶ index 0's lock, given or stolen ──▶ token raised ──▶ primary ──▶ lock or token lost ──▶ own member
 */
import { equalBytes } from '../../base/bytes.ts';
import { rowsOfTab } from '../../replica/raft-group/tab-rows.ts';
import { TransientFailure } from '../runtime/failures.ts';
import { aborted, acquire, type Holder } from '../runtime/frozen-tabs.ts';
import { Jobs } from '../runtime/jobs.ts';
import type { MemberStorage, SharedDisk } from '../runtime/platform.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { claimTabIndex, tabLockOf, type TabLock } from '../runtime/tab-locks.ts';
import { until } from '../until.ts';
import { MemberFence, stallMs } from './member-fence.ts';

const theftGraceMs = stallMs + 500;
/** A transaction of a few rows that takes longer is waiting for another tab's. */
const blockedAfterMs = 8000;

/** Another tab that only a person can get out of the way. */
export type TabInTheWay = 'older-version' | 'frozen-transaction';

export class PrimaryTabChooser {
  inTheWay: TabInTheWay | undefined;
  readonly #runtime: SpaceRuntime;
  readonly #shared: SharedDisk;
  readonly #lockName: string;
  readonly #join: (memberStorage: MemberStorage, fence?: MemberFence) => void;
  /** The lock of tab index 0 with which the tab opened, once it is lost. Until then it outlasts a change of key. */
  #lostLock: TabLock | undefined;

  constructor(
    runtime: SpaceRuntime,
    shared: SharedDisk,
    join: (memberStorage: MemberStorage, fence?: MemberFence) => void,
  ) {
    this.#runtime = runtime;
    this.#shared = shared;
    this.#lockName = tabLockOf(runtime.spaceId, 0);
    this.#join = join;
  }

  /** Runs until `jobs` are cancelled. A tab that has not lost its member state joins before this returns. */
  start(jobs: Jobs): void {
    const { platform, memberStorage } = this.#runtime;
    let isOwnTab = memberStorage.tabIndex !== 0;
    if (isOwnTab) this.#join(memberStorage);
    void jobs.retry('taking the first seat', async signal => {
      const { memberLock } = this.#shared;
      if (platform.disk.tabIndex === 0 && memberLock !== this.#lostLock)
        await this.#resumePrimary(memberLock, memberStorage, jobs);
      while (!signal.aborted) {
        const tenure = new Jobs(platform, signal);
        try {
          if (!isOwnTab) await this.#joinAsOwnTab(tenure);
          isOwnTab = false;
          await this.#takeOver(tenure);
        } finally {
          tenure.cancel();
        }
      }
    });
  }

  /** Starts from the rows that the tab opened with, so that screens need not wait for a write. */
  async #resumePrimary(lock: TabLock, memberStorage: MemberStorage, jobs: Jobs): Promise<void> {
    const tenure = new Jobs(this.#runtime.platform, jobs.signal);
    let fence = new MemberFence(this.#runtime, this.#shared, tenure);
    this.#join(memberStorage, fence);
    if (lock.stolen.aborted) tenure.cancel();
    lock.stolen.addEventListener('abort', () => tenure.cancel());
    void tenure.retry('raising the fencing token', async signal => {
      const { token, stored } = await this.#shared.raiseToken();
      signal.throwIfAborted();
      if (!isUnchanged(memberStorage.stored, stored)) {
        fence = new MemberFence(this.#runtime, this.#shared, tenure);
        this.#join({ tabIndex: 0, stored }, fence);
      }
      fence.begin(token);
    });
    await aborted(tenure.signal);
    if (jobs.signal.aborted) return;
    this.#lostLock = lock;
    lock.release();
  }

  async #joinAsOwnTab({ signal }: Jobs): Promise<void> {
    const { driver, locks, platform, spaceId } = this.#runtime;
    let tabIndex = platform.disk.tabIndex;
    if (tabIndex === 0) {
      const free = await claimTabIndex(this.#shared.locks, spaceId);
      if (free === undefined) throw new TransientFailure('every slot is taken');
      // That member's writes have ended by the time that this tab stops being primary again.
      void aborted(signal).then(() => free.release());
      tabIndex = free.number;
    }
    await until(driver, () => driver.isAtRest, signal);
    const stored = await this.#shared.readMemberStates();
    await locks.settled();
    signal.throwIfAborted();
    this.#join({ tabIndex, stored });
  }

  /** Resolves when this tab has become the primary tab, and has lost that role again. */
  async #takeOver(tenure: Jobs): Promise<void> {
    const { locks, platform } = this.#runtime;
    const contender = {
      ...platform,
      locks: this.#shared.locks,
      isVisible: () => platform.host.isVisible(),
      probed: (holder: Holder) => this.#probed(holder, tenure),
    };
    const lock = await acquire(contender, this.#lockName, tenure.signal);
    this.inTheWay = undefined;
    void aborted(lock.stolen).then(() => tenure.cancel());
    const becomePrimary = async (signal: AbortSignal): Promise<void> => {
      const { token, stored } = await this.#shared.raiseToken();
      // The previous primary tab may have left rows from under a later access list (LOCK19).
      await locks.settled();
      signal.throwIfAborted();
      const fence = new MemberFence(this.#runtime, this.#shared, tenure);
      this.#join({ tabIndex: 0, stored, isTakenOver: true }, fence);
      fence.begin(token);
    };
    tenure.after(
      lock.isTheft ? theftGraceMs : 0,
      () => void tenure.retry('raising the fencing token', becomePrimary),
    );
    await aborted(tenure.signal);
  }

  async #probed(holder: Holder, tenure: Jobs): Promise<void> {
    const { replica } = this.#runtime;
    // A running tab keeps the vote, although it cannot link to this one (AGREE39).
    const isOlder = holder === 'running' && replica.otherVersions.outdated.includes(replica.deviceId);
    this.inTheWay = isOlder ? 'older-version' : undefined;
    if (holder !== 'frozen') return;
    const cancel = tenure.after(blockedAfterMs, () => (this.inTheWay = 'frozen-transaction'));
    await this.#shared.raiseToken().finally(cancel);
    this.inTheWay = undefined;
  }
}

function isUnchanged(before: MemberStorage['stored'], now: MemberStorage['stored']): boolean {
  const bytesOf = (stored: MemberStorage['stored']) =>
    rowsOfTab(stored, 0).flatMap(({ key, value }) => [key, value]);
  const earlier = bytesOf(before);
  const later = bytesOf(now);
  return (
    earlier.length === later.length &&
    earlier.every((bytes, at) => equalBytes(bytes, later[at] ?? new Uint8Array()))
  );
}
