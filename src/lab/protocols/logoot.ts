/** The library's Logoot, RGA and Fugue (`Text`), given the same typing at either end of the line. */
import { Logoot, type LogootOp } from '../../crdt/logoot/logoot.ts';
import { RGA, type RGAOp } from '../../crdt/rga/rga.ts';
import type { TextOp } from '../../crdt/text/messages.ts';
import { Text } from '../../crdt/text/text.ts';
import type { Span, TableBlock } from '../../recording/picture.ts';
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
  readonly rga: readonly RGAOp[];
  readonly text: readonly TextOp[];
}
interface Replica {
  readonly logoot: Logoot;
  readonly rga: RGA;
  readonly text: Text;
}

const lettersOf = ({ logoot }: Replica) =>
  Array.from(logoot.elements, ({ position, value }) => ({
    text: typeof value === 'string' ? value : '',
    device: deviceOfReplica(position.at(-1)?.replicaId ?? replicaIdOf(0)),
    digits: position.map(({ digit }) => (digit / 1e6).toFixed(0)).join(' · '),
  }));
const stampedOf = ({ rga }: Replica) =>
  rga.toArray().map((value, at) => {
    const { time = 0, replicaId = replicaIdOf(0) } = rga.idAt(at) ?? {};
    return { text: typeof value === 'string' ? value : '', device: deviceOfReplica(replicaId), time };
  });
const lineOf = (spans: readonly Span[]): string =>
  spans
    .map(({ text }) => text)
    .join('')
    .trim();

export const protocol: Protocol<LogMessage<Op>> = setup => {
  const replicas: Replica[] = [];
  const typed: Span[] = [];
  let installs = 0;
  /** From then on the panel explains RGA's order, in place of Logoot's. */
  let hasPrepended = false;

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

  /** RGA's line, cut where a letter does not have the next timestamp of the same author. */
  function timestampsOf(replica: Replica): TableBlock {
    const runs: { text: string; device: number; time: number }[] = [];
    for (const letter of stampedOf(replica)) {
      const run = runs.at(-1);
      if (run?.device === letter.device && run.time + Array.from(run.text).length === letter.time)
        run.text += letter.text;
      else runs.push(letter);
    }
    return {
      type: 'table',
      title: 'RGA puts the latest first',
      columns: ['timestamp', 'author'],
      rows: runs.slice(0, 7).map(({ text, device, time }) => ({
        head: { text, device },
        cells: [String(time), setup.names[device] ?? ''],
      })),
      note: 'The Lamport time of the first letter. The author breaks ties.',
    };
  }

  return {
    install: device => {
      const id = replicaIdOf(device, installs++);
      const replica = (replicas[device] = {
        logoot: new Logoot(contextOf(id)),
        rga: new RGA(id),
        text: new Text(id, { next: 0 }),
      });
      const { logoot, rga, text } = replica;
      return withOperationLog<Op>(setup, id, {
        local: request => {
          const [, verb, words] = /^(type|prepend) (.+)$/.exec(request) ?? [];
          if (words === undefined) return undefined;
          typed.push({ text: `${words} `, device });
          hasPrepended ||= verb === 'prepend';
          const indexIn = ({ length }: { readonly length: number }): number => (verb === 'type' ? length : 0);
          return {
            logoot: logoot.localInsert(indexIn(logoot), Array.from(`${words} `)),
            rga: rga.localInsert(indexIn(rga), Array.from(`${words} `)),
            text: text.localInsert(indexIn(text), `${words} `),
          };
        },
        apply: op => {
          logoot.apply(op.logoot);
          rga.apply(op.rga);
          text.apply(op.text);
        },
        show: () => ({
          role: `${logoot.length} characters`,
          offers: ['type tea', 'type cake', 'prepend hot', 'prepend more'],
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
            { head: 'RGA', cells: [stampedOf(replica).map(({ text, device }) => ({ text, device }))] },
            { head: 'Fugue', cells: [runsOf(replica)] },
          ],
        },
        hasPrepended
          ? timestampsOf(replica)
          : {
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
          replica =>
            `Logoot: “${lineOf(lettersOf(replica))}”. RGA: “${lineOf(stampedOf(replica))}”. Fugue: “${replica.text.toString().trim()}”.`,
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
