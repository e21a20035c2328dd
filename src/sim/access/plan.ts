/**
 * The plan of a seed of the scenario `locks`: a swarm plan (a random workload with faults), each device's
 * role in it, and what people do about access. As in the swarm, each seed leaves out about half of what could
 * happen.
 */
import { SeededRandom } from '../../base/random.ts';
import { longLogBatches } from '../../replica/history/history.ts';
import { between, chance, pickFaults, pickPlan, pickWorkload, oneOf } from '../sync/generate.ts';
import type { Fault, HarmType, Plan, Workload } from '../sync/plan.ts';

/**
 * Ana has made the space; Bo, Cy and Eli are in it from the start. `copy`: of Ana's profile.
 * `eli-copy`: of his, from last week. `eli-browser`: another device of his. `cheat`: a reader with a
 * changed client. `restored`: a new device that opens a member's backup.
 */
export type Part =
  | 'ana'
  | 'bo'
  | 'cy'
  | 'eli'
  | 'copy'
  | 'newcomer'
  | 'reader'
  | 'restored'
  | 'eli-copy'
  | 'eli-browser'
  | 'cheat';

/** The first four devices, and their first tabs. */
export const [ana, bo, cy, eli] = [0, 1, 2, 3];

export type Deed =
  /** `removes`: Eli's devices do not stay. */
  | { readonly type: 'lock'; readonly node: number; readonly removes: boolean; readonly keepsLink: boolean }
  | { readonly type: 'link'; readonly node: number; readonly to: number; readonly edits: boolean }
  /** Disk, keys and keyring go to another device, which stays closed. */
  | { readonly type: 'copy'; readonly device: number; readonly to: number }
  /** A copy is opened. With `locks` it signs an access list before it goes online. */
  | { readonly type: 'open'; readonly device: number; readonly locks?: { readonly removes: boolean } }
  /** Ana's devices are gone, for good or for `awayMs`, and Bo offers to take over. */
  | { readonly type: 'lose'; readonly removes: boolean; readonly awayMs?: number }
  | { readonly type: 'book'; readonly node: number; readonly slot: number }
  /** The node saves a backup and its link, which device `to` opens after `afterMs`. */
  | { readonly type: 'backup'; readonly node: number; readonly to: number; readonly afterMs: number }
  /**
   * A stored batch or pack is corrupted, which Ana can give back: this one in the order of writing, or any.
   */
  | { readonly type: 'rot'; readonly device: number; readonly record?: number }
  | { readonly type: 'compact'; readonly node: number }
  /** The node types enough for a snapshot on every device that receives it. */
  | { readonly type: 'flood'; readonly node: number }
  /** Records that must not count: `forgeries.ts`. */
  | { readonly type: 'forge'; readonly node: number }
  /** All that a device's disk has is read on a node, as a file. */
  | { readonly type: 'file'; readonly device: number; readonly node: number }
  /** The node continues alone under a first access list of its own, and sends a member the link. */
  | { readonly type: 'lure'; readonly node: number; readonly to: number };

export interface AccessPlan extends Plan {
  /** By device. */
  readonly parts: readonly Part[];
  /** The secret names Ana's device; in an older space it does not. */
  readonly isFounded: boolean;
  /** From this many batches on, a log is packed. */
  readonly longLogBatches: number;
  /** Each waits until it can be done. */
  readonly deeds: readonly { readonly atMs: number; readonly deed: Deed }[];
}

const extras: readonly (readonly [Part, oneIn: number])[] = [
  ['copy', 4],
  ['newcomer', 2],
  ['newcomer', 4],
  ['reader', 2],
  ['eli-copy', 2],
  ['eli-browser', 3],
  ['cheat', 2],
  ['restored', 3],
];
/** Deeds determine who is copied and what may rot, and a wiped device would be a newcomer. */
const leftOut: readonly HarmType[] = ['clone', 'wipe', 'corrupt'];

export function pickAccessPlan(seed: string, minutes: number): AccessPlan {
  const plan = pickPlan(seed, { minutes });
  const { safetyMs } = plan;
  const random = new SeededRandom(`locks ${seed}`);
  const parts: Part[] = ['ana', 'bo', 'cy', 'eli'];
  for (const [part, oneIn] of extras) if (chance(random, oneIn)) parts.push(part);
  const devices = parts.map((_, device) => device);
  for (const device of [ana, oneOf(random, [bo, cy])])
    if (chance(random, device === ana ? 2 : 3)) devices.push(device);
  const nodes = devices.map(device => ({ device, workload: calmed(pickWorkload(random, minutes)) }));
  const story = new Story(random.split('story'), parts, devices, safetyMs);
  const generated = pickFaults(random.split('faults'), nodes, safetyMs);
  return {
    ...plan,
    nodes,
    strangers: [],
    core: undefined,
    faults: [...generated.filter(({ harm }) => !leftOut.includes(harm.type)), ...story.faults],
    parts,
    isFounded: !chance(random, 5),
    longLogBatches: chance(random, 3) ? longLogBatches : oneOf(random, [8, 16, 32]),
    deeds: story.deeds.sort((one, other) => one.atMs - other.atMs),
  };
}

