/** The outbox, sagas and try-confirm-cancel as a program in Node uses them. src/sim/store has the seeded runs. */
import { spawn, type ChildProcess } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { compileFunction } from 'node:vm';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { bundle } from '../../../scripts/sim/bundle.mjs';
import { root, runExample } from '../examples.testing.ts';
import { StepRefused, type SagaStep, type Space } from '../node.ts';
import { soon, useSpaces } from '../spaces.testing.ts';

const spaces = useSpaces();
const alone = async () => (await spaces.open('ana', { signaling: [] })).store;

test.each(['trip.ts', 'choreography.ts'])('examples/%s prints what it says', { tags: 'slow' }, async name => {
  const said = /console\.log.*\n(?:}\n)?((?:\/\/ .*\n)+)/.exec(
    readFileSync(join(root, 'examples', name), 'utf8'),
  )?.[1];
  expect(await runExample(name)).toBe(said?.replaceAll('// ', ''));
});

test(
  'examples/webhook.ts posts in order, and repeats a failed post under the same id',
  { tags: 'slow' },
  async () => {
    const posts: { id: unknown; body: string }[] = [];
    const server = createServer((request, response) => {
      void text(request).then(body => {
        posts.push({ id: request.headers['idempotency-key'], body });
        response.writeHead(posts.length === 1 ? 503 : 204).end();
      });
    });
    onTestFinished(() => void server.close());
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
    await runExample('webhook.ts', `http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    expect(posts.map(({ body }) => body)).toEqual(['{"item":"milk"}', '{"item":"milk"}', '{"item":"bread"}']);
    expect(posts.map(({ id }) => id === posts[0]?.id)).toEqual([true, true, false]);
  },
);

test(
  'an outbox has only what committed, and a delivery that hangs is given up and repeated',
  { tags: 'rest' },
  async () => {
    const store = await alone();
    const aborted = store.transact(tx => {
      tx.publish('a', 'never');
      throw new Error('no');
    });
    await expect(aborted).rejects.toThrow('no');
    await store.transact(tx => ['a/b', 'a', 'a'].forEach((topic, at) => tx.publish(topic, at)));
    const [bodies, onError] = [[] as unknown[], vi.fn()];
    store.relay('a', ({ body }) => bodies.push(body) === 1 && new Promise(() => undefined), {
      timeoutMs: 50,
      onError,
    });
    await vi.waitFor(() => expect(bodies).toEqual([1, 1, 2]), soon);
    expect(onError).toHaveBeenCalledExactlyOnceWith(
      new Error('no answer within 50 ms'),
      expect.objectContaining({ body: 1 }),
    );
    expect(await store.transact(tx => ['x', 'x', 'y'].map(id => tx.once(id)))).toEqual([true, false, true]);
    await expect(store.transact(tx => tx.once('z'), { isolation: 'read-committed' })).rejects.toThrow(
      'need serializable',
    );
    expect(await store.list()).toEqual(new Map());
  },
);

test(
  'a saga that cannot finish is visibly failed, and goes on when a person resumes it',
  { tags: 'rest' },
  async () => {
    const store = await alone();
    const calls: string[] = [];
    let isBroken = true;
    const act = (name: string) => () => {
      calls.push(name);
      if (isBroken && (name === 'mail' || name === 'undo boat')) throw new Error('out of order');
      return name;
    };
    const pay: SagaStep['run'] = ({ input }) => {
      if (input === 'poor') throw new StepRefused('no money');
    };
    const steps = [
      { name: 'boat', run: act('boat'), undo: act('undo boat') },
      { name: 'pay', run: pay, pivot: true },
      { name: 'mail', run: act('mail') },
    ];
    const trips = store.saga('trip', steps, { attempts: 2 });
    for (const id of ['rich', 'poor', 'rich']) {
      await trips.start(id, id);
      await trips.result(id);
    }
    expect(calls.splice(0)).toEqual(['boat', 'mail', 'mail', 'boat', 'undo boat', 'undo boat']);
    expect(Object.fromEntries(await trips.list())).toMatchObject({
      rich: {
        status: 'failed',
        step: 'mail',
        error: 'mail: out of order',
        results: { boat: 'boat', pay: null },
      },
      poor: {
        status: 'failed',
        step: 'boat',
        participants: { boat: 'failed-to-compensate', pay: 'compensated' },
      },
    });

    isBroken = false;
    for (const [id, status] of [
      ['rich', 'completed'],
      ['poor', 'compensated'],
    ] as const) {
      expect(await trips.resume(id)).toBe(true);
      expect(await trips.result(id)).toMatchObject({ status });
    }
    expect(calls).toEqual(['mail', 'undo boat']);
    expect([await trips.resume('rich'), await trips.forget('rich'), await trips.result('rich')]).toEqual([
      false,
      true,
      undefined,
    ]);

    expect(() => store.saga('a', [])).toThrow('one or more steps');
    expect(() => store.saga('a', steps.toReversed())).toThrow('boat comes after the pivot');
    expect(() => store.tcc('a', { boat: {} as never })).toThrow(
      'try of the participant boat must be a function',
    );
    const odd = store.saga('odd', [{ name: 'date', run: () => new Date(), undo: () => 0 }], { attempts: 1 });
    await odd.start('one', null);
    expect(await odd.result('one')).toMatchObject({
      status: 'compensated',
      error: expect.stringContaining('of type Date'),
    });
  },
);

test('a cancel that overtakes its try blocks it, and every call may come twice', async () => {
  const store = await alone();
  const seats = store.participant<number>('seats', {
    try(tx, amount) {
      tx.put('taken', Number(tx.get('taken') ?? 0) + amount);
      return amount > 0;
    },
    cancel: (tx, amount) => tx.put('taken', Number(tx.get('taken')) - amount),
  });
  expect([await seats.cancel('late'), await seats.try('late', 1), await seats.confirm('late')]).toEqual([
    true,
    false,
    false,
  ]);
  const calls = [
    seats.try('a', 2),
    seats.try('a', 2),
    seats.confirm('a'),
    seats.confirm('a'),
    seats.cancel('a'),
  ];
  expect(await Promise.all(calls)).toEqual([true, true, true, true, false]);
  await Promise.all([seats.try('b', 5), seats.cancel('b'), seats.cancel('b')]);
  await expect(seats.try('c', -1)).rejects.toThrow('wrote to the store and then did not return true');
  expect(await store.get('taken')).toBe(2);
});

test('the manual’s payment is refunded once, and only if it was charged', { tags: 'rest' }, async () => {
  const store = await alone();
  const recipe = /```js\n(const payment =.*?)```/s.exec(
    readFileSync(join(root, 'docs/sagas.md'), 'utf8'),
  )?.[1];
  const stepFor = compileFunction(`${String(recipe)}; return payment;`, ['bank']) as (
    bank: unknown,
  ) => Required<SagaStep>;
  const payment = stepFor({ store });
  await store.transact(tx => tx.put('balance', 100));
  const balances: unknown[] = [];
  let late: (() => unknown) | undefined;
  const twice =
    (act: SagaStep['run']): SagaStep['run'] =>
    async context => {
      await Promise.all([act(context), act(context)]);
      balances.push(await store.get('balance'));
    };
  const run: SagaStep['run'] = context => {
    if (context.id === 'charged') return twice(payment.run)(context);
    late = () => payment.run(context);
    throw new StepRefused('no answer');
  };
  const orders = store.saga('order', [
    { name: 'pay', run, undo: twice(payment.undo) },
    { name: 'ship', run: () => Promise.reject(new StepRefused('sold out')) },
  ]);
  for (const id of ['charged', 'late']) {
    await orders.start(id, { price: 30 });
    expect(await orders.result(id)).toMatchObject({ status: 'compensated' });
  }
  await late?.();
  expect([...balances, await store.get('balance')]).toEqual([70, 100, 100, 100]);
});

test(
  'stuck sagas are visible, hold up no other even while they hang, and can be aborted',
  { tags: 'slow' },
  async () => {
    const store = await alone();
    const [tried, undone, signals] = [new Set<string>(), [] as string[], [] as AbortSignal[]];
    const ship: SagaStep['run'] = ({ id, signal }) => {
      if (id === 'good') return 'shipped';
      if (tried.has(id)) return new Promise(() => signals.push(signal));
      tried.add(id);
      throw new Error('no such address');
    };
    const steps: SagaStep[] = [
      { name: 'pack', run: () => 0, undo: ({ id }) => undone.push(id) },
      { name: 'ship', run: ship },
    ];
    const orders = store.saga('order', steps, { attempts: 1, timeoutMs: 3_600_000, ttlMs: 60_000 });
    const ids = Array.from({ length: 20 }, (_, n) => `bad ${n}`);
    for (const id of ids) await orders.start(id, null);
    const stuck = async () => [...(await orders.list()).values()].filter(({ isStuck }) => isStuck).length;
    await expect.poll(async () => [await stuck(), signals.length], soon).toEqual([20, 16]);
    await orders.start('good', null);
    expect(await orders.result('good')).toMatchObject({ status: 'completed', isStuck: false });
    expect([await orders.abort('good'), await orders.abort('unknown')]).toEqual([false, false]);
    expect(new Set(await Promise.all(ids.map(id => orders.abort(id))))).toEqual(new Set([true]));
    for (const id of ids)
      expect(await orders.result(id)).toMatchObject({
        status: 'compensated',
        error: expect.stringContaining('ship: aborted'),
      });
    expect([new Set(undone), signals.every(({ aborted }) => aborted)]).toEqual([new Set(ids), true]);
  },
);

test.each([
  ['a', 'compensated', ['cancel d', 'cancel c', 'cancel b', 'cancel a']],
  ['b', 'failed', ['confirm a', 'cancel d', 'cancel c']],
])(
  'if the reservation of %s has expired, no other stays reserved',
  { tags: 'rest' },
  async (expired, status, expected) => {
    const calls: string[] = [];
    const participant = (name: string) => ({
      try: () => Promise.resolve(true),
      confirm: () => Promise.resolve(name !== expired && calls.push(`confirm ${name}`) > 0),
      cancel: () => Promise.resolve(calls.push(`cancel ${name}`) > 0),
    });
    const trips = (await alone()).tcc(
      'trip',
      Object.fromEntries(['a', 'b', 'c', 'd'].map(name => [name, participant(name)])),
    );
    await trips.start('one', null);
    expect([(await trips.result('one'))?.status, calls]).toEqual([status, expected]);
  },
);

test(
  'whatever steps throw or return, a saga ends or is visibly stuck, and repeats no step that succeeded',
  { tags: 'slow' },
  async () => {
    const cyclic: unknown[] = [];
    cyclic.push(cyclic);
    const odd = [
      new Response(),
      new Date(),
      1n,
      cyclic,
      { a: undefined },
      { '\ud800': 1, '\ue000': 2 },
      'x'.repeat(70_000),
    ];
    const errors = [new Error('x'.repeat(70_000)), new StepRefused('no'), undefined, Object.create(null)];
    const behaviour = fc.oneof(
      {
        weight: 5,
        arbitrary: fc.record({ returns: fc.constantFrom(undefined, NaN, { a: [1] }, 'x'.repeat(31_600)) }),
      },
      { weight: 2, arbitrary: fc.record({ returns: fc.constantFrom<unknown>(...odd) }) },
      { weight: 2, arbitrary: fc.record({ throws: fc.constantFrom<unknown>(...errors) }) },
      { weight: 1, arbitrary: fc.constant({ hangs: true }) },
    );
    const attempts = fc.array(behaviour, { minLength: 1, maxLength: 2 });
    const plans = fc.record({
      steps: fc.array(fc.record({ run: attempts, undo: fc.option(attempts) }), {
        minLength: 1,
        maxLength: 4,
      }),
      pivotAt: fc.nat(3),
    });
    const all = await fc.sample(plans, { numRuns: 40 });
    const check = async (store: Space['store'], { steps, pivotAt }: (typeof all)[number], number: number) => {
      const succeeded: string[] = [];
      const act =
        (name: string, [...left]: (typeof steps)[number]['run']) =>
        () => {
          const next = (left.length > 1 ? left.shift() : left[0])!;
          if ('throws' in next) throw next.throws;
          return 'hangs' in next ? new Promise(() => undefined) : (succeeded.push(name), next.returns);
        };
      const defined = steps.map(({ run, undo }, at) => ({
        name: String(at),
        pivot: at === pivotAt,
        run: act(`run ${at}`, run),
        ...(undo === null || at > pivotAt ? {} : { undo: act(`undo ${at}`, undo) }),
      }));
      const saga = store.saga(`saga ${number}`, defined, { attempts: 2, timeoutMs: 20, ttlMs: 60_000 });
      await saga.start('one', null);
      const { status } = await vi.waitFor(
        async () => {
          const state = (await saga.list()).get('one')!;
          expect(state.isStuck || ['completed', 'compensated', 'failed'].includes(state.status)).toBe(true);
          return state;
        },
        { ...soon, interval: 500 },
      );
      expect(succeeded).toEqual([...new Set(succeeded)]);
      if (status === 'completed') expect(succeeded).toEqual(steps.map((_, at) => `run ${at}`));
      for (const { name, undo } of status === 'compensated' ? defined : [])
        if (undo !== undefined && succeeded.includes(`run ${name}`))
          expect(succeeded).toContain(`undo ${name}`);
    };
    // Forty to a store, so that a larger run count does not make each saga slower.
    for (let from = 0; from < all.length; from += 40) {
      const space = await spaces.open(`ana${from}`, { signaling: [] });
      await Promise.all(all.slice(from, from + 40).map((plan, number) => check(space.store, plan, number)));
      await space.close();
    }
  },
);

/** Each of two processes decides one of two spaces. Whichever is killed is started again. */
async function runWithKills(refused: string | undefined) {
  const made = [await spaces.open('ana0'), await spaces.open('bo1')];
  const links = made.map(({ link }) => link);
  await Promise.all(made.map(space => space.close()));
  const { script, remove } = await bundle(
    'src/space/store/saga-subject.testing.ts',
    'peerloom-saga',
    undefined,
    ['classic-level', 'node-datachannel'],
  );
  const running = new Set<ChildProcess>();
  onTestFinished(remove);
  const run = (name: string) =>
    new Promise<unknown>((resolve, reject) => {
      const args = [script, spaces.folderOf(''), name, ...spaces.signaling(), ...links];
      const child = spawn(process.execPath, args, {
        env: { ...process.env, REFUSED: refused },
        stdio: ['ignore', 'pipe', 'inherit'],
      });
      running.add(child);
      child.stdout.once('data', line => resolve(JSON.parse(String(line))));
      child.once('exit', (code, signal) => {
        if (!running.delete(child)) return;
        if (signal === 'SIGKILL') resolve(run(name));
        else reject(new Error(`${name} ended with ${String(code ?? signal)}`));
      });
    });
  const stopAll = (): void => {
    for (const child of running) if (running.delete(child)) child.kill('SIGKILL');
  };
  onTestFinished(stopAll);
  const results = await Promise.all([run('ana'), run('bo')]);
  stopAll();
  return {
    results,
    kills: readdirSync(spaces.folderOf('')).filter(name => name.startsWith('killed')).length,
  };
}

test(
  'two processes complete a saga after kill -9 before and after every step',
  { tags: 'slow' },
  async () => {
    const result = { status: 'completed', counts: { 'try boat': 1, 'try room': 1 } };
    expect(await runWithKills(undefined)).toEqual({ results: [result, result], kills: 4 });
  },
);

test(
  'two processes compensate a saga after kill -9 before and after every step and undo',
  { tags: 'slow' },
  async () => {
    const result = { status: 'compensated', counts: { 'try boat': 1, 'cancel boat': 1 } };
    expect(await runWithKills('room')).toEqual({ results: [result, result], kills: 8 });
  },
);
