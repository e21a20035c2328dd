/**
 * `npm run conformance -- interval-tree-clocks [DIR] [--json]`: runs stories of fork, event and join,
 * and tables of the paper's single functions.
 */
import { play } from './interval-tree-clocks/play.ts';
import { runStories } from './stories.ts';

runStories('interval-tree-clocks', play);
