/** The chunk of guest links. */
import './ws-guest-bar.ts';

export { serveGuests } from '../../guests/members/serve.ts';
export { showGuestLink } from './ws-guest-link.ts';
