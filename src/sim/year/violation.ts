/** Catches and awaits invariants in scenarios that use promises. */
import { violationOf, Violation } from '../checker.ts';
import type { VirtualWorld } from './world.ts';

/** Like `violationOf`, for a story in virtual time. */
export function violationIn(
  world: VirtualWorld,
  story: () => Promise<unknown>,
): Promise<Violation | undefined> {
  return world.run(story).then(
    () => undefined,
    (error: unknown) =>
      violationOf(() => {
        throw error;
      }),
  );
}

/** Repeats `check` until it passes. After `withinMs` its violation counts. */
export async function eventually(
  world: VirtualWorld,
  withinMs: number,
  check: () => Promise<void> | void,
): Promise<void> {
  for (const endMs = world.nowMs + withinMs; ;) {
    await world.sleep(4000);
    try {
      await check();
      return;
    } catch (error) {
      if (!(error instanceof Violation) || world.nowMs > endMs) throw error;
    }
  }
}
