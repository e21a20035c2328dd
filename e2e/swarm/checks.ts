/** Judges a history against the screens at its end. Each check says what the screens promise. */
import { isDeepStrictEqual } from 'node:util';
import { checkLinearizable, type Model } from '../../src/toolkit/consistency/index.ts';
import type { Operation, Screens, Violation } from './history.ts';
import { nameOf } from '../../src/playwright/peer.ts';
import type { Check as Checked } from '../../src/playwright/chaos/timeline.ts';
import { answers, cards, counters, type Action } from './schedule.ts';

type Finding = Omit<Violation, 'check'>;
/** `screens`: by peer. */
type Check = (operations: readonly Operation[], screens: readonly Screens[]) => Finding[];

const isSaved = ({ state }: Operation): boolean => state === 'saved';
const mayHaveHappened = ({ state }: Operation): boolean => state !== 'skipped';
/** One finding is enough: the others' screens mostly repeat it. */
const onFirstScreen = (
  screens: readonly Screens[],
  find: (screen: Screens, peer: number) => Finding[],
): Finding[] => screens.map(find).find(findings => findings.length > 0) ?? [];

const equalScreens: Check = (_operations, [first, ...others]) =>
  (['text', 'board', 'votes', 'counts', 'owners'] as const).flatMap(part => {
    const at = others.findIndex(screen => !isDeepStrictEqual(screen[part], first?.[part]));
    if (at === -1) return [];
    const shown = [first, others[at]].map(screen => JSON.stringify(screen?.[part]));
    return {
      text: `${nameOf(0)} and ${nameOf(at + 1)} differ in ${part}: ${shown.join(' and ')}`,
      peers: [0, at + 1],
      operations: [],
    };
  });

const words: Check = (operations, screens) =>
  onFirstScreen(screens, ({ text }, peer) => {
    const shown = text.split(/\s+/);
    return operations.flatMap(operation => {
      if (operation.action.type !== 'type') return [];
      const { word } = operation.action;
      const times = shown.filter(one => one === word).length;
      if (times === 1 || (times === 0 && !isSaved(operation))) return [];
      return {
        text: `${nameOf(peer)} shows ${word} ${String(times)} times`,
        peers: [peer],
        operations: [operation],
      };
    });
  });

const everyCardOnce: Check = (operations, screens) =>
  onFirstScreen(screens, ({ board }, peer) =>
    cards.flatMap(card => {
      const times = Object.values(board)
        .flat()
        .filter(label => label.split(',')[0] === card).length;
      const moves = operations.filter(({ action }) => action.type === 'move' && action.card === card);
      return times === 1
        ? []
        : { text: `${nameOf(peer)} shows ${card} ${String(times)} times`, peers: [peer], operations: moves };
    }),
  );

/** A peer has its last saved vote, or a later one. The totals are those of the peers' own marks. */
const votes: Check = (operations, screens) => {
  const lost = screens.flatMap(({ own }, peer) => {
    const cast = operations.filter(one => one.peer === peer && one.action.type === 'vote');
    const last = cast.findLastIndex(isSaved);
    const allowed = [cast[last]?.chosen, ...cast.slice(last + 1).map(({ chosen }) => chosen)];
    return allowed.includes(own.vote)
      ? []
      : { text: `${nameOf(peer)}'s vote is ${own.vote ?? 'gone'}`, peers: [peer], operations: cast };
  });
  const totals = onFirstScreen(screens, (screen, peer) =>
    answers.flatMap(answer => {
      const voters = screens.filter(({ own }) => own.vote === answer).length;
      const text = `${nameOf(peer)} shows ${String(screen.votes[answer])} votes for ${answer}, and ${String(voters)} chose it`;
      return screen.votes[answer] === voters ? [] : { text, peers: [peer], operations: [] };
    }),
  );
  return [...lost, ...totals];
};

/** What was saved counts, and what was not may. */
const counts: Check = (operations, screens) =>
  onFirstScreen(screens, (screen, peer) =>
    counters.flatMap(counter => {
      const presses = operations.filter(
        ({ action }) => action.type === 'count' && action.counter === counter,
      );
      const amountOf = ({ action }: Operation): number => (action.type === 'count' ? action.amount : 0);
      const bound = (keep: (a: number, b: number) => number): number =>
        presses.reduce((sum, one) => sum + (isSaved(one) ? amountOf(one) : keep(0, amountOf(one))), 0);
      const [least, most, shown] = [bound(Math.min), bound(Math.max), screen.counts[counter] ?? NaN];
      if (shown >= least && shown <= most) return [];
      return {
        text: `${nameOf(peer)} counts ${String(shown)} ${counter}, not ${String(least)} to ${String(most)}`,
        peers: [peer],
        operations: presses,
      };
    }),
  );

