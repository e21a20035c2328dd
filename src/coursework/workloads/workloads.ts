/** The workloads, by Maelstrom's names. */
import { counterWorkload } from './counter.ts';
import { linKv } from './lin-kv.ts';
import { echo, uniqueIds } from './local.ts';
import { setWorkload } from './set.ts';

export const workloads = {
  echo,
  'unique-ids': uniqueIds,
  broadcast: setWorkload('broadcast', 'message', 'messages'),
  'g-set': setWorkload('add', 'element', 'value'),
  'g-counter': counterWorkload(0),
  'pn-counter': counterWorkload(-5),
  'lin-kv': linKv,
};
