/** A primary-backup group in the Lab, with two pictures: what the disks hold, and the chain with its load. */
import type { Block, Span } from '../../../recording/picture.ts';
import { ViewMaster } from '../../../toolkit/replication/primary-backup/master.ts';
import {
  decodeReplicaMessage,
  type ReplicaMessage,
} from '../../../toolkit/replication/primary-backup/messages.ts';
import { PrimaryBackup } from '../../../toolkit/replication/primary-backup/primary-backup.ts';
import {
  MemoryReplicaStorage,
  type StoredView,
} from '../../../toolkit/replication/primary-backup/storage.ts';
import { isChained, roleIn, type Mode, type View } from '../../../toolkit/replication/primary-backup/view.ts';
import { numberSetting, type Host, type Process, type Run, type Setup } from '../../world/protocol.ts';
import { clockOf, drive, key, textOf } from './drive.ts';
import { shown, type Ledger } from './ledger.ts';

/** Above the round trips of the slowest setting, so that a healthy run repeats nothing. */
const retryMs = 800;

function messageText(message: ReplicaMessage): string {
  if (message.type === 'view') return `view ${message.view}`;
  if (message.type === 'append')
    return message.entries.length === 0
      ? 'commit'
      : `copy ${shown(message.entries.flatMap(one => textOf(one.value)))}`;
  if (message.type === 'write' || message.type === 'reply')
    return [message.type, ...textOf(message.value)].join(' ');
  if (message.type === 'query') return 'which version?';
  return message.type === 'version' ? `version ${message.committed}` : message.type;
}

function roleOf(view: View, id: number, mode: Mode): string {
  const { state, head, reader } = roleIn(view, id, mode);
  if (state !== 'serving') return view.number === 0 ? 'starting' : state.replace('-', ' ');
  if (!isChained(mode)) return id === head ? 'primary' : 'backup';
  return [id === head ? 'head' : '', id === reader ? 'tail' : ''].filter(Boolean).join(' and ') || 'middle';
}

const idle: Process<Uint8Array> = {
  receive: () => undefined,
  ask: (_, reply) => reply('failed', 'not in the group'),
  show: () => ({ role: 'not in the group' }),
};

