import { expect, test } from 'vitest';
import type { CommitResult } from '../../storage/store.ts';
import { CommitQueue } from './commit-queue.ts';

function queueOf() {
  const said: string[] = [];
  const writes: ((result: CommitResult) => void)[] = [];
  const queue = new CommitQueue<{ name: string; follows: boolean }>({
    write: (group, done) => {
      said.push(group.map(({ name }) => name).join('+'));
      writes.push(done);
    },
    refuse: ({ name }, result) => said.push(`${name} ${result.ok ? '' : result.reason}`),
  });
  return {
    said,
    add: (name: string, follows = true) => queue.add({ name, follows }),
    finish: (result: CommitResult) => writes.shift()!(result),
  };
}

test('[SYNC132] commits that wait for a write share the next', () => {
  const { said, add, finish } = queueOf();
  add('a', false);
  add('b');
  add('c');
  expect(said).toEqual(['a']);
  finish({ ok: true });
  finish({ ok: true });
  add('d');
  expect(said).toEqual(['a', 'b+c', 'd']);
});

test('[SYNC132] what follows a failed commit is refused, also later, until the retry', () => {
  const { said, add, finish } = queueOf();
  add('a', false);
  add('b');
  finish({ ok: false, reason: 'full' });
  add('c');
  add('a again', false);
  finish({ ok: true });
  add('b again');
  expect(said).toEqual(['a', 'b full', 'c full', 'a again', 'b again']);
});
