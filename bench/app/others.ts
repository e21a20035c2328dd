/**
 * People who type in the measured page's space. They are in this process and not pages: so many
 * browsers would take the processor from the one that is measured, which their own machines do not.
 * For the same reason this process gets only what the browser leaves.
 */
import { execFileSync } from 'node:child_process';
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import { Person } from '../../headless/person.testing.ts';
import { decodeLinkFragment } from '../../src/base/space-keys.ts';
import { until } from '../browser.ts';
import type { Profile } from './profile.ts';

const intervalMs = 200;
/** Of the letters that are due, the share that must be typed. A timer is always a little late. */
const typedMin = 0.9;
/** Connecting and compiling are over by then. */
const settleMs = 4000;

export class Others {
  readonly #people: Person[] = [];
  readonly #profile: Profile;

  constructor(profile: Profile) {
    this.#profile = profile;
  }

  async join(count: number): Promise<void> {
    schedule('--idle');
    const link = decodeLinkFragment(new URL((await this.#profile.shareLink()) ?? '').hash.slice(1));
    if (!link.ok) throw new Error('the page has no session');
    for (let number = 1; number <= count; number++)
      this.#people.push(
        await Person.open(link.secret, `${this.#profile.url.replace('http', 'ws')}signal`, number),
      );
    await this.#converged();
    await wait(settleMs);
  }

  /** Each types at a place of its own, so that nobody's line grows for ever, until `work` is done. */
  async typeDuring<Result>(work: () => Promise<Result>): Promise<Result> {
    const { length } = this.#people;
    let isDone = false;
    let letters = 0;
    const beganMs = performance.now();
    const typing = this.#people.map(async (person, number) => {
      await wait((intervalMs * number) / length);
      for (; !isDone; letters++) {
        person.insert(Math.floor((person.text.length * (number + 1)) / (length + 1)), 'e');
        await wait(intervalMs);
      }
    });
    const result = await work().finally(() => (isDone = true));
    const due = ((performance.now() - beganMs) / intervalMs) * length;
    await Promise.all(typing);
    // They run when nothing else wants to: a page that nobody writes in would be quick for nothing.
    if (letters < due * typedMin)
      throw new Error(`the others typed ${letters} letters of ${Math.floor(due)}`);
    await this.#converged();
    return result;
  }

  leave(): void {
    for (const person of this.#people) person.leave();
    schedule('--other');
  }

  #converged(): Promise<void> {
    return until('everybody has the same text', async () => {
      const text = await this.#profile.text();
      return this.#people.every(person => person.text === text);
    });
  }
}

/**
 * How Linux lets this process's threads run: `--other` as any, `--idle` when no other wants to.
 * Without `chrt`, the others' work is measured too.
 */
function schedule(policy: '--other' | '--idle'): void {
  if (process.platform !== 'linux') return;
  try {
    execFileSync('chrt', [policy, '--all-tasks', '--pid', '0', String(process.pid)]);
  } catch (error) {
    process.stderr.write(`The others take time from the page: ${String(error)}\n`);
  }
}
