/** `npm run conformance -- quorums [DIR] [--json]`: read repair, quorum rules and staleness of src/toolkit/replication. */
import { byCase } from './cases.ts';
import { judgeQuorums } from './quorums/judge.ts';
import { runSuite } from './transactions/files.ts';

runSuite('quorums', byCase(judgeQuorums));
