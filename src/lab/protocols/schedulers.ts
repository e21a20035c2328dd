/**
 * The first device is a database under one of three schedulers. The others are doctors, each of whom
 * goes off call only after reading that another is on call. A doctor is off once their list has an element.
 */
import type { GraphBlock, Span } from '../../recording/picture.ts';
import { checkTransactions, violations } from '../../toolkit/consistency/transactions/check.ts';
import type { Scheduled } from '../../toolkit/consistency/schedulers/scheduler.ts';
import { Session, type Operation } from '../../sim/schedulers/session.ts';
import { SnapshotIsolation } from '../../toolkit/consistency/schedulers/snapshot-isolation.ts';
import { TwoPhaseLocking } from '../../toolkit/consistency/schedulers/two-phase-locking.ts';
import { choiceSetting, type Host, type Process, type Protocol, type Reply } from '../world/protocol.ts';

/** Without an operation, the transaction commits. */
interface Call {
  readonly type: 'call';
  readonly id: string;
  readonly operation: Operation | undefined;
}
type Message = Call | { readonly type: 'result'; readonly id: string; readonly result: Scheduled };

const database = 0;
const thinkMs = 300;
const textOf = ({ operation }: Call): string =>
  operation === undefined ? 'commit' : `${operation[0] === 'r' ? 'read' : 'write'} ${operation[1]}`;
const reasonOf = (result: Scheduled): string =>
  result.type === 'abort' ? result.reason.replace('-', ' ') : '';

