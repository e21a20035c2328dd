/** All UI for access lists and key rotation, as one chunk. */
import './ws-access.ts';
import './ws-links.ts';
import './ws-lock-progress.ts';
import './ws-locks.ts';
import './ws-old-link.ts';
import './ws-reader.ts';
