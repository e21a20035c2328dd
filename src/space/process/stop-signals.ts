/** How the commands end: one Ctrl+C closes in order, and a second one does not wait for that. */
import { constants } from 'node:os';
import process from 'node:process';

/** A terminal signals npm and its child alike, and npm then passes its signal on. */
const sameSignalWithinMs = 1000;

/** Calls `stop` at each request to end, so it must be idempotent. */
export function onStopSignals(stop: () => void): void {
  let firstMs: number | undefined;
  for (const signal of ['SIGINT', 'SIGTERM'] as const)
    process.on(signal, () => {
      firstMs ??= performance.now();
      if (performance.now() - firstMs > sameSignalWithinMs) process.exit(128 + constants.signals[signal]);
      stop();
    });
  // When a terminal is closed, repeated signals do not force an exit.
  process.on('SIGHUP', stop);
}
