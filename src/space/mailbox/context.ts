/** The options of a space's mailbox, and the state that its modules share. */
import type { GuestEndings } from '../../services/guest-links/endings.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import type { Jobs } from '../runtime/jobs.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { MailboxConnection } from './connection.ts';
import type { FilesSource } from './mailbox-files.ts';
import type { MailboxSetting } from './setting.ts';

export interface MailboxOptions {
  /** No request goes anywhere else. By default, the space's signaling servers. */
  readonly servers?: readonly string[];
  /** Nobody has opened the space, so fetching does not postpone the mailbox's expiry. */
  readonly isUnattended?: boolean;
  /** Switches it on unless somebody has decided. That decision may be waiting in the mailbox. */
  readonly isOnByDefault?: boolean;
  /** For a page that loads their code on demand. By default, the runtime's files, if it has started them. */
  readonly files?: FilesSource;
  /** While it returns true, no request is made. A mailbox would carry changes across a link that was cut on purpose. */
  readonly isCutOff?: () => boolean;
}

/** What the schedule, the exchange and the handover of one key share. */
export interface MailboxContext {
  readonly runtime: SpaceRuntime;
  /** It is `runtime.replica` as long as `jobs` are not cancelled. */
  readonly replica: Replica;
  readonly jobs: Jobs;
  readonly acknowledgements: Acknowledgements;
  readonly options: Required<MailboxOptions>;
  readonly setting: MailboxSetting;
  readonly connection: MailboxConnection;
  readonly guestEndings: GuestEndings;
  readonly switchOn: () => void;
  /** The status may have changed. */
  readonly changed: () => void;
}
