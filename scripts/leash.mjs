/**
 * `node scripts/leash.mjs COMMAND …`: runs a command in a process group of its own for as long as
 * standard input is open, and kills the group when that ends. So a process that a test has started
 * ends with the test's own, however that ends: no handler runs in one that is killed, but its pipes
 * close. SIGINT and SIGTERM go to the command.
 */
import { spawn } from 'node:child_process';
import process from 'node:process';
import { killTree } from './kill-tree.mjs';

const [command, ...args] = process.argv.slice(2);
const child = spawn(command, args, { detached: true, stdio: ['ignore', 'inherit', 'inherit'] });
process.stdin.on('close', () => killTree(child));
process.stdin.resume();
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => child.kill(signal));
child.on('exit', (code, signal) => {
  process.exit(code ?? (signal === null ? 0 : 1));
});
