/** A call works or throws, and one that throws leaves nothing behind. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { Doc } from 'yjs';
import { joinCluster } from '../toolkit/cluster/node.ts';
import { openWorkspace } from '../workspace/index.ts';
import { deleteSpace, listSpaces, openSpace, type Space } from './node.ts';
import { TestNetwork } from './testing.ts';
import { PeerloomProvider } from './yjs.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(() => network.close());

// These are a JavaScript programmer's calls.
// oxlint-disable-next-line typescript/no-explicit-any
type Untyped = any;
const [folder, long] = ['/nowhere', 'x'.repeat(41)];
const step = { name: 'only', run: () => null };

const mistakes: [call: (space: Untyped) => unknown, message: string][] = [
  [
    () => (openSpace as Untyped)({ folder, signalling: [] }),
    'has no "signalling". Did you mean "signaling"?',
  ],
  [() => openSpace({ folder, mailbox: true }), 'needs a server'],
  [() => (openSpace as Untyped)({ folder, store: 'false' }), 'store must be of type boolean'],
  [() => openSpace({ folder, name: '' }), 'name must be'],
  [() => (listSpaces as Untyped)(folder), 'It takes { folder }'],
  [() => (deleteSpace as Untyped)({ folder, name: 'a' }), 'It takes { link, folder }'],
  [() => network.sync(), 'as in sync(ana, bo)'],
  [space => space.presence.set({ color: 3 }), 'Did you mean "colour"?'],
  [space => space.presence.set({ name: long }), '40 characters at most; got 41'],
  [space => space.presence.setState('x', 1), 'no further argument'],
  [space => space.messages.send('topic', 1, { To: '' }), 'Did you mean "to"?'],
  [space => space.whenSynced({ timeout: 1 }), 'It takes { mailbox, signal }'],
  [space => space.whenDelivered(2), 'It takes { devices, mailbox, signal }'],
  [space => space.token(AbortSignal.abort()), 'It takes { signal }'],
  [space => space.document('d').set('title', 'Trip'), "document.map('settings').set('title', 'Trip')"],
  [space => space.document('d').text('note', 'Hi'), 'writes nothing'],
  [space => space.document('d').map('m').list('tags', ['a']), 'map.list(key) takes no further argument'],
  [space => space.document('d').map('m').counter('n', 5), 'no further argument'],
  [space => space.document('d').map('m').get('n', 0), 'no further argument'],
  [space => space.document('d').map('m').set('a', 'b', 1), 'no further argument'],
  [space => space.document('d').map('m').set('k'.repeat(1025), 1), '1024 bytes at most'],
  [space => space.document('d').set('s').add('a', 'b'), 'no further argument'],
  [space => space.document('d').transact(async () => undefined), 'synchronous'],
  [space => space.document('d').collection('c', { text: ['title'] }), 'Did you mean "texts"?'],
  [space => space.document('d').collection('c', { texts: 'title' }), 'must be an array'],
  [space => space.document('d').collection('c').add({ id: 'A-7' }), 'takes no field "id"'],
  [space => space.document('d').collection('c').add(['a']), 'an object of fields'],
  [space => space.document('d').collection('c').delete('0'), 'an id that add() has returned'],
  [space => space.store.transact(() => undefined, { locks: 1 }), 'Did you mean "lock"?'],
  [space => space.store.transact((tx: Untyped) => tx.put('k', 1, { ttlMs: 5 })), 'no further argument'],
  [space => space.store.watch('', () => undefined, { after: '' }), 'It takes { signal }'],
  [space => space.store.saga('s', [{ ...step, compensate: step.run }]), 'has no "compensate"'],
  [space => space.store.saga('s', [step]).result('1', { timeoutMs: 5 }), 'It takes { signal }'],
  [space => space.store.participant('p', { try: step.run, cancel: step.run, ttl: 5 }), '"ttlMs"?'],
  [space => space.files.add(new Blob(['a']), { name: long.repeat(5) }), '200 characters at most'],
  [space => space.files.setPolicy({ copy: 3 }), 'It takes { copies, safe }'],
  [space => space.locks.lock({ stay: [], name: 'Ana', keepLink: true }), 'Did you mean "keepsLink"?'],
  [space => space.locks.lock({ stay: [], name: long }), '40 characters at most'],
  [space => new PeerloomProvider('r', new Doc(), { space, password: '' } as Untyped), 'has no "password"'],
  [
    space => joinCluster(space, { name: 'c', protocol: 'raft', size: 1, member: 1, timeout: 5 } as Untyped),
    'Did you mean "timeoutMs"?',
  ],
  [
    async space =>
      (await openWorkspace(space)).create('board', 'Board').addCard('To do', {
        title: 'Card',
        tags: Array.from({ length: 21 }, (_, n) => `${n}`.padEnd(100, 'x')),
      }),
    'all tags together may have 2000 characters',
  ],
];

test('an unknown option, an ignored argument and a value past its limit throw, and say what is right', async () => {
  const space = await network.open('ana', { store: true });
  for (const [call, message] of mistakes)
    await expect((async () => call(space))(), String(call)).rejects.toThrow(message);
  expect([space.document('d').toJSON(), space.presence.own.name]).toEqual([{}, 'Someone']);
});

const contentsOf = (space: Space) => ({
  cash: space.document('cash').toJSON(),
  log: space.document('log').toJSON(),
  note: space.document('cash').text('note').toString(),
});

function transfer(space: Space, amount: number): void {
  const cash = space.document('cash');
  cash.counter('club').add(-amount);
  space.document('log').list('lines').push(amount);
  cash.text('note').insert(cash.text('note').length, `${amount};`);
}

test('a transaction that throws leaves nothing in its document, in another, or in a text', async () => {
  const [ana, bo] = [await network.open('ana'), await network.open('bo')];
  const cash = ana.document('cash');
  transfer(ana, 1);
  const before = contentsOf(ana);
  let events = 0;
  for (const name of ['cash', 'log']) ana.document(name).subscribe(() => events++);
  const failures = {
    Date: () => cash.map('at').set('time', new Date() as never),
    'bytes at most': () => ana.document('log').list('lines').push('x'.repeat(500_000)),
  };
  for (const [message, fail] of Object.entries(failures))
    for (const call of ['transact', 'withoutUndo'] as const) {
      const edits = () => {
        transfer(ana, 30);
        expect(contentsOf(ana)).toEqual({ cash: { club: -31 }, log: { lines: [1, 30] }, note: '1;30;' });
        fail();
      };
      expect(() => cash[call](edits)).toThrow(message);
      expect([contentsOf(ana), events]).toEqual([before, 0]);
    }
  cash.transact(() => {
    transfer(ana, 2);
    const inner = () => {
      transfer(ana, 30);
      failures.Date();
    };
    expect(() => cash.transact(inner)).toThrow('Date');
    transfer(ana, 3);
  });
  await network.sync(ana, bo);
  for (const space of [ana, bo])
    expect(contentsOf(space)).toEqual({ cash: { club: -6 }, log: { lines: [1, 2, 3] }, note: '1;2;3;' });
  cash.undo();
  expect(cash.toJSON()).toEqual({ club: -1 });
});
