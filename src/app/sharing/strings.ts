/**
 * UI strings for sharing a space. Those for a joiner are in joining-strings.ts, and those for a page over
 * plain http in insecure-strings.ts.
 */
import type { PastedRefusal } from '../../net/pasted.ts';
import { bold } from '../../ui/bold.ts';
import { rich, t } from '../../ui/messages.ts';

export const strings = {
  title: t('sharing.title', 'Share'),
  what: t('sharing.what', 'What to share'),
  document: {
    page: t('sharing.document.page', 'This page'),
    poll: t('sharing.document.poll', 'This poll'),
    bookings: t('sharing.document.bookings', 'This sheet'),
  },
  forGuests: t('sharing.forGuests', 'For guests, who see nothing else'),
  space: t('sharing.space', 'The whole space'),
  forMembers: t('sharing.forMembers', 'For members'),
  gives: {
    edit: t('sharing.gives.edit', 'Anyone with the link can read and edit everything'),
    read: t('sharing.gives.read', 'Anyone with the link can read everything'),
  },
  options: t('sharing.options', 'Options'),
  guestLink: t('sharing.guestLink', 'Guest link'),
  copyGuestLink: t('sharing.copyGuestLink', 'Copy guest link'),
  showQr: t('sharing.showQr', 'Show a QR code'),
  copyLink: t('sharing.copyLink', 'Copy link'),
  close: t('sharing.close', 'Close'),
  link: t('sharing.link', 'Invitation link'),
  copy: t('sharing.copy', 'Copy'),
  copied: t('sharing.copied', 'Copied'),
  linkCopied: t('sharing.linkCopied', 'Link copied'),
  refused: t('sharing.refused', 'Copying was refused'),
  refusedHelp: t(
    'sharing.refusedHelp',
    'The browser refused to copy. The link is selected: copy it with the keyboard.',
  ),
  send: t('sharing.send', 'Send link…'),
  meaning: rich(
    'sharing.meaning',
    '<b>Anyone with this link can read and edit everything</b>, earlier versions too. What they have read, you can’t take back.',
    { b: bold },
  ),
  qr: t('sharing.qr', 'Invitation link, as a QR code'),
  scan: t('sharing.scan', 'Scan it with a phone’s camera.'),
  leadsTo: (title: string): string => t('sharing.leadsTo', 'Open “{title}” first', { title }),
  otherDevices: t('sharing.otherDevices', 'Works on this computer. Inviting other devices?'),
  localOnly: t(
    'sharing.localOnly',
    'A “localhost” link only works on this computer. To invite phones on this network, start Peerloom with --lan.',
  ),
  trouble: t('sharing.trouble', 'Trouble connecting?'),
  compare: t('sharing.compare', 'Not sure it’s the right space? Both of you should see these words here:'),

  paste: {
    title: t('sharing.paste.title', 'Join without a server'),
    about: t(
      'sharing.paste.about',
      'Use this when the server is down. Both of you open this space and send each other a code, by chat, email or QR code. The codes are useless without the space’s link.',
    ),
    invite: t('sharing.paste.invite', 'Invite with a code'),
    create: t('sharing.paste.create', 'Create a code'),
    toSend: t('sharing.paste.toSend', 'Code to send'),
    replied: t('sharing.paste.replied', 'Code they replied with'),
    connect: t('sharing.paste.connect', 'Connect'),
    join: t('sharing.paste.join', 'Join with a code'),
    sent: t('sharing.paste.sent', 'Code you were sent'),
    reply: t('sharing.paste.reply', 'Reply with a code'),
    toReply: t('sharing.paste.toReply', 'Code to reply with'),
    asQr: (label: string): string => t('sharing.paste.asQr', '{label}, as a QR code', { label }),
    connecting: t('sharing.paste.connecting', 'Connecting…'),
    copied: t('sharing.paste.copied', 'Copied.'),
    copyRefused: t(
      'sharing.paste.copyRefused',
      'The browser refused to copy. Select the text and copy it with the keyboard.',
    ),
    failed: t('sharing.paste.failed', 'This browser couldn’t create a code.'),
  },
} as const;

export const refusalStrings: Readonly<Record<PastedRefusal, string>> = {
  malformed: t(
    'sharing.refusal.malformed',
    'This code is incomplete. Copy all of it, from the first character to the last.',
  ),
  version: t(
    'sharing.refusal.version',
    'This code is from a newer version. Reload Peerloom when its server is back.',
  ),
  'other-space': t('sharing.refusal.otherSpace', 'This code is for another space, or for someone else.'),
  used: t('sharing.refusal.used', 'This code has been used. Ask for a new one.'),
  'wrong-text': t('sharing.refusal.wrongText', 'This code belongs in the other field, or has expired.'),
  ourselves: t('sharing.refusal.ourselves', 'You created this code yourself. Send it to the other person.'),
  linked: t('sharing.refusal.linked', 'You’re already connected to them.'),
};
