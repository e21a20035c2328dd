/** What is said about losing a device, adding one, and recovery codes. */
import { countOf } from '../../ui/quantities.ts';

type Reach = 'server' | 'members' | 'nowhere';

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
    lockedOut: [
      'The documents are safe, but you may come back as a stranger.',
      'Without a recovery code or another device of your own, you need a link, and your bookings and rights stay behind.',
    ],
    safe: ['You would get this space back.', 'Attached files say for themselves whether they’re safe.'],
  },
  facts: {
    devices: 'Other devices',
    copies: (all: number, current: number): string =>
      all === 0 ? 'None' : `${countOf(all, 'device')}; ${String(current)} known to have everything`,
    own: 'Your other devices',
    mailbox: 'Mailbox',
    vault: 'Vault',
    alwaysOn: 'Always-on copy',
    code: 'Recovery code',
    none: 'None',
    off: 'Off',
    current: 'Has every change',
    behind: 'Not known to have every change',
  },
  actions: {
    mailbox: 'Keep it in a mailbox',
    code: 'Make a recovery code',
    replace: 'Replace the recovery code…',
    add: 'Add a device…',
    bring: 'Bring my spaces here…',
  },

  offer: {
    title: 'What if you lose this device?',
    about: 'A recovery code brings back your spaces, bookings and rights.',
    no: 'No thanks',
    yes: 'Show me',
  },
  number: {
    title: (number: string): string => `Do both devices show ${number.slice(0, 3)} ${number.slice(3)}?`,
    no: 'No',
    yes: 'Yes, both are mine',
  },
  add: {
    title: 'Add a device',
    choose: {
      title: 'Which spaces should it get?',
      text: 'The new device will be you in these, with your bookings and your rights.',
      no: 'Cancel',
      yes: 'Continue',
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
    confirm: 'Say yes only if the other device is yours and in front of you. Each can then act as the other.',
    receiving: 'Keep both devices open until the spaces are here.',
    done: 'This device is you now. Open a space:',
  },
  code: {
    title: 'Your recovery code',
    about:
      'Print it or put it in a password manager: it’s shown only now. Anyone who has it can become you, also in spaces that you join later. Keep this open until all your spaces are listed.',
    save: 'Save as a file',
    fileName: 'Peerloom recovery code.txt',
    file: (code: string): string =>
      `${code}\n\nOpen the address after the @, and choose Settings, then “Bring my spaces here”.\nAnyone who has this code can become you.\n`,
    replace: {
      title: 'Replace the recovery code?',
      text: 'The old one no longer recovers anything in the app. If someone else may have it, an admin must also make a new link in each space: until then it still holds a working one, and your rights.',
      no: 'Cancel',
      yes: 'Replace it',
    },
    coverage: (reach: Reach, isInMailbox: boolean, hasOthers: boolean): string => {
      if (reach === 'nowhere') return 'Doesn’t cover this space now';
      if (reach === 'server' && isInMailbox) return 'Brings it back from the mailbox';
      return hasOthers
        ? 'Brings it back while a member who has your changes is online'
        : 'Needs a mailbox, another device or a new backup to bring it back from';
    },
  },
  bring: {
    question: {
      title: 'Bring my spaces here',
      text: 'Enter your recovery code, or paste the link from “Add a device” on your other device.',
      no: 'Cancel',
      yes: 'Continue',
    },
    field: 'Recovery code or link',
    file: 'Backup file, if you have one',
    notForCode: 'This code doesn’t open that file. A backup from before the code was made needs its link.',
    damaged: 'the backup is damaged or incomplete',
    mistyped: 'That isn’t a recovery code: a character is wrong or missing. It has nine groups of four.',
    searching:
      'Your spaces appear here as they’re found. If one is missing, keep this open while a member opens it.',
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
      yes: 'Continue anyway',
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
        'and keep what they write while away. All links end, so readers and guests who aren’t in People yet need a new one.',
      ],
      [
        'Out of reach:',
        'backups, vaults, exports, readers’ copies and removed devices. Absent members keep their copy and their part of the mailbox until they return. If it was a password, change it too.',
      ],
    ],
    busy: 'Erasing history…',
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
    arriving: 'Waiting for its mailbox or a device that has it…',
    here: 'Saved on this device',
    ended: 'This code no longer opens it',
    registering: 'Adding the code…',
  },
} as const;
