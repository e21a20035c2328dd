/** Checks nodes that a test writes into a temporary folder. */
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll } from 'vitest';
import { check } from './check.ts';
import { parseOptions } from './options.ts';
import { formatReport, reportOf } from './report.ts';
import { VirtualRunner } from './virtual/runner.ts';

export function useChecker() {
  const root = mkdtempSync(join(tmpdir(), 'peerloom-check-'));
  const runner = new VirtualRunner(3000);
  cpSync('examples/coursework/node.mjs', join(root, 'node.mjs'));
  afterAll(async () => {
    await runner.close();
    rmSync(root, { recursive: true });
  });

  /** Returns the path of the first file. */
  const write = (files: Record<string, string>): string => {
    const folder = mkdtempSync(join(root, 'a node '));
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text);
    }
    return join(folder, Object.keys(files)[0] ?? '');
  };
  return {
    runner,
    write,
    /** A node on the assignments' library. `code` starts on line 2. */
    nodeOf: (code: string) =>
      write({ 'main.mjs': `import { call, error, node, on, send } from '../node.mjs';\n${code}` }),
    run: async (program: string | readonly string[], flags: string) => {
      const result = await check(parseOptions([program, flags.split(' ')].flat()), runner);
      const report = reportOf(result, null);
      return { ...report, run: result.run, text: formatReport(report) };
    },
  };
}
