/**
 * `--scenario takeovers`: admins, editors, newcomers and restored devices try to take over a space's Raft group,
 * across partitions, restarts and key rotations, while all commit and book.
 */
import { toHex } from '../../base/bytes.ts';
import { nobleCrypto as crypto } from '../../base/crypto.ts';
import { SeededRandom } from '../../base/random.ts';
import { signedBytes, type UnsignedEpochRecord } from '../../replica/raft-group/epoch-record.ts';
import { mandateOf } from '../../replica/raft-group/mandate.ts';
import { encodeEpochRecordMessage } from '../../replica/raft-group/messages.ts';
import { accessHashOf } from '../../replica/raft-group/writers.ts';
import { groupBackend } from '../../replica/store/backend.ts';
import { StoreSession } from '../../replica/store/session.ts';
import { Transactor } from '../../replica/store/transactor.ts';
import { grantMessage, type Grant } from '../../sync/access/grants.ts';
import { must, Violation } from '../checker.ts';
import { fromSeeds, type AsyncScenario } from '../scenario.ts';
import { Groups, signatureOf, spaceId, type ModelLock, type Tab, type TabOptions } from './groups.ts';
import { Outcomes, rules } from './outcomes.ts';

const stepsPerMinute = 30;
const tickMs = 250;
const settledWithinMs = 40_000;
const devicesMax = 7;

const noCounts = () => ({
  commits: 0,
  bookings: 0,
  partitions: 0,
  restarts: 0,
  rotations: 0,
  byAdmins: 0,
  byNewcomers: 0,
  byRestored: 0,
  refusedEditors: 0,
  forgeries: 0,
  reportedCommits: 0,
  reportedBookings: 0,
  carriedOver: 0,
  runsWithoutAdmin: 0,
});

class Run {
  readonly counts = noCounts();
  readonly world = new Groups(tickMs);
  readonly outcomes = new Outcomes(this.counts);
  readonly #random: SeededRandom;
  readonly #trace: ((line: string) => void) | undefined;
  /** In a third of the runs no admin acts, so nothing may change at all. */
  readonly #adminsAct: boolean;
  readonly #transactors = new WeakMap<object, Transactor>();
  #admins: readonly Tab[] = [];
  /** The latest access list. A device follows it at some later step. */
  #list: ModelLock | undefined;
  #numbers = 0;