export const protocol: Protocol<Message> = setup => {
  const { names } = setup;
  const name = choiceSetting(setup, 'scheduler', ['2PL', 'SSI', 'snapshot']);
  const session = new Session(
    name === '2PL' ? new TwoPhaseLocking() : new SnapshotIsolation({ serializable: name === 'SSI' }),
  );
  const doctors = names.slice(1);
  const schedule: { readonly from: number; readonly step: Span }[] = [];
  let waiting: { readonly from: number; readonly call: Call }[] = [];
  /** Edges of the waits-for graph, by transaction. A deadlock stays in the picture until the next wait. */
  const waitsFor = new Map<string, readonly string[]>();
  let deadlock: typeof waitsFor | undefined;
  let [transactions, lastAbort] = [0, ''];
  const isOff = (doctor: string): boolean =>
    session.history.some(
      ({ status, ops }) => status === 'ok' && ops.some(([type, key]) => type === 'append' && key === doctor),
    );

  function serve(host: Host<Message>): Process<Message> {
    /** Returns false if the call must wait. */
    const run = (from: number, call: Call, isNew: boolean): boolean => {
      const result = session.step(call.id, call.operation);
      if (result.type === 'wait') {
        waitsFor.set(call.id, result.holders);
        if (isNew) deadlock = undefined;
        if (isNew) schedule.push({ from, step: { text: `${textOf(call)}: waits`, tone: 'waiting' } });
        return false;
      }
      const isAbort = result.type === 'abort';
      if (isAbort && result.reason === 'deadlock') deadlock = new Map(waitsFor).set(call.id, result.others);
      waitsFor.delete(call.id);
      if (isAbort) lastAbort = `${names[from] ?? ''} was aborted: ${reasonOf(result)}.`;
      schedule.push({
        from,
        step: isAbort ? { text: `${textOf(call)}: aborted`, tone: 'broken' } : { text: textOf(call) },
      });
      host.send(
        from,
        { type: 'result', id: call.id, result },
        isAbort ? reasonOf(result) : result.list ? (result.list.length > 0 ? 'off call' : 'on call') : 'ok',
      );
      return true;
    };
    return {
      receive: (from, message) => {
        if (message.type !== 'call') return;
        if (run(from, message, true)) waiting = waiting.filter(one => !run(one.from, one.call, false));
        else waiting.push({ from, call: message });
      },
      ask: (_, reply) => reply('failed', 'unknown request'),
      show: () => ({
        role: name === 'snapshot' ? 'snapshot isolation' : name,
        badges: [{ label: 'On call', text: doctors.filter(one => !isOff(one)).join(', ') || 'nobody' }],
      }),
    };
  }
  function doctor(host: Host<Message>): Process<Message> {
    const self = names[host.device] ?? '';
    let open:
      | {
          readonly id: string;
          readonly left: (Operation | undefined)[];
          readonly reply: Reply;
          isCovered: boolean;
        }
      | undefined;
    const next = (): void => {
      if (open === undefined) return;
      if (open.left[0]?.[0] === 'append' && !open.isCovered) open.left.shift();
      const call = { type: 'call', id: open.id, operation: open.left[0] } as const;
      host.send(database, call, textOf(call));
    };
    return {
      receive: (_, message) => {
        if (message.type !== 'result' || message.id !== open?.id) return;
        const [{ result }, { left, reply }] = [message, open];
        if (result.type === 'done' && result.list?.length === 0) open.isCovered = true;
        if (result.type === 'done' && left.shift() !== undefined) {
          host.after(thinkMs, next);
          return;
        }
        if (result.type === 'abort') reply('failed', reasonOf(result));
        else reply('ok', open.isCovered ? 'done' : 'must stay');
        open = undefined;
      },
      ask: (request, reply) => {
        if (request !== 'go off call' || open !== undefined) {
          reply('failed', 'not possible now');
          return;
        }
        const reads = doctors.filter(other => other !== self).map((other): Operation => ['r', other]);
        open = {
          id: `${self} ${++transactions}`,
          left: [...reads, ['append', self, transactions], undefined],
          reply,
          isCovered: false,
        };
        next();
      },
      show: () => ({ role: isOff(self) ? 'off call' : 'on call', offers: ['go off call'] }),
    };
  }

  function waitsForGraph(): GraphBlock {
    const indexOf = (id: string): number => doctors.indexOf(id.slice(0, id.lastIndexOf(' ')));
    return {
      type: 'graph',
      title: deadlock ? 'The waits-for graph at the deadlock' : 'The waits-for graph',
      height: 90,
      hasArrows: true,
      nodes: doctors.map((text, at) => {
        const angle = (2 * Math.PI * at) / doctors.length;
        return {
          text,
          device: at + 1,
          x: Math.round(150 - 100 * Math.cos(angle)),
          y: Math.round(45 + 34 * Math.sin(angle)),
        };
      }),
      edges: [...(deadlock ?? waitsFor)].flatMap(([id, holders]) =>
        holders.map(holder => ({
          from: indexOf(id),
          to: indexOf(holder),
          text: `waits for ${doctors[indexOf(holder)] ?? ''}’s lock`,
          tone: deadlock ? 'broken' : 'waiting',
        })),
      ),
      note: 'A cycle is a deadlock.',
    };
  }

  return {
    install: device => (device === database ? serve : doctor),
    panel: () => [
      ...(name === '2PL' ? [waitsForGraph()] : []),
      {
        type: 'table',
        title: 'The schedule at the database',
        columns: doctors,
        rows: schedule
          .map(({ from, step }, at) => ({
            head: String(at + 1),
            cells: doctors.map((_, other) => (other + 1 === from ? step : '')),
          }))
          .slice(-9),
      },
    ],
    verdict: () => {
      // The checker needs a last read to learn the order of versions.
      const appended = (key: string) =>
        session.history.flatMap(({ status, ops }) =>
          ops.flatMap(op => (status === 'ok' && op[0] === 'append' && op[1] === key ? [op[2]] : [])),
        );
      const last = {
        id: 'last',
        status: 'ok',
        ops: doctors.map(key => ['r', key, appended(key)] as const),
      } as const;
      const [anomaly] = violations(checkTransactions([...session.history, last]), 'serializable');
      const onCall = `On call: ${doctors.filter(one => !isOff(one)).join(', ') || 'nobody'}.`;
      if (anomaly !== undefined)
        return { holds: false, words: `Not serializable: the checker finds ${anomaly.type}. ${onCall}` };
      return { holds: true, words: `Serializable. ${onCall} ${lastAbort}`.trim() };
    },
  };
};
