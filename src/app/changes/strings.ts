/** UI strings about one person's changes, and about undoing them. */
import type { Action } from '../../workspace/changes/batch-changes.ts';
import type { Effect } from '../../workspace/changes/plan-undo.ts';
import { t } from '../../ui/messages.ts';

export const strings = {
  listTitle: (name: string): string => t('changes.listTitle', 'Changes by {name}', { name }),
  undoTitle: (name: string): string => t('changes.undoTitle', 'Undo changes by {name}', { name }),
  reading: t('changes.reading', 'Reading the history…'),
  failed: t(
    'changes.failed',
    'The history can’t be read right now. Try again when another member is online.',
  ),
  none: t('changes.none', 'The history has no changes by this person.'),
  erased: t('changes.erased', 'Changes from before history was erased can’t be listed or undone.'),
  earlier: t('changes.earlier', 'Show earlier'),
  close: t('changes.close', 'Close'),
  cancel: t('changes.cancel', 'Cancel'),
  offer: t('changes.offer', 'Undo their changes since…'),
  since: t('changes.since', 'Undo everything since'),
  about: t(
    'changes.about',
    'This removes what they added, and puts back what they removed or changed. Where someone else has acted on the same spot since, it is left as it is, and listed here.',
  ),
  aboutTakeBack: t(
    'changes.aboutTakeBack',
    'This brings back what the undo changed. Where someone has acted on the same spot since, it is left as it is, and listed here.',
  ),
  takeBackTitle: (name: string): string =>
    t('changes.takeBackTitle', 'Bring back changes by {name}', { name }),
  offerTakeBack: t('changes.offerTakeBack', 'Take this undo back…'),
  takeBack: t('changes.takeBack', 'Take the undo back'),
  takenBack: t('changes.takenBack', 'The undo is taken back.'),
  willChange: t('changes.willChange', 'What will change'),
  forGood: t('changes.forGood', 'What goes for good'),
  keepComments: t('changes.keepComments', 'Keep their comments'),
  putBack: t('changes.putBack', 'Put the wiped passages back. What was written there since stays.'),
  namesDeleted: (count: number): string =>
    t(
      'changes.namesDeleted',
      '{count, plural, one {# guest’s name was} other {# guests’ names were}} deleted.',
      { count },
    ),
  others: t('changes.others', 'Undo other people too'),
  before: (text: string): string => t('changes.before', 'Before: “{text}”', { text }),
  previewChanged: t('changes.previewChanged', 'Something has changed meanwhile. Check the list again.'),
  willDo: t('changes.willDo', 'What will be undone'),
  willStay: t('changes.willStay', 'What can’t be undone, or stays'),
  nothingToUndo: t('changes.nothingToUndo', 'Nothing is left to undo since then.'),
  nothingYet: t(
    'changes.nothingYet',
    'Nothing changes now. If you later undo someone who acted after them, their changes do not come back.',
  ),
  undo: t('changes.undo', 'Undo these changes'),
  done: t('changes.done', 'Their changes are undone.'),
  subjects: {
    catalogue: t('changes.subjects.catalogue', 'List of documents'),
    files: t('changes.subjects.files', 'Files'),
  },
  untitled: t('changes.untitled', 'Untitled'),
  actions: {
    changed: title => t('changes.actions.changed', 'Changed “{title}”', { title }),
    created: title => t('changes.actions.created', 'Created “{title}”', { title }),
    renamed: title => t('changes.actions.renamed', 'Renamed “{title}”', { title }),
    moved: title => t('changes.actions.moved', 'Moved “{title}”', { title }),
    deleted: title => t('changes.actions.deleted', 'Deleted “{title}”', { title }),
    restored: title => t('changes.actions.restored', 'Restored “{title}”', { title }),
    emptied: title => t('changes.actions.emptied', 'Emptied “{title}” from the trash', { title }),
  } satisfies Record<Action, (title: string) => string>,
  textRemoved: (text: string): string => t('changes.textRemoved', 'This text goes: “{text}”', { text }),
  textRestored: (text: string): string =>
    t('changes.textRestored', 'This text comes back: “{text}”', { text }),
  unnamed: t('changes.unnamed', 'It loses the name that they gave it.'),
  effects: {
    restored: () => t('changes.effects.restored', 'It comes back into the list.'),
    deleted: () => t('changes.effects.deleted', 'It goes to the trash.'),
    kept: () => t('changes.effects.kept', 'It stays in the list, because others have worked on it.'),
    renamed: title => t('changes.effects.renamed', 'The name is “{title}” again.', { title }),
    moved: () => t('changes.effects.moved', 'It goes back to where it was.'),
    reordered: () => t('changes.effects.reordered', 'The documents that they moved go back.'),
    text: () => t('changes.effects.text', 'Their changes to its layout are undone.'),
    votes: () => t('changes.effects.votes', 'Their votes are as before.'),
    comments: () => t('changes.effects.comments', 'Their changes to comments are undone.'),
    versions: () => t('changes.effects.versions', 'Its named versions are as before.'),
    settings: () => t('changes.effects.settings', 'Its settings are as before.'),
    'item-restored': title => t('changes.effects.itemRestored', '“{title}” comes back.', { title }),
    'item-moved': title => t('changes.effects.itemMoved', '“{title}” goes back to where it was.', { title }),
    'item-changed': title =>
      t('changes.effects.itemChanged', 'Their edits of “{title}” are undone.', { title }),
    'item-deleted': title => t('changes.effects.itemDeleted', '“{title}” is deleted.', { title }),
    'item-kept': title =>
      t('changes.effects.itemKept', '“{title}” stays, because others have used it.', { title }),
    'entry-removed': title =>
      t('changes.effects.entryRemoved', 'What was entered for {title} is removed.', { title }),
    'entry-restored': title =>
      t('changes.effects.entryRestored', 'What was entered for {title} is as before.', { title }),
    'guest-link': () => t('changes.effects.guestLink', 'Its guest link has ended. Make a new one in Share.'),
    'guest-answer': () =>
      t(
        'changes.effects.guestAnswer',
        'A guest’s answer that they removed stays removed. The guest can answer again.',
      ),
    'guest-place': title =>
      t('changes.effects.guestPlace', '{title} lost a place, and has to book again.', { title }),
    'guest-turn': title =>
      t('changes.effects.guestTurn', '{title} lost their turn on a waiting list.', { title }),
    'cancelled-booking': () =>
      t('changes.effects.cancelledBooking', 'A booking that they cancelled has to be made again.'),
    booking: () =>
      t('changes.effects.booking', 'Their own bookings stay. You can release them on the sheet.'),
    tally: () => t('changes.effects.tally', 'What they counted stays in the tally.'),
    comment: () => t('changes.effects.comment', 'A comment that they deleted can’t be brought back.'),
    file: title => t('changes.effects.file', 'No device has the contents of “{title}” any more.', { title }),
    'item-left': title =>
      t(
        'changes.effects.itemLeft',
        '“{title}” is left as it is, because someone has changed or used it since.',
        { title },
      ),
    'item-added-again': title =>
      t('changes.effects.itemAddedAgain', '“{title}” stays deleted, because someone has added it again.', {
        title,
      }),
    'item-elsewhere': title =>
      t(
        'changes.effects.itemElsewhere',
        '“{title}” does not come back here, because someone has acted on it on another board.',
        { title },
      ),
    'text-left': () =>
      t('changes.effects.textLeft', 'A passage is left as it is, because someone has edited there since.'),
    'name-left': () =>
      t(
        'changes.effects.nameLeft',
        'The name is left as it is, because someone has changed it, voted or booked since.',
      ),
    'votes-left': () =>
      t('changes.effects.votesLeft', 'A vote is left as it is, because the voter has chosen again.'),
    'setting-left': () =>
      t(
        'changes.effects.settingLeft',
        'A setting is left as it is, because someone has changed or used it since.',
      ),
    'comment-deleted': title =>
      t('changes.effects.commentDeleted', 'This comment is deleted for good: “{title}”', { title }),
    'comment-kept': title => t('changes.effects.commentKept', 'This comment stays: “{title}”', { title }),
    'guest-link-ends': () => t('changes.effects.guestLinkEnds', 'Its guest link ends for good.'),
    'new-guest-link': () =>
      t('changes.effects.newGuestLink', 'The guest link that they made stays. You can end it in Share.'),
    'added-file': () => t('changes.effects.addedFile', 'Files that they added stay.'),
  } satisfies Record<Effect, (title: string) => string>,
} as const;
