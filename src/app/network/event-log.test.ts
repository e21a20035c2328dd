import { expect, test } from 'vitest';
import { encodeSyncMessage } from '../../sync/messages.ts';
import { EventLog } from './event-log.ts';

test('a pull is reported once it is answered, so none is reported across a cut', () => {
  const pull = encodeSyncMessage({ type: 'request', goesOn: false, clock: new Map() });
  const end = encodeSyncMessage({ type: 'end', more: false });
  const passed = [];
  const ends = new Map([['link', 'bo']]);
  const log = new EventLog({ network: { lastMinute: () => ({ traced: [], passed, ends }) } });
  const labels = new Map([
    ['cleo', 'Cleo'],
    ['bo', 'Bo'],
  ]);
  const after = (...entries) => {
    for (const entry of entries) passed.push({ linkId: 'link', atMs: passed.length, ...entry });
    return log.read({ self: 'cleo', labels }, 0).map(({ sentence }) => sentence);
  };
  expect(after({ type: 'sent', bytes: pull }, { type: 'down' }, { type: 'heard', bytes: end })).toEqual([]);
  expect(after({ type: 'sent', bytes: pull })).toEqual([]);
  expect(after({ type: 'heard', bytes: end })).toEqual(['Cleo pulls missing batches from Bo']);
});
