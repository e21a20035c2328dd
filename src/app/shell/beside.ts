/**
 * What stands beside the page: the documents, the people, the invitation, the evidence behind the
 * pill, and what is said above the page if something is wrong. It loads once the page is shown.
 */
import '../status/ws-arrears.ts';
import '../status/ws-evidence.ts';
import '../status/ws-not-kept.ts';
import '../status/ws-slowed.ts';
import './ws-panel.ts';
import './ws-rail.ts';
import './ws-welcome.ts';
import '../sharing/ws-share.ts';

export { closeOnBack } from '../../ui/back.ts';
