#!/usr/bin/env node
/** The command `peerloom`: what the package has built, or in a clone, where the sources are, the same as `npm start`. */
import { existsSync } from 'node:fs';
import process from 'node:process';
import { endWithNpm } from '../scripts/with-npm.mjs';

endWithNpm('peerloom');
const isClone = existsSync(new URL('main.ts', import.meta.url));
if (process.argv[2] === 'check')
  await import(isClone ? '../scripts/coursework.mjs' : '../dist-node/check.js');
else if (process.argv[2] === 'mailboxes')
  await import(isClone ? '../scripts/mailboxes.mjs' : '../dist-node/mailboxes.js');
else await import(isClone ? '../scripts/start.mjs' : '../dist-node/peerloom.js');
