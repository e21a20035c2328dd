/**
 * What is said when people share a space. What a guest reads is in joining.ts,
 * and what a page over plain http says in insecure-words.ts.
 */
import type { PastedRefusal } from '../../net/pasted.ts';

export const words = {
  title: 'Share this space',
  inviteMembers: 'Or invite members to the whole space',
  close: 'Close',
  link: 'Invitation link',
  copy: 'Copy',
  copied: 'Copied',
  linkCopied: 'Link copied',
  refused: 'Copying was refused',
  refusedHelp: 'The browser refused to copy. The link is selected: copy it with the keyboard.',
  send: 'Send link…',
  /** The first words are strong. */
  meaning: [
    'Anyone with this link can read and edit everything',
    ', earlier versions too. What they have read, you can’t take back.',
  ],
  qr: 'Invitation link, as a QR code',
  scan: 'Scan it with a phone’s camera.',
  leadsTo: (title: string): string => `Open “${title}” first`,
  otherDevices: 'Works on this computer. Inviting other devices?',
  localOnly:
    'A “localhost” link only works on this computer. To invite phones on this network, start Peerloom with --lan.',
  yourName: 'What should others call you?',
  trouble: 'Trouble connecting?',
  compare: 'Not sure it’s the right space? Both of you should see these words here:',

  paste: {
    title: 'Join without a server',
    about:
      'Use this when the server is down. Both of you open this space and send each other a code, by chat, email or QR code. The codes are useless without the space’s link.',
    invite: 'Invite with a code',
    create: 'Create a code',
    toSend: 'Code to send',
    replied: 'Code they replied with',
    connect: 'Connect',
    join: 'Join with a code',
    sent: 'Code you were sent',
    reply: 'Reply with a code',
    toReply: 'Code to reply with',
    asQr: (label: string): string => `${label}, as a QR code`,
    connecting: 'Connecting…',
    copied: 'Copied.',
    copyRefused: 'The browser refused to copy. Select the text and copy it with the keyboard.',
    failed: 'This browser couldn’t create a code.',
  },
} as const;

export const refusalWords: Readonly<Record<PastedRefusal, string>> = {
  malformed: 'This code is incomplete. Copy all of it, from the first character to the last.',
  version: 'This code is from a newer version. Reload Peerloom when its server is back.',
  'other-space': 'This code is for another space, or for someone else.',
  used: 'This code has been used. Ask for a new one.',
  'wrong-text': 'This code belongs in the other field, or has expired.',
  ourselves: 'You created this code yourself. Send it to the other person.',
  linked: 'You’re already connected to them.',
};
