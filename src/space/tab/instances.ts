/**
 * The spaces that are open in this page. A hot reload runs `openSpace` again and closes nothing, and each
 * opening is a peer. Only the program knows whether it wants two, so it says so by naming them.
 */
import type { Space } from '../space.ts';

/** By name, the latest opening. Undefined if it failed, which was reported to its own caller. */
const named = new Map<string, Promise<Space | undefined>>();
const unnamed = new Set<Space>();

export async function openInstance(name: string | undefined, open: () => Promise<Space>): Promise<Space> {
  if (name === undefined) return warnIfOpen(await open());
  const previous = named.get(name) ?? Promise.resolve(undefined);
  const opening = previous.then(space => space?.close()).then(open);
  named.set(
    name,
    opening.catch(() => undefined),
  );
  return opening;
}

function warnIfOpen(space: Space): Space {
  if ([...unnamed].some(({ runtime }) => runtime.spaceId === space.runtime.spaceId))
    console.warn(
      "Peerloom: this page already has this space open, and each opening is a peer. If a hot reload did that, pass openSpace({ instance: 'main' }), which closes the earlier one. If you want both, give them different instance names.",
    );
  unnamed.add(space);
  space.beforeClose(() => unnamed.delete(space));
  return space;
}
