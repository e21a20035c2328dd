import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { binOf, ROOT, run } from '../run.mjs';

test(
  'a file that blocks its thread is reported by name, and the results of the others are kept',
  { tags: 'rest' },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'peerloom-hung-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const blocking = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)';
    writeFileSync(join(folder, 'blocks.test.js'), `test('blocks', () => ${blocking});`);
    writeFileSync(join(folder, 'passes.test.js'), `test('passes', () => {});`);
    const reporter = `--reporter=${join(ROOT, 'scripts/test/vitest-reporter.mjs')}`;
    const env = { PEERLOOM_REPORT: join(folder, 'report.json'), PEERLOOM_SILENCE_MS: '15000' };
    const args = ['run', `--root=${folder}`, '--globals', '--maxWorkers=2', reporter];
    const { ok } = await run(binOf('vitest', 'vitest'), args, { env, minutesMax: 2 });
    expect(ok).toBe(false);
    expect(JSON.parse(readFileSync(env.PEERLOOM_REPORT, 'utf8'))).toMatchObject([
      { name: 'passes.test.js passes', state: 'passed' },
      { name: expect.stringMatching(/blocks\.test\.js$/), state: 'failed', isHung: true },
    ]);
  },
);
