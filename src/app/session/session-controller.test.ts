import { LitElement } from 'lit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openSession } from '../testing/session.ts';
import { peer, status } from '../testing/plain-status.ts';
import { SessionController } from './session-controller.ts';

class Host extends LitElement {
  readonly controller = new SessionController(this);
}
customElements.define('session-host', Host);

const together = (holding: number, keeping: boolean) =>
  ({ type: 'together', holding, known: 3, keeping, signaling: 'connected' }) as const;
const peers = [peer(1), peer(2)];

test('pending changes do not re-render the screens, unless the disk refuses a write', async () => {
  const session = await openSession();
  session.show(status(together(1, true), { peers }));
  const host = document.body.appendChild(new Host());
  onTestFinished(() => host.remove());
  host.controller.follow(session);
  const drawn = vi.spyOn(host, 'requestUpdate');

  session.show(status(together(2, true), { peers }));
  session.show(status(together(2, true), { peers, keeping: { type: 'keeping', changes: 1 } }));
  expect(drawn).not.toHaveBeenCalled();

  const refused = { type: 'not-kept', reason: 'full', changes: 1 } as const;
  session.show(status(refused, { peers, copies: { holding: 0, known: 3, coming: 2 } }));
  expect(host.controller.view?.status.keeping).toEqual(refused);
  session.show(status(together(3, false), { peers }));
  expect(host.controller.view?.calm.pill).toEqual(together(3, false));
  expect(drawn).toHaveBeenCalledTimes(2);
});
