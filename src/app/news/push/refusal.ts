/** Why this browser gets no notifications with the tab closed. It holds until the person tries again, and those of open tabs go on. */
import { keepChoice, storedPreference } from '../../../ui/preferences.ts';
import { notifies } from '../notifications.ts';

const refusalKey = 'peerloom-push-refusal';
const refusals = ['browser', 'service', 'gone'] as const;
export type PushRefusal = (typeof refusals)[number];

declare global {
  interface WindowEventMap {
    /** A visible switch cancels it, since it shows the reason itself. */
    'push-refused': CustomEvent<PushRefusal>;
  }
}

export const pushRefusal = (): PushRefusal | undefined =>
  refusals.find(one => one === storedPreference(refusalKey));
export const wantsPush = (): boolean => notifies() && pushRefusal() === undefined;

export function setPushRefusal(refusal: PushRefusal | undefined): void {
  keepChoice(refusalKey, refusal ?? '');
  if (refusal !== undefined)
    dispatchEvent(new CustomEvent('push-refused', { detail: refusal, cancelable: true }));
}
