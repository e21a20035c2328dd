/** `npm run conformance -- chains [DIR] [--json]`: who serves in a chain, and how a replica catches up. */
import { byCase } from './cases.ts';
import { judgeChains } from './chains/judge.ts';
import { runSuite } from './transactions/files.ts';

runSuite('chains', byCase(judgeChains));
