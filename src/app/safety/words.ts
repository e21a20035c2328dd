/** What is said about losing a device, adding one, and recovery codes. */
import type { Reach } from '../../space/recovery/places.ts';
import { countOf } from '../../ui/quantities.ts';
import { listOf, dayOf, whenOf } from '../../ui/format.ts';

const dateOf = (wallMs: number): string =>
  new Date(wallMs).toLocaleDateString('en-GB', { dateStyle: 'long' });

export const words = {
  close: 'Close',
  unnamed: 'A space',
  failed: (cause: string): string => `That didn’t work: ${cause}.`,
  pairing: {
    declined: 'One of the two devices said no, so nothing was shared.',
    invalid: 'That link or its answer isn’t valid, so nothing was shared. Choose “Add a device” again.',
    aborted: '',
  },

  verdict: {
    lost: ['You would lose this space.', 'Only this device is known to have it, apart from any backup.'],
    recent: ['You would lose your latest changes.', 'They aren’t known to be anywhere else yet.'],
    onlyKey: [
      'You would lose this space.',
      'Only this device is known to have the key to its encrypted copy. A guest link doesn’t open it.',
    ],
    lockedOut: [
      'The documents are safe, but you may come back as a stranger.',
      'Without a recovery code or another device of your own, you need a link, and your bookings and rights stay behind.',
    ],
    safe: ['You would get this space back.', 'For attached files, check Files.'],
  },
  next: {
    title: 'Next step:',
    mailbox: 'keep an encrypted copy on the server, which can’t read it.',
    code: 'print a code that brings your spaces back on a new device.',
    add: 'put this space on a second device of yours.',
  },
  facts: {
    title: 'Where this space is kept',
    thisDevice: 'This device',
    devices: 'Other devices',
    copies: (all: number, current: number): string =>
      all === 0 ? 'None' : `${countOf(all, 'device')}; ${String(current)} known to have everything`,
    own: 'Your other devices',
    mailbox: 'On the server',
    vault: 'Backup on another computer',
    alwaysOn: 'Unattended computer',
    code: 'Recovery code',
    fingerprint: 'Recovery code’s fingerprint',
    none: 'None',
    off: 'Off',
    current: 'Has every change',
    behind: 'Not known to have every change',
  },
  actions: {
    mailbox: 'Keep a copy on the server',
    code: 'Make a recovery code',
    replace: 'Replace the recovery code…',
    add: 'Add a device…',
    bring: 'Bring my spaces here…',
    lost: 'I lost a device…',
  },

  offer: {
    title: 'What if you lose this device?',
    about: 'A recovery code brings back your spaces, bookings and rights.',
    no: 'No thanks',
    yes: 'Set up recovery',
  },
  newCode: {
    title: (device: string): string => `A recovery code was made on your ${device}.`,
    about: (fingerprint: string): string =>
      `If that was you, your printout says “Fingerprint: ${fingerprint.replaceAll(' ', '\u00a0')}”.`,
    details: 'Once you accept it, the code can bring back this device’s spaces too.',
    no: 'Report a lost device…',
    yes: 'Use this code',
  },
  stillIn: {
    title: (device: string): string => `Your lost ${device} is still in this space.`,
    about: 'Until you remove it, anyone who has it can read and change everything here.',
    yes: 'Remove the lost device…',
  },
  inUse: {
    title: 'This browser is already in use',
    text: (name: string, spaces: readonly string[]): string =>
      `It has ${spaces.length === 0 ? 'the settings' : listOf([...spaces.slice(0, 3).map(one => `“${one}”`), ...(spaces.length > 3 ? ['more'] : [])])} under the name ${name}. If you continue, it becomes yours: it gets your name, and your recovery code opens its spaces too. On someone else’s device, cancel and use a private window.`,
    no: 'Cancel',
    yes: 'Make this browser mine',
  },
  lost: {
    title: 'I lost a device',
    looking: 'Looking through your spaces…',
    none: 'No other device of yours is known here. If you have a recovery code, choose “Bring my spaces here” first. Otherwise ask an admin of each space to remove the device, under People.',
    question: {
      title: 'Which device did you lose?',
      text: 'It’s removed from every space where you’re an admin, and links to those spaces stop working. In the others, the admins are asked. You keep your bookings and votes. What is on the device can’t be taken back.',
      no: 'Cancel',
      yes: 'Remove it everywhere',
    },
    chooseOne: 'Tick the device that you lost.',
    device: (label: string, seen: readonly { name: string; firstMs: number; lastMs: number }[]): string =>
      seen.length === 0
        ? `Your ${label}, in none of the spaces here`
        : `Your ${label}, in ${listOf(seen.map(({ name }) => `“${name}”`))}. Added ${dayOf(Math.min(...seen.map(one => one.firstMs)))}, last used ${whenOf(Math.max(...seen.map(one => one.lastMs)), Date.now())}`,
    check: {
      title: 'Do you recognize these?',
      text: 'Anyone with your lost device could have added them. Only what you choose here stays.',
      no: 'Cancel',
      yes: 'Keep only these',
    },
    paired: 'Devices that act as you. Tick those that you have.',
    guests: 'People who joined lately. Untick any you don’t know.',
    guest: (name: string | undefined, space: string, wallMs: number): string =>
      `${name ?? 'Someone'} joined “${space}” ${whenOf(wallMs, Date.now())}`,
    whichCode: 'Look at the printout of your recovery code. What does its line “Fingerprint” say?',
    noCode: 'None of these, or I can’t check. I’ll need a new code.',
    progress:
      'Keep this open while a space says “Not yet”. To see this list later, choose “I lost a device” again.',
    replace: 'If the device may be stolen, also replace your recovery code afterwards.',
    elsewhere: 'A space that isn’t on this device',
    notYet: 'Not yet.',
    newDevice: 'Someone has just joined. Close this and try again.',
    codeEnded: 'Your recovery code was ended here, so replace it.',
    states: {
      absent: 'It wasn’t in this space.',
      in: 'Not yet: removing it…',
      offered:
        'Still in: an admin has already reported it. Open that space and answer, then choose “I lost a device” again.',
      unable: 'Still in: this device can’t edit there. Ask an admin yourself.',
      unsent: 'Not yet: waiting for the server, or for a member to come online.',
      asked: 'Still in until an admin removes it. They’re asked when they next open the space.',
      spreading: 'Removed. Some members have yet to hear of it, or to agree.',
      out: 'Removed for everyone.',
      elsewhere: 'May still be in. Bring that space here with your recovery code, or ask its admin.',
    },
  },
  number: {
    title: (number: string): string => `Do both devices show ${number.slice(0, 3)} ${number.slice(3)}?`,
    no: 'Cancel',
    yes: 'Connect my two devices',
  },
  add: {
    title: 'Add a device',
    choose: {
      title: 'Which spaces should it get?',
      text: 'The new device will be you in these, with your bookings and your rights.',
      no: 'Cancel',
      yes: 'Show the link',
    },
    scan: 'Scan this with the new device, or paste the link there under Settings → Bring my spaces here. It works once, while this is open.',
    qr: 'Code for the new device',
    link: 'Link for the new device',
    confirm: 'Then that device gets the spaces, and can do all that you can there.',
    sending: 'Keep this open until the other device has everything.',
    done: 'The device is added.',
  },
  join: {
    title: 'Add this device',
    waiting: 'Waiting for your other device. The link works only while it’s shown there, and only once.',
    confirm:
      'Connect them only if the other device is yours and in front of you. Each can then act as the other.',
    receiving: 'Keep both devices open until the spaces are here.',
    done: 'This device is added. Open a space:',
  },
  code: {
    title: 'Your recovery code',
    about:
      'Print it or put it in a password manager: it’s shown only now. Anyone who has it can become you, also in spaces that you join later. Keep this open until all your spaces are listed.',
    save: 'Save as a file',
    fileName: 'Peerloom recovery code.txt',
    print: 'Print',
    copy: 'Copy',
    copied: 'Copied.',
    notCopied: 'The browser didn’t allow that. Select the code and copy it.',
    fingerprint: (fingerprint: string): string =>
      `Fingerprint: ${fingerprint}. Keep it with the code. It’s no secret, and tells your code from any other.`,
    sheetTitle: 'Peerloom recovery code',
    sheet: (fingerprint: string, wallMs: number): string[] => [
      'Open the address after the @, and choose Settings, then “Bring my spaces here”.',
      'Anyone who has this code can become you.',
      `Fingerprint: ${fingerprint}. An admin may ask you for this, but never for the code.`,
      `Made on ${dateOf(wallMs)}.`,
    ],
    blank: 'Covers this space once something is in it',
    replace: {
      title: 'Replace the recovery code?',
      text: 'The old one no longer recovers anything in the app. If someone else may have it, an admin must also make a new link in each space: until then it still holds a working one, and your rights.',
      no: 'Cancel',
      yes: 'Replace it',
    },
    coverage: (reach: Reach, untilMs: number | undefined, hasOthers: boolean): string => {
      if (reach === 'nowhere') return 'Doesn’t cover this space now';
      if (untilMs !== undefined)
        return `Brings it back from the server until ${dateOf(untilMs)}. Each visit by a member extends that`;
      return hasOthers
        ? 'Brings it back while a member who has your changes is online'
        : 'Needs a copy on the server, another device or a new backup to bring it back from';
    },
  },
  bring: {
    question: {
      title: 'Bring my spaces here',
      text: 'Enter your recovery code, or paste the link from “Add a device” on your other device.',
      no: 'Cancel',
      yes: 'Find my spaces',
    },
    oldDevice: {
      title: 'Did you lose your old device?',
      about: 'Until you remove it, anyone who has it can read and change your spaces.',
      no: 'Keep my old device',
      yes: 'Remove my lost device…',
    },
    field: 'Recovery code or link',
    file: 'Backup file, if you have one',
    notForCode: 'This code doesn’t open that file. A backup from before the code was made needs its link.',
    damaged: 'the backup is damaged or incomplete',
    mistyped: 'That isn’t a recovery code: a character is wrong or missing. It has nine groups of four.',
    searching:
      'Your spaces appear here as they’re found. If one is missing, keep this open while a member opens it.',
    nothing: {
      answered:
        'Nothing found yet. If you made a newer code, use that. Otherwise leave this open and ask a member to open the space, or start again and add a backup file. The server deletes its copy when nobody opens a space for a long time, usually 60 days.',
      unreachable:
        'The server doesn’t answer, which doesn’t mean that anything is lost. Check your connection and leave this open: it keeps trying, and also looks for members who are online.',
      'not-offered':
        'Nothing found yet: this server keeps no copies of spaces. Leave this open and ask a member to open the space, or start again and add a backup file.',
    },
    newRoot: (who: string, space: string, wallMs: number) => ({
      title: `Is ${who} now in charge of “${space}”?`,
      text: `Someone called ${who} took over as its admin on ${dateOf(wallMs)}. Any former member could claim that under any name, so ask ${who} first. If you accept, that person gets what you write there. If you’re not sure, skip this space, and enter your code again later.`,
      no: 'Skip this space',
      yes: `Accept ${who} as admin`,
    }),
    elsewhere: (address: string): string => `This code was made at ${address}, so try it there too.`,
  },
  erase: {
    about:
      'Deleted text stays in the history, where every member and later reader can find it. An admin can erase it for everyone.',
    open: 'Erase history…',
    unsettled: (count: number) => ({
      title:
        count === 1
          ? 'One change in Review isn’t settled'
          : `${String(count)} changes in Review aren’t settled`,
      text: 'Erasing empties Review. Of competing versions only the first stays, and words from deleted rows are lost.',
      no: 'Settle them first',
      yes: 'Discard the other versions',
    }),
    settleFirst: 'Nothing was erased. Close Settings, and pick in Review.',
    question: {
      title: 'Erase the history of this space?',
      text: 'The space continues with only what it shows now, so delete the unwanted text first. This can’t be undone.',
      no: 'Cancel',
      yes: 'Erase history',
    },
    facts: [
      [
        'Erased:',
        'deleted text and files, earlier and named versions, the trash, and the entries in Review.',
      ],
      [
        'Members stay,',
        'and keep what they write while away. All links end, so readers, and anyone who isn’t in People yet, need a new one.',
      ],
      [
        'Not erased:',
        'backups, exports, readers’ copies, removed devices, and traces that an expert could recover from a disk or a browser’s files.',
      ],
      [
        'Members who are away',
        'keep the history, also on the server, until they return. What they retype, rename or copy meanwhile stays.',
      ],
      ['If it was a password,', 'change it too.'],
    ],
    unlinked: 'These files stay,',
    tickFiles: 'although no document links to them. Tick those that should be erased too.',
    eraseFile: (name: string): string => `Erase ${name}`,
    busy: 'Erasing history… Keep this open. The page reloads when it’s done.',
    refused: {
      'not-admin': 'Only an admin can erase history. People shows who that is.',
      'unknown-kind':
        'Nothing was erased: this space holds something that a newer version made. Update the app first.',
      damaged:
        'Nothing was erased: the copy on this device is damaged. Let it sync with another device first.',
      moving: 'Nothing was erased: access is changing right now. Try again in a moment.',
      'not-kept': 'Nothing was erased: this device can’t save right now.',
      unfinished:
        'History isn’t erased yet. This device keeps trying while the space is open; check that it has free storage.',
    },
  },
  states: {
    sending: 'Sending…',
    sent: 'On both devices',
    noLink: 'Left out: this device has no working link for it',
    arriving: 'Waiting for the server or a device that has it…',
    here: 'Saved on this device',
    ended:
      'This code no longer opens it: it was replaced, or removed with its device. Ask a member for a link',
    declined: 'Skipped, since you didn’t accept its new admin',
    copy: 'Saved as it was before access last changed. Open it to see what you can do',
    registering: 'Adding the code…',
  },
} as const;
