/**
 * A trip that needs something of every other device, each a service with a store of its own. It is booked by the
 * store's orchestrator, by outboxes that answer each other, or by try-confirm-cancel.
 */
import { advanceMsMax } from '../../base/limits.ts';
import type { Block, Span } from '../../recording/picture.ts';
import type { BarrierPhase } from '../../replica/store/barrier.ts';
import { expireReservations, participate, type Resource } from '../../replica/store/participant.ts';
import { orchestrate, sagaIn, startSaga, tccSteps, type StepAction } from '../../replica/store/saga.ts';
import { SingleNode } from '../../replica/store/single-node.ts';
import type { StoreTransaction } from '../../replica/store/transaction.ts';
import { choiceSetting, type Host, type Process, type Protocol } from '../world/protocol.ts';
import { dataOf, leaseMs, StoreDevice, type Answer, type Call } from './store-device.ts';

/** `event`: from an outbox. */
type Body =
  | { readonly id: string; readonly phase: BarrierPhase }
  | { readonly id: string; readonly event: string };

const home = 0;
/** A reservation lasts this long, and the time that one step of the log's clock may take. */
const reservedForMs = 1;
const stuckForMs = 6000;
const tones = {
  free: 'muted',
  booked: 'lit',
  reserved: 'waiting',
  confirmed: 'safe',
  'given back': 'muted',
  refused: 'broken',
  'try barred': 'lit',
} as const;
type State = keyof typeof tones;

