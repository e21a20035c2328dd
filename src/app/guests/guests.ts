/** The entry of the chunk with the members' side of guest links. */
import { useGuests } from '../../guests/members/serve.ts';
import { ask } from '../../ui/ask.ts';
import { guardClosing } from '../../ui/close-guards.ts';
import { strings } from './strings.ts';
import './ws-guest-bar.ts';

export { GuestLinkPanel } from './guest-link-panel.ts';

/** An organiser who sees "Confirmed" and closes the tab at once would otherwise leave the guest waiting. */
export const serveGuestsInTab: typeof useGuests = (runtime, sources) => {
  const service = useGuests(runtime, sources);
  const closing = (): boolean => {
    void service.sync();
    return true;
  };
  guardClosing({ risk: 'guests', isAtRisk: () => service.isSending, closing }, runtime.stopped);
  return service;
};

export const confirmDeleting = (title: string): Promise<boolean> => ask(strings.deleteQuestion(title));
