import { openSpace } from '../../../src/space/index.ts';

export async function join(signaling, number, show) {
  const space = await openSpace({ signaling: [signaling], link: location.hash || undefined });
  location.hash = new URL(space.link).hash;
  const shared = space.document('room');
  shared.subscribe(() => show(shared.map('peers').keys().length));
  shared.map('peers').set(number, true);
}
