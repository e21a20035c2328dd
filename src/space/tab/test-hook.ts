/**
 * Where `peerloom/playwright` takes hold of a page's spaces, below both the library and the app. Its key is a
 * symbol, so only a script can set it: an element's name makes a global with a string for a key, and no address
 * or stored value is read.
 */
import type { Inspection } from '../inspection.ts';
import type { SpaceOptions } from '../options.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { Space } from '../space.ts';

export const testHookName = 'peerloom.testHook';

export interface TestHook {
  /** Stands in for `openSpace`, and calls `open` with another link and server. */
  openSpace(
    options: SpaceOptions & { readonly instance?: string | undefined },
    open: (options: SpaceOptions) => Promise<Space>,
  ): Promise<Space>;
  /** Called before the runtime goes online. */
  addRuntime(runtime: SpaceRuntime, inspect: () => Inspection): void;
}

export const testHook = (): TestHook | undefined =>
  (globalThis as Record<symbol, TestHook | undefined>)[Symbol.for(testHookName)];
