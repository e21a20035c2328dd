/** Everything that screens show of locks, as one chunk. */
import './ws-access.ts';
import './ws-links.ts';
import './ws-lock-progress.ts';
import './ws-locks.ts';
import './ws-old-link.ts';
import './ws-reader.ts';
