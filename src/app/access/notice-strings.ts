/** UI strings: the notices about who has access, and their buttons. */
import { onDay, wholeListOf, listOf, dayOf } from '../../ui/format.ts';
import type { NoticeText } from '../status/notice-text.ts';
import { t } from '../../ui/messages.ts';

/** What links from before a change of access can still do. */
export type EarlierLinks = 'ended' | 'unconfirmed' | 'openOldCopy' | 'openLeftovers';

const earlierLinks: Readonly<Record<EarlierLinks, readonly [about: string, details: string]>> = {
  ended: [
    t('lockNotice.earlierLinks.ended', 'Earlier links have stopped working; make a new link in Share.'),
    '',
  ],
  unconfirmed: [
    t(
      'lockNotice.earlierLinks.unconfirmed.serverHasntConfirmed',
      'The server hasn’t confirmed this yet, so earlier links may still work.',
    ),
    t(
      'lockNotice.earlierLinks.unconfirmed.membersWhoAway',
      'Members who are away may not hear of it until then.',
    ),
  ],
  openOldCopy: [
    t(
      'lockNotice.earlierLinks.openOldCopy.earlierLinksStill',
      'Earlier links still open the server’s old copy.',
    ),
    t('lockNotice.earlierLinks.openOldCopy.deletedOnceNew', 'It is deleted once the new copy is complete.'),
  ],
  openLeftovers: [
    t(
      'lockNotice.earlierLinks.openLeftovers',
      'Earlier links still open some older changes, but nothing new.',
    ),
    '',
  ],
};

