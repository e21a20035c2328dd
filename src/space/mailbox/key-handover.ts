/**
 * Moves a space from the mailboxes of earlier keys to that of the present one. The order keeps the whole
 * space reachable at every moment, also for a recovery code (MAIL20):
 *
 *     upload the access list ─▶ fill the new mailbox ─▶ move the codes' pointers ─▶ empty the earlier ones
 *
 * A **pointer** is an editing link that is stored on the server, encrypted to a recovery code.
 */
import { equalBytes } from '../../base/bytes.ts';
import { Exchange } from '../../services/mailbox/exchange.ts';
import { Handover, type HandoverPorts, type Withdrawal } from '../../services/mailbox/handover.ts';
import { mailboxKeysOf, type MailboxKeys } from '../../services/mailbox/keys.ts';
import type { MailboxFailure } from '../../services/mailbox/ports.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { AccessList } from '../../sync/access/records.ts';
import { within } from '../until.ts';
import type { MailboxContext } from './context.ts';
import type { MailboxNotes } from './notes.ts';
import { run } from './run.ts';

/** Changes that the new mailbox lacks are looked for in this many earlier ones. */
const earlierReadMax = 3;
const storedWithinMs = 2000;

type Ports = HandoverPorts & { readonly notes: MailboxNotes };

type Phase =
  | { readonly type: 'filling' }
  /** The access list erases history, and waits for the base, the rewritten log that replaces it (MAIL21). */
  | { readonly type: 'withholding-lock' }
  /** The new mailbox has held this device's whole log, and with it the links in `pointers`. */
  | { readonly type: 'filled'; readonly pointers: ReadonlySet<string> };

export class KeyHandover {
  /** The person does not want to wait until the new mailbox is filled. */
  withdrawsAtOnce = false;
  readonly earlier: Handover;
  readonly #context: MailboxContext;
  readonly #ports: Ports;
  readonly #exchange: Exchange;
  #phase: Phase = { type: 'filling' };
  #hasReadEarlier = false;
  /** By name: the earlier mailboxes that are being emptied. */
  readonly #emptied = new Map<string, Exchange>();

  constructor(context: MailboxContext, ports: Ports, exchange: Exchange) {
    this.#context = context;
    this.#ports = ports;
    this.#exchange = exchange;
    this.earlier = new Handover(ports);
  }

  get wasFilled(): boolean {
    return this.#phase.type === 'filled';
  }
  get keepsEarlier(): boolean {
    return this.earlier.keepsOwn || this.#phase.type === 'withholding-lock';
  }
  /** The latest first. */
  get earlierKeys(): MailboxKeys[] {
    const earlier = this.#context.runtime.locks.loaded?.earlierKeys() ?? [];
    return earlier.map(({ storageKey }) => mailboxKeysOf(nobleCrypto, storageKey));
  }

  /** Also while the mailbox is off: an earlier one may still hold the space. */
  uploadAccessList(isInDoubt: boolean): Promise<void> {
    return this.#visitEarlier(isInDoubt, undefined);
  }

  /** The access list's signer may have been lost before it had filled the new mailbox (MAIL22). */
  async readEarlier(): Promise<void> {
    const { replica } = this.#context;
    const { gate } = replica;
    if (
      this.#hasReadEarlier ||
      gate?.access.accessLists.every(accessList => gate.isLogged(accessList, replica)) !== false
    )
      return;
    for (const keys of this.earlierKeys.slice(0, earlierReadMax).reverse()) {
      const failure = await this.readEnded(keys);
      if (failure !== undefined && failure !== 'blocked') return;
    }
    this.#hasReadEarlier = true;
  }

