/** UI strings for an import's progress and summary. */
import { assertNever } from '../../base/assert.ts';
import { isListKind } from '../../base/document-kinds.ts';
import type { Outcome } from './delivery.ts';
import type { Flaw, NamedPart, Reason, SkippedPart } from '../documents/incoming.ts';
import { t } from '../../ui/messages.ts';
import { examples } from '../documents/examples.ts';
import { itemsAdded } from '../documents/import-strings.ts';

export const strings = {
  label: t('intake.label', 'Files'),
  drop: t('intake.drop', 'Drop files or folders to add them to this space'),
  looking: t('intake.looking', 'Looking at the files…'),
  reading: (done: number, all: number): string =>
    t('intake.reading', 'Reading file {done} of {all}…', { done, all }),
  writing: (done: number, all: number): string =>
    t('intake.writing', 'Adding document {done} of {all}…', { done, all }),
  attaching: (done: number, all: number): string =>
    t('intake.attaching', 'Attaching file {done} of {all}…', { done, all }),
  rows: (done: number, all: number): string =>
    t('intake.rows', '{all, plural, one {{done} of {all} row added…} other {{done} of {all} rows added…}}', {
      all,
      done,
    }),
  meanwhile: t('intake.meanwhile', 'You can keep writing.'),
  stop: t('intake.stop', 'Stop'),
  close: t('intake.close', 'Close'),
  onlyReads: t('intake.onlyReads', 'You can read this space, but not add files to it.'),
  takeBack: (count: number) =>
    t('intake.takeBack', '{count, plural, one {Delete it} other {Delete these {count}}}', { count }),
  tookBack: (count: number) =>
    t(
      'intake.tookBack',
      '{count, plural, one {{count} document deleted. You can restore it below the list.} other {{count} documents deleted. You can restore them below the list.}}',
      { count },
    ),

  unsure: (file: string): string => t('intake.unsure', 'Which line of {file} reads right?', { file }),
  aboutUnsure: t('intake.aboutUnsure', 'The file doesn’t say how its letters are stored.'),
  noReading: t('intake.noReading', 'None of these'),

  more: (count: number): string => t('intake.more', 'and {count} more', { count }),
  attached: t('intake.attached', 'Now in Files, as they are'),
  toImport: (hint: string): string => t('intake.toImport', 'To edit it here: {hint}', { hint }),
  leftOut: (count: number) =>
    t('intake.leftOut', '{count, plural, one {{count} file left out} other {{count} files left out}}', {
      count,
    }),
} as const;

/** What came of it, in one sentence. */
export function outcomeSentence({
  documents: became,
  leftOut,
  attached = [],
  restored,
  end,
  missing,
}: Outcome): string {
  const added = became.filter(one => one.added !== undefined);
  const made = became.length - added.length;
  const [only] = became;
  const sentences = added.flatMap(({ added: count = 0, kind }) =>
    isListKind(kind) ? itemsAdded(kind, count) : [],
  );
  if (made === 1 && only !== undefined && added.length === 0)
    sentences.push(t('intake.outcome.one', '“{title}” is here.', { title: only.title }));
  else if (made > 0)
    sentences.push(
      t(
        'intake.outcome.documents',
        '{made, plural, one {{made} document added.} other {{made} documents added.}}',
        { made },
      ),
    );
  if (attached.length > 0)
    sentences.push(
      t(
        'intake.outcome.attached',
        '{count, plural, one {{count} file attached.} other {{count} files attached.}}',
        { count: attached.length },
      ),
    );
  if (end === 'stopped') sentences.push(t('intake.outcome.stopped', 'Stopped.'), missingSentence(missing));
  if (end === 'failed')
    sentences.push(
      t('intake.outcome.failed', 'The files could not be read to the end.'),
      missingSentence(missing),
      t('intake.outcome.smallerParts', 'Add them in smaller parts.'),
    );
  if (sentences.length === 0 && restored.length === 0)
    sentences.push(
      leftOut.length === 0
        ? t('intake.outcome.noFile', 'There was no file in it.')
        : t('intake.outcome.nothing', 'Nothing was added.'),
    );
  return sentences.join(' ').trim();
}
const missingSentence = (missing: number): string =>
  t(
    'intake.outcome.missing',
    '{missing, plural, =0 {Nothing else was added.} one {{missing} document was not added.} other {{missing} documents were not added.}}',
    { missing },
  );

