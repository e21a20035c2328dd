import { violationOf, type Violation } from '../checker.ts';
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
