/** The workloads, by Maelstrom's names. */
import { counterWorkload } from './counter.ts';
import { kafka } from './kafka.ts';
import { linKv } from './lin-kv.ts';
import { echo, uniqueIds } from './local.ts';
import { setWorkload } from './set.ts';
import { transactionWorkload } from './transactions.ts';

export const workloads = {
  echo,
  'unique-ids': uniqueIds,
  broadcast: setWorkload('broadcast', 'message', 'messages'),
  'g-set': setWorkload('add', 'element', 'value'),
  'g-counter': counterWorkload(0),
  'pn-counter': counterWorkload(-5),
  'lin-kv': linKv,
  kafka,
  'txn-rw-register': transactionWorkload('w'),
  'txn-list-append': transactionWorkload('append'),
};