/** `name` is undefined where this device did it. */
export const notices = {
  moving: () => [
    t('lockNotice.moving.accessSpaceHas', 'Access to this space has changed.'),
    t('lockNotice.moving.tabReconnectsAs', 'This tab reconnects as soon as everything is saved.'),
  ],
  invited: () => [
    t('lockNotice.invited.waitingForSomeone', 'Waiting for someone to answer the new link.'),
    t('lockNotice.invited.youCanKeep', 'You can keep writing.'),
    t('lockNotice.invited.yourCopyJoins', 'Your copy joins the others when one of them is online.'),
  ],
  restored: () => [
    t('lockNotice.restored.backupDoesntKnow', 'This backup doesn’t know your link.'),
    t(
      'lockNotice.restored.whatYouWrite',
      'What you write reaches others once a device that knows it is online.',
    ),
    t('lockNotice.restored.ifNoneLeft', 'If none is left, take over the space and invite the others again.'),
  ],
  olderCopy: () => [
    t('lockNotice.olderCopy.olderCopyIsnt', 'This is an older copy, and isn’t connected to the others.'),
    t('lockNotice.olderCopy.askMemberFor', 'Ask a member for the new link.'),
    t(
      'lockNotice.olderCopy.ifNobodyHas',
      'If nobody has the space any more, take it over and invite the others again.',
    ),
  ],
  entering: () => [
    t('lockNotice.entering.yourLinkIsnt', 'Your link isn’t confirmed yet.'),
    t(
      'lockNotice.entering.whatYouWrite',
      'What you write is saved here, and sent once a member confirms it.',
    ),
    t(
      'lockNotice.entering.happensAutomaticallyWhen',
      'That happens automatically when a device that knows the link is online.',
    ),
  ],
  leftOut: (name: string, wallMs: number) => [
    t('lockNotice.leftOut.deviceNoLonger', 'This device is no longer in the space.'),
    t('lockNotice.leftOut.joinOthersAgain', 'To join the others again, ask {name} for a new link.', { name }),
    t(
      'lockNotice.leftOut.changedWhoHas',
      '{name} changed who has access {onDay}. You keep your copy and can still write in it.',
      { name, onDay: onDay(wallMs) },
    ),
  ],
  readerLeftOut: (name: string, wallMs: number) => [
    t(
      'lockNotice.readerLeftOut.changedWhoHas',
      '{name} changed who has access {onDay}, which ended your reading link.',
      { name, onDay: onDay(wallMs) },
    ),
    t('lockNotice.readerLeftOut.askForNew', 'Ask {name} for a new link.', { name }),
    t('lockNotice.readerLeftOut.youKeepYour', 'You keep your copy, but get no more changes.'),
  ],
  split: (name: string, wallMs: number) => [
    t('lockNotice.split.spaceHasSplit', 'This space has split in two.'),
    t(
      'lockNotice.split.bringThemTogether',
      'To bring them together, choose one copy and open its link on the other device.',
    ),
    t(
      'lockNotice.split.someoneCalledTook',
      'Someone called {name} took over another copy {onDay}, which doesn’t get what you write here.',
      { name, onDay: onDay(wallMs) },
    ),
  ],
  takenOverAlone: (name: string, wallMs: number) => [
    t('lockNotice.takenOverAlone.continuedWithoutDevice', '{name} continued without this device {onDay}.', {
      name,
      onDay: onDay(wallMs),
    }),
    t(
      'lockNotice.takenOverAlone.yourChangesNo',
      'Your changes no longer reach {name}, so a place can be booked twice.',
      { name },
    ),
    t(
      'lockNotice.takenOverAlone.nobodyElseKnown',
      'Nobody else is known to have agreed. To follow, ask {name} for a new link.',
      { name },
    ),
    t(
      'lockNotice.takenOverAlone.anyoneWithLink',
      'Anyone with a link can do this, under any name, so check with {name}.',
      { name },
    ),
  ],
  takenOver: (name: string, wallMs: number, other: string) => [
    t(
      'lockNotice.takenOver.continuedWithoutDevice',
      '{name} continued without this device {onDay}, and {other} agreed.',
      { name, onDay: onDay(wallMs), other },
    ),
    t('lockNotice.takenOver.joinThemAsk', 'To join them, ask {name} for a new link.', { name }),
    t('lockNotice.takenOver.youKeepWhat', 'You keep what you wrote here.'),
  ],
  takeoverAsked: (name: string, wallMs: number) => [
    t(
      'lockNotice.takeoverAsked.askedOthersReplace',
      '{name} asked the others to replace you as admin {onDay}.',
      { name, onDay: onDay(wallMs) },
    ),
    t(
      'lockNotice.takeoverAsked.keepEveryoneTogether',
      'To keep everyone together, remove them, and send a new link to anyone who agreed.',
    ),
    t(
      'lockNotice.takeoverAsked.youreStillAdmin',
      'You’re still the admin, and nobody is known to have agreed. If you want the change, ask {name} for a new link.',
      { name },
    ),
  ],
  takeoverAccepted: (name: string, wallMs: number, other: string) => [
    t(
      'lockNotice.takeoverAccepted.tookOverCopy',
      '{name} took over a copy of this space {onDay}, and {other} agreed.',
      { name, onDay: onDay(wallMs), other },
    ),
    t(
      'lockNotice.takeoverAccepted.reuniteEveryoneRemove',
      'To reunite everyone, remove who took over, and send a new link to all who agreed.',
    ),
    t(
      'lockNotice.takeoverAccepted.youreStillAdmin',
      'You’re still the admin for everyone else. If you want the change, ask {name} for a new link.',
      { name },
    ),
  ],
  adminOffer: (name: string) => [
    t('lockNotice.adminOffer.wantsChangeWho', '{name} wants to change who has access.', { name }),
    t(
      'lockNotice.adminOffer.checkWithFirst',
      'Check with {name} first: until you answer, what you write isn’t sent.',
      { name },
    ),
    t(
      'lockNotice.adminOffer.comesFromAdmins',
      'This comes from an admin’s device, but a thief could have that one.',
    ),
  ],
  memberOffer: (name: string) => [
    t('lockNotice.memberOffer.wantsTakeOver', '{name} wants to take over as admin.', { name }),
    t(
      'lockNotice.memberOffer.anyoneHereCan',
      'Anyone here can ask this, under any name, so check with {name} first.',
      { name },
    ),
    t(
      'lockNotice.memberOffer.ifYouAgree',
      'If you agree, that device decides who can remove people, and those left out get no more of your changes.',
    ),
  ],
  declined: (name: string, isLoss: boolean) => [
    t('lockNotice.declined.youDeclinedChange', 'You declined {name}’s change of access.', { name }),
    isLoss
      ? t(
          'lockNotice.declined.anyoneWithLost',
          'Anyone with the lost device can read what you write, and {name} no longer gets it.',
          { name },
        )
      : t(
          'lockNotice.declined.thoseWhomLeft',
          'Those whom {name} left out can read what you write, and {name} no longer gets it.',
          { name },
        ),
  ],
  replacedCode: (name: string) => [
    t('lockNotice.replacedCode.title', '{name} has replaced their recovery code.', { name }),
    t('lockNotice.replacedCode.about', 'The old one opens this space until you make a new link.'),
  ],
  showsHistory: () => [
    t('lockNotice.showsHistory.title', 'This space’s reading links also open what was deleted.'),
    t('lockNotice.showsHistory.about', 'After you make a new link, readers get only what is there now.'),
  ],
  nowAdmin: () => [
    t('lockNotice.nowAdmin.youreNowAdmin', 'You’re now an admin of this space.'),
    t('lockNotice.nowAdmin.youCanRemove', 'You can remove people and lost devices in People.'),
    t(
      'lockNotice.nowAdmin.youCanAlso',
      'You can also end links in Share, and erase history in Settings, under Advanced.',
    ),
  ],
  noRoom: () => [
    t('lockNotice.noRoom.serverTooFull', 'The server is too full to finish the change of access.'),
    t(
      'lockNotice.noRoom.earlierLinksOpen',
      'Earlier links open its old copy of this space until you delete that.',
    ),
    t(
      'lockNotice.noRoom.membersDevicesKeep',
      'Members’ devices keep everything. Leave this one open until the new copy is complete.',
    ),
  ],
  newAdmin: (name: string | undefined) => [
    name === undefined
      ? t('lockNotice.newAdmin.you', 'You are now the admin.')
      : t('lockNotice.newAdmin.other', '{name} is now the admin.', { name }),
    t('lockNotice.readingOn.linkSharedSo', 'The link shared so far keeps working.'),
  ],
  readingOn: (name: string | undefined) => [
    name === undefined
      ? t('lockNotice.readingOn.youTurnedOn', 'You turned on reading links.')
      : t('lockNotice.readingOn.turnedOnReading', '{name} turned on reading links.', { name }),
    t('lockNotice.readingOn.linkSharedSo', 'The link shared so far keeps working.'),
  ],
  changed: (name: string | undefined, links: EarlierLinks = 'ended', out: readonly string[] = []) => [
    out.length === 0 || out.length > namesMax
      ? name === undefined
        ? t('lockNotice.changed.youChangedWho', 'You changed who has access to this space.')
        : t('lockNotice.changed.changedWhoHas', '{name} changed who has access to this space.', { name })
      : name === undefined
        ? t('lockNotice.changed.youRemoved', 'You removed {out}.', { out: listOf(out) })
        : t('lockNotice.changed.removed', '{name} removed {out}.', { name, out: listOf(out) }),
    ...earlierLinks[links],
    out.length > namesMax
      ? t('lockNotice.changed.noLongerIn', 'No longer in it: {out}.', { out: listOf(out) })
      : '',
  ],
  erased: (name: string | undefined, links: EarlierLinks = 'ended') => [
    name === undefined
      ? t('lockNotice.erased.youErasedHistory', 'You erased the history of this space.')
      : t('lockNotice.erased.erasedHistorySpace', '{name} erased the history of this space.', { name }),
    ...(links === 'ended'
      ? ([t('lockNotice.erased.goneFromDevice', 'It’s gone from this device.')] as const)
      : earlierLinks[links]),
    t('lockNotice.erased.peopleShowsWho', 'People shows who may still have it.'),
  ],
  erasing: () => [
    t('lockNotice.erasing.historyBeingErased', 'History is being erased.'),
    t('lockNotice.erasing.youCanKeep', 'You can keep writing; your changes are sent after that.'),
    t('lockNotice.erasing.deviceKeepsCopy', 'This device keeps its copy until it has saved the new one.'),
  ],
} satisfies Record<string, (...facts: never[]) => NoticeText>;

