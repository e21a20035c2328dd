/** Browser notifications, for those who ask for them. These need an open tab; `../push` has those that do not. */
import { keepChoice, storedPreference } from '../../ui/preferences.ts';

const choiceKey = 'peerloom-notifications';

export const canNotify = (): boolean => 'Notification' in globalThis;
export const notifies = (): boolean =>
  // Reading the permission waits for the browser's process, so it comes last.
  storedPreference(choiceKey) === 'on' && canNotify() && Notification.permission === 'granted';

export async function setNotifying(isOn: boolean): Promise<void> {
  keepChoice(choiceKey, isOn ? 'on' : 'off');
  if (isOn) await Notification.requestPermission();
}

/** `tag`: two tabs that find the same thing show one notification. `data`: the route of its document. */
export function notify(
  title: string,
  options: { body: string; tag: string; data: string },
  clicked: () => void,
): void {
  if (!notifies() || document.hasFocus()) return;
  try {
    new Notification(title, options).addEventListener('click', () => {
      focus();
      clicked();
    });
  } catch {
    // On Android only a service worker may show one.
    navigator.serviceWorker.ready
      .then(worker => worker.showNotification(title, options))
      .catch((error: unknown) => console.warn('A notification could not be shown:', error));
  }
}
