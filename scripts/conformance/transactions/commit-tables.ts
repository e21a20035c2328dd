/** The barrier of try-confirm-cancel against Seata's table, and a saga's states against those of a long running action. */
import { ClientTransaction } from '../../../src/consensus/machine/client-transaction.ts';
import type { BarrierPhase } from '../../../src/replica/store/barrier.ts';
import {
  advance,
  hasEnded,
  newSaga,
  participantsOf,
  type SagaShape,
  type SagaRecord,
  type StepAnswer,
} from '../../../src/replica/store/saga-state.ts';
import { SingleNode } from '../../../src/replica/store/single-node.ts';
import { StoreTransaction } from '../../../src/replica/store/transaction.ts';
import { readJson, type Judged, type JudgeFile } from './files.ts';

interface Step {
  readonly event: BarrierPhase;
  readonly does: string;
  readonly answer: string;
}
interface Table {
  readonly protocol?: string;
  readonly rows?: readonly (Step & { readonly state: string; readonly next: string })[];
  readonly stories?: readonly {
    readonly name: string;
    readonly steps: readonly Step[];
    readonly ends: string;
  }[];
  readonly allowed?: readonly {
    readonly state: string;
    readonly event: string | null;
    readonly next: string;
  }[];
  readonly ends?: readonly string[];
}

const effects = { try: 'reserve', confirm: 'make it final', cancel: 'release' };
const waysTo: Readonly<Record<string, readonly BarrierPhase[]>> = {
  unknown: [],
  tried: ['try'],
  confirmed: ['try', 'confirm'],
  cancelled: ['try', 'cancel'],
  barred: ['cancel'],
};

/** Each call is a committed transaction of its own. */
function runCalls(
  name: string,
  before: readonly BarrierPhase[],
  steps: readonly Step[],
  ends: string,
): string[] {
  const node = new SingleNode();
  let state = 'unknown';
  const call = (phase: BarrierPhase): string => {
    const transaction = new ClientTransaction(node.machine, 'serializable');
    const result = StoreTransaction.run(transaction, tx => tx.barrier('booking', phase));
    node.commit(transaction);
    ({ state } = result);
    return `${result.hasEffect ? effects[phase] : 'nothing'}, ${result.isAccepted ? 'ok' : 'refused'}`;
  };
  before.forEach(call);
  const wrong = steps.flatMap(({ event, does, answer }) => {
    const found = call(event);
    return found === `${does}, ${answer}`
      ? []
      : [`${name}: ${event} gives ${found}, but expected ${does}, ${answer}`];
  });
  return state === ends ? wrong : [...wrong, `${name}: ends ${state}, but expected ${ends}`];
}

const lraNames = {
  running: 'Active',
  completing: 'Closing',
  completed: 'Closed',
  compensating: 'Cancelling',
  compensated: 'Cancelled',
};
const lraNameOf = ({ status, failedWhile }: SagaRecord): string =>
  status === 'failed'
    ? failedWhile === 'completing'
      ? 'FailedToClose'
      : 'FailedToCancel'
    : lraNames[status];

/** The states of each of a saga's participants, by name. */
const participantNames = (shape: SagaShape, saga: SagaRecord): Record<string, string> =>
  Object.fromEntries(
    Object.entries(participantsOf(shape, saga)).map(([name, status]) => [
      name,
      status.replaceAll(/(?:^|-)(.)/g, (_, first: string) => first.toUpperCase()),
    ]),
  );

/** Gives every answer in every state of a saga of three steps, for each place of the pivot. */
function exploreSagas(statesOf: typeof participantNames) {
  const [changes, ends, left] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const answers: StepAnswer[] = [
    { type: 'done', result: null },
    { type: 'refused', message: '' },
    { type: 'error', message: '' },
  ];
  for (const pivot of [0, 1, 2]) {
    const steps = [0, 1, 2].map(at => ({
      name: String(at),
      undo: at <= pivot ? true : undefined,
      pivot: at === pivot,
    }));
    const shape = { steps, attempts: 2 };
    const visit = (saga: SagaRecord, before: Record<string, string>): void => {
      const states = statesOf(shape, saga);
      for (const [name, state] of Object.entries(states)) {
        const from = before[name] ?? '(begins)';
        if (from === state) continue;
        changes.add(`${from} to ${state}`);
        left.add(from);
        ends.add(state);
      }
      if (!hasEnded(saga)) for (const answer of answers) visit(advance(shape, saga, answer), states);
    };
    visit(newSaga('key', null), {});
  }
  return { changes: [...changes], ends: [...ends].filter(state => !left.has(state)) };
}

/** Every change of ours must be allowed, and our final states must be the table's. Sagas do not nest. */
function judgeLongRunningAction({ allowed = [], ends = [] }: Table): Judged {
  const isParticipant = allowed.some(({ next }) => next.startsWith('Compensat'));
  const ours = exploreSagas(isParticipant ? participantNames : (_, saga) => ({ saga: lraNameOf(saga) }));
  const theirs = allowed
    .filter(({ event }) => event?.includes('nested') !== true)
    .map(({ state, next }) => `${state} to ${next}`);
  const hasBeginning = allowed.some(({ state }) => state === '(begins)');
  const changes = ours.changes.filter(change => hasBeginning || !change.startsWith('(begins)'));
  const wrong = changes.filter(change => !theirs.includes(change)).map(change => `${change} is not allowed`);
  if (String(ours.ends.sort()) !== String(ends.toSorted()))
    wrong.push(`ends in ${ours.ends.join()}, but expected ${ends.join()}`);
  return { wrong, counts: { allowedChanges: theirs.length, changesMade: changes.length } };
}

export const judgeCommitTable: JudgeFile = path => {
  const table = readJson(path) as Table;
  const { protocol, rows = [], stories = [], allowed } = table;
  if (allowed !== undefined) return judgeLongRunningAction(table);
  if (!/try-confirm-cancel[^/\\]*$/.test(path))
    return { notApplicable: `${String(protocol)} is not implemented` };
  const wrong = [
    ...rows.flatMap(row => runCalls(row.state, waysTo[row.state] ?? [], [row], row.next)),
    ...stories.flatMap(({ name, steps, ends }) => runCalls(name, [], steps, ends)),
  ];
  return {
    wrong: rows.length + stories.length === 0 ? ['no rows and no stories'] : wrong,
    counts: { rows: rows.length, stories: stories.length },
  };
};
