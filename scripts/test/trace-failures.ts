/** Runs in the page before each file of browser tests, and calls trace-commands.ts. */
import { beforeAll, beforeEach } from 'vitest';
import { commands } from 'vitest/browser';

declare module 'vitest/browser' {
  interface BrowserCommands {
    startTrace(): Promise<void>;
    dropTrace(): Promise<void>;
    saveTrace(test: string): Promise<void>;
  }
}

beforeAll(async () => {
  await commands.startTrace();
  return () => commands.dropTrace();
});
beforeEach(({ onTestFailed, task }) => onTestFailed(() => commands.saveTrace(task.name)));