const skipped: Readonly<Record<SkippedPart, string>> = {
  equations: t('intake.skipped.equations', 'Left out: equations.'),
  charts: t('intake.skipped.charts', 'Left out: charts and diagrams.'),
  headers: t('intake.skipped.headers', 'Left out: headers and footers.'),
  'tracked-deletions': t('intake.skipped.trackedDeletions', 'Left out: tracked deletions.'),
  'hidden-text': t('intake.skipped.hiddenText', 'Left out: hidden text.'),
  'encrypted-text': t('intake.skipped.encryptedText', 'Left out: encrypted text.'),
  comments: t('intake.skipped.comments', 'Left out: comments.'),
  'board-description': t('intake.skipped.boardDescription', 'Left out: the board’s description.'),
};
const skippedNamed: Readonly<Record<NamedPart, (names: string) => string>> = {
  'damaged-file': names =>
    t('intake.skippedNamed.damagedFile', 'Left out: the damaged file {names}.', { names }),
  'hidden-columns': names =>
    t('intake.skippedNamed.hiddenColumns', 'Left out: hidden columns ({names}).', { names }),
  'hidden-rows': names => t('intake.skippedNamed.hiddenRows', 'Left out: hidden rows ({names}).', { names }),
  'unreadable-cells': names =>
    t('intake.skippedNamed.unreadableCells', 'Left out: cells that can’t be read ({names}).', { names }),
  'hidden-sheet': names =>
    t('intake.skippedNamed.hiddenSheet', 'Left out: a hidden sheet ({names}).', { names }),
  chart: names => t('intake.skippedNamed.chart', 'Left out: a chart ({names}).', { names }),
  'damaged-sheet': names =>
    t('intake.skippedNamed.damagedSheet', 'Left out: a damaged sheet ({names}).', { names }),
  'web-parts': names =>
    t('intake.skippedNamed.webParts', 'Can’t be shown here: parts of a web page ({names}).', { names }),
  'link-parts': names =>
    t(
      'intake.skippedNamed.linkParts',
      'Some links open the top of a page, since no heading has their name ({names}).',
      { names },
    ),
  'invalid-formulas': names =>
    t(
      'intake.skippedNamed.invalidFormulas',
      'Some formulas can’t be drawn, and show their source ({names}).',
      { names },
    ),
  'included-files': names =>
    t('intake.skippedNamed.includedFiles', 'Left out: text that it includes from other files ({names}).', {
      names,
    }),
  'long-sheet': names =>
    t('intake.skippedNamed.longSheet', 'Left out: a sheet with too many rows ({names}).', { names }),
};

export function flawSentence(flaw: Flaw): string {
  switch (flaw.type) {
    case 'lost-links':
      return t(
        'intake.flaw.lostLinks',
        '{count, plural, one {{count} link to files that didn’t come along.} other {{count} links to files that didn’t come along.}} Add the whole folder to keep them.',
        { count: flaw.count },
      );
    case 'damaged-letters':
      return t('intake.flaw.damagedLetters', 'Some letters were damaged in the file. They show as \ufffd.');
    case 'pictures-unreadable':
      return t(
        'intake.flaw.picturesUnreadable',
        'This browser can’t read {count, plural, one {{count} picture} other {{count} pictures}} of it. Save them as PNG or JPEG.',
        { count: flaw.count },
      );
    case 'pictures-elsewhere':
      return t(
        'intake.flaw.picturesElsewhere',
        '{count, plural, one {{count} picture from the web stays a link.} other {{count} pictures from the web stay links.}}',
        { count: flaw.count },
      );
    case 'pictures-missing':
      return t(
        'intake.flaw.picturesMissing',
        '{count, plural, one {{count} picture didn’t come along.} other {{count} pictures didn’t come along.}} Export it again with its pictures.',
        { count: flaw.count },
      );
    case 'skipped':
      return skipped[flaw.what];
    case 'skipped-named':
      return skippedNamed[flaw.what](examples(flaw.names));
    case 'trello-files':
      return t(
        'intake.flaw.trelloFiles',
        'Trello’s export has no attached files. The cards link to them at Trello.',
      );
    case 'trello-comments':
      return t('intake.flaw.trelloComments', 'Trello left older comments out of its export.');
    case 'remark':
      return flaw.text;
    case 'as-text':
      return flaw.what === 'votes'
        ? t(
            'intake.flaw.votesAsText',
            'There are too many votes to enter again, so they are on a page of their own.',
          )
        : t(
            'intake.flaw.bookingsAsText',
            'There are too many bookings to enter again, so they are on a page of their own.',
          );
    default:
      return assertNever(flaw);
  }
}

