/** What is said about a vault. */
import type { Fetched } from '../../space/vault/fetch.ts';
import { bytesOf, duration } from '../../ui/format.ts';
import { changesOf, countOf } from '../../ui/quantities.ts';
import type { VaultFault, VaultOutcome, VaultReading } from '../session/vault-session.ts';

export const words = {
  about:
    'A vault keeps an encrypted backup of this space on a computer that can’t read it, such as a neighbour’s. If all your devices are lost, the space comes back from there. It doesn’t hold attached files.',
  limits:
    'The person who runs it sees sizes, times and network addresses, and can lose the copy or give you an old one. If they were ever in this space, they can read the files from that time.',
  setUp: 'Set up a vault',
  setUpAnother: 'Set up another',
  readers: 'Only those who can edit can set one up.',
  run: 'Send this command to the person who will run the vault. Its keep link doesn’t open the space.',
  command: (link: string): string => `peerloom-peer --vault --data peerloom-vault --link '${link}'`,
  copyCommand: 'Copy command',
  copyLink: 'Copy keep link',
  copied: 'Copied.',
  copyRefused: 'The browser refused to copy. Select the text and copy it with the keyboard.',
  waiting: 'Waiting for the vault to start. This device fills it as soon as both are online.',
  cancel: 'Cancel',
  keepBoth: [
    'Keep both links somewhere safe, away from this device:',
    'the keep link and the link of this space. You need both to get the space back. Never give the link of the space to the person who runs the vault.',
  ],
  changed: [
    'The keep link has changed,',
    'because this space got a new link. Save both links again: those you saved before won’t bring the space back. The vault keeps running as it is.',
  ],
  changedRemark:
    'The keep link of your vault has changed. Save both links again, in Settings, under Advanced.',
  awaitsKey: [
    'The vault doesn’t have its new key yet.',
    'It gets it when it’s online together with the device that set it up. Until then only the links you saved before bring the space back, so keep them. Afterwards only the new ones do.',
  ],
  noSpaceLink: 'This space has no link right now. Share says what to do.',
  saveBoth: 'Save both links',
  fileName: (name: string, day: string): string => `${name} ${day} vault links`,
  file: (name: string, spaceLink: string, keepLink: string): string =>
    `The link of the space “${name}”:

${spaceLink}

The keep link of its vault:

${keepLink}

To get the space back, open the first link in any browser, choose “I had this space before”, then
“Fetch from a vault…”, and paste the second.
Removing someone or making a new link changes both links: save them again then.

Anyone who has the first link can get into the space. Don’t give it to the person who runs the vault.
`,
  saved: (name: string): string => `Saved as ${name}.`,
  fromHere: 'This device adds what’s new every ten minutes, while the space is open here.',
  fromOther: 'The device that set it up keeps it fresh. If that device is lost, set up another vault.',
  out: [
    'The device that set up this vault is no longer in the space.',
    'The vault gets nothing new. Set up another.',
  ],
  asking: 'Asking the vault…',
  behind: (count: number): string =>
    count === 0 ? 'This device has sent it everything.' : `Not there yet: ${changesOf(count)}.`,
  damaged: 'A file there is damaged.',
  update: 'Bring up to date',
  updated: 'The vault is up to date.',
  working: 'Working…',
  fetch: 'Fetch from it',
  stop: 'Stop using it',
  stopSure: 'Stop for everyone? The files stay there until the person who runs it deletes its folder.',
  stopYes: 'Stop for everyone',
  fetchFrom: 'Fetch from a vault…',
  keepLink: 'Keep link of the vault',
  fetchNow: 'Fetch',
  opened: {
    title: 'This is the keep link of a vault',
    reason:
      'It opens no space. To run the vault, give it to peerloom-peer --vault. To get a space back from the vault, open the link of that space, choose “I had this space before”, then “Fetch from a vault…”, and paste this link there.',
  },
} as const;

const ago = (ms: number): string => (ms < 90_000 ? 'just now' : `${duration(ms)} ago`);

export function readingSentence({ files, bytes, bytesMax, newestMs }: VaultReading, nowMs: number): string {
  if (newestMs === undefined) return 'The vault is empty.';
  const size = `${bytesOf(bytes)} of at most ${bytesOf(bytesMax)}`;
  return `The vault has ${countOf(files, 'file')}, ${size}. The newest came ${ago(nowMs - newestMs)}.`;
}

const strange = 'The vault answered in a way that this version doesn’t understand.';

export const faultWords: Readonly<Record<VaultFault, string>> = {
  offline: 'You’re offline, so the vault can’t be reached.',
  'no-server': 'The server can’t be reached, so the vault can’t be found.',
  away: 'The vault doesn’t answer. It may be switched off, or have a newer keep link.',
  cut: 'The connection to the vault broke off. Try again.',
  quota: 'The vault is full. Ask the person who runs it to raise --vault-max.',
  'disk-full': 'The vault’s disk is full. What it has is still there.',
  'disk-failed': 'The vault’s disk failed. Tell the person who runs it.',
  'not-owner': 'Only the device that set up the vault can change it.',
  'no-such-file': 'The vault’s files changed meanwhile. Try again.',
  'not-kept': 'This device can’t save changes right now, so the vault has to wait.',
  'newer-version': 'The vault has files from a newer version. Reload to get it.',
  'too-large': 'This space is too large for a vault.',
  unreadable: 'This device couldn’t read its own copy. The vault keeps what it has.',
  'no-link': 'That isn’t a keep link. Copy all of it, from https:// to the last letter.',
  'space-link': 'That’s the link of a space. Paste the keep link, which the vault was started with.',
  unknown: strange,
  nonsense: strange,
  'out-of-turn': strange,
  'wrong-name': strange,
};

export function fetchedSentence(fetched: VaultOutcome<Fetched>): string {
  if (!fetched.ok) return faultWords[fetched.reason];
  const { added, refused, ageMs } = fetched;
  const got = added === 0 ? 'Nothing was added.' : `${changesOf(added)} added from the vault.`;
  switch (refused) {
    case undefined:
      return `${added === 0 ? 'You already have everything in the vault.' : got} Its newest file came ${ago(ageMs ?? 0)}.`;
    case 'empty':
      return 'The vault is empty.';
    case 'another-space':
      return `The vault’s files don’t open with this link of the space. They’re damaged, of another space, or from before or after a new link was made. Open the link that was saved with the keep link. ${got}`;
    case 'newer-version':
      return `A file in the vault is damaged or from a newer version, and was refused. ${got}`;
    case 'incomplete':
      return `${got} The rest builds on changes that are missing, or no longer counts.`;
    default:
      return `A file in the vault was changed or cut short, and was refused. ${got}`;
  }
}
