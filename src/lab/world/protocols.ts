/** The protocols that experiments can name. The key is the name of the file: the build makes a Worker of each. */
import { protocol as counters } from '../protocols/counters.ts';
import { protocol as detectors } from '../protocols/detectors.ts';
import { protocol as gossip } from '../protocols/gossip.ts';
import { protocol as replication } from '../protocols/replication.ts';
import { protocol as sets } from '../protocols/sets.ts';
import { protocol as tree } from '../protocols/tree.ts';
import { protocol as watch } from '../protocols/watch.ts';
import type { Protocol } from './protocol.ts';

export const protocols: Readonly<Record<string, Protocol>> = {
  counters,
  detectors,
  gossip,
  replication,
  sets,
  tree,
  watch,
};
