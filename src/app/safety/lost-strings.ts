/** UI strings for removing a lost device. */
import { t } from '../../ui/messages.ts';
import { dayOf, listOf, whenOf } from '../../ui/format.ts';
import { quoted } from '../../ui/quote-strings.ts';
import { nameOf } from '../../ui/names.ts';

export const strings = {
  title: t('safety.lost.title', 'I lost a device'),
  looking: t('safety.lost.looking', 'Looking through your spaces…'),
  none: t(
    'safety.lost.none',
    'No other device of yours is known here. If you have a recovery code, choose “Bring my spaces here” first. Otherwise ask an admin of each space to remove the device, under People.',
  ),
  question: {
    title: t('safety.lost.question.title', 'Which device did you lose?'),
    text: t(
      'safety.lost.question.text',
      'It’s removed from every space where you’re an admin, and links to those spaces stop working. In the others, the admins are asked. You keep your bookings and votes. What is on the device can’t be taken back.',
    ),
    no: t('safety.lost.question.no', 'Cancel'),
    yes: t('safety.lost.question.yes', 'Remove it everywhere'),
  },
  chooseOne: t('safety.lost.chooseOne', 'Tick the device that you lost.'),
  device: (label: string, seen: readonly { name: string; firstMs: number; lastMs: number }[]): string =>
    seen.length === 0
      ? t('safety.lost.device.yourInNone', 'Your {label}, in none of the spaces here', { label })
      : t('safety.lost.device.yourInAdded', 'Your {label}, in {spaces}. Added {day}, last used {when}', {
          label,
          spaces: listOf(seen.map(({ name }) => quoted(name))),
          day: dayOf(Math.min(...seen.map(one => one.firstMs))),
          when: whenOf(Math.max(...seen.map(one => one.lastMs)), Date.now()),
        }),
  check: {
    title: t('safety.lost.check.title', 'Do you recognize these?'),
    text: t(
      'safety.lost.check.text',
      'Anyone with your lost device could have added them. Only what you choose here stays.',
    ),
    no: t('safety.lost.check.no', 'Cancel'),
    yes: t('safety.lost.check.yes', 'Keep only these'),
  },
  paired: t('safety.lost.paired', 'Devices that act as you. Tick those that you have.'),
  guests: t('safety.lost.guests', 'People who joined lately. Untick any you don’t know.'),
  guest: (name: string | undefined, space: string, wallMs: number): string =>
    t('safety.lost.guest', '{name} joined “{space}” {when}', {
      name: nameOf(name ?? ''),
      space,
      when: whenOf(wallMs, Date.now()),
    }),
  whichCode: t(
    'safety.lost.whichCode',
    'Look at the printout of your recovery code. What does its line “Fingerprint” say?',
  ),
  noCode: t('safety.lost.noCode', 'None of these, or I can’t check. I’ll need a new code.'),
  progress: t(
    'safety.lost.progress',
    'Keep this open while a space says “Not yet”. To see this list later, choose “I lost a device” again.',
  ),
  replace: t(
    'safety.lost.replace',
    'If the device may be stolen, also replace your recovery code afterwards.',
  ),
  elsewhere: t('safety.lost.elsewhere', 'A space that isn’t on this device'),
  notYet: t('safety.lost.notYet', 'Not yet.'),
  newDevice: t('safety.lost.newDevice', 'Someone has just joined. Close this and try again.'),
  codeEnded: t('safety.lost.codeEnded', 'Your recovery code was ended here, so replace it.'),
  states: {
    absent: t('safety.lost.states.absent', 'It wasn’t in this space.'),
    in: t('safety.lost.states.in', 'Not yet: removing it…'),
    offered: t(
      'safety.lost.states.offered',
      'Still in: an admin has already reported it. Open that space and answer, then choose “I lost a device” again.',
    ),
    unable: t('safety.lost.states.unable', 'Still in: this device can’t edit there. Ask an admin yourself.'),
    unsent: t(
      'safety.lost.states.unsent',
      'Not yet: waiting for the server, or for a member to come online.',
    ),
    asked: t(
      'safety.lost.states.asked',
      'Still in until an admin removes it. They’re asked when they next open the space.',
    ),
    spreading: t(
      'safety.lost.states.spreading',
      'Removed. Some members have yet to hear of it, or to agree.',
    ),
    out: t('safety.lost.states.out', 'Removed for everyone.'),
    elsewhere: t(
      'safety.lost.states.elsewhere',
      'May still be in. Bring that space here with your recovery code, or ask its admin.',
    ),
  },
} as const;
