/** UI strings about erasing history. */
import { bold } from '../../ui/bold.ts';
import { rich, t } from '../../ui/messages.ts';

export const strings = {
  about: t(
    'erase.about',
    'Deleted text stays in the history, where every member and later reader can find it. An admin can erase it for everyone.',
  ),
  open: t('erase.open', 'Erase history…'),
  unsettled: (count: number) => ({
    title: t(
      'erase.unsettled.title',
      '{count, plural, one {One change in Review isn’t settled} other {# changes in Review aren’t settled}}',
      { count },
    ),
    text: t(
      'erase.unsettled.text',
      'Competing versions that a page shows will stay. Everything else in Review is lost, such as words from deleted rows.',
    ),
    no: t('erase.unsettled.no', 'Settle them first'),
    yes: t('erase.unsettled.yes', 'Continue anyway'),
  }),
  settleFirst: t('erase.settleFirst', 'Nothing was erased. Close Settings, and pick in Review.'),
  question: {
    title: t('erase.question.title', 'Erase the history of this space?'),
    text: t(
      'erase.question.text',
      'The space continues with only what it shows now, so delete the unwanted text first. This can’t be undone.',
    ),
    no: t('erase.question.no', 'Cancel'),
    yes: t('erase.question.yes', 'Erase history'),
  },
  facts: [
    rich(
      'erase.facts.erased',
      '<b>Erased:</b> deleted text and files, earlier and named versions, the trash, and the entries in Review.',
      { b: bold },
    ),
    rich(
      'erase.facts.members',
      '<b>Members stay,</b> and keep what they write while away. All links end, so readers, and anyone who isn’t in People yet, need a new one.',
      { b: bold },
    ),
    rich(
      'erase.facts.notErased',
      '<b>Not erased:</b> backups, exports, readers’ copies, removed devices, and traces that an expert could recover from a disk or a browser’s files.',
      { b: bold },
    ),
    rich(
      'erase.facts.away',
      '<b>Members who are away</b> keep the history, also on the server, until they return. What they retype, rename or copy meanwhile stays.',
      { b: bold },
    ),
    rich('erase.facts.password', '<b>If it was a password,</b> change it too.', { b: bold }),
  ],
  unlinked: rich(
    'erase.unlinked',
    '<b>These files stay,</b> although no document links to them. Tick those that should be erased too.',
    { b: bold },
  ),
  eraseFile: (name: string): string => t('erase.eraseFile', 'Erase {name}', { name }),
  busy: t('erase.busy', 'Erasing history… Keep this open. The page reloads when it’s done.'),
  refused: {
    'not-admin': t('erase.refused.notAdmin', 'Only an admin can erase history. People shows who that is.'),
    'unknown-kind': t(
      'erase.refused.unknownKind',
      'Nothing was erased: this space holds something that a newer version made. Update the app first.',
    ),
    damaged: t(
      'erase.refused.damaged',
      'Nothing was erased: the copy on this device is damaged. Let it sync with another device first.',
    ),
    moving: t(
      'erase.refused.moving',
      'Nothing was erased: access is changing right now. Try again in a moment.',
    ),
    'not-kept': t('erase.refused.notKept', 'Nothing was erased: this device can’t save right now.'),
    unfinished: t(
      'erase.refused.unfinished',
      'History isn’t erased yet. This device keeps trying while the space is open; check that it has free storage.',
    ),
  },
} as const;
