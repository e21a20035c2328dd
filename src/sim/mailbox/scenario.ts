/**
 * Members visit one at a time, and reach each other only through a mailbox. The host loses, reorders,
 * rolls back and corrupts what it holds, a forger uploads, visits end in crashes and power cuts, and a
 * profile may be copied. Then the host behaves, and a newcomer joins.
 */
import { equalBytes, toHex } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import { voucherBytes } from '../../mailbox/keys.ts';
import { partIdOf, type Request } from '../../mailbox/messages.ts';
import { decodeBackup } from '../../sync/backup.ts';
import { decodeBatch, signatureBytes, type Batch } from '../../sync/batch.ts';
import { must, violationOf, type Outcome } from '../checker.ts';
import { Device } from '../node.ts';
import { fromSeeds, type Scenario } from '../scenario.ts';
import { TraceHash } from '../trace-hash.ts';
import { forge } from './forger.ts';
import { Host, hostFaults } from './host.ts';
import { crypto, page, run, Visit, type Member } from './visit.ts';

const counted = [
  ...hostFaults,
  'visits',
  'edits',
  'crashes',
  'forgeries',
  'copies',
  'compactions',
  'acknowledged',
] as const;
const visitsPerMinute = 6;
/** Everybody uploads; a newcomer's reads find what is damaged; that is put back; everybody fetches. */
const healingRoundsMax = 6;

class World {
  readonly counts = Object.fromEntries(counted.map(name => [name, 0])) as Record<
    (typeof counted)[number],
    number
  >;
  readonly hash = new TraceHash();
  nowMs = 0;
  readonly #random: SeededRandom;
  readonly #trace: ((line: string) => void) | undefined;
  readonly #host: Host;
  readonly #members: Member[] = [];
  /** Every batch that a device has signed and stored. */
  readonly #written = new Map<BatchId, Batch>();
  /** The batches in each part that a member has uploaded. */
  readonly #uploaded = new Map<string, readonly Uint8Array[]>();
  /** What each member's disk is known to hold. */
  readonly #held = new Map<Member, Set<BatchId>>();
  #faults = 0;

