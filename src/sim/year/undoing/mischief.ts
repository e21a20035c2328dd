/**
 * An act of a year: two pupils make mischief, others react, and the teacher undoes the pupils and reverts
 * that undo. The oracle is the screen's promise, and knows nothing of replays: each spot (an editable thing;
 * spots.ts) holds what the last person left there who is not undone (WHO5, WHO12 to WHO16).
 */
import { assertNever } from '../../../base/assert.ts';
import { SeededRandom } from '../../../base/random.ts';
import { covers } from '../../../clocks/vector-clock.ts';
import { LogReader } from '../../../space/reading/log-reader.ts';
import { readTimeline } from '../../../space/reading/read-timeline.ts';
import { isEdit, planUndo } from '../../../workspace/changes/plan-undo.ts';
import { must } from '../../checker.ts';
import { VirtualDevice } from '../device.ts';
import { pick, storyOf, weighted, type Story } from '../steps.ts';
import { VirtualWorld } from '../world.ts';
import { PriceSpot } from './price.ts';
import { sessionOf, revertLatest, undo } from './session.ts';
import { addSpots, NumberSpot, pageId, type Spot } from './spots.ts';

const duringMischief = { mischief: 10, react: 6, restore: 1, writeElsewhere: 1 };
const afterwards = { react: 6, restore: 1, writeElsewhere: 1, reload: 1 };
const endings = [
  ['undo', 'undoOther', 'takeBack', 'takeBack'],
  ['undo', 'undoOther', 'takeBack', 'undoOther'],
  ['undoBoth', 'takeBack', 'undo'],
  ['undo', 'takeBack', 'undoBoth'],
] as const;

interface Step {
  readonly kind:
    | keyof typeof duringMischief
    | keyof typeof afterwards
    | (typeof endings)[number][number]
    | 'changePrice'
    | 'writeBeside';
  readonly who: number;
  readonly spot: number;
  readonly choice: number;
}
interface MischiefPlan {
  readonly seed: string;
  readonly steps: readonly Step[];
}

export function planMischief(seed: string): MischiefPlan {
  const random = new SeededRandom(seed).split('mischief');
  const stepOf = (kind: Step['kind'], who = random.below(2)): Step => ({
    kind,
    who,
    spot: random.below(44),
    choice: random.below(24),
  });
  const some = (count: number, kinds: readonly Step['kind'][]): Step[] =>
    Array.from({ length: count }, () => stepOf(pick(random, kinds)));
  const first = random.below(2);
  const mischief = some(10 + random.below(20), weighted(duringMischief));
  const ending = pick(random, endings).flatMap(kind => [
    stepOf(kind, first),
    ...some(random.below(4), weighted(afterwards)),
  ]);
  const insert = (steps: Step[], kind: Step['kind']): void => {
    steps.splice(random.below(steps.length + 1), 0, stepOf(kind));
  };
  for (let left = 1 + random.below(3); left > 0; left--) {
    insert(mischief, 'changePrice');
    insert(mischief, 'writeBeside');
    insert(ending, 'writeBeside');
  }
  return { seed, steps: [...mischief, ...ending] };
}

/** Someone acted on a spot, and left this value there. */
interface Deed {
  readonly by: VirtualDevice;
  readonly value: string;
  readonly isAfterUndo?: boolean;
  /** It changed the original value, which an undo had put back. */
  readonly isAfterPutBack?: boolean;
}
interface Undone {
  readonly culprits: readonly VirtualDevice[];
  /** By spot: its value before the undo, and its number of deeds. */
  readonly before: ReadonlyMap<Spot, readonly [value: string, deeds: number]>;
}

class Mischief {
  readonly counts: Record<string, number> = {};
  readonly story: string[] = [];
  readonly #world: VirtualWorld;
  readonly #teacher: VirtualDevice;
  #honest: VirtualDevice[] = [];
  #culprits: VirtualDevice[] = [];
  /** Those that `mischief` and `react` pick from. */
  #spots: readonly Spot[] = [];
  readonly #deeds = new Map<Spot, Deed[]>();
  /** The undos in force, the latest last. */
  readonly #undone: Undone[] = [];
  /** The spots that have their original value after the latest undo. */
  readonly #putBack = new Set<Spot>();
  /** What others have written at the end of the page. */
  #tail = '';
  #nextValue = 2000;

