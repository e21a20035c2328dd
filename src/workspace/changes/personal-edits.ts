/** Which edits in the log are a person's own doing (WHO3). docs/protocols/app-documents.md has the paths. */
import { isGuestId, type DeviceId } from '../../base/ids.ts';
import type { DocumentKind } from '../../base/document-kinds.ts';
import type { EditEntry } from '../../crdt/document/messages.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { sheetTree } from '../../services/bookings/booking-sheet.ts';
import {
  closingKey,
  sharedLaterQuestionKey,
  sharedQuestionKey,
  wordingsKey,
} from '../../services/bookings/sign-up.ts';
import { isAutomatic } from '../../replica/documents/automatic-edits.ts';
import type { Replica } from '../../replica/replica.ts';
import { guestIn, type Guest } from '../../services/guest-links/records.ts';
import type { Batch, Section } from '../../sync/batch.ts';
import { carriedSection } from '../../sync/access/carried.ts';
import { boardTree } from '../model/board.ts';
import { cardCommentsMap } from '../model/card-comments.ts';
import { foldersTree } from '../model/folders.ts';
import { pollTree } from '../model/poll.ts';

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

interface KindKeys {
  /** The top-level keys that people edit. Edits under any other key are neither listed nor undone. */
  readonly content: readonly string[];
  /** The tree whose nodes people vote for or book. */
  readonly choices?: string;
}

const keysByKind: Readonly<Record<DocumentKind, KindKeys>> = {
  page: { content: ['comments', 'versions'] },
  board: { content: [boardTree, 'tags', 'people', cardCommentsMap] },
  poll: { content: [pollTree, 'by', 'several', 'description', 'closed', 'winner'], choices: pollTree },
  bookings: {
    content: [
      sheetTree,
      'limit',
      'offlineSignUp',
      'question',
      sharedQuestionKey,
      sharedLaterQuestionKey,
      wordingsKey,
      closingKey,
    ],
    choices: sheetTree,
  },
};

export const isChoiceTree = (name: string): boolean =>
  Object.values(keysByKind).some(({ choices }) => choices === name);

const contentKeys = new Set([
  ...['name', 'order', foldersTree],
  ...Object.values(keysByKind).flatMap(({ content }) => content),
]);
const entryFields = new Set(['kind', 'title', 'folder', 'removed', 'purged']);

/** The answer that a member has entered for a guest with these operations at this path under `guests`. */
export function enteredIn(
  [, id = '', revision]: readonly string[],
  ops: EditEntry['ops'],
): Guest | undefined {
  const stamped = revision === undefined ? undefined : (ops.at(-1) as MVSetOp | undefined)?.value;
  const guest = Array.isArray(stamped) ? guestIn(id as DeviceId, stamped[2] as Value) : undefined;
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
    case 'documents':
      return entryFields.has(field) ? 'content' : undefined;
    case 'ballots':
    case 'replies':
      return isGuestId(key) ? undefined : 'content';
    case 'guestLinks':
      if (field === 'link') return 'new-guest-link';
      return field === 'ended' ? 'guest-link' : undefined;
    case 'guests':
      if (field.endsWith('removed')) return 'guest-answer';
      return enteredIn(path, ops) && 'entered';
    case 'counts':
      return 'tally';
    case 'wishes':
      if (field === 'cancelledFor') return 'cancelled-booking';
      if (!devices.some(device => key.startsWith(device)))
        return field === 'release' && !isGuestId(key.slice(0, 32)) ? 'cancelled-booking' : undefined;
      if (field === 'withdrawn') return 'cancelled-booking';
      return field === 'who' ? 'booking' : undefined;
    case 'waiting':
      return field === 'cancelledFor' ? 'cancelled-booking' : undefined;
    // In a sheet, a map of this name holds the Raft group's answers.
    case pollTree:
      return path.length === 1 ? 'content' : undefined;
    // In the list of files.
    case 'deleted':
      return 'content';
    case 'files':
      return 'added-file';
    default:
      return contentKeys.has(top) ? 'content' : undefined;
  }
}

/** Values of a tree node that describe its deletion, or copy its note. */
export const derivedNodeKeys: ReadonlySet<string> = new Set([
  'by',
  'was',
  'deleter',
  'from',
  'wasMoved',
  'note',
]);
