/**
 * Members visit one at a time, and reach each other only through a mailbox. The host loses, reorders,
 * rolls back and corrupts what it holds, a forger uploads, visits end in crashes and power cuts, and a
 * profile may be copied. Then the host behaves, and a newcomer joins.
 */
import { longLogBatches } from '../../replica/history/history.ts';
import { MailboxService } from '../../space/services/mailbox.ts';
import { must, type Outcome } from '../checker.ts';
import { fromSeeds, type AsyncScenario } from '../scenario.ts';
import { chance, oneOf } from '../sync/generate.ts';
import { TraceHash } from '../trace-hash.ts';
import { VirtualDevice } from '../year/device.ts';
import { violationIn } from '../year/violation.ts';
import { VirtualWorld } from '../year/world.ts';
import { MailboxChecker } from './checker.ts';
import { forge, forgerName } from './forger.ts';
import { HostFaults, hostFaults } from './host.ts';

const counted = [
  ...hostFaults,
  'visits',
  'edits',
  'crashes',
  'forgeries',
  'copies',
  'compactions',
  'acknowledged',
  'packsMade',
  'packsUploaded',
] as const;
const visitsPerMinute = 6;
/** Everybody uploads; a newcomer's reads find what is damaged; that is put back; everybody fetches. */
const healingRoundsMax = 6;

class Visits {
  readonly counts = Object.fromEntries(counted.map(name => [name, 0])) as Record<
    (typeof counted)[number],
    number
  >;
  readonly hash = new TraceHash();
  readonly #world: VirtualWorld;
  readonly #trace: ((line: string) => void) | undefined;
  readonly #hostFaults: HostFaults;
  readonly #checker = new MailboxChecker();
  readonly #members: VirtualDevice[] = [];
  #faults = 0;

