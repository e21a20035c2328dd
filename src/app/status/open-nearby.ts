/** Opens *Sync with a device nearby*, whose code is in the offline copy of the app. */
import { whenLoaded } from '../chunks.ts';
import type { SpaceSession } from '../session/space-session.ts';

export function openNearby(session: SpaceSession | undefined): void {
  if (session !== undefined) void whenLoaded('nearby').then(({ showNearby }) => showNearby(session));
}