  /** Ingests what a mailbox holds, although a key rotation has retired its key. */
  readEnded(keys: MailboxKeys): Promise<MailboxFailure | undefined> {
    return run(this.#endedExchange(keys).fetch(false), this.#context.jobs.signal);
  }
  #endedExchange(keys: MailboxKeys, read: readonly string[] = []): Exchange {
    const ports = { ...this.#ports, isKeyCurrent: () => true, receiveAccessRecords: () => undefined };
    return new Exchange(
      ports,
      this.#context.replica,
      keys,
      read.map(id => [id, { device: '', runs: [] }]),
    );
  }

  /**
   * As `Withdrawal.secure`. An erasure has deleted the batches of the parts that were read before it, so the
   * notes decide for those.
   */
  async #secure(keys: MailboxKeys, isAtOnce: boolean): Promise<readonly string[] | undefined> {
    const { jobs, replica, runtime } = this.#context;
    if (this.#isUnaccepted) return [];
    const ended =
      this.#emptied.get(keys.name) ?? this.#endedExchange(keys, await this.#ports.notes.readIn(keys.name));
    this.#emptied.set(keys.name, ended);
    const { length } = replica.delivered;
    if ((await run(ended.fetch(false), jobs.signal)) !== undefined) return undefined;
    if (!isAtOnce) return replica.delivered.length === length ? ended.storedParts : undefined;
    const isStored = await within(
      runtime.platform,
      storedWithinMs,
      runtime.driver,
      () => replica.status().whole,
    );
    return isStored ? ended.storedParts : undefined;
  }

  /** The access list is an offer that nobody has accepted, so the other members may go on in the earlier mailbox. */
  get #isUnaccepted(): boolean {
    const { replica, runtime } = this.#context;
    const { lock } = runtime.locks.state;
    if (lock?.offeredMs === undefined) return false;
    const others = lock.devices.filter(({ deviceId }) => deviceId !== replica.deviceId);
    const hasLost = runtime.locks.loaded?.terms.inForce.some(terms => (terms?.lost.length ?? 0) > 0) === true;
    return others.length === 0 ? !hasLost : !others.some(({ hasLock }) => hasLock);
  }

  /** `pointers`: those that were in the log before the upload. */
  markFilled(pointers: ReadonlySet<string>): void {
    this.#phase = { type: 'filled', pointers };
  }

  /** Which of `pointers` may replace the earlier ones, which lead to more until the new mailbox is filled. */
  movable(pointers: ReadonlySet<string>): ReadonlySet<string> {
    const { replica, setting } = this.#context;
    if (replica.gate === undefined || !setting.isOn) return pointers;
    return this.#phase.type === 'filled' ? this.#phase.pointers : new Set();
  }

  /** The new mailbox must hold the whole log. `keptFiles`: as in `Withdrawal`. */
  async withdraw(keptFiles: ReadonlySet<string>): Promise<void> {
    if (!this.earlier.isFinished)
      await this.#visitEarlier(false, { keptFiles, secure: keys => this.#secure(keys, false) });
  }

  async #visitEarlier(isInDoubt: boolean, wanted: Withdrawal | undefined): Promise<void> {
    const { changed, jobs, runtime, setting } = this.#context;
    const { locks } = runtime;
    changed();
    await locks.current();
    jobs.signal.throwIfAborted();
    const isAtOnce =
      !setting.isOn ||
      this.withdrawsAtOnce ||
      locks.loaded?.terms.inForce.some(terms => terms?.withdraws) === true;
    const withdrawal = isAtOnce
      ? { keptFiles: new Set<string>(), secure: (keys: MailboxKeys) => this.#secure(keys, true) }
      : wanted;
    const withheld = withdrawal === undefined && !this.wasFilled ? this.#erasingAccessList : undefined;
    const earlier = (locks.loaded?.earlierKeys() ?? []).map(key => ({
      ...key,
      isExpected: key.isExpected && setting.wasEverOn,
      records: key.records.filter(
        bytes => withheld === undefined || !equalBytes(bytes, withheld.batch.bytes),
      ),
    }));
    if (withheld === undefined) await run(this.earlier.run(earlier, isInDoubt, withdrawal), jobs.signal);
    // An earlier removal may be unsent too, and does not wait.
    else await run(new Handover(this.#ports).run(earlier.slice(1), isInDoubt), jobs.signal);
    if (!this.wasFilled) this.#phase = { type: withheld === undefined ? 'filling' : 'withholding-lock' };
  }

  /**
   * The access list in force, if it erases history and the mailbox has no base yet. Nobody could follow it.
   */
  get #erasingAccessList(): AccessList | undefined {
    const { gate } = this.#context.replica;
    if (gate?.access.accessLists.length !== 1) return undefined;
    const hasBase = gate.bases.some(({ replicaId, sequence }) =>
      this.#exchange.holds(new Map([[replicaId, sequence + 1]])),
    );
    return hasBase ? undefined : gate.access.accessLists.find(({ batch }) => gate.isErased(batch));
  }
}
