/**
 * The command itself in a process of its own, for tests here and in e2e. It ends together with the
 * process that started it.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import process from 'node:process';

export interface LeashedPeer {
  /** The address of its vitals: `http://127.0.0.1:PORT`. */
  readonly base: string;
  /**
   * SIGKILL also goes to everything that the process has started. Resolves with its exit code,
   * which is null after SIGKILL.
   */
  end(signal: 'SIGTERM' | 'SIGKILL'): Promise<number | null>;
}

/**
 * Runs `npx peerloom-peer`, and resolves once it prints the address of its vitals; rejects if it ends before.
 */
export async function startLeashedPeer(
  link: string,
  dataDir: string,
  env: Readonly<Record<string, string>> = {},
): Promise<LeashedPeer> {
  const peer = ['headless/peerloom-peer.mjs', '--data', dataDir, '--vitals', '0'];
  const child = spawn(process.execPath, ['scripts/leash.mjs', process.execPath, ...peer], {
    env: { ...process.env, ...env, PEERLOOM_LINK: link },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exit = once(child, 'exit') as Promise<[number | null]>;
  let output = '';
  const base = await new Promise<string>((resolve, reject) => {
    child.stdout.on('data', (chunk: Buffer) => {
      output += chunk.toString();
      const [, found] = /(http:\/\/127\.0\.0\.1:\d+)\/healthz/.exec(output) ?? [];
      if (found !== undefined) resolve(found);
    });
    void exit.then(([code]) => {
      reject(new Error(`it ended with ${String(code)}: ${output}`));
    });
  });
  const end = async (signal: 'SIGTERM' | 'SIGKILL') => {
    if (signal === 'SIGKILL') child.stdin.end();
    else child.kill(signal);
    const [code] = await exit;
    return signal === 'SIGKILL' ? null : code;
  };
  return { base, end };
}