/** More names do not fit a button or a title. */
const namesMax = 2;

export const strings = {
  label: t('lockNotice.label', 'Access to this space'),
  paused: t(
    'lockNotice.paused',
    'Until you join them, this device confirms no bookings. As a separate space it does, and a place can be booked both here and there.',
  ),
  pausedAdmin: t('lockNotice.pausedAdmin', 'Until you decide, this device confirms no bookings.'),
  removeAsker: (name: string): string => t('lockNotice.removeAsker', 'Remove {name}…', { name }),
  takeover: {
    lastActive: (admin: string, when: string): string =>
      t(
        'lockNotice.takeover.lastActive',
        'This isn’t the device of the admin, {admin}, who was last active {when}. Check with them first, since they may have lost it.',
        { admin, when },
      ),
    unknown: (admin: string): string =>
      t(
        'lockNotice.takeover.unknown',
        'This isn’t the device of the admin, {admin}. Check with them first, since they may have lost it.',
        { admin },
      ),
    fromYou: t(
      'lockNotice.takeover.fromYou',
      'You’re an admin, and this doesn’t come from an admin’s device.',
    ),
    byFounder: t(
      'lockNotice.takeover.byFounder',
      'This comes from the device that started the space. Check that its owner still has it.',
    ),
  },
  separately: t('lockNotice.separately', 'Keep a separate space'),
  leftMayConfirm: t(
    'lockNotice.leftMayConfirm',
    'They need a new link to come back. Bookings that they confirm meanwhile don’t count here, and show as conflicts then.',
  ),
  leftovers: t(
    'lockNotice.leftovers',
    'The server still holds uploads that this device couldn’t delete. The earlier link opens them.',
  ),
  deleteOldCopy: t('lockNotice.deleteOldCopy', 'Delete the server’s old copy'),

  /** `owner`: undefined if it was their own. */
  lost: (name: string, kind: string, owner: string | undefined): string =>
    owner === undefined
      ? t(
          'lockNotice.lostOwn',
          '{name} says that {kind, select, phone {their phone} computer {their computer} other {their device}} was lost.',
          { name, kind },
        )
      : t(
          'lockNotice.lostOthers',
          '{name} says that {owner}’s {kind, select, phone {phone} computer {computer} other {device}} was lost.',
          { name, owner, kind },
        ),
  takesOverWithout: (name: string, out: readonly string[], devices: number): string =>
    out.length > namesMax
      ? t(
          'lockNotice.takesOverWithoutMany',
          '{name} wants to take over as admin and remove {devices, plural, one {# device} other {# devices}}.',
          { name, devices },
        )
      : t('lockNotice.takesOverWithout', '{name} wants to take over as admin and remove {out}.', {
          name,
          out: listOf(out),
        }),
  lostDevices: (lost: readonly string[], from: string): string =>
    t('lockNotice.lostDevices', 'Reported lost: {lost}. Reported from: {from}.', {
      lost: listOf(lost),
      from,
    }),
  lastMet: (label: string, wallMs: number | undefined): string =>
    wallMs === undefined
      ? label
      : t('lockNotice.lastMet', '{label} (last seen {day})', { label, day: dayOf(wallMs) }),
  staying: (names: readonly string[]): string =>
    t('lockNotice.staying', 'Staying: {names}.', { names: wholeListOf(names, 'comma') }),
  leaving: (names: readonly string[]): string =>
    t('lockNotice.leaving', 'Removed: {names}.', { names: wholeListOf(names, 'comma') }),
  remove: (names: readonly string[], devices: number): string =>
    names.length > namesMax
      ? t('lockNotice.removeMany', 'Remove {devices, plural, one {# device} other {# devices}}', { devices })
      : t('lockNotice.remove', 'Remove {names}', { names: listOf(names) }),
  keep: (names: readonly string[], devices: number): string =>
    names.length > namesMax
      ? t('lockNotice.keepMany', 'Keep {devices, plural, one {# device} other {# devices}}', { devices })
      : t('lockNotice.keep', 'Keep {names}', { names: listOf(names) }),
  makeAdmin: (name: string): string => t('lockNotice.makeAdmin', 'Make {name} the admin', { name }),
  changeAccess: t('lockNotice.changeAccess', 'Change access'),
  keepAccess: t('lockNotice.keepAccess', 'Keep access as it is'),
  acceptLate: (name: string): string => t('lockNotice.acceptLate', 'Accept {name}’s change', { name }),
  cannotAccept: (name: string): string =>
    t(
      'lockNotice.cannotAccept',
      'Accepting it now would let a removed device back in. To join {name}, ask for a new link.',
      { name },
    ),
  reported: (label: string, name: string) =>
    [
      t('lockNotice.reported.canReadSpace', 'The {label} can read this space until an admin removes it.', {
        label,
      }),
      t('lockNotice.reported.checkWithRight', 'Check with {name} that it’s the right one.', { name }),
    ] as const,
} as const;
