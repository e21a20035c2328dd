/** Runs a story on a driver's devices, and checks the result against the model. */
import { diffArrays } from 'diff';
import * as fc from 'fast-check';
import { assert } from '../../../base/assert.ts';
import { clash } from './clash.ts';
import type { Driver, OpenDriver } from './driver.ts';
import { Letters } from './letters.ts';
import { Model } from './model.ts';
import { Person, type Stage } from './person.ts';
import type { Stories, Story } from './story.ts';

const names = ['Ana', 'Bo', 'Cy', 'Dee', 'Eli'];

const prose = '# xx\n\nxx **xx xx** N _xx_\n## xx\n\n- [ ] xx xx\n- [ ] xx\n\nxx [xx](http://localhost/)\n\n';
const table =
  '| xx | xx | xx |\n| --- | --- | --- |\n| xx | N | xx |\n| xx | N | **xx** |\n|  |  |  |\n\nxx\n\n';
const technical = '# xx\n\nxx $N + x$ xx\n\n> [!TIP]\n> xx xx\n\n```py\nxx = N\n```\n\n$$x = N$$\n\nxx\n\n';
const pages = { technical, prose, tables: `# xx\n\n${table}`, all: prose + table };

export interface Outcome {
  readonly faults: readonly string[];
  /** Who did what, with the lines that it changed on their device. */
  readonly transcript: string;
}

async function peopleAt(driver: Driver, stage: Stage): Promise<Person[]> {
  const people: Person[] = [];
  for (const [number, device] of driver.devices.entries())
    people.push(new Person(number, device, stage, await device.snapshot()));
  return people;
}

async function runSteps(driver: Driver, stage: Stage): Promise<void> {
  let people = await peopleAt(driver, stage);
  let last: Parameters<Person['moveTo']> = ['caret', 0];
  const meet = async (): Promise<void> => {
    await driver.settle();
    for (const person of people) await person.rejoin();
  };
  for (const [device, position, where, action, which, pauseMs] of stage.story.steps) {
    const person = people[device % people.length];
    const other = people[(device + 1) % people.length];
    assert(person !== undefined && other !== undefined, 'a story has people');
    if (action === 'clash') await clash({ first: person, second: other, meet, stage }, where, which);
    else if (action === 'erase') {
      await meet();
      // Erasing drops what Review holds, after a question to which these people say no.
      if (people.some(({ look }) => look.conflicts.length + look.quoted.length > 0)) continue;
      stage.note(0, 'erases the history');
      await driver.erase();
      people = await peopleAt(driver, stage);
      for (const one of people) {
        await one.resume();
        await one.moveTo('caret', where);
      }
    } else {
      await person.resume();
      if (position !== 'stay' && position !== 'same') last = [position, where];
      await (position === 'stay' ? person.moveTo(position, where) : person.moveTo(...last));
      await person.act(action, which);
    }
    await driver.wait(pauseMs);
  }
  await meet();
  const states = [];
  for (const device of driver.devices)
    states.push({ look: await device.snapshot(), views: await device.views() });
  stage.model.check(states);
}

export async function runStory(open: OpenDriver, story: Story): Promise<Outcome> {
  const letters = new Letters();
  const text = letters.fill(pages[story.scope]);
  const driver = await open(story.devices, text);
  const sources = driver.devices.map(() => text);
  const lines: string[] = [];
  const note: Stage['note'] = (device, what, look) => {
    const before = sources[device] ?? '';
    const after = look?.source ?? before;
    sources[device] = after;
    const changes = diffArrays(before.split('\n'), after.split('\n'))
      .filter(({ added, removed }) => added || removed)
      .map(({ added, value }) => `${added ? '+' : '-'}${JSON.stringify(value.join('\n'))}`);
    lines.push([names[device], what, ...changes].join(' '));
  };
  let faults: readonly string[];
  try {
    const start = await driver.devices[0]?.snapshot();
    if (start === undefined) throw new RangeError('a story needs a device');
    const model = new Model(start);
    await runSteps(driver, { story, model, letters, note });
    faults = [...new Set(model.faults)];
  } catch (error) {
    faults = [`error: ${error instanceof Error ? (error.stack ?? '') : String(error)}`];
  } finally {
    await driver.close();
  }
  return { faults, transcript: [...lines, `The page: ${JSON.stringify(sources[0])}`].join('\n') };
}

export const reportOf = (story: Story, { faults, transcript }: Outcome): string =>
  [faults.slice(0, 6).join('; '), transcript, JSON.stringify(story)].join('\n');

/** Runs one seed's story. If it fails, returns a report of the shortest story found with the same kind of fault. */
export async function runSeed(
  open: OpenDriver,
  stories: Stories,
  seed: number,
  shrinks = true,
): Promise<string | undefined> {
  let kind: string | undefined;
  let report: string | undefined;
  const property = fc.property(stories, async story => {
    const outcome = await runStory(open, story);
    const kinds = outcome.faults.map(fault => fault.split(':')[0]);
    kind ??= kinds[0];
    if (!kinds.includes(kind)) return true;
    report = `Seed ${String(seed)}: ${reportOf(story, outcome)}`;
    return false;
  });
  await fc.assert(property, { seed, numRuns: 1, endOnFailure: !shrinks }).catch((cause: unknown) => {
    if (report === undefined) throw new Error('the devices did not open', { cause });
  });
  return report;
}
