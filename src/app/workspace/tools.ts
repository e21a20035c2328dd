/** The keys, and the dialogs that people open over a document. */
import '../settings/ws-settings.ts';
import './ws-tools.ts';
