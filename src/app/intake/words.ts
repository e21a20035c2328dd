/** What is said while files come in, and afterwards. */
import { assertNever } from '../../base/assert.ts';
import { kinds } from '../documents/by-kind.ts';
import { countOf } from '../../ui/quantities.ts';
import type { ImportedDocument, Outcome } from './delivery.ts';
import type { Flaw, Reason } from '../documents/incoming.ts';

const documentsOf = (count: number): string => countOf(count, 'document');
const filesOf = (count: number): string => countOf(count, 'file');

export const words = {
  label: 'Files',
  drop: 'Drop files or folders to add them to this space',
  looking: 'Looking at the files…',
  reading: (done: number, all: number): string => `Reading file ${String(done)} of ${String(all)}…`,
  writing: (done: number, all: number): string => `Adding document ${String(done)} of ${String(all)}…`,
  attaching: (done: number, all: number): string => `Attaching file ${String(done)} of ${String(all)}…`,
  rows: (done: number, all: number): string => `${String(done)} of ${countOf(all, 'row')} added…`,
  meanwhile: 'You can keep writing.',
  stop: 'Stop',
  close: 'Close',
  onlyReads: 'You can read this space, but not add files to it.',
  takeBack: (count: number): string => (count === 1 ? 'Delete it' : `Delete these ${String(count)}`),
  tookBack: (count: number): string =>
    `${documentsOf(count)} deleted. You can restore ${count === 1 ? 'it' : 'them'} below the list.`,

  unsure: (file: string): string => `Which line of ${file} reads right?`,
  aboutUnsure: 'The file doesn’t say how its letters are stored.',
  noReading: 'None of these',

  from: (path: string): string => `from ${path}`,
  more: (count: number): string => `and ${String(count)} more`,
  attached: 'Now in Files, as they are',
  toImport: (hint: string): string => `To edit it here: ${hint}`,
  leftOut: (count: number): string => `${filesOf(count)} left out`,
} as const;

/** What came of it, in one sentence. */
export function outcomeSentence({ became, leftOut, attached = [], restored, end, missing }: Outcome): string {
  const added = became.filter(one => one.added !== undefined);
  const made = became.length - added.length;
  const [only] = became;
  const said = added.map(({ added: count = 0, kind }) => `${countOf(count, kinds[kind].item)} added.`);
  if (made === 1 && only !== undefined && added.length === 0) said.push(`“${only.title}” is here.`);
  else if (made > 0) said.push(`${documentsOf(made)} added.`);
  if (attached.length > 0) said.push(`${filesOf(attached.length)} attached.`);
  if (end === 'stopped') said.push(`Stopped. ${missingSentence(missing)}`);
  if (end === 'failed')
    said.push(
      `The files could not be read to the end. ${missingSentence(missing)} Add them in smaller parts.`,
    );
  if (said.length === 0 && restored.length === 0)
    said.push(leftOut.length === 0 ? 'There was no file in it.' : 'Nothing was added.');
  return said.join(' ').trim();
}
const missingSentence = (missing: number): string =>
  missing === 0
    ? 'Nothing else was added.'
    : `${documentsOf(missing)} ${missing === 1 ? 'was' : 'were'} not added.`;

/** What a file became, unless that is a page. */
export const kindWords = ({ kind }: ImportedDocument): string =>
  kind === 'page' ? '' : `${kinds[kind].name.toLowerCase()}, `;

export function flawSentence(flaw: Flaw): string {
  switch (flaw.type) {
    case 'lost-links':
      return `${countOf(flaw.count, 'link')} to files that didn’t come along. Add the whole folder to keep them.`;
    case 'damaged-letters':
      return 'Some letters were damaged in the file. They show as \ufffd.';
    case 'pictures-unreadable':
      return `This browser can’t read ${countOf(flaw.count, 'picture')} of it. Save them as PNG or JPEG.`;
    case 'pictures-elsewhere':
      return `${countOf(flaw.count, 'picture')} from the web ${flaw.count === 1 ? 'stays a link' : 'stay links'}.`;
    case 'pictures-missing':
      return `${countOf(flaw.count, 'picture')} didn’t come along. Export it again with its pictures.`;
    case 'skipped':
      return `Left out: ${flaw.what}.`;
    case 'remark':
      return flaw.text;
    case 'as-text':
      return flaw.what === 'votes'
        ? 'Nobody can vote for others, so the earlier votes are on a page of their own.'
        : 'Nobody can book for others, so the earlier bookings are on a page of their own.';
    default:
      return assertNever(flaw);
  }
}

/** Why files were left out, and what would have worked. */
export const reasons: Readonly<Record<Reason, string>> = {
  hidden: 'Other programs keep their own settings in these.',
  binary: 'The name says text, but there is none in it. Open it in the program that made it.',
  'too-long': 'Longer than the 4 million characters that fit on a page. Split it.',
  'too-many': 'More than fits in one go. Add the rest in parts.',
  'web-page': 'Peerloom finds no text in it. Open it in a browser, select all, copy, and paste on a page.',
  'word-processor': 'Save it as a web page (HTML) and add that, or copy its text and paste it on a page.',
  spreadsheet: 'Save it as CSV, and add that file.',
  'unused-picture': 'No page shows it. Drop it on a page, where you want it.',
  'twin-table': 'The same table came with all its columns in another file.',
  'other-program':
    'Peerloom reads Markdown, text, HTML, CSV, Word, Excel, Trello, Evernote, Joplin, its own exports, and zip files of these.',
  'foreign-data':
    'It isn’t one of Peerloom’s exports, or it was changed since. If it’s a list, save it as CSV.',
  'newer-version': 'A newer version of Peerloom made it. Reload, and add it again.',
  'broken-archive': 'The zip file is damaged or incomplete. Export or download it again.',
  damaged: 'It is damaged or incomplete. Export or download it again.',
  locked: 'It is locked with a password. Unlock it, and add it again.',
  'locked-or-old': 'It has a password, or is in an older Office format. Save it again without one.',
  'unknown-compression': 'Browsers can’t undo its compression. Unpack the zip file, and add the folder.',
  'too-large': 'Too large to read in a browser. Export it in smaller parts.',
  'too-many-rows': 'A table can have at most 10,000 rows and 200 columns. Split it.',
  empty: 'There is nothing in it.',
  attachment: 'It was attached to a note.',
  'not-loaded': 'The part of Peerloom that reads it didn’t load. Check your connection, and add it again.',
  'huge-archive': 'Unpacked it is too large for a browser. Unpack it, and add its folders one by one.',
  'nested-archive': 'It is inside too many other zip files. Unpack them, and add the folder.',
  unreadable: 'The browser couldn’t open it. It may be locked, moved or damaged.',
  'no-room': 'This device has no room for it. Settings says how much is left.',
  'encoding-unknown': 'Its text can’t be read. Save it as UTF-8, and add it again.',
};
