/**
 * An act of a year: a committee writes, deletes and restores in every kind of document and value, also offline,
 * and gives out reading links. Readers follow it, and get nothing that was deleted before their link was made
 * (src/space/readers/SPEC.md).
 */
import { assert, assertNever } from '../../base/assert.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { SeededRandom } from '../../base/random.ts';
import { mailboxKeysOf } from '../../services/mailbox/keys.ts';
import { documentSection } from '../../sync/batch.ts';
import { must } from '../checker.ts';
import { VirtualDevice } from './device.ts';
import { diskOf, mailboxesNamed } from './erasures.ts';
import {
  editKinds,
  editWith,
  fillWorkspace,
  markedIn,
  privateMark,
  shownBy,
  type EditKind,
} from './marked-words.ts';
import { openProgram, type Program } from './programs.ts';
import { pick, storyOf, weighted, type Story } from './steps.ts';
import { eventually } from './violation.ts';
import { VirtualWorld } from './world.ts';

const weights = { edit: 24, away: 2, back: 2, link: 2, reload: 2, newLink: 1, erase: 1, compact: 1, copy: 1 };
const stepCount = 40;

interface Step {
  readonly kind: keyof typeof weights;
  readonly edit: EditKind;
  readonly who: number;
  readonly choice: number;
  readonly pauseMs: number;
}
export interface ReadersPlan {
  readonly seed: string;
  readonly longLogBatches: number;
  readonly steps: readonly Step[];
}

export function planReaders(seed: string): ReadersPlan {
  const random = new SeededRandom(seed).split('readers');
  const kinds = weighted(weights);
  const steps = Array.from({ length: stepCount }, () => ({
    kind: pick(random, kinds),
    edit: pick(random, editKinds),
    who: random.below(3),
    choice: random.below(1000),
    pauseMs: random.below(pick(random, [5, 50, 3000])),
  }));
  return { seed, longLogBatches: pick(random, [8, 32, 1024]), steps };
}

interface Person {
  readonly device: VirtualDevice;
  program: Program;
}
interface Reader extends Person {
  /**
   * The words that the admin's device knew as deleted when it handed out the link, without those that some writer has
   * shown since. Those were restored, or kept by somebody who was offline.
   */
  readonly secrets: Set<string>;
  /** All of them. */
  readonly deleted: readonly string[];
}

class Committee {
  readonly counts: Record<string, number> = {};
  readonly story: string[] = [];
  readonly #world: VirtualWorld;
  readonly #writers: Person[] = [];
  #readers: Reader[] = [];
  /** Those of each link. */
  readonly #secrets: Set<string>[] = [];
  #words = 0;

  constructor(world: VirtualWorld) {
    this.#world = world;
  }