  constructor(seed: string, trace: ((line: string) => void) | undefined) {
    this.#random = new SeededRandom(`mailbox ${seed}`);
    this.#trace = trace;
    this.#host = new Host(crypto, this.#random.split('host'), fault => {
      this.counts[fault]++;
      this.#faults++;
      trace?.(`host: ${fault}`);
    });
  }

  play(minutes: number): void {
    const random = this.#random;
    for (let left = 2 + random.below(3); left > 0; left--) this.#join();
    const visits = minutes * visitsPerMinute;
    const [copyAt, hasForger] = [random.below(3 * visits), random.below(2) === 0];
    for (let visit = 0; visit < visits; visit++) {
      const member = this.#members[random.below(this.#members.length)] as Member;
      if (visit === copyAt) this.#copy(member);
      this.#visit(member, true);
      if (hasForger && random.below(3) === 0) {
        forge(this.#host, [...this.#written.values()], random);
        this.counts.forgeries++;
      }
    }
    this.#host.faults = [];
    this.#join();
    let isSame = false;
    for (let round = 0; round < healingRoundsMax && !isSame; round++) {
      const replicas = this.#members.map(member => this.#visit(member, false).replica);
      const texts = new Set(replicas.map(replica => replica.text(page).toString()));
      isSame = texts.size === 1 && replicas.every(({ delivered }) => delivered.length === this.#written.size);
    }
    must(
      isSame,
      'all converge',
      () => `not after ${String(healingRoundsMax)} rounds with a host that behaves`,
    );
  }

  #join(): Member {
    const index = this.#members.length;
    const device = new Device(index, crypto, this.#random.split(`device ${String(index)}`), () => this.nowMs);
    const member = { device, notes: [] };
    this.#members.push(member);
    return member;
  }
  /** Both go on writing the same log, which forks. */
  #copy({ device, notes }: Member): void {
    const copy = this.#join();
    copy.device.keys = device.keys;
    copy.notes = notes;
    device.disk.copyTo(copy.device.disk);
    this.counts.copies++;
  }

  #request(request: Request) {
    if (request.type === 'put') {
      const backup = decodeBackup(request.bytes.subarray(voucherBytes + signatureBytes));
      this.#uploaded.set(
        partIdOf(crypto, request.owner, request.bytes),
        backup.ok ? backup.value.batches : [],
      );
      if (request.replaces.length > 0) this.counts.compactions++;
      this.hash.bytes(request.bytes);
    }
    return this.#host.request(request);
  }

  #visit(member: Member, isRough: boolean): Visit {
    const random = this.#random;
    const { index, disk } = member.device;
    const held = this.#held.get(member) ?? new Set();
    this.#held.set(member, held);
    this.counts.visits++;
    this.#trace?.(`device ${String(index)} visits; the mailbox has ${String(this.#host.parts.length)} parts`);
    const visit = new Visit(member, request => this.#request(request), {
      pass: ms => (this.nowMs += ms),
      kept: bytes => {
        const batch = decodeBatch(crypto, bytes);
        if (!batch.ok) return;
        this.#written.set(batch.value.id, batch.value);
        held.add(batch.value.id);
      },
    });
    const { replica, exchange } = visit;
    for (const id of held)
      must(replica.has(id), 'no device loses anything', () => `device ${String(index)} has lost batch ${id}`);
    let stepsLeft = isRough && random.below(5) === 0 ? random.below(40) : Infinity;
    const crashes = (): boolean => stepsLeft-- <= 0;
    for (
      let rounds = isRough ? 1 + random.below(6) : 1;
      rounds > 0 && stepsLeft > 0 && !visit.mustReopen;
      rounds--
    ) {
      for (let edits = isRough ? random.below(4) : 0; edits > 0; edits--)
        visit.type(random.below(replica.text(page).length + 1), `<${String(this.counts.edits++)}>`);
      const faults = this.#faults;
      let failure = run(exchange.fetch(true), crashes);
      if (failure === undefined) visit.wait(random.below(4) === 0 ? 70_000 : 1000);
      failure ??= run(exchange.compact(), crashes) ?? run(exchange.upload(), crashes);
      if (failure !== 'crashed') member.notes = exchange.summaries;
      if (failure === undefined && faults === this.#faults) this.#checkAcknowledged(visit);
    }
    // A power cut after the exchange leaves notes of batches that the disk has lost.
    if (stepsLeft <= 0 || (isRough && random.below(4) === 0)) {
      this.counts.crashes++;
      disk.losePower(() => false);
    } else disk.sync();
    for (const { batchId, bytes } of disk.load().batches) {
      const genuine = this.#written.get(batchId)?.bytes;
      const isGenuine = genuine !== undefined && equalBytes(genuine, bytes);
      must(
        isGenuine,
        'nothing forged is accepted',
        () => `device ${String(index)} has stored batch ${batchId}`,
      );
      held.add(batchId);
    }
    return visit;
  }

  /** "You can close this device" must rest on parts that members have uploaded, and the host lists. */
  #checkAcknowledged({ replica, exchange }: Visit): void {
    if (exchange.covered !== replica.delivered.length) return;
    this.counts.acknowledged++;
    const signatureIn = (bytes: Uint8Array): string => toHex(bytes.subarray(-16));
    const there = new Set(
      this.#host.parts.flatMap(({ id }) => this.#uploaded.get(id) ?? []).map(signatureIn),
    );
    for (const { id, bytes } of this.#written.values())
      must(
        !replica.has(id) || there.has(signatureIn(bytes)),
        'what is reported as in the mailbox is there',
        () => `no member’s part holds batch ${id}`,
      );
  }
}

function playMailbox(seed: string, minutes: number, trace?: (line: string) => void): Outcome {
  const world = new World(seed, trace);
  const violation = violationOf(() => world.play(minutes));
  return { seed, violation, atMs: world.nowMs, counts: world.counts, hash: world.hash.toString() };
}

export const mailboxScenario: Scenario = {
  name: 'mailbox',
  plays: 'members who visit one at a time, a mailbox that loses and corrupts parts, and a forger',
  invariant: 'all converge',
  needs: { ...fromSeeds(30, ...counted), ...fromSeeds(0, 'visits', 'edits') },
  swarm: { seeds: 8, minutes: 3 },
  run: playMailbox,
};
