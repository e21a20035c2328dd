/**
 * Recovers one space, from the best of the pointers (editing links, encrypted to the recovery code) that are
 * found for it (LOCK34).
 */
import { toBase64Url } from '../../base/bytes.ts';
import type { SpaceId } from '../../base/ids.ts';
import { type Root, rootOf } from '../../sync/access/access.ts';
import type { AccessList } from '../../sync/access/records.ts';
import { invitationOf } from '../link.ts';
import { deviceOf } from '../access/access-state.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until } from '../until.ts';
import type { RecoveryCode } from './code.ts';
import type { Registration } from './codes.ts';
import { type Pointer, isAnchored, latestFirst } from './pointer.ts';
import { type Rendezvous, claimSpace } from './recover.ts';

/** Another pointer of the same rank is tried after this long. Any member can leave one whose link nobody knows. */
const attemptMs = 20_000;

export interface Joined {
  readonly runtime: SpaceRuntime;
  readonly mailbox: { salvage(): Promise<void> } | undefined;
}

export type Recovered<Space> =
  /**
   * `copy`: as it was before a key rotation whose mailbox was never filled (MAIL22). `earlier`: the code's
   * devices there.
   */
  | { readonly type: 'here' | 'copy'; readonly space: Space; readonly earlier: readonly Registration[] }
  | { readonly type: 'arriving' | 'ended' | 'declined' }
  | { readonly type: 'failed'; readonly cause: unknown };

export interface RecoveryHost<Space extends Joined> {
  readonly tools: Rendezvous;
  readonly code: RecoveryCode;
  readonly signal: AbortSignal;
  /** Opens the link on this device. */
  join(pointer: Pointer): Promise<Space>;
  /** Asks whether to adopt a chain of access lists that the person's devices never saw. */
  confirm(first: AccessList, name: string): Promise<boolean>;
  report(pointer: Pointer, state: Recovered<Space>): Promise<void>;
}

/** Returns the function that receives the pointers of all spaces. */
export function recoverSpaces<Space extends Joined>(
  host: RecoveryHost<Space>,
): (pointers: readonly Pointer[]) => void {
  const spaces = new Map<SpaceId, SpaceRecovery<Space>>();
  return pointers => {
    for (const spaceId of new Set(pointers.map(one => one.spaceId))) {
      const space = spaces.get(spaceId) ?? new SpaceRecovery(host);
      spaces.set(spaceId, space);
      space.add(pointers.filter(one => one.spaceId === spaceId));
    }
  };
}

class SpaceRecovery<Space extends Joined> {
  readonly #host: RecoveryHost<Space>;
  /** Among equals, the one that has waited longest for its turn comes first. */
  #pointers: Pointer[] = [];
  readonly #answers = new Map<Root, boolean>();
  /** The last one that has led to an outcome. Only a later one is worth another attempt. */
  #settled: Pointer | undefined;
  #attempt: { readonly pointer: Pointer; readonly ended: AbortController } | undefined;

  constructor(host: RecoveryHost<Space>) {
    this.#host = host;
    host.signal.addEventListener('abort', () => this.#attempt?.ended.abort());
  }

  add(pointers: readonly Pointer[]): void {
    this.#pointers.push(...pointers);
    const attempt = this.#attempt;
    if (attempt === undefined) void this.#run();
    else if (pointers.some(one => latestFirst(one, attempt.pointer) < 0 && this.#candidates.includes(one)))
      attempt.ended.abort();
  }

  /** The best first. */
  get #candidates(): Pointer[] {
    const settled = this.#settled;
    const doubtOf = (pointer: Pointer): number => Number(!isAnchored(pointer, this.#pointers));
    return this.#pointers
      .filter(({ first }) => first === undefined || this.#answers.get(rootOf(first)) !== false)
      .filter(one => settled === undefined || latestFirst(one, settled) < 0)
      .sort((a, b) => latestFirst(a, b) || doubtOf(a) - doubtOf(b));
  }

  async #run(): Promise<void> {
    const host = this.#host;
    for (
      let [pointer] = this.#candidates;
      pointer !== undefined && !host.signal.aborted;
      [pointer] = this.#candidates
    ) {
      const ended = new AbortController();
      const { link } = pointer;
      this.#attempt = { pointer, ended };
      try {
        const state = await this.#try(pointer, ended);
        if (state !== undefined && state.type !== 'declined') this.#settled = pointer;
        if (state !== undefined && (state.type !== 'declined' || this.#settled === undefined))
          await host.report(pointer, state);
        this.#pointers.sort((a, b) => Number(a.link === link) - Number(b.link === link));
      } catch (cause) {
        this.#pointers = this.#pointers.filter(one => one.link !== link);
        await host.report(pointer, { type: 'failed', cause });
      }
      ended.abort();
    }
    this.#attempt = undefined;
  }

  /** Undefined if another pointer gets its turn. */
  async #try(pointer: Pointer, ended: AbortController): Promise<Recovered<Space> | undefined> {
    const host = this.#host;
    const { first } = pointer;
    if (first !== undefined && !isAnchored(pointer, this.#pointers)) {
      const isAccepted = this.#answers.get(rootOf(first)) ?? (await host.confirm(first, pointer.name));
      this.#answers.set(rootOf(first), isAccepted);
      if (!isAccepted) return { type: 'declined' };
    }
    await host.report(pointer, { type: 'arriving' });
    const space = await host.join(pointer);
    const { runtime } = space;
    const access = await runtime.locks.load();
    this.#giveWay(pointer, runtime, ended);
    // A copy from an earlier pointer switches to this one's chain only with the user's consent, which was
    // given above.
    const secret = toBase64Url(invitationOf(pointer.link).secret);
    const isInvited = (): boolean => runtime.credentials.keyring?.invited?.secret === secret;
    if (
      isInvited() &&
      (await until(runtime.driver, () => !access.state.isInvited || !isInvited(), ended.signal))
    ) {
      if (first !== undefined && isInvited() && access.state.offer !== undefined) access.answer(true);
      await until(runtime.driver, () => !access.state.isMoving, ended.signal);
    }
    if (ended.signal.aborted) return undefined;
    let outcome = await claimSpace(runtime, host.code, ended.signal);
    if (outcome === 'ended' && runtime.locks.isRemoved) {
      await space.mailbox?.salvage();
      const earlier = access.codes.all().filter(({ key }) => key.signingKey === host.code.key.signingKey);
      if (access.isShutOut && earlier.some(({ device }) => access.isListedLater(deviceOf(device))))
        return { type: 'copy', space, earlier };
      outcome = await claimSpace(runtime, host.code, ended.signal);
    }
    if (outcome === 'aborted') return undefined;
    return outcome === 'ended' ? { type: 'ended' } : { type: 'here', space, earlier: outcome };
  }

  /** Ends the attempt if its link lets nobody in, and there is another that might. */
  #giveWay(pointer: Pointer, { locks }: SpaceRuntime, ended: AbortController): void {
    const check = (): void => {
      const hasRival = this.#candidates.some(
        one => one.link !== pointer.link && latestFirst(one, pointer) === 0,
      );
      if (locks.state.role === 'writer' || !hasRival) cancel = this.#host.tools.after(attemptMs, check);
      else ended.abort();
    };
    let cancel = this.#host.tools.after(attemptMs, check);
    ended.signal.addEventListener('abort', () => cancel());
  }
}
