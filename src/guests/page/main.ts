/** The page behind a guest link. It opens no replica, no socket and no database. */
import { aesGcm } from '../../space/web/aes-gcm.ts';
import { requestOf } from '../../space/web/mailbox-http.ts';
import { nobleCurves } from '../../sync/access/noble-curves.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { showAtField, watchLengthLimits } from '../../ui/length-limit.ts';
import { GuestClient, type GuestPorts } from '../client.ts';
import { decodeFragment } from '../../services/guest-links/keys.ts';
import type { Host } from '../../services/guest-links/parts.ts';
import { GuestScreen, showMessage } from './screen.ts';
import { strings } from './strings.ts';
import { ringUntilAccepted } from '../../services/push/client.ts';
import '../../ui/tokens.css';
import '../../ui/fonts.css';
import './guest.css';
import '../../ui/technical.css';
import { startingLanguage } from './language.ts';
import { loadLanguage, pageLanguage } from '../../ui/language.ts';
import { watchToday } from '../../ui/today.ts';

/** Quick at first, for an organiser who is online. 200 guests behind one address stay within the host's default rate. */
const pollMs = { first: 500, waiting: 20_000, idle: 60_000 };
const pollGrowth = 1.3;

/** The page's own server or, of those that its host has named, the one that has the view. */
function pageHost(): Pick<GuestPorts, 'host' | 'ring'> {
  const setting = document.querySelector<HTMLMetaElement>('meta[name="peerloom-signaling"]');
  const own = setting?.dataset.static === undefined ? [location.href] : [];
  let servers = [...own, ...(setting?.content.match(/\S+/g) ?? [])];
  const host: Host = async request => {
    let best: Awaited<ReturnType<Host>> = { type: 'refused', reason: 'not-offered' };
    for (const server of servers) {
      const reply = await requestOf(server, request, new AbortController().signal);
      const isBlocked = reply.type === 'refused' && reply.reason === 'blocked';
      if (isBlocked || (reply.type === 'parts' && reply.parts.length > 0)) {
        servers = [server];
        return reply;
      }
      if (reply.type !== 'refused' || reply.reason !== 'not-offered') best = reply;
    }
    return best;
  };
  return { host, ring: bell => ringUntilAccepted(servers[0] ?? location.href, bell) };
}

/** What the browser refuses to store lasts as long as the page. */
function pageStorage(): GuestPorts['storage'] {
  const unstored = new Map<string, string>();
  const set = (key: string, value: string): void => {
    keepChoice(key, value);
    if (storedPreference(key) === value) unstored.delete(key);
    else unstored.set(key, value);
  };
  return { get: key => unstored.get(key) ?? storedPreference(key), set, delete: key => set(key, '') };
}

function start(root: HTMLElement): void {
  document.querySelector('.unloaded')?.remove();
  const link = decodeFragment(location.hash.slice(1));
  if (link === undefined || !isSecureContext) {
    showMessage(root, link ? strings().insecure : strings().link.damaged);
    return;
  }
  const randomBytes = (length: number): Uint8Array => crypto.getRandomValues(new Uint8Array(length));
  const client = new GuestClient(
    {
      curves: nobleCurves,
      cipher: aesGcm,
      randomBytes,
      ...pageHost(),
      storage: pageStorage(),
      wallMs: Date.now,
    },
    link,
  );
  watchLengthLimits(document, (field, most) => showAtField(field, strings().tooLong(most)));
  let timer: number | undefined;
  const pollIn = (ms: number): void => {
    clearTimeout(timer);
    timer = window.setTimeout(() => void poll(pollGrowth * ms), ms);
  };
  const screen = new GuestScreen(root, client, () => pollIn(pollMs.first));
  watchToday(() => screen.render());
  const poll = async (nextMs = pollMs.waiting): Promise<void> => {
    if (
      document.hidden &&
      client.state !== 'loading' &&
      !client.people.some(({ delivery }) => delivery === 'unsent')
    )
      return;
    try {
      const isFirst = client.view === undefined;
      await client.refresh();
      const language = startingLanguage(client.view?.language);
      if (isFirst && client.view && language !== pageLanguage().language) await loadLanguage(language);
      screen.render();
      // The fonts would compete with the view for a slow connection. They swap in when they have loaded.
      document.documentElement.classList.remove('system-fonts');
    } catch (error) {
      // Whoever makes a link can sign a view of any shape.
      console.error(error);
      showMessage(root, strings().link.damaged);
    }
    const isWaiting =
      client.state !== 'open' ||
      client.people.some(
        ({ delivery, requests }) =>
          delivery === 'sent' || delivery === 'unsent' || requests.some(({ state }) => state === 'received'),
      );
    if (client.state !== 'ended') pollIn(isWaiting ? Math.min(nextMs, pollMs.waiting) : pollMs.idle);
  };
  document.addEventListener('visibilitychange', () => void poll());
  addEventListener('online', () => void poll());
  screen.render();
  void poll(pollMs.first);
}

addEventListener('hashchange', () => location.reload());
// No top-level await, for iOS 16.
document.documentElement.classList.add('system-fonts');
void loadLanguage(startingLanguage()).then(() => start(document.querySelector('main') ?? document.body));
