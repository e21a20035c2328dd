/** The entry of `peerloom mailboxes`. */
import process from 'node:process';
import { runMailboxesCommand } from './command.ts';

process.exitCode = await runMailboxesCommand(process.argv.slice(3), process.env, {
  print: text => void process.stdout.write(`${text}\n`),
  warn: text => void process.stderr.write(`${text}\n`),
});