export const protocol: Protocol<Call<Body>> = setup => {
  const form = choiceSetting(setup, 'form', ['orchestrated', 'choreographed', 'tcc']);
  const lastOne = choiceSetting(setup, 'last', ['accepts', 'refuses', 'stalls']);
  const { names } = setup;
  const [services, last] = [names.map((_, device) => device).slice(1), names.length - 1];
  const nodes = names.map(() => new SingleNode());
  /** By device: each state with the time at which it began. */
  const logs = names.map((): { readonly state: State; readonly atMs: number }[] => []);
  const stateOf = (device: number): State => (dataOf(nodes[device]).get('state') ?? 'free') as State;
  const statusOf = (): string => {
    const machine = nodes[home]?.machine;
    return (
      (machine && sagaIn(machine, 'trip', 'trip')?.status) ??
      (dataOf(nodes[home]).get('status') as string | undefined) ??
      'not begun'
    );
  };
  const verbs =
    form === 'tcc'
      ? { try: 'try', confirm: 'confirm', cancel: 'cancel' }
      : { try: 'book', confirm: '', cancel: 'undo' };

  const resourceOf = (device: number): Resource => ({
    ttlMs: form === 'tcc' ? reservedForMs : undefined,
    try(tx) {
      if (device === last && lastOne === 'refuses') return false;
      tx.put('state', form === 'tcc' ? 'reserved' : 'booked');
      return true;
    },
    confirm: tx => tx.put('state', 'confirmed'),
    cancel: tx => tx.put('state', 'given back'),
  });
  function perform(tx: StoreTransaction, device: number, id: string, phase: BarrierPhase): boolean {
    const isAccepted = participate(tx, 'place', resourceOf(device), { id, phase });
    if (phase === 'try' && !isAccepted && tx.get('state') === undefined)
      tx.put('state', lastOne === 'refuses' ? 'refused' : 'try barred');
    return isAccepted;
  }
  /** Nobody knows the whole trip: each reacts to its neighbour's event with one of its own. */
  function react(tx: StoreTransaction, device: number, event: string): void {
    if (device === home) tx.put('status', event === 'all booked' ? 'completed' : 'compensated');
    else if (
      event === 'trip failed' ? perform(tx, device, 'trip', 'cancel') : !perform(tx, device, 'trip', 'try')
    )
      tx.publish(String(device - 1), 'trip failed');
    else
      tx.publish(
        String(device === last ? home : device + 1),
        device === last ? 'all booked' : `${names[device] ?? ''} booked`,
      );
  }

  function run(host: Host<Call<Body>>, node: SingleNode): Process<Call<Body>> {
    const { device } = host;
    const store = new StoreDevice(host, node);
    const action =
      (to: number, phase: BarrierPhase): StepAction =>
      ({ key }, done) =>
        store.call(to, { id: key, phase }, `${verbs[phase]} ${names[to] ?? ''}`, isAccepted =>
          done(
            isAccepted === true
              ? { type: 'done', result: null }
              : { type: isAccepted === false ? 'refused' : 'error', message: '' },
          ),
        );
    const steps =
      form === 'tcc'
        ? tccSteps(services.map(String), (to, phase, ...rest) => action(Number(to), phase)(...rest))
        : services.map(to => ({ name: String(to), run: action(to, 'try'), undo: action(to, 'cancel') }));
    if (form === 'choreographed')
      for (const to of names.keys())
        store.relayTo(to, ({ id, body }, done) =>
          store.call(to, { id, event: body as string }, body as string, done),
        );
    else if (device === home)
      orchestrate(store.transactor, { name: 'trip', steps, attempts: 2, ttlMs: leaseMs });
    else expireReservations(store.transactor, 'place', resourceOf(device), { ttlMs: leaseMs });

    const handle = (body: Body, answer: Answer): void => {
      if ('event' in body)
        store.transact(
          tx => tx.once(body.id) && react(tx, device, body.event),
          () => answer(true, 'received'),
        );
      else {
        const isStuck = device === last && lastOne === 'stalls' && body.phase === 'try';
        host.after(isStuck ? stuckForMs : 0, () =>
          store.transact(
            tx => perform(tx, device, body.id, body.phase),
            isAccepted => answer(isAccepted, isAccepted ? 'ok' : 'refused'),
          ),
        );
      }
    };
    const begin = (tx: StoreTransaction): void => {
      if (form !== 'choreographed') {
        startSaga(
          tx,
          'trip',
          'trip',
          null,
          steps.map(({ name }) => name),
        );
        return;
      }
      tx.put('status', 'running');
      tx.publish('1', 'trip wanted');
    };
    return {
      receive: (from, message) => store.receive(from, message, handle),
      ask(request, reply) {
        if (request !== 'book a trip' || device !== home) reply('failed', 'unknown request');
        else if (statusOf() !== 'not begun') reply('failed', 'there is one already');
        else store.transact(begin, () => reply('ok', 'begun'));
      },
      show: () =>
        device === home
          ? {
              role: form === 'choreographed' ? 'starts the trip' : 'orchestrator',
              offers: ['book a trip'],
              badges: [{ label: 'Trip', text: statusOf() }],
            }
          : { role: 'service', badges: [{ text: stateOf(device), tone: tones[stateOf(device)] }] },
    };
  }

  const spanOf = (state: State): Span => ({ text: state, tone: tones[state] });
  const seconds = (ms: number): number => Math.round(ms / 100) / 10;
  function reservations(): Block {
    const rows = services.flatMap(device => {
      const [reserved, ended] = logs[device] ?? [];
      if (reserved?.state !== 'reserved') return [];
      const to = seconds(ended?.atMs ?? reserved.atMs + advanceMsMax);
      return [
        {
          ...spanOf(ended?.state ?? 'reserved'),
          text: `to ${to} s`,
          label: names[device] ?? '',
          from: seconds(reserved.atMs),
          to,
        },
      ];
    });
    return {
      type: 'bars',
      title: 'Reservations',
      range: [0, 16],
      rows,
      note:
        rows.length === 0
          ? 'None yet.'
          : 'A semantic lock: from the try to a confirm, a cancel, or the deadline.',
    };
  }
  return {
    install: device => {
      const node = (nodes[device] = new SingleNode(String(device)));
      logs[device] = [];
      return host => run(host, node);
    },
    panel: () => {
      for (const device of services) {
        const [state, log] = [stateOf(device), logs[device] ?? []];
        if (state !== (log.at(-1)?.state ?? 'free')) log.push({ state, atMs: setup.nowMs });
      }
      const rows = services.map(device => {
        const spans = (logs[device] ?? []).flatMap(({ state }, at) => [
          ...(at > 0 ? [{ text: ' → ' }] : []),
          spanOf(state),
        ]);
        return {
          head: { text: names[device] ?? '', device },
          cells: [spans.length === 0 ? spanOf('free') : spans],
        };
      });
      const table: Block = {
        type: 'table',
        title: 'What each service has committed',
        rows,
        note: `The trip: ${statusOf()}.`,
      };
      return form === 'tcc' ? [table, reservations()] : [table];
    },
    verdict: () => {
      const status = statusOf();
      const held = services
        .filter(device => ['booked', 'reserved', 'confirmed'].includes(stateOf(device)))
        .map(device => names[device]);
      const holding = held.length === 0 ? 'Nothing is held.' : `Held: ${held.join(', ')}.`;
      const isWhole =
        status === 'completed'
          ? held.length === services.length
          : status !== 'compensated' || held.length === 0;
      const words = {
        completed: 'All is done.',
        compensated: 'All is undone.',
        failed: 'The trip has failed, and a person must look at it.',
      }[status];
      return {
        holds: isWhole,
        words: `${words ?? `The trip is ${status === 'not begun' ? status : 'unfinished'}.`} ${holding}`,
      };
    },
  };
};
