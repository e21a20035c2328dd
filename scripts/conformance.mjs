/**
 * `npm run conformance -- SUITE [DIR] [options] [--json]`: holds Peerloom to published data of
 * others. A suite reads its own options; this script only sees to it that it can run, and ends as
 * it ends.
 */
import { join } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { ROOT } from './run.mjs';
import { ensureInstalled } from './setup.mjs';

/** What each suite is about, and the script in scripts/conformance that runs it. */
const SUITES = {
  tendermint: { about: 'agreement among members some of whom lie, step by step', script: 'tendermint.ts' },
  'late-joiner': { about: 'whom to believe after a long absence', script: 'late-joiner.ts' },
  zab: { about: 'traces that ZooKeeper follows, and schedules that broke it', script: 'zab.ts' },
  caspaxos: { about: 'registers without a leader, step by step', script: 'caspaxos.ts' },
  quorums: { about: 'read repair, when a read may answer, and staleness', script: 'quorums.ts' },
  chains: { about: 'who serves in a chain, and how a replica catches up', script: 'chains.ts' },
  'etcd-kv': { about: 'the replicated store and its watches, on the stories of etcd', script: 'etcd-kv.ts' },
  'etcd-raft': { about: 'Raft, on the scripts of etcd', script: 'etcd-raft.ts' },
  'spec-graphs': { about: 'every state of Paxos and of atomic commit', script: 'spec-graphs.ts' },
  'interval-tree-clocks': {
    about: 'fork, event and join, as other libraries answer them',
    script: 'interval-tree-clocks.ts',
  },
  elle: { about: 'anomalies in histories of transactions', script: 'transactions.ts' },
  ladder: { about: 'ten levels of consistency, on one history each', script: 'transactions.ts' },
  workloads: { about: 'banks, counters, sets and long forks', script: 'transactions.ts' },
  'isolation-schedules': { about: 'what each read of a schedule gives', script: 'transactions.ts' },
  'postgres-isolation': { about: 'when serializable must refuse', script: 'transactions.ts' },
  'commit-tables': { about: 'try-confirm-cancel and sagas, as tables of states', script: 'transactions.ts' },
  histories: { about: 'the linearizability checker, on recorded histories', script: 'histories.ts' },
};

function readArgs([suite, ...options]) {
  const suites = Object.entries(SUITES).map(([name, { about }]) => `  ${name}  ${about}`);
  const usage = [
    'npm run conformance -- SUITE [DIR] [options] [--json]',
    '',
    'Suites:',
    ...suites,
    '',
    'DIR is where the data lies: ../shared/conformance/SUITE, or SUITE in $PEERLOOM_CONFORMANCE.',
  ].join('\n');
  if (suite === undefined) throw new Error(usage);
  if (!Object.hasOwn(SUITES, suite)) throw new Error(`There is no suite called "${suite}".\n\n${usage}`);
  return { suite, script: join(ROOT, 'scripts', 'conformance', SUITES[suite].script), options };
}

try {
  const { suite, script, options } = readArgs(process.argv.slice(2));
  await ensureInstalled();
  // One script may serve several suites.
  process.env.PEERLOOM_SUITE = suite;
  process.argv = [process.execPath, script, ...options];
  await import(pathToFileURL(script).href);
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
