/** The chunk with the keyboard shortcuts, the dialogs that open over a document, and the background watchers. */
import '../settings/ws-settings.ts';
import '../people/ws-name-prompt.ts';
import '../status/ws-keep-open.ts';
import './ws-tools.ts';

export { startWatchers } from './watchers.ts';
