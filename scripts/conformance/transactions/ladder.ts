/** Register histories in sessions, each judged at ten levels. */
import { checkLevel, consistencyLevels } from '../../../src/toolkit/consistency/transactions/axioms.ts';
import type {
  MicroOperation,
  RecordedTransaction,
} from '../../../src/toolkit/consistency/transactions/history.ts';
import { readJson, type Judged } from './files.ts';

interface Ladder {
  readonly sessions: readonly (readonly (readonly MicroOperation[])[])[];
  readonly levels: Readonly<Record<string, boolean>>;
}

export function judgeLadder(path: string): Judged {
  const { sessions, levels } = readJson(path) as Ladder;
  const history = sessions.flatMap((session, process) =>
    session.map((ops, at): RecordedTransaction => ({
      id: `T${process + 1}.${at + 1}`,
      status: 'ok',
      ops,
      process,
    })),
  );
  const wrong = Object.entries(levels).flatMap(([name, holds]) => {
    const level = consistencyLevels.find(one => one === name);
    const found = level === undefined ? 'no such level' : checkLevel(history, level).type;
    const expected = holds ? 'holds' : 'violated';
    return found === expected ? [] : [`${name}: ${found}, but expected ${expected}`];
  });
  return { wrong, counts: { verdicts: Object.keys(levels).length } };
}
