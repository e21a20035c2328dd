/**
 * UI strings for sharing a space. Those for a joiner are in joining-strings.ts, and those for a page over
 * plain http in insecure-strings.ts.
 */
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
} as const;
