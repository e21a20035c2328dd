/**
 * Playwright traces for failed tests of Vitest's browser projects (trace-failures.ts). Vitest's own
 * `retain-on-failure` writes and deletes an archive for each passing test, which costs more than most tests do.
 */
import { join, relative } from 'node:path';
import type {} from '@vitest/browser-playwright';
import type { BrowserCommand } from 'vitest/node';

export const failuresDir = 'test-results/browser';

const startTrace: BrowserCommand = ({ context }) => context.tracing.start();
const dropTrace: BrowserCommand = ({ context }) => context.tracing.stop();

/** Saves the steps and the console since the file began, or since its last failure. */
const saveTrace: BrowserCommand<[test: string]> = async ({ context, testPath = '' }, test) => {
  const name = `${test.replace(/\W+/g, '-').slice(0, 120)}.zip`;
  await context.tracing.stopChunk({ path: join(failuresDir, relative('.', testPath), name) });
  await context.tracing.startChunk();
};

export const traceCommands = { startTrace, dropTrace, saveTrace };
