import { expect, onTestFinished, test } from 'vitest';
import { StatusController } from './lit.ts';
import { soon } from './spaces.testing.ts';
import { TestNetwork } from './testing.ts';

test('listeners and views that saw a transient status end on the current one, also at closing', async () => {
  const network = new TestNetwork();
  onTestFinished(() => network.close());
  const space = await network.open('ana');
  const kept = { heard: true, shown: true };
  const draw = () => void (kept.shown = space.status.kept);
  new StatusController({ addController: one => one.hostConnected(), requestUpdate: draw }, space);
  for (const closes of [false, false, true]) {
    space.page.insert(0, 'x');
    draw();
    const stop = space.onStatus(status => (kept.heard = status.kept));
    expect(kept).toEqual({ heard: false, shown: false });
    if (closes) await space.close();
    await expect.poll(() => kept, soon).toEqual({ heard: true, shown: true });
    stop();
  }
});
