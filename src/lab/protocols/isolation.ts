/**
 * An on-call rota in `space.store`, served by the first device. The others run the store's own
 * `ClientTransaction` on a snapshot, and the checker of transactions judges what has committed.
 */
import { ClientTransaction, isolationLevels } from '../../consensus/machine/client-transaction.ts';
import type { Command } from '../../consensus/machine/commands.ts';
import { Machine } from '../../consensus/machine/machine.ts';
import type { Block } from '../../recording/picture.ts';
import { headPrefix } from '../../replica/store/keys.ts';
import { SingleNode } from '../../replica/store/single-node.ts';
import { StoreTransaction } from '../../replica/store/transaction.ts';
import { checkTransactions, violations } from '../../toolkit/consistency/transactions/check.ts';
import type {
  Anomaly,
  MicroOperation,
  RecordedTransaction,
} from '../../toolkit/consistency/transactions/history.ts';
import { choiceSetting, type Host, type Process, type Protocol, type Reply } from '../world/protocol.ts';

type Message =
  | { readonly type: 'begin' }
  | { readonly type: 'snapshot'; readonly bytes: readonly number[] }
  | { readonly type: 'commit'; readonly command: Command; readonly recorded: RecordedTransaction }
  | { readonly type: 'answer'; readonly isCommitted: boolean };

const server = 0;
const slow = { delayMs: 250 };
/** Between reading and committing. */
const thinkMs = 1200;
const timeoutMs = 8000;
const rowOf = (name: string): string => `${name}’s row`;