/** A device that writes names all that it has, so most is at stake on one that seldom does. */
function calmed(workload: Workload): Workload {
  return {
    ...workload,
    editsPerS: Math.min(1, workload.editsPerS / 2),
    burst: Math.min(4, workload.burst),
    pastes: 0,
  };
}

/** Deeds, and the faults that go with them. Times are shares of the safety phase. */
class Story {
  readonly deeds: { atMs: number; deed: Deed }[] = [];
  readonly faults: Fault[] = [];
  readonly #random: SeededRandom;
  readonly #parts: readonly Part[];
  /** By node. */
  readonly #devices: readonly number[];
  readonly #safetyMs: number;
  /** When Ana rotates the key. */
  readonly #rotations: readonly number[];
  /** When she removes Eli. */
  readonly #removal: number;

  constructor(random: SeededRandom, parts: readonly Part[], devices: readonly number[], safetyMs: number) {
    this.#random = random;
    this.#parts = parts;
    this.#devices = devices;
    this.#safetyMs = safetyMs;
    const count = 1 + random.below(3);
    this.#rotations = Array.from({ length: count }, (_, n) => 0.15 + (0.6 * (n + random.fraction())) / count);
    this.#removal = oneOf(random, this.#rotations);
    this.#rotateKey();
    this.#beAway();
    for (const [device, part] of parts.entries()) this.#act(device, part);
    this.#sleep();
    if (chance(random, 3)) this.#loseFounder();
    else if (chance(random, 3) && !parts.includes('copy'))
      for (const device of [bo, cy, cy]) this.#at(this.#after(0.2), { type: 'rot', device });
    if (chance(random, 3)) this.#at(this.#after(0.1), { type: 'compact', node: ana });
  }

