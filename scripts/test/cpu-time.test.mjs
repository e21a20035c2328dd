import { spawn } from 'node:child_process';
import { once } from 'node:events';
import process from 'node:process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { measureCpu } from './cpu-time.mjs';

const BUSY = 'while (process.cpuUsage().user < 300_000); console.log("done"); process.stdin.resume()';
const PARENT = `child_process.spawn(process.execPath, ['-e', '${BUSY}'], { stdio: 'inherit' })`;

test(
  'a grandchild that nobody has waited for counts, and only for the work that started it',
  { tags: 'rest' },
  async ({ skip }) => {
    skip(process.platform !== 'linux', 'needs Linux');
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => vi.useRealTimers());
    const busy = measureCpu(async () => {
      const child = spawn(process.execPath, ['-e', PARENT]);
      await once(child.stdout, 'data');
      vi.runOnlyPendingTimers();
      child.stdin.end();
      await once(child, 'close');
    });
    const idle = await measureCpu(() => busy);
    expect((await busy).cpuSeconds).toBeGreaterThanOrEqual(0.3);
    expect(idle.cpuSeconds).toBe(0);
  },
);
