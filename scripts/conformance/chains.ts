/** `npm run conformance -- chains [DIR] [--json]`: who serves in a chain, and how a replica catches up. */
import { runCases } from './cases.ts';
import { judgeChains } from './chains/judge.ts';

runCases('chains', judgeChains);
