/**
 * The chunk with everything around the page: the list of documents, the People panel, the Share dialog, the
 * status pill's details, and the error notices above the page. It loads once the page is shown.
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
