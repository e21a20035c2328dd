/** Which edits in the log are a person's own doing (WHO3). docs/protocols/app-documents.md has the paths. */
import { isGuestId, type DeviceId } from '../../base/ids.ts';
import { knownKinds } from '../../base/document-kinds.ts';
import { describeNodeKey, isBelow, keys, pathsOf } from '../../base/stored-keys.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { EditEntry } from '../../crdt/document/messages.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { isAutomatic } from '../../replica/documents/automatic-edits.ts';
import type { Replica } from '../../replica/replica.ts';
import { guestIn, type Guest } from '../../services/guest-links/records.ts';
import type { Batch, Section } from '../../sync/batch.ts';
import { carriedSection } from '../../sync/access/carried.ts';

export interface LoggedSection extends Section {
  readonly firstCounter: number;
  /** Neither written automatically, nor from before the history was erased. */
  readonly isPersonal: boolean;
}

export function sectionsOf(batch: Batch, { gate }: Replica): LoggedSection[] {
  if (batch.body.type !== 'operations') return [];
  const { sections } = batch.body;
  let end = batch.body.firstCounter;
  return sections.map((section, index) => {
    end += section.counters;
    const isErased = section.kind === carriedSection || gate?.isErased(batch) === true;
    return {
      ...section,
      firstCounter: end - section.counters,
      isPersonal: !isErased && !isAutomatic(sections, index),
    };
  });
}

/** What no ordinary edit can undo. */
export type Irreversible =
  | 'guest-link'
  | 'new-guest-link'
  | 'guest-answer'
  | 'cancelled-booking'
  | 'booking'
  | 'tally'
  | 'comment'
  | 'added-file'
  | 'file';

/** A document's kind is not known while the log is read, so the tables of all kinds count. */
const described = [...knownKinds, 'catalogue' as const].flatMap(pathsOf);
const personalPaths = described.filter(({ isPersonal }) => isPersonal).map(({ path }) => path);

export const isChoiceTree = (name: string): boolean =>
  described.some(({ hasChoices, path }) => hasChoices && path[0] === name);

/** The answer that a member has entered for a guest with these operations at this path under `guests`. */
export function enteredIn(
  [, id = '', revision]: readonly string[],
  ops: EditEntry['ops'],
  document?: Document,
): Guest | undefined {
  const stamped = revision === undefined ? undefined : (ops.at(-1) as MVSetOp | undefined)?.value;
  const guest = Array.isArray(stamped) ? guestIn(id as DeviceId, stamped[2] as Value, document) : undefined;
  return guest?.enteredBy === undefined ? undefined : guest;
}

/**
 * Classifies a write at this path by one of a person's `devices`: `content` and what they `entered` for a guest can be undone, and an
 * `Irreversible` cannot. Undefined for all that devices write by themselves, such as guests' answers and the
 * Raft group's decisions. So those need not be marked as automatic, in any version.
 */
export function meaningOf(
  path: readonly string[],
  devices: readonly DeviceId[],
  ops: EditEntry['ops'] = [],
): 'content' | 'entered' | Irreversible | undefined {
  const [top = '', key = '', field = ''] = path;
  switch (top) {
    case keys.ballots:
    case keys.replies:
      return isGuestId(key) ? undefined : 'content';
    case keys.guestLinks:
      if (field === 'link') return 'new-guest-link';
      return field === 'ended' ? 'guest-link' : undefined;
    case keys.guests:
      if (field.endsWith('removed')) return 'guest-answer';
      return enteredIn(path, ops) && 'entered';
    case keys.counts:
      return 'tally';
    case keys.wishes:
      if (field === 'cancelledFor') return 'cancelled-booking';
      if (!devices.some(device => key.startsWith(device)))
        return field === 'release' && !isGuestId(key.slice(0, 32)) ? 'cancelled-booking' : undefined;
      if (field === 'withdrawn') return 'cancelled-booking';
      return field === 'who' ? 'booking' : undefined;
    case keys.waiting:
      return field === 'cancelledFor' ? 'cancelled-booking' : undefined;
    // In a sheet, a map of this name holds the Raft group's answers.
    case keys.answers:
      return path.length === 1 ? 'content' : undefined;
    // In the list of files.
    case keys.deleted:
      return 'content';
    case keys.files:
      return 'added-file';
    default:
      return personalPaths.some(pattern => isBelow(path, pattern)) ? 'content' : undefined;
  }
}

/** A value of a tree node that describes its deletion, or copies its note. */
export const isDerivedNodeKey = (key: string): boolean => describeNodeKey(key).isDerived === true;