  #rotateKey(): void {
    const random = this.#random;
    const tab = this.#devices.lastIndexOf(ana);
    for (const [n, at] of this.#rotations.entries()) {
      const removes = at === this.#removal;
      this.#at(at, { type: 'lock', node: ana, removes, keepsLink: n === 0 && !removes && chance(random, 2) });
      if (tab !== ana && chance(random, n === 0 ? 6 : 2))
        this.#at(at, { type: 'lock', node: tab, removes: chance(random, 3), keepsLink: false });
      // Between the access list, the keyring and the next opening.
      for (const node of [ana, bo]) {
        if (!chance(random, 3)) continue;
        const harm = chance(random, 2)
          ? ({ type: 'crash', node } as const)
          : ({ type: 'power', device: node } as const);
        this.#befall(at + between(random, 0, oneOf(random, [20, 300])) / this.#safetyMs, 0.01, harm);
      }
    }
  }

  /** A second tab sleeps through the removal, and wakes beside Eli before anybody has notified either. */
  #sleep(): void {
    const random = this.#random;
    for (const [node, device] of this.#devices.entries()) {
      if (node < this.#parts.length || chance(random, 4)) continue;
      const [from, length] = [this.#removal - between(random, 0.002, 0.05), between(random, 0.06, 0.15)];
      this.#befall(from, length, { type: chance(random, 2) ? 'freeze' : 'offline', node });
      const isApart = (one: number) => one === node || this.#devices[one] === eli;
      const nodes = [...this.#devices.keys()];
      const groups = [nodes.filter(isApart), nodes.filter(one => !isApart(one))];
      if (device === ana || chance(random, 2))
        this.#befall(from, length + 0.1, { type: 'partition', groups, oneWay: false });
    }
  }

  /** If Ana comes back, she and Bo have booked the same slots meanwhile. */
  #loseFounder(): void {
    const random = this.#random;
    const removes = chance(random, 2);
    if (this.#parts.includes('copy') || chance(random, 3)) {
      this.#at(this.#after(this.#rotations[0]), { type: 'lose', removes });
      return;
    }
    const at = between(random, 0.1, 0.7);
    this.#at(at, { type: 'lose', removes, awayMs: Math.round(between(random, 0.1, 0.3) * this.#safetyMs) });
    this.#at(at / 2, { type: 'book', node: oneOf(random, [ana, bo, cy]), slot: 0 });
    for (const node of [ana, bo, cy])
      for (const slot of [1, 2]) this.#at(at + between(random, 0.01, 0.25), { type: 'book', node, slot });
  }

  /** Cy misses a key rotation or all of them: offline, or cut off with Eli. */
  #beAway(): void {
    const random = this.#random;
    if (chance(random, 4)) return;
    const from = (chance(random, 2) ? this.#removal : (this.#rotations[0] ?? 0)) - between(random, 0, 0.08);
    const until = this.#after(chance(random, 2) ? this.#removal : this.#rotations.at(-1));
    const nodes = [...this.#devices.keys()];
    const away = chance(random, 2) ? /^(cy|eli)/ : /^(cy|eli|copy)/;
    const isAway = (node: number) => away.test(this.#parts[this.#devices[node] ?? 0] ?? '');
    const groups = [nodes.filter(isAway), nodes.filter(node => !isAway(node))];
    this.#befall(
      from,
      until - from,
      chance(random, 3) ? { type: 'offline', node: cy } : { type: 'partition', groups, oneWay: false },
    );
    if (chance(random.split('flood'), 4)) this.#at(from + 0.01, { type: 'flood', node: eli });
    // The server goes down while Cy is being notified.
    if (chance(random, 2))
      this.#befall(until + between(random, 0, 500) / this.#safetyMs, 0.02, { type: 'signaling' });
  }

  #act(device: number, part: Part): void {
    const random = this.#random;
    const members = [ana, bo, cy];
    const giver = () => oneOf(random, this.#parts[device - 1] === 'newcomer' ? [bo, device - 1] : members);
    if (part === 'copy') {
      const at = this.#rotations.at(chance(random, 6) ? 0 : -1) ?? 0;
      this.#at(at - between(random, 0.005, 0.1), { type: 'copy', device: ana, to: device });
      this.#at(at + between(random, 0, 0.2), { type: 'open', device, locks: { removes: chance(random, 3) } });
    } else if (part === 'newcomer' || part === 'reader' || part === 'cheat') {
      for (const at of this.#rotations) {
        const edits = part === 'newcomer' || (part === 'reader' && chance(random, 8));
        if (at === this.#rotations.at(-1) || chance(random, 2))
          this.#at(at + between(random, 0.01, 0.15), { type: 'link', node: giver(), to: device, edits });
      }
    } else if (part === 'restored') {
      const afterMs = Math.round(between(random, 0.01, 0.3) * this.#safetyMs);
      this.#at(between(random, 0.1, 0.65), {
        type: 'backup',
        node: oneOf(random, members),
        to: device,
        afterMs,
      });
    } else if (part === 'eli-copy') {
      this.#at(between(random, 0.05, this.#removal - 0.05), { type: 'copy', device: eli, to: device });
      this.#at(this.#removal + between(random, 0, 0.1), { type: 'open', device });
    } else if (part === 'eli-browser')
      for (const at of [this.#removal + between(random, -0.05, 0.1), this.#after(this.#removal)])
        this.#at(at, { type: 'link', node: eli, to: device, edits: true });
    if (part === 'cheat' || part.startsWith('eli')) this.#fight(device, part);
  }

  #fight(device: number, part: Part): void {
    const random = this.#random;
    for (let left = random.below(5); left > 0; left--)
      this.#at(this.#after(this.#rotations[0]), { type: 'forge', node: device });
    const cheat = this.#parts.indexOf('cheat');
    for (const node of [oneOf(random, [ana, bo, cy]), ...(cheat < 0 ? [] : [cheat])])
      if (node !== device && chance(random, 2))
        this.#at(this.#after(this.#removal), { type: 'file', device, node });
    if (part !== 'cheat' && chance(random, 4))
      this.#at(this.#after(this.#removal), { type: 'lure', node: device, to: oneOf(random, [ana, bo, cy]) });
  }

  #after(share = 0): number {
    return between(this.#random, share + 0.02, 0.95);
  }
  #at(share: number, deed: Deed): void {
    this.deeds.push({ atMs: Math.round(share * this.#safetyMs), deed });
  }
  #befall(from: number, length: number, harm: Fault['harm']): void {
    const [atMs, forMs] = [Math.round(from * this.#safetyMs), Math.round(length * this.#safetyMs)];
    this.faults.push({ atMs, forMs, draw: this.#random.below(2 ** 32), harm });
  }
}