export function groupRun(setup: Setup, ledger: Ledger, mode: Mode): Run<Uint8Array> {
  const { names } = setup;
  const members = names.map((_, device) => device + 1);
  const replicas = members.slice(0, numberSetting(setup, 'n', 1, names.length - 1));
  const delayMs = numberSetting(setup, 'latency', 0, 300);
  const group = { replicas, master: names.length };
  const disks = replicas.map(() => new MemoryReplicaStorage());
  /** The core of each replica's process: what it knows to be committed reaches its disk late. */
  const cores = new Map<number, PrimaryBackup>();
  let stored: StoredView | undefined;
  let lost: string | undefined;

  const valuesAt = (id: number): string[] => textOf(disks[id - 1]?.latest(key)?.value);
  const describe = (bytes: Uint8Array) => {
    const message = decodeReplicaMessage(bytes);
    const words = message.ok ? messageText(message.value) : message.reason;
    const kind = /^(heartbeat|view|commit)/.test(words) ? 'heartbeat' : 'log';
    return { words, kind, delayMs, content: message.ok ? message.value : bytes } as const;
  };
  const isDirty = (id: number): boolean => setup.isUp(id - 1) && cores.get(id)?.isClean(key) === false;

  function replica(host: Host<Uint8Array>, disk: MemoryReplicaStorage): Process<Uint8Array> {
    const id = host.device + 1;
    const core = new PrimaryBackup({ ...group, id, mode, retryMs, clock: clockOf(host) }, disk);
    cores.set(id, core);
    return drive(host, ledger, {
      core,
      members,
      describe,
      write: change => disk.change(change),
      show() {
        const role = roleOf(core.view, id, mode);
        const hasExpired = roleIn(core.view, id, mode).state === 'serving' && !core.isServing;
        const state = isDirty(id) ? ({ text: 'dirty', tone: 'waiting' } as const) : { text: 'clean' };
        return {
          role: hasExpired ? `${role}, no lease` : role,
          isLeader: core.isServing && core.view.chain[0]?.id === id,
          badges: [{ label: `${key} =`, text: shown(valuesAt(id)) }, ...(mode === 'craq' ? [state] : [])],
        };
      },
      client: {
        incarnation: disk.incarnation + 1,
        ask: (request, value) =>
          core.ask(request, value ? { type: 'write', key, value } : { type: 'read', key }),
        answerOf: outcome => (outcome.ok ? textOf(outcome.value) : outcome.reason),
        operationOf(bytes) {
          const message = decodeReplicaMessage(bytes);
          return message.ok && message.value.type === 'reply' ? message.value.operation : undefined;
        },
      },
    });
  }
  function master(host: Host<Uint8Array>): Process<Uint8Array> {
    const core = new ViewMaster({ ...group, clock: clockOf(host) }, stored);
    const write = (change: StoredView): void => {
      const [before, head] = [stored?.view.chain[0]?.id ?? 1, change.view.chain[0]?.id ?? 1];
      stored = change;
      if (head === before) return;
      host.note('decides', `replaces ${names[before - 1] ?? ''} with ${names[head - 1] ?? ''}`, 'failover');
      lost = ledger.missed(valuesAt(head))?.written ?? lost;
    };
    return drive(host, ledger, { core, members, describe, write, show: () => ({ role: 'master' }) });
  }

  const viewNow = (): View => stored?.view ?? { number: 0, chain: [] };
  function disksPicture(): Block[] {
    const answerOf = (state: string, written: string | undefined): Span => {
      if (state !== 'ok') return { text: state === 'waiting' ? 'no answer' : 'in doubt', tone: 'waiting' };
      return written === lost ? { text: 'saved, but lost', tone: 'broken' } : { text: 'saved', tone: 'safe' };
    };
    const rows = replicas.map(id => ({
      head: { text: names[id - 1] ?? '', device: id - 1 },
      cells: [
        setup.isUp(id - 1) ? roleOf(viewNow(), id, mode) : ({ text: 'crashed', tone: 'muted' } as const),
        { text: shown(valuesAt(id)), tone: ledger.missed(valuesAt(id)) ? ('waiting' as const) : undefined },
      ],
    }));
    const answers = ledger.writes
      .slice(-4)
      .map(({ written, state }) => ({ head: `write ${written ?? ''}`, cells: [answerOf(state, written)] }));
    return [
      { type: 'table', title: 'What the clients were told', rows: answers },
      { type: 'table', title: 'What the disks hold', columns: ['role', 'value'], rows },
    ];
  }
  function chainPicture(): Block[] {
    const serving = viewNow().chain.filter(({ state }) => state === 'serving');
    const nodes = serving.map(({ id }, at) => ({
      text: `${names[id - 1] ?? ''}: ${valuesAt(id)[0] ?? '–'}${isDirty(id) ? '?' : ''}`,
      tone: isDirty(id) ? ('waiting' as const) : ('safe' as const),
      x: (300 * (at + 0.5)) / serving.length,
      y: 25,
    }));
    const edges = nodes.slice(1).map((_, from) => ({ from, to: from + 1 }));
    const answerers = ledger.reads.flatMap(({ state, device, repliers }) =>
      state === 'ok' ? [repliers[0] ?? device] : [],
    );
    const rows = replicas.map(id => {
      const count = answerers.filter(device => device === id - 1).length;
      return { label: names[id - 1] ?? '', device: id - 1, to: count, text: String(count) };
    });
    const note = '“?” marks a dirty value: not yet known to have reached the tail.';
    return [
      {
        type: 'graph',
        title: 'The chain, from head to tail',
        height: 50,
        nodes,
        edges,
        hasArrows: true,
        note,
      },
      {
        type: 'bars',
        title: 'Reads answered by each replica',
        range: [0, Math.max(1, answerers.length)],
        rows,
      },
    ];
  }

  return {
    install(device) {
      if (device === names.length - 1) {
        stored = undefined;
        return master;
      }
      if (device >= replicas.length) return () => idle;
      const disk = (disks[device] = new MemoryReplicaStorage());
      return host => replica(host, disk);
    },
    panel: isChained(mode) ? chainPicture : disksPicture,
    verdict: () =>
      lost === undefined
        ? ledger.verdict()
        : { holds: false, words: `The write of ${lost} was acknowledged, and lost in the failover.` },
  };
}
