/**
 * What the app may weigh, in gzip. The first budget is the product's: everything that index.html
 * names, except the document engine, which has its own. All else comes beside or after the first page, by name; a chunk that no budget covers fails the check.
 */
import { readFileSync, readdirSync } from 'node:fs';

const scripts = readdirSync('dist/assets').filter(name => /\.(?:js|css)$/.test(name));
/** The Lab is a page of its own, of which a space loads nothing. */
const isOfLab = name => name.startsWith('lab-');
const chunks = scripts.filter(name => !isOfLab(name));
// Its comment names what the service worker's copy preloads.
const page = readFileSync('dist/index.html', 'utf8').replace(/<!--.*?-->/g, '');
const isFirst = name => page.includes(`/assets/${name}`) && !name.startsWith('document-engine-');

const later = [
  ['the Worker that stores and sends, once the page can be written on', /^courier\.worker-/, 8],
  ['engine of boards and polls, beside the editor', /^document-engine-/, 45],
  ['links, beside the editor', /^links-/, 25],
  ['what is said on links, beside them', /^peer-network-/, 26],
  ['locks and their curves, with the first one', /^(?:space-locks|reconnect|unshared-words|edits-in)-/, 28],
  ['the relay, with its Worker, at the first link that needs it', /^relay(?:\.worker)?-/, 10],
  ['what stands beside the page', /^(?:beside|ws-menu|qr|folders|folder-dialogs|remove-space)-/, 28],
  ['what decides bookings, once the page can be written on', /^agreement-/, 43],
  [
    'screens of boards, polls, bookings and home, at their first use',
    /^(?:screen|places|values-controller|add-slots|to-slot|dates|json)-/,
    34,
  ],
  [
    'what those screens share: fields, notes, undo, and who wrote what',
    /^(?:editing|edits|field|items|notes|open-entries|review|signatures|takes-lists|upkeep|moves|form\.styles)-/,
    26,
  ],
  ['Temporal and the dialog for dates, at the first date or week', /^(?:series|ws-dates)-/, 26],
  ['calendar files, at the first one', /^icalendar-/, 25],
  ['what is new, once the page is idle', /^(?:ws-news|mentions)-/, 7],
  ['search, with its Worker, at the first one', /^(?:search\.worker|space-search)-/, 12],
  [
    'palette, shortcuts and settings, at their first use, and what screens say',
    /^(?:tools|commands|templates|shortcut-list|board|poll|booking-sheet|requests|markdown-files|words|name-field)-/,
    24,
  ],
  [
    'files and paper: what is printed, and the first export',
    /^(?:files|print|as-html|page-elements|content|literal)-/,
    12,
  ],
  ['spreadsheets, at the first one', /^spreadsheets-/, 22],
  [
    'what reads files of others, with its Worker, at the first one',
    /^(?:ws-intake|intake\.worker|document-writer|pasted-list)-/,
    113,
  ],
  [
    'readers of Word, Excel, Evernote and Joplin, each at its first file',
    /^(?:word|excel|office|notebooks)-/,
    130,
  ],
  ['whose devices are whose, with the first who says so', /^(?:person-book|ws-person)-/, 5],
  ['screens of locks, in a space that has one and with Share', /^lock-screens-/, 13],
  ['the clipboard, once the page can be written on', /^clipboard-/, 9],
  ['formatted text, at the first that is pasted', /^(?:formatted|papaparse)/, 67],
  ['pictures, at the first one, and those that move', /^(?:fit-image|moving-gif)/, 9],
  ['the Loom of the last minute, with the network view', /^(?:ws-loom|browser|messages)-/, 32],
  ['why a server takes no socket, with the doctor or when a guest reaches none', /^server-checks-/, 3],
  ['a lecture, with the first one', /^(?:ws-hall|hall-word)-/, 7],
  ['editor, with its preview of Markdown', /^editor-/, 128],
  [
    'help for writing, once the page can be written on, and the page to read',
    /^(?:writing-aids|ws-reading|page-notes|cell-editor)-/,
    12,
  ],
  ['the vault, with the settings or if the space has one', /^vault-/, 12],
  ['attached files, in a space that has one', /^attachments-/, 22],
  [
    'the mailbox, once the page is shown, and for other spaces',
    /^(?:local-mailbox|tab-mailbox|other-spaces|space-news|sealed-backup|take-backup)-/,
    16,
  ],
  ['the offline copy and updates, once the page can be written on', /^offline-app-/, 2],
  ['changes carried across a reload, when the disk is cut off', /^carried-changes-/, 3],
  ['find and replace, at the first search', /^find-/, 15],
];
const rest = ['network view, panels and files, at their first use', 53];

const pathOf = name => `dist/assets/${name}`;
const budget = (name, names, kB, more = []) => ({
  name,
  path: [...names.map(pathOf), ...more],
  gzip: true,
  limit: `${kB} kB`,
});

const isWorld = name => /^lab-(?:worker|world)-/.test(name);
/** Loaded by who plants a bug, and by nobody else. */
const isPlanted = name => name.startsWith('lab-bug-');
/** Further engines, loaded with the first experiment that names one. */
const isGroup = name => name.startsWith('lab-group-worker-');
/** A story is loaded when it is opened, and with it the Worker of its protocol. */
const isStory = name => name.startsWith('lab-story-');
const isProtocol = name => /^lab-(?:protocol|core)-/.test(name);
const lab = scripts.filter(name => isOfLab(name) && !isPlanted(name));
const first = chunks.filter(isFirst);
const others = chunks.filter(name => !isFirst(name));
export default [
  budget('shell and first page, before the editor', first, 120, ['dist/index.html']),
  ...later.map(([name, pattern, kB]) =>
    budget(
      name,
      others.filter(one => pattern.test(one)),
      kB,
    ),
  ),
  budget(
    rest[0],
    others.filter(one => !later.some(([, pattern]) => pattern.test(one))),
    rest[1],
  ),
  budget(
    'the Lab, without its recordings',
    lab.filter(name => ![isWorld, isGroup, isStory, isProtocol].some(is => is(name))),
    100,
    ['dist/lab.html'],
  ),
  budget('its Worker, with the cores it plays', lab.filter(isWorld), 200),
  budget('all its stories, each loaded when it is opened', lab.filter(isStory), 120),
  budget('all its protocols, each loaded when it is run', lab.filter(isProtocol), 120),
  budget('groups of any engine, when an experiment names one', lab.filter(isGroup), 75),
];
