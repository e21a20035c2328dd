/**
 * The reasons for which a space may fail to open. If no peer is reachable, that is not a failure: the status
 * shows it.
 */

/**
 * `link`: the link is invalid. `newer-link`: it comes from a later version. `busy`: the folder is
 * open in another process, or the space in too many tabs. `disk`: the disk refuses, and `cause`
 * says why. `unsupported`: the page is not served over https, or the browser lacks what `cause` names.
 */
export type OpenFailureReason = 'link' | 'newer-link' | 'busy' | 'disk' | 'unsupported';

const messages: Readonly<Record<OpenFailureReason, string>> = {
  link: 'this is no link of a space',
  'newer-link': 'the link is of a later version',
  busy: 'it is open elsewhere',
  disk: 'the disk refuses',
  unsupported: 'this browser lacks what it needs',
};

/** The error of a space that could not be opened. */
export class OpenFailure extends Error {
  override readonly name = 'OpenFailure';
  readonly reason: OpenFailureReason;
  constructor(reason: OpenFailureReason, cause?: unknown, explanation: string = messages[reason]) {
    super(`the space cannot be opened: ${explanation}`, { cause });
    this.reason = reason;
  }
}
