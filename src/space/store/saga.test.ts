/** The outbox, sagas and try-confirm-cancel as a program in Node uses them. src/sim/store has the seeded runs. */
import { spawn, type ChildProcess } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test, vi } from 'vitest';
import { bundle } from '../../../scripts/sim/bundle.mjs';
import { root, runExample } from '../examples.testing.ts';
import { StepRefused, type SagaStep } from '../node.ts';
import { soon, useSpaces } from '../spaces.testing.ts';

const spaces = useSpaces();
const alone = async () => (await spaces.open('ana', { signaling: [] })).store;

test.each(['trip.ts', 'choreography.ts'])('examples/%s prints what it says', async name => {
  const said = /console\.log.*\n(?:}\n)?((?:\/\/ .*\n)+)/.exec(
    readFileSync(join(root, 'examples', name), 'utf8'),
  )?.[1];
  expect(await runExample(name)).toBe(said?.replaceAll('// ', ''));
});

test('examples/webhook.ts posts in order, and repeats a failed post under the same id', async () => {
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
});

test('an outbox has only what committed, and a delivery that hangs is given up and repeated', async () => {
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
});

test('a saga that cannot finish is visibly failed, and goes on when a person resumes it', async () => {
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
});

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

test('two processes complete a saga after kill -9 before and after every step', async () => {
  const result = { status: 'completed', counts: { 'try boat': 1, 'try room': 1 } };
  expect(await runWithKills(undefined)).toEqual({ results: [result, result], kills: 4 });
});

test(
  'two processes compensate a saga after kill -9 before and after every step and undo',
  { tags: 'slow' },
  async () => {
    const result = { status: 'compensated', counts: { 'try boat': 1, 'cancel boat': 1 } };
    expect(await runWithKills('room')).toEqual({ results: [result, result], kills: 8 });
  },
);
