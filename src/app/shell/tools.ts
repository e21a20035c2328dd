/** The chunk with the keyboard shortcuts, and the dialogs that open over a document. */
import '../settings/ws-settings.ts';
import '../people/ws-name-prompt.ts';
import '../status/ws-keep-open.ts';
import './ws-tools.ts';