  constructor(world: VirtualWorld) {
    this.#world = world;
    this.#teacher = new VirtualDevice(world, 'Ana');
  }

  #count(name: string): void {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }

  async #settle(): Promise<void> {
    const replicas = [...this.#honest, ...this.#culprits].map(({ runtime }) => runtime.replica);
    const endMs = this.#world.nowMs + 60_000;
    do {
      await this.#world.sleep(40);
      must(this.#world.nowMs < endMs, 'edits arrive', () => 'the class is not in sync');
    } while (!replicas.every(a => !a.isBatching && replicas.every(b => covers(a.clock, b.clock))));
  }

  async run({ steps }: MischiefPlan): Promise<void> {
    const teacher = this.#teacher;
    await teacher.open();
    this.#spots = addSpots(teacher);
    const price = new PriceSpot(teacher);
    for (const spot of [...this.#spots, price])
      this.#deeds.set(spot, [{ by: teacher, value: spot.read(teacher) }]);
    const pupils = ['Bo', 'Kim', 'Noor'].map(
      name => new VirtualDevice(this.#world, name, teacher.runtime.locks.shareLink()),
    );
    for (const pupil of pupils) await pupil.open();
    this.#honest = [teacher, ...pupils.slice(0, 1)];
    this.#culprits = pupils.slice(1);
    await this.#settle();
    for (const step of steps) {
      await this.#step(step, price);
      await this.#settle();
    }
  }

  async #step(step: Step, price: PriceSpot): Promise<void> {
    const { kind, who } = step;
    const honest = this.#honest[who] as VirtualDevice;
    switch (kind) {
      case 'mischief':
        this.#act(this.#culprits[who] as VirtualDevice, step);
        return;
      case 'react':
        this.#act(honest, step);
        return;
      case 'changePrice': {
        const device = this.#culprits[who] as VirtualDevice;
        const verb = price.act({ device, choice: step.choice, fresh: this.#freshValue() });
        this.#note(device, verb, price);
        return;
      }
      case 'writeBeside':
        this.story.push(`${honest.name} writes "${price.writeBeside(honest, step.choice)}" beside the price`);
        this.#count('reactionsBeside');
        return;
      case 'restore':
        return this.#restore(honest, step);
      case 'writeElsewhere':
        this.#writeElsewhere(honest);
        return;
      case 'reload':
        this.story.push('Ana reloads');
        await this.#teacher.runtime.close();
        await this.#teacher.open();
        return;
      case 'undo':
        return this.#undo(this.#culprits.filter((_, at) => at === who));
      case 'undoOther':
        return this.#undo(this.#culprits.filter((_, at) => at !== who));
      case 'undoBoth':
        return this.#undo(this.#culprits);
      case 'takeBack':
        return this.#revertUndo();
      default:
        assertNever(kind);
    }
  }

  #freshValue(): string {
    this.#nextValue += 10;
    return String(this.#nextValue);
  }

  #note(device: VirtualDevice, verb: string, spot: Spot): void {
    const value = spot.read(device);
    this.story.push(`${device.name} ${verb} ${spot.name}: "${value}"`);
    const isAfterUndo = this.counts.undoChecks !== undefined;
    this.#deeds.get(spot)?.push({ by: device, value, isAfterUndo, isAfterPutBack: this.#putBack.has(spot) });
  }

  #act(device: VirtualDevice, { spot: index, choice }: Step): void {
    const spot = this.#spots[index % this.#spots.length] as Spot;
    const deeds = this.#deeds.get(spot) ?? [];
    const verb = spot.act({
      device,
      choice,
      isCulprit: this.#culprits.includes(device),
      isDisputed: deeds.some(({ by }) => this.#culprits.includes(by)),
      fresh: this.#freshValue(),
      original: deeds.findLast(({ by, value }) => this.#honest.includes(by) && value !== '')?.value ?? '',
    });
    if (verb !== undefined) this.#note(device, verb, spot);
  }

  #writeElsewhere(device: VirtualDevice): void {
    const page = sessionOf(device).pageOf(pageId);
    const line = `\n${device.name} was here.`;
    this.story.push(`${device.name} adds a line`);
    page.replace(page.text().length, page.text().length, line);
    this.#tail += line;
  }

  /** Restores the page's first version from History, or one number of it. */
  async #restore(device: VirtualDevice, { spot: index, choice }: Step): Promise<void> {
    const { driver, replica } = device.runtime;
    const page = sessionOf(device).pageOf(pageId);
    const timeline = await readTimeline(await LogReader.open(driver, replica), pageId, 0, 0);
    const numbers = [...this.#deeds.keys()].filter(spot => spot instanceof NumberSpot);
    const only = choice % 2 === 0 ? numbers[index % numbers.length] : undefined;
    const restored = new Set<Spot>();
    let skipped = 0;
    for (const change of timeline.changes(Infinity, 1)) {
      const at = change.from + skipped;
      const spot = numbers.find(one => {
        const { from, to } = one.rangeIn(page.text());
        return from <= at && at <= to;
      });
      if (only !== undefined && spot !== only) {
        skipped += change.to - change.from - change.insert.length;
        continue;
      }
      page.transact(transaction => transaction.replace(at, change.to + skipped, change.insert));
      if (spot !== undefined) restored.add(spot);
    }
    if (only === undefined) this.#tail = '';
    for (const spot of restored) this.#note(device, 'restores from History', spot);
  }

  #check(invariant: string, expected: (spot: Spot, deeds: readonly Deed[]) => string): void {
    for (const device of this.#honest) {
      for (const [spot, deeds] of this.#deeds) {
        const wanted = expected(spot, deeds);
        const value = spot.read(device);
        must(value === wanted, invariant, () => `${spot.name} is "${value}", and not "${wanted}"`);
      }
      const text = sessionOf(device).pageOf(pageId).text();
      must(text.endsWith(`crowns.${this.#tail}`), invariant, () => `the page is "${text}"`);
    }
  }

  async #undo(culprits: readonly VirtualDevice[]): Promise<void> {
    const teacher = this.#teacher;
    this.story.push(`Ana undoes ${culprits.map(({ name }) => name).join(' and ')}`);
    const before = new Map(
      [...this.#deeds].map(([spot, deeds]) => [spot, [spot.read(teacher), deeds.length] as const]),
    );
    this.#undone.push({ culprits, before });
    const devices = culprits.map(({ runtime }) => runtime.replica.deviceId);
    const request = { type: 'undo', devices, sinceMs: 0, keepsComments: false } as const;
    const steps = await undo(teacher, request);
    await this.#settle();

    const stays = ({ by }: Deed): boolean => !this.#undone.some(({ culprits }) => culprits.includes(by));
    this.#count('undoChecks');
    this.#check('an undo keeps what others did', (_, deeds) => deeds.findLast(stays)?.value ?? '');
    for (const [spot, deeds] of this.#deeds) {
      if (spot.read(teacher) === deeds[0]?.value) this.#putBack.add(spot);
      // The requested change is the first, and whoever came next has kept it or made it something new.
      const [original, change, reaction] = deeds as [Deed, Deed?, Deed?];
      if (!change || !reaction || !culprits.includes(change.by) || !stays(reaction)) continue;
      // An earlier undo has put it back already, or it is put back in the trash.
      if (reaction.isAfterUndo === true || reaction.value === '') continue;
      if (deeds.some(({ isAfterPutBack }) => isAfterPutBack)) continue;
      if (change.value === original.value || spot.read(teacher) === original.value) continue;
      this.#count('leftSpotChecks');
      const isListed = steps.some(step => !isEdit(step) && spot.subjects.some(id => id === step.subject));
      must(isListed, 'the preview names what is left', () => `${spot.name} is not listed`);
    }
    const again = (await planUndo(teacher.runtime, request)).steps.filter(isEdit);
    must(again.length === 0, 'a second undo changes nothing', () => again.map(({ effect }) => effect).join());
  }

  async #revertUndo(): Promise<void> {
    const undone = this.#undone.pop();
    if (undone === undefined) return;
    this.story.push('Ana takes the last undo back');
    this.#putBack.clear();
    await revertLatest(this.#teacher);
    await this.#settle();
    this.#count('takeBackChecks');
    this.#check('taking an undo back keeps what others did', (spot, deeds) => {
      const [value = '', count = 0] = undone.before.get(spot) ?? [];
      return deeds.length > count ? (deeds.at(-1)?.value ?? '') : value;
    });
  }
}

export function runMischief(plan: MischiefPlan): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  const mischief = new Mischief(world);
  return storyOf(world, { seed: plan.seed, devices: 4 }, mischief, () => mischief.run(plan));
}