/** Why files were left out, and what would have worked. */
export const reasons: Readonly<Record<Reason, string>> = {
  hidden: t('intake.reasons.hidden', 'Other programs keep their own settings in these.'),
  binary: t(
    'intake.reasons.binary',
    'The name says text, but there is none in it. Open it in the program that made it.',
  ),
  'too-long': t(
    'intake.reasons.tooLong',
    'Longer than the 4 million characters that fit on a page. Split it.',
  ),
  'too-many': t('intake.reasons.tooMany', 'More than fits in one go. Add the rest in parts.'),
  'web-page': t(
    'intake.reasons.webPage',
    'Peerloom finds no text in it. Open it in a browser, select all, copy, and paste on a page.',
  ),
  'word-processor': t(
    'intake.reasons.wordProcessor',
    'Save it as a web page (HTML) and add that, or copy its text and paste it on a page.',
  ),
  spreadsheet: t('intake.reasons.spreadsheet', 'Save it as CSV, and add that file.'),
  'unused-picture': t(
    'intake.reasons.unusedPicture',
    'No page shows it. Drop it on a page, where you want it.',
  ),
  'twin-table': t('intake.reasons.twinTable', 'The same table came with all its columns in another file.'),
  'other-program': t(
    'intake.reasons.otherProgram',
    'Peerloom reads Markdown, text, HTML, CSV, Word, Excel, Trello, Evernote, Joplin, its own exports, and zip files of these.',
  ),
  'foreign-data': t(
    'intake.reasons.foreignData',
    'It isn’t one of Peerloom’s exports, or it was changed since. If it’s a list, save it as CSV.',
  ),
  'newer-version': t(
    'intake.reasons.newerVersion',
    'A newer version of Peerloom made it. Reload, and add it again.',
  ),
  'broken-archive': t(
    'intake.reasons.brokenArchive',
    'The zip file is damaged or incomplete. Export or download it again.',
  ),
  damaged: t('intake.reasons.damaged', 'It is damaged or incomplete. Export or download it again.'),
  locked: t('intake.reasons.locked', 'It is locked with a password. Unlock it, and add it again.'),
  'locked-or-old': t(
    'intake.reasons.lockedOrOld',
    'It has a password, or is in an older Office format. Save it again without one.',
  ),
  'unknown-compression': t(
    'intake.reasons.unknownCompression',
    'Browsers can’t undo its compression. Unpack the zip file, and add the folder.',
  ),
  'too-large': t('intake.reasons.tooLarge', 'Too large to read in a browser. Export it in smaller parts.'),
  'too-many-rows': t(
    'intake.reasons.tooManyRows',
    'A table can have at most 10,000 rows and 200 columns. Split it.',
  ),
  empty: t('intake.reasons.empty', 'There is nothing in it.'),
  attachment: t('intake.reasons.attachment', 'It was attached to a note.'),
  'not-loaded': t(
    'intake.reasons.notLoaded',
    'The part of Peerloom that reads it didn’t load. Check your connection, and add it again.',
  ),
  'huge-archive': t(
    'intake.reasons.hugeArchive',
    'Unpacked it is too large for a browser. Unpack it, and add its folders one by one.',
  ),
  'nested-archive': t(
    'intake.reasons.nestedArchive',
    'It is inside too many other zip files. Unpack them, and add the folder.',
  ),
  unreadable: t(
    'intake.reasons.unreadable',
    'The browser couldn’t open it. It may be locked, moved or damaged.',
  ),
  'no-room': t('intake.reasons.noRoom', 'This device has no room for it.'),
  'encoding-unknown': t(
    'intake.reasons.encodingUnknown',
    'Its text can’t be read. Save it as UTF-8, and add it again.',
  ),
};