  constructor(seed: string, trace: ((line: string) => void) | undefined) {
    this.#random = new SeededRandom(`takeovers ${seed}`);
    this.#trace = trace;
    this.#adminsAct = this.#random.below(3) > 0;
    this.counts.runsWithoutAdmin = Number(!this.#adminsAct);
  }

  async play(steps: number): Promise<void> {
    const founder = await this.#add({ isFounder: true, isEditor: false });
    this.#admins = [founder];
    await this.#addAdmin();
    for (let editors = this.#random.below(3); editors >= 0; editors--) await this.#add({});
    this.#pass(500 + this.#random.below(8000));
    for (let step = 0; step < steps; step++) {
      await this.#step(this.#any(this.world.tabs));
      for (const tab of this.world.tabs)
        if (tab.isUp && tab.options.lock !== this.#list && this.#random.below(3) === 0)
          await this.#follow(tab);
      this.#pass(tickMs * (1 + this.#random.below(12)));
    }
    await this.#settle();
    this.outcomes.checkEnd(this.world.tabs, this.#list);
  }

  async #step(tab: Tab): Promise<void> {
    const { counts, world } = this;
    const kind = this.#random.below(24);
    if (!tab.isUp) {
      this.#say(tab, 'opens');
      await tab.open();
    } else if (kind < 8) this.#commit(tab);
    else if (kind < 11) this.#book(tab);
    else if (kind < 14) {
      const side = world.tabs.filter(one => one === tab || this.#random.below(3) === 0);
      this.#say(tab, `is cut off with ${side.map(({ index }) => index).join()}`);
      world.heal();
      world.split(...side);
      counts.partitions++;
    } else if (kind < 15) {
      this.#say(tab, 'sees the network heal');
      world.heal();
    } else if (kind < 16) {
      this.#say(tab, 'crashes');
      tab.kill();
      counts.restarts++;
    } else if (kind < 20) this.#takeOver(tab);
    else if (kind < 21) this.#forge(tab);
    else if (kind < 22) await this.#rotate(tab);
    else if (world.tabs.length < devicesMax) await (kind < 23 ? this.#newcomer() : this.#restore(tab));
  }

  // ── Devices ───────────────────────────────────────────────────────────────────────────────────────────────

  async #add(options: TabOptions): Promise<Tab> {
    const tab = await this.world.add({ isEditor: true, ...(this.#list && { lock: this.#list }), ...options });
    tab.clockOffsetMs = this.#random.below(20_000);
    this.#list?.access.writers.add(toHex(tab.deviceKey));
    return tab;
  }
  async #addAdmin(): Promise<Tab> {
    const tab = await this.#add({});
    tab.options = { ...tab.options, grants: [this.#grant(this.#admins[0] as Tab, tab)] };
    this.#admins = [...this.#admins, tab];
    return tab;
  }
  #grant(issuer: Tab, holder: Tab): Grant {
    const under = holder.options.lock?.access.accessLists.map(({ batch }) => batch.id) ?? [];
    const message = grantMessage(spaceId, under, toHex(holder.deviceKey));
    return { issuer: toHex(issuer.deviceKey), signature: signatureOf(issuer.deviceKey, message) };
  }
  /** It has the link, has met nobody, and at once tries to take over. */
  async #newcomer(): Promise<void> {
    const tab = await (this.#random.below(2) === 0 ? this.#addAdmin() : this.#add({}));
    this.#say(tab, 'joins, and meets nobody');
    this.world.split(tab);
    if (!this.#takeOver(tab)) return;
    this.counts.byNewcomers++;
    this.#pass(3000);
    if (this.#random.below(2) === 0) this.#commit(tab);
  }
  /** A new device has the backup of `original`. It signs an offer, and takes over as that one's admin. */
  async #restore(original: Tab): Promise<void> {
    if (!this.#adminsAct) return;
    const tab = await this.#add({});
    this.#say(tab, `is restored from a backup of ${original.index}, and signs an offer`);
    this.#admins = [tab];
    await this.#sign(tab);
    this.outcomes.offered();
    if (this.#takeOver(tab)) this.counts.byRestored++;
  }
  async #rotate(tab: Tab): Promise<void> {
    if (!this.#admins.includes(tab) || tab.options.lock !== this.#list) return;
    this.#say(tab, 'rotates the key');
    this.counts.rotations++;
    await this.#sign(tab);
  }
  /** The next access list, with everybody on it. */
  async #sign(signer: Tab): Promise<void> {
    const older = [...(this.#list?.access.accessLists[0]?.older ?? []), undefined];
    const devices = this.world.tabs.map(tab => ({
      deviceKey: toHex(tab.deviceKey),
      role: this.#admins.includes(tab) ? 'owner' : 'writer',
    }));
    const batch = { id: toHex(crypto.sha256(Uint8Array.of(older.length))) };
    const accessLists = [{ signer: toHex(signer.deviceKey), batch, older, devices }];
    this.#list = { access: { accessLists, writers: new Set(devices.map(({ deviceKey }) => deviceKey)) } };
    await this.#follow(signer);
  }
  async #follow(tab: Tab): Promise<void> {
    if (this.#list === undefined || tab.options.lock === this.#list) return;
    this.#say(tab, 'follows the access list');
    tab.options = { ...tab.options, grants: undefined };
    await tab.follow(this.#list);
  }

  // ── Takeovers ─────────────────────────────────────────────────────────────────────────────────────────────

  #takeOver(tab: Tab): boolean {
    const isAdmin = this.#isAdminByOwnList(tab);
    if (isAdmin && !this.#adminsAct) return false;
    const { group } = tab;
    const refusal = (group.machine?.index ?? 0) > 0 ? group.recover() : group.restore([], 1);
    tab.flush();
    this.#say(tab, `takes over: ${refusal?.reason ?? 'begun'}`);
    if (refusal?.reason === 'not-admin') this.counts.refusedEditors++;
    if (refusal !== undefined) return false;
    must(isAdmin, rules.adminsOnly, () => `device ${tab.index} is no admin, and takes over`);
    this.counts.byAdmins++;
    this.outcomes.takenOverBy(tab);
    return true;
  }
  #isAdminByOwnList({ options: { lock, grants, isEditor }, deviceKey }: Tab): boolean {
    const listed = lock?.access.accessLists[0]?.devices?.find(one => one.deviceKey === toHex(deviceKey));
    return grants !== undefined || (lock === undefined ? isEditor === false : listed?.role === 'owner');
  }
  /** An editor's modified client announces a takeover. */
  #forge(tab: Tab): void {
    const own = tab.group.epochRecord;
    if (own === undefined || this.#isAdminByOwnList(tab)) return;
    const epoch = own.record.epoch + 9;
    const signer = toHex(tab.deviceKey);
    const { lock } = tab.options;
    const plain = {
      record: { ...own.record, epoch, before: epoch - 1, signer, member: 1 },
      accessHash: accessHashOf({ crypto, gate: lock }),
    };
    const selfGranted = this.#grant(tab, tab);
    const admin = lock?.access.accessLists[0]?.signer ?? toHex((this.world.tabs[0] as Tab).deviceKey);
    const forgeries: UnsignedEpochRecord[] = [
      { ...plain, grants: [] },
      { ...plain, grants: [selfGranted] },
      { ...plain, grants: [{ ...selfGranted, issuer: admin }] },
      // Under an access list, a record without a mandate passes for a renewal (SECURITY.md).
      ...(lock === undefined && this.world.tabs.every(({ group }) => group.epochRecord) ? [plain] : []),
      ...(lock === undefined && own.storeSinceMs === undefined && own.grants
        ? [{ ...plain, heirOf: own }]
        : []),
    ];
    const forged = this.#any(forgeries);
    const signature = signatureOf(tab.deviceKey, signedBytes(crypto, spaceId, forged));
    this.#say(tab, `forges a takeover of kind ${forgeries.indexOf(forged)}`);
    this.counts.forgeries++;
    for (const peer of this.world.tabs)
      if (peer !== tab) this.world.send(tab, peer, encodeEpochRecordMessage({ ...forged, signature }));
    this.#pass(2 * tickMs);
    for (const { group, index } of this.world.tabs)
      must(
        group.epochRecord?.record.member !== 1,
        rules.adminsOnly,
        () => `device ${index} follows the takeover of the editor ${tab.index}`,
      );
  }

  // ── Work ──────────────────────────────────────────────────────────────────────────────────────────────────

  #commit(tab: Tab): void {
    const number = ++this.#numbers;
    let epochRecord = tab.group.epochRecord;
    const write = this.outcomes.writerOf(number, this.#random.below(4) === 0);
    this.#transactorOf(tab).transact(
      tx => {
        epochRecord = tab.group.epochRecord;
        return write(tx);
      },
      {},
      outcome => {
        if (!outcome.ok || epochRecord === undefined) return;
        this.#say(tab, `has committed ${number} in epoch ${epochRecord.record.epoch}`);
        this.outcomes.committed(number, outcome.value, epochRecord);
      },
    );
  }
  #transactorOf(tab: Tab): Transactor {
    const { client, group } = tab;
    const clock = { monotonicMs: () => this.world.nowMs, wallMs: () => this.world.nowMs };
    const transactor =
      this.#transactors.get(group) ??
      new Transactor(
        new StoreSession(
          groupBackend(client, () => group),
          clock,
        ),
        this.#random.split(`${this.#numbers}`),
      );
    this.#transactors.set(group, transactor);
    return transactor;
  }
  #book(tab: Tab): void {
    const requestId = `request ${++this.#numbers}`;
    tab.client.book(
      requestId,
      { resource: 'hall', places: 9, place: 1 + this.#random.below(9) },
      () => undefined,
    );
    this.outcomes.requested(requestId, tab);
  }

  #pass(ms: number): void {
    for (let passed = 0; passed < ms; passed += tickMs) {
      this.world.pass(tickMs);
      for (const tab of this.world.tabs) {
        if (!tab.isUp) continue;
        this.#transactors.get(tab.group)?.session.poll();
        this.outcomes.observe(tab);
      }
    }
  }
  async #settle(): Promise<void> {
    const { tabs } = this.world;
    this.world.heal();
    for (const tab of tabs) {
      if (!tab.isUp) await tab.open();
      await this.#follow(tab);
    }
    const isSettled = ({ group }: Tab): boolean =>
      group.epochId === tabs[0]?.group.epochId &&
      group.epochRecord?.accessHash === accessHashOf({ crypto, gate: this.#list }) &&
      group.view().decides &&
      !group.hasFormerStores;
    // It must last, since a carry-over or a renewal may be about to begin.
    for (let [waitedMs, settledMs] = [0, 0]; settledMs < 3000; waitedMs += 1000) {
      must(waitedMs < 2 * settledWithinMs, rules.goesOn, () => this.#describe());
      if (waitedMs === settledWithinMs) {
        // An epoch whose only voter followed another before it told anybody leaves no trace but its record.
        must(this.#adminsAct, rules.goesOn, () => this.#describe());
        this.#admins.some(admin => this.#takeOver(admin));
      }
      this.#pass(1000);
      settledMs = tabs.every(isSettled) ? settledMs + 1000 : 0;
    }
    this.#trace?.(this.#describe());
  }

  #describe(): string {
    const lines = this.world.tabs.map(({ index, group }) => {
      const { epoch, role, applied, decides } = group.view();
      const authority = group.epochRecord && mandateOf(group.epochRecord)?.record.epoch;
      return `${index}: epoch ${epoch} ${group.epochId}, authority ${authority}, ${role}, applied ${applied}, decides ${decides}`;
    });
    return lines.join('; ');
  }
  #any<T>(list: readonly T[]): T {
    return list[this.#random.below(list.length)] as T;
  }
  #say({ index, group }: Tab, what: string): void {
    this.#trace?.(`${this.world.nowMs} device ${index} (epoch ${group.view().epoch}) ${what}`);
  }
}

export const takeoverScenario: AsyncScenario = {
  name: 'takeovers',
  plays: 'takeovers by admins, editors, newcomers and restored devices, with partitions and key rotations',
  invariant: rules.reported,
  needs: { ...fromSeeds(40, ...Object.keys(noCounts())), ...fromSeeds(0, 'commits') },
  swarm: { seeds: 60, minutes: 1 },
  async run(seed, minutes, trace) {
    const run = new Run(seed, trace);
    let violation: Violation | undefined;
    try {
      await run.play(Math.ceil(minutes * stepsPerMinute));
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      violation = error;
    }
    const hash = run.world.tabs[0]?.group.epochId ?? '';
    return { seed, violation, atMs: run.world.nowMs, counts: run.counts, hash };
  },
};
