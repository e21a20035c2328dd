/** The keys, and the dialogs that people open over a document. */
import '../settings/ws-settings.ts';
import '../people/ws-name-prompt.ts';
import '../status/ws-keep-open.ts';
import './ws-tools.ts';
