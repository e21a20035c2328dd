/** Plays one file of the set: a story on one store, or what watchers of one were told. */
import { isDeepStrictEqual } from 'node:util';
import {
  brokenPromise,
  type Response,
  type Watched,
} from '../../../src/consensus/machine/watch-promises.testing.ts';
import { open, Store, type Answer, type Request } from './store.ts';

export interface Difference {
  readonly line: number;
  readonly expected: string;
  readonly actual: string;
}

interface Story {
  readonly steps: readonly {
    readonly do: Request;
    readonly answer: Readonly<Record<string, unknown>>;
    readonly possible: boolean;
  }[];
}
interface Watches {
  readonly oneEventARevision?: boolean;
  readonly log: readonly Request[];
  readonly watches: readonly {
    readonly ask: {
      readonly key?: string;
      readonly prefix?: boolean;
      readonly from?: number;
      readonly before?: boolean;
    };
    readonly got: readonly Got[];
  }[];
  readonly breaks: string | null;
}
interface Got {
  readonly events?: readonly Event[];
  readonly revision?: number;
  readonly progress?: boolean;
}
interface Event {
  readonly put?: string;
  readonly delete?: string;
  readonly value?: unknown;
  readonly revision: number;
  readonly created?: boolean;
  readonly before?: { readonly value: unknown; readonly revision: number; readonly version?: number };
}

/** As many as an operation of unknown outcome may make of one: each is a group of its own. */
const worldsMax = 1024;

/** Undefined: it went as expected. */
export function play(text: string): Difference | undefined {
  let line = 1;
  try {
    const told = JSON.parse(text) as Story | Watches;
    if ('steps' in told) return playStory(told, step => (line = lineOf(text, 'do', step)));
    if ('watches' in told) return judgeWatches(told, lineOf(text, 'breaks', 0));
    return { line, expected: '"steps" or "watches"', actual: 'neither' };
  } catch (error) {
    const { name, message } = error as Error;
    return { line, expected: 'to be played', actual: `${name}: ${message}` };
  }
}

/** Where a name stands in the file, for the n-th time. */
function lineOf(text: string, name: string, n: number): number {
  const found = [...text.matchAll(new RegExp(`"${name}"\\s*:`, 'g'))][n];
  return text.slice(0, found?.index ?? 0).split('\n').length;
}

// ── Stories ─────────────────────────────────────────────────────────────────────────────────────────────────

function playStory({ steps }: Story, lineAt: (step: number) => number): Difference | undefined {
  if (steps.length === 0) throw new Error('no step in it');
  /** Each store that there may be, by all that was answered so far. */
  let worlds: readonly Store[] = [Store.empty()];
  for (const [at, { do: request, answer, possible }] of steps.entries()) {
    const line = lineAt(at);
    const done = worlds.map(world => {
      const store = world.copy();
      return { store, answer: store.do(request) };
    });
    const left =
      answer.unknown === true
        ? distinct([...worlds, ...done.map(({ store }) => store)])
        : done.filter(world => agrees(answer, world.answer)).map(({ store }) => store);
    if (left.length > worldsMax) throw new Error(`more than ${worldsMax} outcomes`);
    if (left.length > 0) worlds = left;
    if (left.length > 0 !== possible) {
      const actual = done.map(world =>
        world.answer === undefined ? 'refused' : JSON.stringify(world.answer),
      );
      return {
        line,
        expected: `${possible ? '' : 'not '}${JSON.stringify(answer)}`,
        actual: actual.join(' or '),
      };
    }
  }
  return undefined;
}
function distinct(stores: readonly Store[]): readonly Store[] {
  return [...new Map(stores.map(store => [store.state(), store])).values()];
}
function agrees(said: Readonly<Record<string, unknown>>, answer: Answer): boolean {
  if (answer === undefined) return false;
  return Object.entries(said).every(
    ([name, value]) => answer[name] === open || isDeepStrictEqual(value, answer[name]),
  );
}

// ── Watches ─────────────────────────────────────────────────────────────────────────────────────────────────

function judgeWatches(
  { log, watches, oneEventARevision = false, breaks }: Watches,
  line: number,
): Difference | undefined {
  const store = Store.empty();
  for (const request of log) store.do(request);
  const watched = watches.map(({ ask, got }): Watched => {
    const { key = '', prefix = false, from = 0, before = false } = ask;
    return {
      matches: prefix ? name => name.startsWith(key) : name => name === key,
      from: from === 0 ? undefined : from,
      oneEventARevision,
      got: got.map(response => responseOf(response, before)),
    };
  });
  const broken = brokenPromise(store.written(), watched) ?? null;
  return broken === breaks ? undefined : { line, expected: `${breaks}`, actual: `${broken}` };
}
function responseOf({ events = [], revision, progress = false }: Got, asksBefore: boolean): Response {
  return {
    events: events.map(event => ({
      key: event.put ?? event.delete ?? '',
      value: event.put === undefined ? undefined : JSON.stringify(event.value),
      revision: event.revision,
      created: event.created === true,
      before:
        event.before === undefined || !asksBefore
          ? undefined
          : {
              ...event.before,
              value: JSON.stringify(event.before.value),
              version: event.before.version ?? 0,
            },
    })),
    progress: progress ? revision : undefined,
  };
}