  constructor(world: VirtualWorld, trace: ((line: string) => void) | undefined) {
    const { host, random } = world;
    this.#world = world;
    this.#trace = trace;
    world.longLogBatches = oneOf(random, [4, 8, 16, longLogBatches]);
    world.diskStallMs = oneOf(random, [0, 30, 300]);
    this.#hostFaults = new HostFaults(host, random.split('host'), fault => {
      this.counts[fault]++;
      this.#faults++;
      trace?.(`host: ${fault}`);
    });
    host.intercept = (request, address, serve) => {
      if (request.type === 'put' && address !== forgerName) {
        if (this.#checker.uploaded(request)) this.counts.packsUploaded++;
        if (request.replaces.length > 0) this.counts.compactions++;
        this.hash.bytes(request.bytes);
      }
      return this.#hostFaults.answer(request, serve);
    };
  }

  async run(minutes: number): Promise<void> {
    const { random } = this.#world;
    const founder = this.#join();
    await this.#calmVisit(founder);
    const link = founder.runtime.locks.shareLink();
    for (let left = 1 + random.below(3); left > 0; left--) this.#join(link);
    const visits = Math.ceil(minutes * visitsPerMinute);
    const copyAt = random.below(3 * visits);
    const compactAt = random.below(Math.ceil(1.5 * visits));
    const hasForger = chance(random, 2);
    for (let visit = 0; visit < visits; visit++) {
      const member = visit === compactAt ? founder : oneOf(random, this.#members);
      if (visit === copyAt) {
        // Both go on writing the same log, which forks.
        this.#trace?.(`${member.name} is copied`);
        this.#join().copyProfile(member);
        this.counts.copies++;
      }
      await this.#roughVisit(member, visit === compactAt);
      if (hasForger && chance(random, 3)) {
        this.#trace?.('the forger uploads');
        await forge(this.#world, this.#hostFaults, founder.runtime, [...this.#checker.written.values()]);
        this.counts.forgeries++;
      }
    }
    this.#trace?.('the host behaves');
    this.#hostFaults.kinds = [];
    this.#join(link);
    await this.#converge();
  }

  async #converge(): Promise<void> {
    const members = this.#members;
    const { written } = this.#checker;
    for (let round = 1; ; round++) {
      for (const member of members) await this.#calmVisit(member);
      const texts = new Set(members.map(({ page }) => page.text()));
      const lengths = members.map(({ runtime }) => runtime.replica.delivered.length);
      if (texts.size === 1 && lengths.every(length => length === written.size)) return;
      must(
        round < healingRoundsMax,
        'all converge',
        () =>
          `after ${String(round)} rounds with a host that behaves, they have ${lengths.join(', ')} of ${String(written.size)} batches`,
      );
    }
  }

  #join(link?: string): VirtualDevice {
    const member = new VirtualDevice(this.#world, `device ${String(this.#members.length)}`, link);
    member.disk.onCommit = transaction => {
      if (transaction.packed !== undefined) this.counts.packsMade++;
      this.#checker.stored(member, transaction);
    };
    this.#members.push(member);
    return member;
  }

  async #open(member: VirtualDevice): Promise<MailboxService> {
    const runtime = await member.open();
    this.counts.visits++;
    this.#trace?.(`${member.name} visits with ${String(runtime.replica.delivered.length)} batches`);
    this.#checker.checkOpened(member);
    return new MailboxService(runtime, { isOnByDefault: true });
  }

  async #calmVisit(member: VirtualDevice): Promise<void> {
    await this.#exchange(member, await this.#open(member));
    await member.runtime.close();
    this.#checker.checkStored(member);
  }

  async #roughVisit(member: VirtualDevice, compacts: boolean): Promise<void> {
    const world = this.#world;
    const { random } = world;
    const mailbox = await this.#open(member);
    if (compacts) {
      this.#trace?.('it compacts the space');
      await (await member.runtime.history()).compact();
    }
    const crashes = chance(random, 3);
    for (let rounds = random.below(6) + Number(!crashes); rounds > 0; rounds--) {
      await this.#type(member);
      await this.#exchange(member, mailbox);
      // Long enough for packing, or for batches that were read back to leave memory.
      if (chance(random, 3)) await world.sleep(chance(random, 8) ? 70_000 : 2500);
    }
    if (crashes) {
      if (chance(random, 2)) await this.#type(member);
      // A power cut after the exchange leaves notes of batches that the disk has lost.
      await Promise.race([mailbox.sync(), world.sleep(random.below(600))]);
      await member.crash();
    } else await member.runtime.close();
    this.#checker.checkStored(member);
    if (crashes) {
      this.#trace?.('it loses power');
      this.counts.crashes++;
      member.disk.cutPower();
      this.#checker.lostPower(member);
    }
    // Requests that were under way arrive.
    await world.sleep(100);
  }

  async #type({ page }: VirtualDevice): Promise<void> {
    const { random } = this.#world;
    for (let edits = random.below(chance(random, 12) ? 16 : 4); edits > 0; edits--) {
      const at = random.below(page.text().length + 1);
      page.write([{ from: at, to: at, insert: `<${String(this.counts.edits++)}>` }]);
      await this.#world.sleep(100);
    }
  }

  async #exchange(member: VirtualDevice, mailbox: MailboxService): Promise<void> {
    const faults = this.#faults;
    const { isCurrent, failure } = await mailbox.sync();
    this.#trace?.(`exchange: ${failure ?? (isCurrent ? 'current' : 'not current')}`);
    if (!isCurrent || failure !== undefined || faults !== this.#faults) return;
    this.counts.acknowledged++;
    this.#checker.checkAcknowledged(member, this.#world.host);
  }
}

async function runMailbox(seed: string, minutes: number, trace?: (line: string) => void): Promise<Outcome> {
  const world = new VirtualWorld(`mailbox ${seed}`);
  const visits = new Visits(world, trace);
  const violation = await violationIn(world, () => visits.run(minutes));
  return { seed, violation, atMs: world.nowMs, counts: visits.counts, hash: visits.hash.toString() };
}

export const mailboxScenario: AsyncScenario = {
  name: 'mailbox',
  plays: 'members who visit one at a time, a mailbox that loses and corrupts parts, and a forger',
  invariant: 'all converge',
  needs: { ...fromSeeds(30, ...counted), ...fromSeeds(0, 'visits', 'edits') },
  swarm: { seeds: 8, minutes: 3 },
  run: runMailbox,
};
