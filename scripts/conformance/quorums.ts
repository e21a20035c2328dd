/** `npm run conformance -- quorums [DIR] [--json]`: read repair, quorum rules and staleness of src/replication. */
import { runCases } from './cases.ts';
import { judgeQuorums } from './quorums/judge.ts';

runCases('quorums', judgeQuorums);
