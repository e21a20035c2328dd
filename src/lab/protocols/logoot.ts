/** The library's Logoot and its `Text`, given the same typing at the end of the line. */
import { Logoot, type LogootOp } from '../../crdt/logoot/logoot.ts';
import type { TextOp } from '../../crdt/text/messages.ts';
import { Text } from '../../crdt/text/text.ts';
import type { Span } from '../../recording/picture.ts';
import type { Protocol } from '../world/protocol.ts';
import {
  contextOf,
  deviceOfReplica,
  replicaIdOf,
  withOperationLog,
  type LogMessage,
} from './operation-log.ts';

interface Op {
  readonly logoot: readonly LogootOp[];
  readonly text: readonly TextOp[];
}
interface Replica {
  readonly logoot: Logoot;
  readonly text: Text;
}

const lettersOf = ({ logoot }: Replica) =>
  Array.from(logoot.elements, ({ position, value }) => ({
    text: typeof value === 'string' ? value : '',
    device: deviceOfReplica(position.at(-1)?.replicaId ?? replicaIdOf(0)),
    digits: position.map(({ digit }) => (digit / 1e6).toFixed(0)).join(' · '),
  }));
const lineOf = (replica: Replica): string =>
  lettersOf(replica)
    .map(({ text }) => text)
    .join('');

export const protocol: Protocol<LogMessage<Op>> = setup => {
  const replicas: Replica[] = [];
  const typed: Span[] = [];
  let installs = 0;

  /** `Text` keeps each run whole, so the runs can be found in it again. */
  function runsOf({ text }: Replica): readonly Span[] {
    const runs: Span[] = [];
    for (let rest = text.toString(); rest !== '';) {
      const run = typed.find(one => rest.startsWith(one.text)) ?? { text: rest };
      runs.push(run);
      rest = rest.slice(run.text.length);
    }
    return runs;
  }

  return {
    install: device => {
      const id = replicaIdOf(device, installs++);
      const replica = (replicas[device] = {
        logoot: new Logoot(contextOf(id)),
        text: new Text(id, { next: 0 }),
      });
      const { logoot, text } = replica;
      return withOperationLog<Op>(setup, id, {
        local: request => {
          const [, words] = /^type (.+)$/.exec(request) ?? [];
          if (words === undefined) return undefined;
          typed.push({ text: `${words} `, device });
          return {
            logoot: logoot.localInsert(logoot.length, Array.from(`${words} `)),
            text: text.localInsert(text.length, `${words} `),
          };
        },
        apply: op => {
          logoot.apply(op.logoot);
          text.apply(op.text);
        },
        show: () => ({
          role: `${logoot.length} characters`,
          offers: ['type tea', 'type cake'],
        }),
      });
    },
    panel: () =>
      replicas.slice(0, 1).flatMap(replica => [
        {
          type: 'table',
          title: `${setup.names[0] ?? ''}’s line, coloured by author`,
          rows: [
            { head: 'Logoot', cells: [lettersOf(replica).map(({ text, device }) => ({ text, device }))] },
            { head: 'RGA', cells: [runsOf(replica)] },
          ],
        },
        {
          type: 'table',
          title: 'Logoot sorts by position',
          columns: ['position, in millions', 'author'],
          rows: lettersOf(replica)
            .slice(0, 7)
            .map(({ text, device, digits }) => ({
              head: { text: text === ' ' ? 'space' : text, device },
              cells: [digits, setup.names[device] ?? ''],
            })),
        },
      ]),
    verdict: () => {
      const states = new Set(
        replicas.map(
          replica => `Logoot: “${lineOf(replica).trim()}”. RGA: “${replica.text.toString().trim()}”.`,
        ),
      );
      return {
        holds: true,
        words:
          states.size === 1
            ? `All agree. ${[...states].join('')}`
            : 'The replicas differ until they have exchanged their operations.',
      };
    },
  };
};
