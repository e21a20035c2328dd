import { expect, test } from 'vitest';
import type { ReplicaId } from '../../base/ids.ts';
import { encodeSyncMessage } from '../../sync/messages.ts';
import type { LastMinute } from '../session/network-session.ts';
import { EventLog } from './event-log.ts';

type Passed = LastMinute['passed'][number];
const [bo, cleo] = ['bo' as ReplicaId, 'cleo' as ReplicaId];

test('a pull is reported once it is answered, so none is reported across a cut', () => {
  const pull = encodeSyncMessage({ type: 'request', goesOn: false, clock: new Map() });
  const end = encodeSyncMessage({ type: 'end', more: false });
  const passed: Passed[] = [];
  const ends = new Map([['link', bo]]);
  const log = new EventLog({ network: { lastMinute: () => ({ traced: [], passed, ends }) } } as never);
  const labels = new Map([
    [cleo, 'Cleo'],
    [bo, 'Bo'],
  ]);
  const after = (...entries: object[]) => {
    for (const entry of entries) passed.push({ linkId: 'link', atMs: passed.length, ...entry } as Passed);
    return log.read({ self: cleo, labels } as never, 0).map(({ sentence }) => sentence);
  };
  expect(after({ type: 'sent', bytes: pull }, { type: 'down' }, { type: 'heard', bytes: end })).toEqual([]);
  expect(after({ type: 'sent', bytes: pull })).toEqual([]);
  expect(after({ type: 'heard', bytes: end })).toEqual(['Cleo pulls missing batches from Bo']);
});
