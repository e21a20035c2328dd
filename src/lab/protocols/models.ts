/**
 * A store that serves whichever version a request names, so that a visitor can make any history.
 * The checker of consistency levels judges it against every model of the map.
 */
import type { Block } from '../../recording/picture.ts';
import { checkLevel, type LevelVerdict } from '../../toolkit/consistency/transactions/axioms.ts';
import type { MicroOperation, RecordedTransaction } from '../../toolkit/consistency/transactions/history.ts';
import { models, separations, type Model, type Separation } from '../experiments/model-map.ts';
import type { Host, Process, Protocol, Reply } from '../world/protocol.ts';

interface Message {
  readonly request: number;
  readonly text: string;
  readonly refusal?: string;
}

const server = 0;
const slow = { delayMs: 200 };
/** The search through orders grows with the factorial. */
const transactionsMax = 7;
const budget = 50_000;
const names = Object.keys(models) as Model[];
const edges = Object.values<Separation>(separations).flatMap(separation => separation.edges);

/** `r x0, w y1`: reads version 0 of x, the initial one, and writes version 1 of y. */
function parse(text: string): MicroOperation[] | undefined {
  if (!/^[rw] [a-z]\d(, [rw] [a-z]\d){0,3}$/.test(text)) return undefined;
  return text.split(', ').map(op => [op.startsWith('r') ? 'r' : 'w', op.charAt(2), Number(op.charAt(3))]);
}

/** Each write alone, and reads that follow each other together. */
function split(history: readonly RecordedTransaction[]): RecordedTransaction[] {
  return history.flatMap(transaction => {
    const pieces: MicroOperation[][] = [];
    for (const op of transaction.ops) {
      const last = pieces.at(-1);
      if (op[0] === 'r' && last?.[0]?.[0] === 'r') last.push(op);
      else pieces.push([op]);
    }
    return pieces.map(ops => ({ ...transaction, ops }));
  });
}

export function judgeModels(history: readonly RecordedTransaction[]): Record<Model, LevelVerdict['type']> {
  const verdicts = names.map(name => {
    const model = models[name];
    if (model.level === undefined) return [name, 'holds'];
    const judged =
      'hasNoSessions' in model
        ? history.map((transaction, process) => ({ ...transaction, process }))
        : history;
    return [name, checkLevel('isSplit' in model ? split(judged) : judged, model.level, budget).type];
  });
  return Object.fromEntries(verdicts) as Record<Model, LevelVerdict['type']>;
}

export const protocol: Protocol<Message> = setup => {
  const history: (RecordedTransaction & { readonly text: string; readonly process: number })[] = [];
  let verdicts = judgeModels(history);
  const invokedMs = new Map<number, number>();
  const latest = (key: string): number =>
    Math.max(
      0,
      ...history.flatMap(({ ops }) =>
        ops.flatMap(op => (op[0] === 'w' && op[1] === key ? [Number(op[2])] : [])),
      ),
    );

  function refusalOf(ops: readonly MicroOperation[]): string | undefined {
    if (history.length >= transactionsMax) return 'the history is full';
    for (const [at, [type, key, version]] of ops.entries()) {
      const next = latest(String(key)) + 1;
      if (ops.slice(0, at).some(op => op[0] === 'w' && op[1] === key)) return `${key} is already written`;
      if (type === 'w' ? version !== next : Number(version) >= next)
        return `the next version is ${key}${next}`;
    }
    return undefined;
  }
  const serve = (host: Host<Message>): Process<Message> => ({
    receive(from, { request, text }) {
      const ops = parse(text) ?? [];
      const refusal = refusalOf(ops);
      if (refusal === undefined) {
        const id = `T${history.length + 1}`;
        history.push({
          id,
          status: 'ok',
          ops,
          text,
          process: from,
          invoked: invokedMs.get(request),
          returned: host.nowMs,
        });
        verdicts = judgeModels(history);
      }
      host.send(from, { request, text, ...(refusal && { refusal }) }, refusal ?? 'ok', {
        ...slow,
        kind: 'vote',
      });
    },
    ask: (_, reply) => reply('failed', 'unknown request'),
    show: () => ({ role: 'serves any version' }),
  });
  function client(host: Host<Message>): Process<Message> {
    let open: { readonly request: number; readonly reply: Reply } | undefined;
    const end = (request: number, ...answer: Parameters<Reply>): void => {
      if (open?.request !== request) return;
      open.reply(...answer);
      open = undefined;
    };
    return {
      receive: (_, { request, refusal }) =>
        end(request, refusal === undefined ? 'ok' : 'failed', refusal ?? 'ok'),
      ask(text, reply) {
        if (parse(text) === undefined) {
          reply('failed', 'unknown request');
          return;
        }
        if (open !== undefined) {
          reply('failed', 'busy');
          return;
        }
        const request = invokedMs.size;
        invokedMs.set(request, host.nowMs);
        open = { request, reply };
        host.send(server, { request, text }, text, slow);
        host.after(2000, () => end(request, 'unknown', 'no answer'));
      },
      show: () => ({
        role: 'client',
        offers: ['x', 'y'].flatMap(key => [
          ...new Set([`w ${key}${latest(key) + 1}`, `r ${key}0`, `r ${key}${latest(key)}`]),
        ]),
      }),
    };
  }

  const looks = {
    holds: { tone: 'safe' },
    violated: { tone: 'broken', isStruck: true },
    unknown: { tone: 'waiting' },
  } as const;
  const separates = ([stronger, weaker]: (typeof edges)[number]): boolean =>
    verdicts[stronger] === 'violated' && verdicts[weaker] === 'holds';
  const map = (): Block => ({
    type: 'graph',
    title: 'Which models allow this history?',
    height: 240,
    hasArrows: true,
    nodes: names.map(text => ({ text, x: models[text].x, y: models[text].y, ...looks[verdicts[text]] })),
    edges: edges.map(edge => ({
      from: names.indexOf(edge[0]),
      to: names.indexOf(edge[1]),
      tone: separates(edge) ? 'lit' : undefined,
    })),
    note: 'An arrow leads to a weaker model. Struck out: violated. Left: transactions; right: single operations. “Session” adds that each client’s transactions keep their order. Eventual stands apart: no finite history violates it.',
  });
  const sessions = (): Block => ({
    type: 'bars',
    title: 'The history, in real time',
    range: [history[0]?.invoked ?? 0, history.at(-1)?.returned ?? 1],
    rows: history.map(({ process: device, text, invoked = 0, returned = 0 }) => ({
      label: setup.names[device] ?? '',
      device,
      text,
      from: invoked,
      to: returned,
    })),
    note: 'r x0 reads version 0 of x.',
  });
  return {
    install: device => (device === server ? serve : client),
    panel: () => [map(), sessions()],
    verdict: () => {
      const [holds, isViolated] = [
        (name: Model) => verdicts[name] === 'holds',
        (name: Model) => verdicts[name] === 'violated',
      ];
      const strongest = names.filter(
        name =>
          name !== 'eventual' &&
          holds(name) &&
          !edges.some(([above, below]) => below === name && holds(above)),
      );
      const weakest = names.filter(
        name => isViolated(name) && !edges.some(([above, below]) => above === name && isViolated(below)),
      );
      if (weakest.length === 0) return { holds: true, words: 'No model is violated.' };
      return {
        holds: true,
        words: `Still allowed by: ${strongest.join(', ')}. Already forbidden by: ${weakest.join(', ')}.`,
      };
    },
  };
};
