/** The chunk of guest links. */
import { serveGuests } from '../../guests/members/serve.ts';
import { ask } from '../../ui/ask.ts';
import { words } from './words.ts';
import './ws-guest-bar.ts';

export { showGuestLink } from './ws-guest-link.ts';

/** An organiser who sees "Confirmed" and closes the tab at once would otherwise leave the guest waiting. */
export const serveGuestsInTab: typeof serveGuests = (runtime, names, sources) => {
  const service = serveGuests(runtime, names, sources);
  const unloading = (event: Event): void => {
    if (!service.isSending) return;
    void service.sync();
    event.preventDefault();
  };
  addEventListener('beforeunload', unloading, { signal: runtime.stopped });
  return service;
};

export const confirmDeleting = (title: string): Promise<boolean> => ask(words.deleteQuestion(title));