export const protocol: Protocol<Message> = setup => {
  const isolation = choiceSetting(setup, 'isolation', isolationLevels);
  const doctors = setup.names.slice(1);
  let node = new SingleNode();
  let history: RecordedTransaction[] = [];
  let anomaly: Anomaly | undefined;
  let [transactions, refused] = [0, 0];

  const isOn = (value: unknown): boolean => String(value).startsWith('on');
  const rota = () => StoreTransaction.run(new ClientTransaction(node.machine, 'snapshot'), tx => tx.list());
  const onCall = (): string[] => [...rota()].flatMap(([name, value]) => (isOn(value) ? [name] : []));

  function reset(): void {
    node = new SingleNode();
    const first = new ClientTransaction(node.machine, 'snapshot');
    StoreTransaction.run(first, tx => doctors.forEach(name => tx.put(name, 'on')));
    node.commit(first);
    history = [{ id: 'T0', status: 'ok', ops: doctors.map(name => ['w', rowOf(name), 'on']) }];
    anomaly = undefined;
  }
  const serve = (host: Host<Message>): Process<Message> => ({
    receive(from, message) {
      if (message.type === 'begin')
        host.send(
          from,
          { type: 'snapshot', bytes: [...node.machine.snapshot()] },
          `on call: ${onCall().join(', ') || 'nobody'}`,
          slow,
        );
      if (message.type !== 'commit') return;
      const result = node.execute(message.command);
      const isCommitted = result.type === 'transacted' && result.succeeded;
      if (isCommitted) {
        history.push(message.recorded);
        [anomaly] = violations(
          checkTransactions(history, { commitOrder: history.map(({ id }) => id) }),
          'serializable',
        );
      } else refused++;
      host.note(
        isCommitted ? 'decides' : 'refusal',
        `${message.recorded.id} ${isCommitted ? 'commits' : 'conflicts'}`,
      );
      host.send(from, { type: 'answer', isCommitted }, isCommitted ? 'committed' : 'conflict', slow);
    },
    ask: (_, reply) => reply('failed', 'unknown request'),
    show: () => ({
      role: isolation,
      badges: [
        {
          label: 'On call',
          text: onCall().join(', ') || 'nobody',
          tone: onCall().length > 0 ? 'safe' : 'broken',
        },
      ],
    }),
  });

  function doctor(host: Host<Message>, name: string): Process<Message> {
    let open: { readonly isLeaving: boolean; readonly reply: Reply } | undefined;
    let saw = '';
    const end: Reply = (...answer) => {
      open?.reply(...answer);
      open = undefined;
    };
    const begin = (): void => host.send(server, { type: 'begin' }, 'read the rota', slow);
    const run = (machine: Machine, isLeaving: boolean): void => {
      const transaction = new ClientTransaction(machine, isolation);
      const id = `T${++transactions}`;
      const ops = StoreTransaction.run(transaction, (tx): MicroOperation[] => {
        const reads = doctors.map(key => ['r', key, tx.get(key) as string] as const);
        const recorded = reads.map(([type, key, value]) => [type, rowOf(key), value] as const);
        saw = reads.flatMap(([, key, value]) => (isOn(value) ? [key] : [])).join(', ') || 'nobody';
        if (isLeaving && !reads.some(([, key, value]) => key !== name && isOn(value))) return recorded;
        // The checker needs each value of a key to be unique.
        const value = `${isLeaving ? 'off' : 'on'}${transactions > doctors.length ? ` (${id})` : isLeaving ? '' : ' again'}`;
        tx.put(name, value);
        return [...recorded, ['w', rowOf(name), value]];
      });
      const command = transaction.commit(machine, headPrefix + node.state().epochId);
      const recorded = { id: `${name}’s ${id}`, status: 'ok', ops } as const;
      if (transaction.isReadOnly || command === undefined) end('failed', 'must stay');
      else
        host.after(thinkMs, () =>
          host.send(
            server,
            { type: 'commit', command, recorded },
            `commit ${name}=${isLeaving ? 'off' : 'on'}`,
            slow,
          ),
        );
    };
    return {
      receive(_, message) {
        const restored =
          message.type === 'snapshot' ? Machine.restore(Uint8Array.from(message.bytes)) : undefined;
        if (open === undefined) return;
        if (restored?.ok === true) run(restored.value, open.isLeaving);
        else if (message.type === 'answer' && message.isCommitted) end('ok', 'committed');
        else begin();
      },
      ask(request, reply) {
        if (request !== 'leave' && request !== 'return') {
          reply('failed', 'unknown request');
          return;
        }
        if (open !== undefined) {
          reply('failed', 'busy');
          return;
        }
        const own = (open = { isLeaving: request === 'leave', reply });
        host.after(timeoutMs, () => open === own && end('unknown', 'no answer'));
        begin();
      },
      show: () => ({
        role: 'doctor',
        offers: ['leave', 'return'],
        badges: saw === '' ? [] : [{ label: 'Saw on call', text: saw }],
      }),
    };
  }

  function dependencies(): Block {
    const ids =
      anomaly?.transactions ??
      history
        .slice(1)
        .slice(-3)
        .map(({ id }) => id);
    const tone = anomaly && 'broken';
    return {
      type: 'graph',
      title: anomaly === undefined ? 'Committed transactions' : 'Each must come before the other',
      height: 60,
      hasArrows: true,
      nodes: ids.map((text, at) => ({ text, tone, x: (300 * (at + 0.5)) / ids.length, y: 30 })),
      edges: (anomaly?.edges ?? []).map((text, from) => ({ from, to: (from + 1) % ids.length, text, tone })),
      note:
        anomaly?.explanation.join(' ') ??
        (ids.length === 0 ? 'None yet.' : 'No cycle: this is a serial order.'),
    };
  }
  return {
    install: device => {
      if (device === server) reset();
      return host => (device === server ? serve(host) : doctor(host, setup.names[device] ?? ''));
    },
    panel: () => [
      {
        type: 'table',
        title: 'The rota',
        note: 'The rule: at least one doctor is on call.',
        rows: [...rota()].map(([head, value]) => ({
          head,
          cells: [isOn(value) ? { text: 'on call', tone: 'safe' } : { text: 'off', tone: 'muted' }],
        })),
      },
      dependencies(),
    ],
    verdict: () => {
      const who = `${onCall().join(' and ') || 'Nobody'} ${onCall().length > 1 ? 'are' : 'is'} on call.`;
      if (anomaly !== undefined)
        return { holds: false, words: `${who} The history is not serializable (${anomaly.type}).` };
      return {
        holds: true,
        words: `${who} The history is serializable${refused > 0 ? `; ${refused} refused at commit` : ''}.`,
      };
    },
  };
};
