/** UI strings about who may read and write. A pair is a bold sentence and the rest. */
import type { LockRefusal } from '../../space/access/api.ts';
import { onDay, listOf, dayOf } from '../../ui/format.ts';
import { bold } from '../../ui/bold.ts';
import { rich, t } from '../../ui/messages.ts';

type Pair = readonly [strong: string, rest: string];

export const strings = {
  close: t('locks.close', 'Close'),
  cancel: t('locks.cancel', 'Cancel'),
  you: t('locks.you', 'you'),
  unmet: t('locks.unmet', 'A device you haven’t met'),
  unmetAmong: (count: number): string =>
    t('locks.unmetAmong', '{count, plural, one {a device} other {# devices}} you haven’t met', { count }),
  named: (name: string, count: number): string =>
    count === 1
      ? name
      : t('locks.named', '{name} ({count, plural, one {# device} other {# devices}})', { name, count }),
  deviceOf: (name: string, label: string): string => t('locks.deviceOf', '{name}’s {label}', { name, label }),

  failed: t('locks.failed', 'That didn’t load. Try again.'),

  reader: {
    mark: t('locks.reader.mark', 'You can read'),
    about: t(
      'locks.reader.about',
      'You came by a reading link. To write here, ask someone in this space for a link that can edit.',
    ),
  },

  access: {
    legend: t('locks.access.legend', 'People with the link'),
    edit: t('locks.access.edit', 'Can edit'),
    read: t('locks.access.read', 'Can read'),
    reading: rich(
      'locks.access.reading',
      '<b>Anyone with this link can read everything</b>, earlier versions too, and can pass it on. They can’t change anything.',
      { b: bold },
    ),
    readersOwn: t('locks.access.readersOwn', 'You can read, so your link lets others read.'),
    needsLock: t(
      'locks.access.needsLock',
      'Reading links aren’t on in this space yet. If you turn them on, everyone who is here can still edit, and the link you have shared keeps working.',
    ),
    needsNewLink: t(
      'locks.access.needsNewLink',
      'A reading link would also open what was deleted. Make a new link first.',
    ),
    askForNewLink: t(
      'locks.access.askForNewLink',
      'A reading link would also open what was deleted. Ask an admin to make a new link first.',
    ),
    choose: t('locks.access.choose', 'Choose what the link allows.'),
    allow: t('locks.access.allow', 'Turn on reading links'),
    allowAsOffer: t('locks.access.allowAsOffer', 'Turn on reading links…'),
    ask: (founder: string | undefined): string =>
      founder === undefined
        ? t(
            'locks.access.askFounder',
            'Reading links aren’t on in this space yet. Ask the person who started this space to choose “Can read” here once; after that you can give them out, too.',
          )
        : t(
            'locks.access.ask',
            'Reading links aren’t on in this space yet. Ask {founder} to choose “Can read” here once; after that you can give them out, too.',
            { founder },
          ),
    notYet: t('locks.access.notYet', 'There is no such link until the space has reached this device.'),
    several: t(
      'locks.access.several',
      'Access was changed in two places at once. No link works until a new one is made, below.',
    ),
    leftOut: (name: string): string =>
      t('locks.access.leftOut', '{name} removed this device. A link from here doesn’t lead to the others.', {
        name,
      }),
  },

  links: {
    title: t('locks.links.title', 'Manage links'),
    first: t('locks.links.first', 'The first link of this space'),
    madeBy: (name: string, wallMs: number): string =>
      t('locks.links.madeBy', 'Made by {name}, {day}', { name, day: dayOf(wallMs) }),
    madeByYou: (wallMs: number): string =>
      t('locks.links.madeByYou', 'Made by you, {day}', { day: dayOf(wallMs) }),
    unused: t('locks.links.unused', 'Can edit · nobody has used it'),
    canEdit: t('locks.links.canEdit', 'Can edit'),
    usedBy: (names: readonly string[]): string =>
      t('locks.links.usedBy', 'Can edit · used by {names}', { names: listOf(names) }),
    reading: t(
      'locks.links.reading',
      'Reading links can’t be listed: they leave no trace. They work until a new link is made.',
    ),
    wrongHands: t('locks.links.wrongHands', 'Did a link get into the wrong hands?'),
    renew: t('locks.links.renew', 'Make a new link…'),
  },

  erase: {
    unmoved: (names: readonly string[]): Pair => [
      t('locks.erase.unmoved.mayStillHave', 'May still have the erased history: {names}.', {
        names: listOf(names),
      }),
      t(
        'locks.erase.unmoved.deviceDeletesPart',
        'A device deletes it, and its part of the server’s copy, when it next syncs with an up-to-date app.',
      ),
    ],
  },
  progress: {
    count: (have: number, all: number): string =>
      t(
        'locks.progress.count',
        '{have} of {all, plural, one {# device} other {# devices}} {have, plural, one {has} other {have}} the change of access.',
        { have, all },
      ),
    missing: (names: readonly string[]): string =>
      t('locks.progress.missing', 'Missing: {names}.', { names: listOf(names) }),
    meaning: t(
      'locks.progress.meaning',
      'They get it when they’re online with one that has it. Until then, anyone who was removed or has an old link can read what they write.',
    ),
    asked: t(
      'locks.progress.asked',
      'They’re asked to agree when they’re online with one that has. Anyone who says no needs a new link to come back.',
    ),
    needsLink: (names: readonly string[]): string =>
      t(
        'locks.progress.needsLink',
        '{names} {count, plural, one {needs} other {need}} a new link: an unattended computer can’t be asked. Get a link from Share, and restart Peerloom there with it.',
        { names: listOf(names), count: names.length },
      ),
    harmless: t(
      'locks.progress.harmless',
      'They get it when they’re online with one that has it. What they write arrives then.',
    ),
  },

  admin: {
    title: (name: string): string => t('locks.admin.title', 'Make {name} an admin?', { name }),
    about: (name: string): string =>
      t(
        'locks.admin.about',
        '{name} can then remove people, you included, end links and make other admins. It ends only when {name} is removed.',
        { name },
      ),
    yes: t('locks.admin.yes', 'Make an admin'),
    done: (name: string): string =>
      t('locks.admin.done', '{name} is an admin, as soon as this change reaches them.', { name }),
    refused: t('locks.admin.refused', 'That didn’t work: access to this space has just changed.'),
  },

  /** The one way to continue a space without its admin: from a member's copy, an older copy or a backup. */
  takeOver: {
    open: t('locks.takeOver.open', 'Take over this space…'),
    title: t('locks.takeOver.title', 'Take over this space?'),
    about: t('locks.takeOver.about', 'You become its admin, and it continues from the copy on this device.'),
  },

  notFounder: {
    title: (admins: string | undefined): string =>
      admins === undefined
        ? t('locks.notFounder.titleUnnamed', 'Only the person who started this space can do this')
        : t('locks.notFounder.title', 'Only {admins} can do this', { admins }),
    about: (admins: string | undefined): string =>
      admins === undefined
        ? t(
            'locks.notFounder.aboutUnnamed',
            'Only an admin’s device can remove people and end links. Ask the person who started this space to do it there.',
          )
        : t(
            'locks.notFounder.about',
            'Only an admin’s device can remove people and end links. Ask {admins} to do it there.',
            { admins },
          ),
    lost: t(
      'locks.notFounder.lost',
      'If that device is lost for good, you can take over as admin. Each of the others is asked to agree.',
    ),
    oldTitle: t('locks.notFounder.oldTitle', 'The others have to agree'),
    old: t(
      'locks.notFounder.old',
      'Only the device that started a space can remove people without asking, and this space is too old to know which one that was. You can take over as admin. Each of the others is asked to agree.',
    ),
  },

  refused: {
    reader: t('locks.refused.reader', 'This device can only read.'),
    unconfirmed: t(
      'locks.refused.unconfirmed',
      'The change hasn’t taken effect yet. Reload this page, and check in People who has access.',
    ),
    moving: t('locks.refused.moving', 'Access is being changed already.'),
    'not-kept': t(
      'locks.refused.notKept',
      'This device can’t save right now, so nothing was changed. Free some space and try again.',
    ),
    'too-many': t('locks.refused.tooMany', 'That many devices can’t stay. Remove some.'),
    'new-device': t(
      'locks.refused.newDevice',
      'Another device has just joined, so nothing was changed. Choose whether it stays.',
    ),
  } satisfies Record<LockRefusal | 'unconfirmed', string>,

  unshared: {
    notice: t('locks.unshared.notice', 'Some of what you wrote is only on this device.'),
    show: t('locks.unshared.show', 'Show…'),
    title: t('locks.unshared.title', 'What only this device has'),
    about: t(
      'locks.unshared.about',
      'It hadn’t reached the others when this device lost the right to edit, so the documents don’t show it. It stays here, and returns to its place if you open a link that can edit.',
    ),
    export: t('locks.unshared.export', 'Export'),
    wholePage: t('locks.unshared.wholePage', 'The whole page, as this device had it'),
    fileName: t('locks.unshared.fileName', 'What I wrote.md'),
  },

  oldLink: {
    title: t('locks.oldLink.title', 'This link no longer works'),
    about: (name: string, wallMs: number): string =>
      t('locks.oldLink.about', '{name} changed who has access {onDay}, which ended every link made before.', {
        name,
        onDay: onDay(wallMs),
      }),
    ask: (name: string): string =>
      t('locks.oldLink.ask', 'Ask {name}, or the person who invited you, for a new link.', { name }),
  },
} as const;
