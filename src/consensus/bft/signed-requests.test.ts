import { describe, expect, test } from 'vitest';
import { utf8 } from '../../base/bytes.ts';
import { signatureOf } from '../../sim/signer.ts';
import { put } from '../machine/commands.ts';
import { decodeEntry, encodeEntry } from '../machine/entries-codec.ts';
import { pbft } from '../pbft/driver.ts';
import { decodePbftMessage, encodePbftMessage } from '../pbft/messages.ts';
import { decodeMessage, encodeMessage } from '../tendermint/codec.ts';
import { tendermint } from '../tendermint/driver.ts';
import type { BftOptions } from './decisions.ts';
import { hash, keyOf, SigningMembers } from './members.testing.ts';
import { requestBytes } from './signed-requests.ts';
import { decodeItem, encodeItem, type Item } from './value.ts';

const four = [1, 2, 3, 4];
const small = { snapshotEveryEntries: 10 };
const engines = {
  pbft: (options: BftOptions) =>
    new SigningMembers(
      pbft(hash, four, options),
      { encode: encodePbftMessage, decode: decodePbftMessage },
      four,
      small,
    ),
  tendermint: (options: BftOptions) =>
    new SigningMembers(
      tendermint(hash, () => four, options),
      { encode: encodeMessage, decode: decodeMessage },
      four,
      small,
    ),
};
const forgeries: Record<string, (item: Item) => Item> = {
  'the old signature': item => item,
  'no signature': item => ({ ...item, author: undefined }),
  'the liar’s signature': item => ({
    ...item,
    author: { by: 2, signature: signatureOf(keyOf(2), requestBytes(2, item)) },
  }),
};

describe.each(Object.entries(engines))('%s', (_name, found) => {
  /** Member 2 rewrites a request of member 3 and gets it to the others first. Returns what is stored. */
  function rewrite(options: BftOptions, forge: (item: Item) => Item): string[] {
    const group = found(options);
    group.ask(3, 'first');
    group.pass(3000);
    const request = group.ask(3, 'Ana');
    const pending = group.messages()[0]?.message;
    if (pending?.type !== 'pending') throw new Error('no request was sent');
    const items = pending.items.map(bytes => {
      const item = decodeItem(bytes);
      const entry = item.ok && item.value.type === 'command' ? decodeEntry(item.value.data) : undefined;
      if (!item.ok || !entry?.ok || entry.value.type !== 'request') throw new Error('not a request');
      const data = encodeEntry({ ...entry.value, command: put('Eve', utf8('Eve')) });
      return encodeItem(forge({ type: 'command', data, author: item.value.author }));
    });
    group.sent = [];
    group.cut.add(3);
    group.say(2, [1, 2, 4], { ...pending, items });
    group.pass(3000);
    group.cut.clear();
    group.pass(10_000);
    expect(group.isAnswered(3, request)).toBe(true);
    return ['Ana', 'Eve'].filter(key => group.get(4).machine.get(key));
  }

  test.each(Object.entries(forgeries))(
    '[PBFT15] [TEND18] a request rewritten with %s has no effect',
    (_how, forge) => {
      expect(rewrite({}, forge)).toEqual(['Ana']);
    },
  );
  test('forging a request succeeds in protocol version 1', () => {
    expect(rewrite({ version: 1 }, item => item)).toEqual(['Eve']);
  });
  test('[PBFT16] a member that catches up by a snapshot accuses nobody', { tags: 'rest' }, () => {
    const group = found({});
    group.cut.add(4);
    for (let n = 0; n < 50; n++) {
      group.ask(1, `key ${n}`);
      group.pass(300);
    }
    group.cut.clear();
    group.pass(5000);
    expect(group.get(4).metrics().snapshotsRestored).toBeGreaterThan(0);
    expect(group.told.filter(({ type }) => type === 'refused')).toEqual([]);
  });
});
