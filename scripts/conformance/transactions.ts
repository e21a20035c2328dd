/** `npm run conformance -- SUITE [DIR] [--json]` for the suites about transactions, which share this script. */
import process from 'node:process';
import { runSuite } from './transactions/files.ts';
import { judges } from './transactions/suites.ts';

const suite = process.env.PEERLOOM_SUITE as keyof typeof judges;
runSuite(suite, judges[suite]);