type BookingInput =
  | { readonly slot: string; readonly by: string }
  | { readonly slot: string; readonly by?: undefined };

/** A slot has one place, and the first request gets it. A read answers with the owner. */
const slotModel: Model<string, BookingInput, string> = {
  name: 'slot',
  initial: '',
  objectOf: ({ slot }) => slot,
  step(owner, { by }, output) {
    const answer = by === undefined ? owner : owner === '' ? 'confirmed' : 'taken';
    if (output !== undefined && output !== answer) return undefined;
    return owner === '' ? (by ?? '') : owner;
  },
  stateKey: owner => owner,
  isReadOnly: ({ by }, output) => by === undefined || output === 'taken',
  inputText: ({ slot, by }) => (by === undefined ? `read ${slot}` : `${by} books ${slot}`),
  outputText: output => output,
  shows: () => undefined,
};

/** Each request from its click to its outcome, and each peer's last look at the sheet. */
const bookings: Check = (operations, screens) => {
  const requests = operations.filter(one => one.action.type === 'book' && mayHaveHappened(one));
  const slotOf = ({ action }: Operation): string => (action.type === 'book' ? action.slot : '');
  const endMs = 1 + Math.max(0, ...requests.map(({ invokedMs, outcome }) => outcome?.atMs ?? invokedMs));
  const history = [
    ...requests.map(request => ({
      input: { slot: slotOf(request), by: nameOf(request.peer) },
      output: request.outcome?.type,
      invokedAt: request.invokedMs,
      returnedAt: request.outcome?.atMs,
    })),
    ...screens.flatMap(({ owners }) =>
      Object.entries(owners).map(([slot, output]) => ({
        input: { slot },
        output,
        invokedAt: endMs,
        returnedAt: endMs,
      })),
    ),
  ].map((operation, process) => ({ ...operation, process }));
  const verdict = checkLinearizable<string, BookingInput, string>(slotModel, history);
  const findings: Finding[] = [];
  if (verdict.type === 'not-linearizable') {
    const rivals = requests.filter(request => slotOf(request) === verdict.object);
    findings.push({
      text: `No order of the requests for ${verdict.object} explains their outcomes and its owner`,
      peers: rivals.map(({ peer }) => peer),
      operations: rivals,
    });
  } else if (verdict.type !== 'linearizable')
    throw new Error('The history of bookings is too large to check.');
  for (const request of requests) {
    const { peer, outcome } = request;
    if (screens[peer] === undefined) continue;
    const shown = screens[peer].own.requests[slotOf(request)] ?? 'nothing';
    const isRight = outcome === undefined ? !isSaved(request) : shown.toLowerCase().startsWith(outcome.type);
    const text = `${nameOf(peer)}'s request for ${slotOf(request)} ${outcome ? `was ${outcome.type}` : 'has no outcome'}, and it shows: ${shown}`;
    if (!isRight) findings.push({ text, peers: [peer], operations: [request] });
  }
  return findings;
};

const checks: Readonly<Record<string, Check>> = {
  'equal screens': equalScreens,
  'no saved word is lost': words,
  'every card once': everyCardOnce,
  'no saved vote is lost': votes,
  counters: counts,
  'linearizable bookings': bookings,
};

export const checkHistory = (operations: readonly Operation[], screens: readonly Screens[]): Violation[] =>
  Object.entries(checks).flatMap(([check, find]) =>
    find(operations, screens).map(finding => ({ check, ...finding })),
  );

/** How much each check had to look at. */
export function checkedIn(operations: readonly Operation[], screens: readonly Screens[]): Checked[] {
  const of = (...types: Action['type'][]): number =>
    screens.length === 0
      ? 0
      : operations.filter(one => types.includes(one.action.type) && isSaved(one)).length;
  return [
    { name: 'equal screens', count: screens.length, of: 'peers' },
    { name: 'no saved word is lost', count: of('type'), of: 'words' },
    { name: 'every card once', count: of('move', 'tag'), of: 'moves and tags' },
    { name: 'no saved vote is lost', count: of('vote'), of: 'votes' },
    { name: 'counters', count: of('count'), of: 'presses' },
    { name: 'linearizable bookings', count: of('book'), of: 'requests' },
  ];
}
