/** Some members of a class, on the library as it ships. classmates.ts starts and directs it. */
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import type { ReplicaId } from '../../src/base/ids.ts';
import { openSpace, type OpenOptions, type Space } from '../../src/space/node.ts';
import type { Call, Returned } from './classmates.ts';

export interface MemberState {
  readonly id: string;
  readonly text: string;
  /** How many others it believes to be there. */
  readonly others: number;
}

const keyGapMs = 300;
const spaces = new Map<string, Space>();

function spaceOf(name: string): Space {
  const space = spaces.get(name);
  if (space === undefined) throw new Error(`${name} has not opened the space`);
  return space;
}

const commands = {
  async open(name: string, options: OpenOptions): Promise<void> {
    spaces.set(name, await openSpace(options));
  },
  state(name: string): MemberState {
    const { runtime, page, members } = spaceOf(name);
    const there = members.filter(({ state }) => state === 'connected' || state === 'through');
    return { id: runtime.replica.replicaId, text: page.toString(), others: there.length };
  },
  /** Key by key, at the end of the line that begins with its name. */
  async type(name: string, keys: string): Promise<void> {
    const { page } = spaceOf(name);
    for (const key of keys) {
      const text = page.toString();
      page.insert(text.indexOf('\n', text.indexOf(name)), key);
      await wait(keyGapMs);
    }
  },
  setLinks(name: string, ids: readonly string[], on: boolean): void {
    for (const id of ids) spaceOf(name).network.setLink(id as ReplicaId, on);
  },
};
export type Commands = typeof commands;

// A rejection ends the process, and with it the test.
process.on('message', ({ id, command, args }: Call) => {
  const returned: unknown = Reflect.apply(commands[command], undefined, args);
  void Promise.resolve(returned).then(value => process.send?.({ id, value } satisfies Returned));
});
process.on('disconnect', () => process.exit());
