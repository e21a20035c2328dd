import type { NotKept } from '../../replica/status.ts';

const causes: Readonly<Record<NotKept, string>> = {
  full: 'the disk is full',
  outdated: 'a newer version has upgraded the database',
  closed: 'the database was closed',
  disconnected: 'the browser has disconnected the database',
  failed: 'the disk refuses',
  crowded: 'the space has reached its limit of devices',
};

/** The space has closed without some of its last edits. In Node, `cause` is the system's error. */
export class CloseFailure extends Error {
  override readonly name = 'CloseFailure';
  readonly reason: NotKept;
  constructor(reason: NotKept, cause?: unknown) {
    super(`the space was closed before all edits were stored: ${causes[reason]}`, { cause });
    this.reason = reason;
  }
}

const obstacles = {
  removed: 'this device was removed from the space, so its edits reach nobody',
  'must-reopen': 'the space must be opened again before its edits can be sent',
};

/** Edits are stored on this device, but cannot leave it. */
export class DeliveryFailure extends Error {
  override readonly name = 'DeliveryFailure';
  readonly reason: 'removed' | 'must-reopen';
  constructor(reason: DeliveryFailure['reason']) {
    super(obstacles[reason]);
    this.reason = reason;
  }
}