  get #ana(): Person {
    return this.#writers[0] as Person;
  }
  #count(name: string): void {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }
  readonly #word = (): string => `zebra${String(this.#words++)}z`;

  async run({ steps }: ReadersPlan): Promise<void> {
    for (const name of ['Ana', 'Bo', 'Cy']) {
      const device = new VirtualDevice(this.#world, name, this.#writers[0]?.program.space.link);
      const program = await openProgram(this.#world, device, { mailbox: true });
      this.#writers.push({ device, program });
      if (name === 'Ana') fillWorkspace(program, this.#word);
      await this.#world.sleep(1000);
    }
    await this.#rotate();
    for (const step of steps) {
      this.story.push(`${String(this.#world.nowMs)} ms: ${JSON.stringify(step)}`);
      await this.#step(step);
      this.#noteShown();
      await this.#world.sleep(step.pauseMs);
      this.#noteShown();
    }
    await this.#addReader(0);
    await this.#check();
  }

  #allow(word: string): void {
    for (const secrets of this.#secrets) secrets.delete(word);
  }
  #noteShown(): void {
    for (const { program } of this.#writers) for (const word of markedIn(shownBy(program))) this.#allow(word);
  }

  /** An edit above the floor names the keys on its path, also deleted ones (see the limits in the SPEC). */
  #noteNamed(): void {
    const { replica } = this.#ana.device.runtime;
    for (const { body } of replica.storedBeyond(replica.gate?.floor?.clock ?? replica.clock))
      for (const { kind, operations } of body.type === 'operations' ? body.sections : [])
        if (kind === documentSection)
          for (const word of markedIn(new TextDecoder('latin1').decode(operations))) this.#allow(word);
  }

  async #step({ kind, edit, who, choice }: Step): Promise<void> {
    const writer = this.#writers[who] as Person;
    switch (kind) {
      case 'edit':
        editWith(writer.program, edit, choice, this.#word);
        return;
      case 'away':
      case 'back':
        if (writer !== this.#ana) writer.program.space.network.setOnline(kind === 'back');
        return;
      case 'link':
        return this.#addReader(choice);
      case 'reload':
        return this.#reload(pick(new SeededRandom(choice), [writer, ...this.#readers]));
      case 'newLink':
      case 'erase':
        return this.#renew(kind === 'erase');
      case 'compact':
        return this.#ana.program.space.compact();
      case 'copy':
        return this.#fork(choice);
      default:
        assertNever(kind);
    }
  }

  async #reload(person: Person, link?: string): Promise<void> {
    await person.program.space.close();
    if (link !== undefined) person.device.openLink(link);
    person.program = await openProgram(this.#world, person.device, { mailbox: true });
  }

  /** A copy of Cy's profile writes the same log. */
  async #fork(choice: number): Promise<void> {
    const cy = this.#writers[2] as Person;
    const device = new VirtualDevice(this.#world, 'Copy');
    await cy.program.space.close();
    device.copyProfile(cy.device);
    device.isProbe = true;
    const copy = await openProgram(this.#world, device, { mailbox: true });
    editWith(copy, 'type', choice, this.#word);
    await copy.space.close();
    cy.program = await openProgram(this.#world, cy.device, { mailbox: true });
    editWith(cy.program, 'type', choice, this.#word);
    await cy.program.space.close();
    device.isProbe = false;
    const again = await openProgram(this.#world, device, { mailbox: true });
    await this.#world.sleep(5000);
    await again.space.close();
    cy.program = await openProgram(this.#world, cy.device, { mailbox: true });
    this.#count('readerForks');
  }

  async #rotate(erases = false): Promise<void> {
    const { locks } = this.#ana.program.space;
    const stay = (await locks.candidates()).map(({ deviceId }) => deviceId);
    const outcome = await (erases ? locks.eraseHistory('Ana') : locks.lock({ stay, name: 'Ana' }));
    must(outcome.ok, 'an admin can make a new link', () => JSON.stringify(outcome));
    await eventually(this.#world, 30_000, () =>
      must(!locks.state.isMoving, 'an admin can make a new link', () => 'Ana is still moving'),
    );
  }

  /** The readers so far are checked, and one of them gets the new link. */
  async #renew(erases: boolean): Promise<void> {
    await this.#check();
    const [first, ...others] = this.#readers;
    for (const { program } of others) await program.space.close();
    this.#readers = [];
    await this.#rotate(erases);
    if (first === undefined) return;
    const { link } = await this.#makeLink();
    // It keeps what it has read.
    const reader = { ...first, secrets: new Set<string>() };
    await this.#reload(reader, link);
    this.#readers.push(reader);
    this.#count('renewedReaders');
  }

  async #makeLink() {
    const { program, device } = this.#ana;
    const shown = new Set(markedIn(shownBy(program)));
    const stored = markedIn(await diskOf(device));
    const link = program.space.locks.link('read');
    assert(link !== undefined, 'one access list is in force');
    const deleted = stored.filter(word => !shown.has(word));
    const secrets = new Set(deleted);
    this.#secrets.push(secrets);
    this.#noteShown();
    // Other devices and the mailbox give what is above the earlier floor until they have the new one.
    await eventually(this.#world, 30_000, () =>
      must(program.space.mailbox.status.isCurrent, 'a reading link closes the past', () => 'Ana is not done'),
    );
    return { link, secrets, deleted };
  }

  async #addReader(choice: number): Promise<void> {
    if (this.#readers.length >= 3) return;
    const { link, ...words } = await this.#makeLink();
    const device = new VirtualDevice(this.#world, `Reader ${String(this.story.length)}`, link);
    device.isLinking = choice % 3 > 0;
    const program = await openProgram(this.#world, device, { mailbox: choice % 3 < 2 });
    this.#readers.push({ device, program, ...words });
  }

  async #check(): Promise<void> {
    for (const { program } of this.#writers) program.space.network.setOnline(true);
    await this.#world.sleep(5000);
    await eventually(this.#world, 180_000, () => {
      this.#noteShown();
      const expected = shownBy(this.#ana.program);
      for (const { device, program } of [...this.#writers, ...this.#readers]) {
        const shown = shownBy(program);
        must(
          shown === expected,
          'readers see what writers see',
          () => `${device.name} has ${shown} for ${expected}`,
        );
        const lacked = program.space.runtime.replica.lacks(this.#ana.program.space.runtime.replica.clock);
        must(lacked === 0, 'readers catch up', () => `${device.name} lacks ${String(lacked)} batches`);
      }
    });
    this.#noteNamed();
    for (const { device, secrets, deleted } of this.#readers) {
      const { storage } = device.runtime.keys;
      const keys = [storage, ...(device.runtime.replica.gate?.olderKeys() ?? [])];
      const parts = mailboxesNamed(
        this.#world,
        keys.map(key => mailboxKeysOf(nobleCrypto, key).name),
      );
      const found = (await diskOf(device)) + parts;
      must(
        !found.includes(privateMark),
        'private replies reach only writers',
        () => `${device.name} has one`,
      );
      const leaked = markedIn(found).filter(word => secrets.has(word));
      must(
        leaked.length === 0,
        'a reading link opens nothing deleted',
        () => `${device.name} has ${String(leaked)}`,
      );
      if (secrets.size > 0) this.#count('readerChecks');
      if (markedIn(found).some(word => deleted.includes(word))) this.#count('restoredForReaders');
      if (device.runtime.replica.gate?.records.some(({ type }) => type === 'below'))
        this.#count('lateForReaders');
    }
  }
}

export function runReaders(plan: ReadersPlan): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  world.longLogBatches = plan.longLogBatches;
  world.diskStallMs = 20;
  const committee = new Committee(world);
  return storyOf(world, { seed: plan.seed, devices: 6 }, committee, () => committee.run(plan));
}
