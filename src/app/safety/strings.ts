/** UI strings about losing a device, adding one, and recovery codes. */
import type { Reach } from '../../space/recovery/pointer-hosts.ts';
import { dateOf, listOf } from '../../ui/format.ts';
import { quoted } from '../../ui/quote-strings.ts';
import { nameOf } from '../../ui/names.ts';
import { t } from '../../ui/messages.ts';

export const strings = {
  close: t('safety.close', 'Close'),
  unnamed: t('safety.unnamed', 'A space'),
  failures: {
    'damaged-backup': t(
      'safety.failures.damagedBackup',
      'That didn’t work: the backup is damaged or incomplete.',
    ),
    unsaved: t('safety.failures.unsaved', 'That didn’t work: it was not saved.'),
    unavailable: t(
      'safety.failures.unavailable',
      'That didn’t work: a space is open in too many tabs, or was removed.',
    ),
  },
  pairing: {
    declined: t('safety.pairing.declined', 'One of the two devices said no, so nothing was shared.'),
    invalid: t(
      'safety.pairing.invalid',
      'That link or its answer isn’t valid, so nothing was shared. Choose “Add a device” again.',
    ),
    aborted: '',
  },

  verdict: {
    lost: [
      t('safety.verdict.lost.youWouldLose', 'You would lose this space.'),
      t(
        'safety.verdict.lost.onlyDeviceKnown',
        'Only this device is known to have it, apart from any backup.',
      ),
    ],
    recent: [
      t('safety.verdict.recent.youWouldLose', 'You would lose your latest changes.'),
      t('safety.verdict.recent.theyArentKnown', 'They aren’t known to be anywhere else yet.'),
    ],
    onlyKey: [
      t('safety.verdict.onlyKey.youWouldLose', 'You would lose this space.'),
      t(
        'safety.verdict.onlyKey.onlyDeviceKnown',
        'Only this device is known to have the key to its encrypted copy. A guest link doesn’t open it.',
      ),
    ],
    lockedOut: [
      t(
        'safety.verdict.lockedOut.documentsSafeBut',
        'The documents are safe, but you may come back as a stranger.',
      ),
      t(
        'safety.verdict.lockedOut.withoutRecoveryCode',
        'Without a recovery code or another device of your own, you need a link, and your bookings and rights stay behind.',
      ),
    ],
    safe: [
      t('safety.verdict.safe.youWouldGet', 'You would get this space back.'),
      t('safety.verdict.safe.forAttachedFiles', 'For attached files, check Files.'),
    ],
  },
  next: {
    title: t('safety.next.title', 'Next step:'),
    mailbox: t('safety.next.mailbox', 'keep an encrypted copy on the server, which can’t read it.'),
    code: t('safety.next.code', 'print a code that brings your spaces back on a new device.'),
    add: t('safety.next.add', 'put this space on a second device of yours.'),
  },
  facts: {
    title: t('safety.facts.title', 'Where this space is kept'),
    thisDevice: t('safety.facts.thisDevice', 'This device'),
    devices: t('safety.facts.devices', 'Other devices'),
    copies: (all: number, current: number): string =>
      all === 0
        ? t('safety.facts.copies.none', 'None')
        : t(
            'safety.facts.copies.deviceKnownHave',
            '{all, plural, one {# device} other {# devices}}; {current} known to have everything',
            { all, current },
          ),
    own: t('safety.facts.own', 'Your other devices'),
    mailbox: t('safety.facts.mailbox', 'On the server'),
    vault: t('safety.facts.vault', 'Backup on another computer'),
    alwaysOn: t('safety.facts.alwaysOn', 'Unattended computer'),
    code: t('safety.facts.code', 'Recovery code'),
    fingerprint: t('safety.facts.fingerprint', 'Recovery code’s fingerprint'),
    none: t('safety.facts.none', 'None'),
    off: t('safety.facts.off', 'Off'),
    current: t('safety.facts.current', 'Has every change'),
    behind: t('safety.facts.behind', 'Not known to have every change'),
  },
  actions: {
    mailbox: t('safety.actions.mailbox', 'Keep a copy on the server'),
    code: t('safety.actions.code', 'Make a recovery code'),
    replace: t('safety.actions.replace', 'Replace the recovery code…'),
    add: t('safety.actions.add', 'Add a device…'),
    bring: t('safety.actions.bring', 'Bring my spaces here…'),
    lost: t('safety.actions.lost', 'I lost a device…'),
  },

  offer: {
    title: t('safety.offer.title', 'What if you lose this device?'),
    about: t('safety.offer.about', 'A recovery code brings back your spaces, bookings and rights.'),
    no: t('safety.offer.no', 'No thanks'),
    yes: t('safety.offer.yes', 'Set up recovery'),
  },
  newCode: {
    title: (device: string): string =>
      t('safety.newCode.title', 'A recovery code was made on your {device}.', { device }),
    about: (fingerprint: string): string =>
      t('safety.newCode.about', 'If that was you, your printout says “Fingerprint: {fingerprint}”.', {
        fingerprint: fingerprint.replaceAll(' ', '\u00a0'),
      }),
    details: t(
      'safety.newCode.details',
      'Once you accept it, the code can bring back this device’s spaces too.',
    ),
    no: t('safety.newCode.no', 'Report a lost device…'),
    yes: t('safety.newCode.yes', 'Use this code'),
  },
  stillIn: {
    title: (device: string): string =>
      t('safety.stillIn.title', 'Your lost {device} is still in this space.', { device }),
    about: t(
      'safety.stillIn.about',
      'Until you remove it, anyone who has it can read and change everything here.',
    ),
    yes: t('safety.stillIn.yes', 'Remove the lost device…'),
  },
  inUse: {
    title: t('safety.inUse.title', 'This browser is already in use'),
    text: (name: string, spaces: readonly string[]): string =>
      t(
        'safety.inUse.text',
        'It has {hasSpaces, select, true {{spaces}} other {the settings}} under the name {name}. If you continue, it becomes yours: it gets your name, and your recovery code opens its spaces too. On someone else’s device, cancel and use a private window.',
        { hasSpaces: spaces.length > 0, spaces: listOf(spaces.map(quoted)), name: nameOf(name) },
      ),
    no: t('safety.inUse.no', 'Cancel'),
    yes: t('safety.inUse.yes', 'Make this browser mine'),
  },
  number: {
    title: (number: string): string =>
      t('safety.number.title', 'Do both devices show {number}?', {
        number: `${number.slice(0, 3)} ${number.slice(3)}`,
      }),
    no: t('safety.number.no', 'Cancel'),
    yes: t('safety.number.yes', 'Connect my two devices'),
  },
  add: {
    title: t('safety.add.title', 'Add a device'),
    tooMany: (most: number): string =>
      t(
        'safety.add.tooMany',
        'A device can be added to {most} spaces at once. For the others, open their links on it.',
        { most },
      ),
    choose: {
      title: t('safety.add.choose.title', 'Which spaces should it get?'),
      text: t(
        'safety.add.choose.text',
        'The new device will be you in these, with your bookings and your rights.',
      ),
      no: t('safety.add.choose.no', 'Cancel'),
      yes: t('safety.add.choose.yes', 'Show the link'),
    },
    scan: t(
      'safety.add.scan',
      'Scan this with the new device, or paste the link there under Settings → Bring my spaces here. It works once, while this is open.',
    ),
    qr: t('safety.add.qr', 'Code for the new device'),
    link: t('safety.add.link', 'Link for the new device'),
    confirm: t('safety.add.confirm', 'Then that device gets the spaces, and can do all that you can there.'),
    sending: t('safety.add.sending', 'Keep this open until the other device has everything.'),
    done: t('safety.add.done', 'The device is added.'),
  },
  join: {
    title: t('safety.join.title', 'Add this device'),
    waiting: t(
      'safety.join.waiting',
      'Waiting for your other device. The link works only while it’s shown there, and only once.',
    ),
    confirm: t(
      'safety.join.confirm',
      'Connect them only if the other device is yours and in front of you. Each can then act as the other.',
    ),
    receiving: t('safety.join.receiving', 'Keep both devices open until the spaces are here.'),
    done: t('safety.join.done', 'This device is added. Open a space:'),
  },
  code: {
    title: t('safety.code.title', 'Your recovery code'),
    about: t(
      'safety.code.about',
      'Print it or put it in a password manager: it’s shown only now. Anyone who has it can become you, also in spaces that you join later. Keep this open until all your spaces are listed.',
    ),
    save: t('safety.code.save', 'Save as a file'),
    fileName: t('safety.code.fileName', 'Peerloom recovery code.txt'),
    print: t('safety.code.print', 'Print'),
    copy: t('safety.code.copy', 'Copy'),
    copied: t('safety.code.copied', 'Copied.'),
    notCopied: t('safety.code.notCopied', 'The browser didn’t allow that. Select the code and copy it.'),
    fingerprint: (fingerprint: string): string =>
      t(
        'safety.code.fingerprint',
        'Fingerprint: {fingerprint}. Keep it with the code. It’s no secret, and tells your code from any other.',
        { fingerprint },
      ),
    sheetTitle: t('safety.code.sheetTitle', 'Peerloom recovery code'),
    sheet: (fingerprint: string, wallMs: number): string[] => [
      t(
        'safety.code.sheet.openAddressAfter',
        'Open the address after the @, and choose Settings, then “Bring my spaces here”.',
      ),
      t('safety.code.sheet.anyoneWhoHas', 'Anyone who has this code can become you.'),
      t(
        'safety.code.sheet.fingerprintAdminMay',
        'Fingerprint: {fingerprint}. An admin may ask you for this, but never for the code.',
        { fingerprint },
      ),
      t('safety.code.sheet.madeOn', 'Made on {date}.', { date: dateOf(wallMs) }),
    ],
    blank: t('safety.code.blank', 'Covers this space once something is in it'),
    replace: {
      title: t('safety.code.replace.title', 'Replace the recovery code?'),
      text: t(
        'safety.code.replace.text',
        'The old one holds a link to each of your spaces. Where you’re an admin, all links end now, guest links too, and the members stay. Elsewhere the admins are asked to make a new link.',
      ),
      no: t('safety.code.replace.no', 'Cancel'),
      yes: t('safety.code.replace.yes', 'Replace it'),
    },
    coverage: (reach: Reach, untilMs: number | undefined, hasOthers: boolean): string => {
      if (reach === 'nowhere')
        return t('safety.code.coverage.doesntCoverSpace', 'Doesn’t cover this space now');
      if (untilMs !== undefined)
        return t(
          'safety.code.coverage.bringsBackFrom',
          'Brings it back from the server at least until {date}. Each visit by a member extends that',
          { date: dateOf(untilMs) },
        );
      return hasOthers
        ? t(
            'safety.code.coverage.bringsBackWhile',
            'Brings it back while a member who has your changes is online',
          )
        : t(
            'safety.code.coverage.needsCopyOn',
            'Needs a copy on the server, another device or a new backup to bring it back from',
          );
    },
  },
  bring: {
    question: {
      title: t('safety.bring.question.title', 'Bring my spaces here'),
      text: t(
        'safety.bring.question.text',
        'Enter your recovery code, or paste the link from “Add a device” on your other device.',
      ),
      no: t('safety.bring.question.no', 'Cancel'),
      yes: t('safety.bring.question.yes', 'Find my spaces'),
    },
    oldDevice: {
      title: t('safety.bring.oldDevice.title', 'Did you lose your old device?'),
      about: t(
        'safety.bring.oldDevice.about',
        'Until you remove it, anyone who has it can read and change your spaces.',
      ),
      no: t('safety.bring.oldDevice.no', 'Keep my old device'),
      yes: t('safety.bring.oldDevice.yes', 'Remove my lost device…'),
    },
    field: t('safety.bring.field', 'Recovery code or link'),
    file: t('safety.bring.file', 'Backup file, if you have one'),
    notForCode: t(
      'safety.bring.notForCode',
      'This code doesn’t open that file. A backup from before the code was made needs its link.',
    ),

    mistyped: t(
      'safety.bring.mistyped',
      'That isn’t a recovery code: a character is wrong or missing. It has nine groups of four.',
    ),
    searching: t(
      'safety.bring.searching',
      'Your spaces appear here as they’re found. If one is missing, keep this open while a member opens it.',
    ),
    nothing: {
      answered: t(
        'safety.bring.nothing.answered',
        'Nothing found yet. If you made a newer code, use that. Otherwise leave this open and ask a member to open the space, or start again and add a backup file. A server may delete its copy of a space that nobody has opened for a long time, usually only when it is full.',
      ),
      unreachable: t(
        'safety.bring.nothing.unreachable',
        'The server doesn’t answer, which doesn’t mean that anything is lost. Check your connection and leave this open: it keeps trying, and also looks for members who are online.',
      ),
      'must-update': t(
        'mailbox.failures.mustUpdate',
        'The server has a newer version. Update Peerloom on this device.',
      ),
      'server-outdated': t(
        'mailbox.failures.serverOutdated',
        'The server needs an update. Tell the person who runs it.',
      ),
      'not-offered': t(
        'safety.bring.nothing.notOffered',
        'Nothing found yet: this server keeps no copies of spaces. Leave this open and ask a member to open the space, or start again and add a backup file.',
      ),
    },
    newRoot: (who: string, space: string, wallMs: number) => ({
      title: t('safety.bring.newRoot.title', 'Is {who} now in charge of “{space}”?', { who, space }),
      text: t(
        'safety.bring.newRoot.text',
        'Someone called {who} took over as its admin on {date}. Any former member could claim that under any name, so ask {who} first. If you accept, that person gets what you write there. If you’re not sure, skip this space, and enter your code again later.',
        { who, date: dateOf(wallMs) },
      ),
      no: t('safety.bring.newRoot.no', 'Skip this space'),
      yes: t('safety.bring.newRoot.yes', 'Accept {who} as admin', { who }),
    }),
    elsewhere: (address: string): string =>
      t('safety.bring.elsewhere', 'This code was made at {address}, so try it there too.', { address }),
  },
  states: {
    sending: t('safety.states.sending', 'Sending…'),
    sent: t('safety.states.sent', 'On both devices'),
    noLink: t('safety.states.noLink', 'Left out: this device has no working link for it'),
    arriving: t('safety.states.arriving', 'Waiting for the server or a device that has it…'),
    here: t('safety.states.here', 'Saved on this device'),
    ended: t(
      'safety.states.ended',
      'This code no longer opens it: it was replaced, or removed with its device. Ask a member for a link',
    ),
    declined: t('safety.states.declined', 'Skipped, since you didn’t accept its new admin'),
    copy: t(
      'safety.states.copy',
      'Saved as it was before access last changed. Open it to see what you can do',
    ),
    registering: t('safety.states.registering', 'Adding the code…'),
  },
} as const;
