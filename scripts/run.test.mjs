import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { run } from './run.mjs';

let folder;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'peerloom-run-'));
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

test.each([false, true])(
  'a tool may work in Workers and processes of its own, tied: %s',
  { tags: 'rest' },
  async tied => {
    const tool = join(folder, 'tool.mjs');
    writeFileSync(
      tool,
      `import { fork } from 'node:child_process';
       import { fileURLToPath } from 'node:url';
       import { Worker, isMainThread } from 'node:worker_threads';
       const file = fileURLToPath(import.meta.url);
       if (process.argv[2] === 'helper') console.log('process');
       else if (!isMainThread) console.log('worker');
       else
         new Worker(file).on('exit', worker => {
           fork(file, ['helper']).on('exit', code => (process.exitCode = worker + code));
         });`,
    );
    const { ok, output } = await run(tool, [], { tied });
    expect(output).toBe('worker\nprocess\n');
    expect(ok).toBe(true);
  },
);
