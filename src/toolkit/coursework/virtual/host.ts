/** What the simulation gives one JavaScript node in place of an operating system. */
import type { SeededRandom } from '../../../base/random.ts';

export interface Host {
  readonly file: string;
  readonly pid: number;
  readonly random: SeededRandom;
  readonly isLogging: boolean;
  readonly nowMs: () => number;
  /** Runs `callback` as a step of this node. */
  readonly schedule: (inMs: number, callback: () => void) => void;
  readonly print: (stream: 'stdout' | 'stderr', text: string) => void;
  readonly exit: (status: number) => never;
  /** Ends the run, because `feature` has no deterministic version. */
  readonly refuse: (feature: string) => never;
}

/**
 * The module `real` with only the functions in `allowed`. The others are refused when they are called,
 * since programs import much that they never use.
 */
export function restricted(host: Host, name: string, real: object, allowed: object = {}): object {
  const entries = Object.entries(Object.getOwnPropertyDescriptors(real)).map(([key, property]) => {
    // Not an arrow: it may stand for a class.
    function refused(): never {
      return host.refuse(`${name}.${key}`);
    }
    return [
      key,
      property.get !== undefined || typeof property.value === 'function' ? refused : property.value,
    ] as const;
  });
  return { ...Object.fromEntries<unknown>(entries), ...allowed };
}
