/**
 * UI strings for the outcomes of booking requests, and for the devices that confirm them. Pure; the Lab uses
 * them too. Labels and headings are in app/documents/bookings/strings.ts.
 */
import { resourcesMax } from '../base/limits.ts';
import type { DeviceId } from '../base/ids.ts';
import type { WishState } from '../replica/raft-group/client.ts';
import type { RaftGroupView, RecoveryRefusal } from '../replica/raft-group/view.ts';
import type { BookingRequest } from '../services/bookings/booking-sheet.ts';
import { nameOf } from './names.ts';
import type { Tone } from './pill-strings.ts';
import { t } from './messages.ts';
import { numberOf, wholeListOf } from './format.ts';

export interface RequestStrings {
  readonly tone: Tone;
  readonly words: string;
  /** For people who want to know how certain it is. */
  readonly more?: string;
  /** What its author may do about it. */
  readonly actions: readonly ('confirm' | 'withdraw' | 'let-go' | 'cancel' | 'put-away')[];
}

const seatNumber = (place: number): string => t('booking.seatNumber', 'No. {place}.', { place });

const isDecided = (state: WishState): boolean => state.type === 'confirmed';

/**
 * `agreed`: voters known to have it. `owner`: who has the place, if it is known. `heldUntil`: the hold's end,
 * formatted. `hasRoom`: it can be decided.
 */
export function requestStrings(
  { isWithdrawn, isHeld, isWanted, place }: BookingRequest,
  state: WishState | undefined,
  group: RaftGroupView | undefined,
  {
    agreed,
    owner,
    holders,
    heldUntil = '',
    hasRoom = true,
    isNumbered = true,
    awaited = awaitedOf(group, () => undefined),
  }: {
    readonly agreed: number;
    readonly owner: string | undefined;
    /** Who holds the last tickets, if no other place is free. */
    readonly holders?: string | undefined;
    readonly heldUntil?: string;
    readonly hasRoom?: boolean;
    readonly isNumbered?: boolean;
    readonly awaited?: Awaited;
  },
): RequestStrings {
  const { who, names, needed } = awaited;
  if (state !== undefined && isDecided(state) && !isWithdrawn && 'place' in state) {
    const which = place === 0 && isNumbered ? `${seatNumber(state.place)} ` : '';
    return {
      tone: 'safe',
      words: which + t('booking.confirmed', 'Confirmed'),
      // A device that knows it only from the decider's record has no count.
      ...(agreed > 0 && {
        more: t(
          'booking.agreed',
          '{voters, plural, one {{agreed} of {voters} device agreed} other {{agreed} of {voters} devices agreed}}',
          { voters: group?.voters.length ?? agreed, agreed },
        ),
      }),
      actions: ['cancel'],
    };
  }
  if (state?.type === 'taken')
    return {
      tone: 'broken',
      words:
        owner === undefined
          ? t('booking.taken', 'Taken')
          : t('booking.takenBy', 'Taken by {owner}', { owner: nameOf(owner) }),
      actions: ['put-away'],
    };
  if (state?.type === 'refused')
    return {
      tone: 'broken',
      words:
        state.reason === 'limit'
          ? t('booking.overLimit', 'Not booked: you have reached the limit per person')
          : t('booking.placeGone', 'Not booked: this seat no longer exists'),
      actions: ['put-away'],
    };
  // The ticket that the device held was released, or the device was removed.
  if (state?.type === 'cancelled' && !isWithdrawn)
    return { tone: 'broken', words: t('booking.revoked', 'No longer confirmed'), actions: ['put-away'] };
  if (state?.type === 'expired')
    return {
      tone: 'broken',
      words: t('booking.expired', 'No longer held: the time ran out'),
      actions: ['put-away'],
    };
  if (state?.type === 'reserved' && isHeld && !isWanted && !isWithdrawn) {
    const which = place === 0 && isNumbered ? `${seatNumber(state.place)} ` : '';
    return {
      tone: 'waiting',
      words:
        which +
        (group?.decides === true
          ? t('booking.held', 'Held until {heldUntil}', { heldUntil })
          : t(
              'booking.heldWaiting',
              'Held until {heldUntil}. {who, select, founder {You can confirm it when the person who started this space is online} unknown {You can confirm it when whoever confirms bookings is online} some {You can confirm it when {needed} of {names} are online} all {You can confirm it when {names} are online} other {You can confirm it when {names} is online}}',
              { heldUntil, who, names, needed },
            )),
      actions: ['confirm', 'let-go'],
    };
  }
  const isAsked = canDecide(group);
  if (isWithdrawn) {
    const words =
      state === undefined
        ? t('booking.cancelled', 'Cancelled')
        : isAsked
          ? t('booking.cancelling', 'Cancelling…')
          : t(
              'booking.cancellingWaiting',
              'Cancelling. {who, select, founder {Waiting for the person who started this space} unknown {Waiting for whoever confirms bookings} some {Waiting for {needed} of {names}} other {Waiting for {names}}}',
              { who, names, needed },
            );
    return { tone: 'calm', words, actions: [] };
  }
  if (state === undefined && !hasRoom)
    return {
      tone: 'broken',
      words: t('booking.noRoom', 'This space can’t take more bookings'),
      actions: ['withdraw'],
    };
  if (state === undefined && holders !== undefined) {
    const words = t(
      'booking.setAside',
      'Requested. The last places are set aside for offline sign-up by {holders}',
      { holders },
    );
    return { tone: 'waiting', words, actions: ['withdraw'] };
  }
  const words = isAsked
    ? t('booking.requesting', 'Requesting…')
    : t(
        'booking.requestedWaiting',
        'Requested. {who, select, founder {Waiting for the person who started this space} unknown {Waiting for whoever confirms bookings} some {Waiting for {needed} of {names}} other {Waiting for {names}}}',
        { who, names, needed },
      );
  return { tone: 'waiting', words, actions: ['withdraw'] };
}

/** Shown above a sheet while the Raft group has no room for more resources. */
export const noRoomStrings = t(
  'booking.limitReached',
  'This space has reached its limit of {most} different things to book. You can still book what has been booked before. For anything new, start another space.',
  { most: numberOf(resourcesMax) },
);

/** Enough voters are reachable, though they may still be electing a leader. */
const canDecide = (group: RaftGroupView | undefined): boolean =>
  group?.decides === true ||
  (group?.state === 'member' &&
    group.isPaused !== true &&
    group.voters.length > 0 &&
    group.reachable >= group.majority);

/** Who has to come online for a decision: `one`, `all` or `some` of `names`, or someone whose name is not known. */
export interface Awaited {
  readonly who: 'one' | 'all' | 'some' | 'founder' | 'unknown';
  readonly names: string;
  readonly needed: number;
}

/** `lastKnown`: the voters by the stored records, for a device that has never reached the group. */
export function awaitedOf(
  group: RaftGroupView | undefined,
  nameOfDevice: (deviceId: DeviceId) => string | undefined,
  lastKnown: readonly DeviceId[] = [],
): Awaited {
  const isUnreached = group === undefined || group.state === 'none';
  if (isUnreached && lastKnown.length === 0) return { who: 'founder', names: '', needed: 1 };
  const missing = isUnreached
    ? lastKnown
    : group.voters.filter(({ isReachable }) => !isReachable).map(({ deviceId }) => deviceId);
  const votesNeeded = isUnreached ? Math.floor(lastKnown.length / 2) + 1 : group.majority - group.reachable;
  const owners = [...new Set(missing.map(deviceId => nameOf((deviceId && nameOfDevice(deviceId)) ?? '')))];
  const needed = Math.min(votesNeeded, owners.length);
  if (needed <= 0) return { who: 'unknown', names: '', needed: 1 };
  if (needed === 1) return { who: 'one', names: wholeListOf(owners, 'or'), needed };
  return { who: needed === owners.length ? 'all' : 'some', names: wholeListOf(owners), needed };
}

/** Whether an always-on copy would change anything: some voters are sometimes offline. */
export const wouldCopyHelp = (group: RaftGroupView | undefined): boolean =>
  group !== undefined && group.voters.length > 0 && !group.voters.some(({ isAlwaysOn }) => isAlwaysOn);

export interface DecidingStrings {
  readonly tone: Tone;
  readonly sentence: string;
  readonly detail: string;
}

/** `nameOfDevice`: of another one; undefined if unknown. */
export function decidingStrings(
  group: RaftGroupView | undefined,
  nameOfDevice: (deviceId: DeviceId) => string | undefined,
  needsLink: (deviceId: DeviceId) => boolean = () => false,
  lastKnown: readonly DeviceId[] = [],
): DecidingStrings {
  const name = (deviceId: DeviceId | undefined): string => nameOf((deviceId && nameOfDevice(deviceId)) ?? '');
  if (group === undefined)
    return { tone: 'calm', sentence: t('booking.connecting', 'Connecting…'), detail: '' };
  const { state, voters, reachable, majority, protection } = group;
  if (group.isPaused)
    return {
      tone: 'waiting',
      sentence: t('booking.paused', 'The others continued without this device, so it confirms no bookings.'),
      detail: t(
        'booking.pausedDetail',
        'What you see here may be out of date. Open a new link from them, or choose “Keep a separate space” above.',
      ),
    };
  const stranded = voters.find(
    ({ isReachable, deviceId }) => !isReachable && deviceId && needsLink(deviceId),
  );
  if (stranded !== undefined && reachable < majority)
    return {
      tone: 'waiting',
      sentence: t(
        'booking.stranded',
        'The unattended computer “{name}” needs a new link, so new bookings wait.',
        { name: name(stranded.deviceId) },
      ),
      detail: t('booking.strandedDetail', 'Get one from Share, and start the copy again with it.'),
    };
  if (state === 'none' || state === 'waiting' || voters.length === 0 || protection === undefined)
    return {
      tone: 'waiting',
      sentence: notStartedSentence(awaitedOf(group, nameOfDevice, lastKnown)),
      detail: '',
    };
  const missing = voters.filter(({ isReachable }) => !isReachable).map(({ deviceId }) => name(deviceId));
  if (reachable < majority) return waitingStrings(missing, majority - reachable);
  const offline =
    missing.length === 0
      ? ''
      : ` ${t('booking.offlineNow', '{count, plural, one {{names} is offline now.} other {{names} are offline now.}}', { count: missing.length, names: wholeListOf(missing) })}`;
  const others = new Set(voters.filter(({ isSelf }) => !isSelf).map(({ deviceId }) => name(deviceId)));
  const isVoter = voters.some(({ isSelf }) => isSelf);
  const together = togetherSentence([...others], isVoter, voters.length);
  switch (protection.type) {
    case 'alone': {
      const [only] = voters;
      return only?.isSelf === true
        ? {
            tone: 'calm',
            sentence: t('booking.youConfirm', 'You confirm bookings.'),
            detail: t(
              'booking.youConfirmDetail',
              'It happens by itself while Peerloom is open here. Otherwise, other people’s bookings wait.',
            ),
          }
        : {
            tone: 'calm',
            sentence: t('booking.otherConfirms', '{name} confirms bookings.', { name: name(only?.deviceId) }),
            detail: t(
              'booking.otherConfirmsDetail',
              'It happens by itself while {name} is online. Otherwise, new bookings wait.',
              { name: name(only?.deviceId) },
            ),
          };
    }
    case 'unprotected':
      return {
        tone: 'calm',
        sentence: together,
        detail: t('booking.allNeeded', 'All of them have to be online.') + offline,
      };
    case 'protected': {
      const spare = t(
        'booking.spare',
        '{count, plural, one {Any one of them can be offline.} other {Any {count} of them can be offline.}}',
        { count: protection.spare },
      );
      return { tone: 'safe', sentence: together, detail: spare + offline };
    }
  }
}

const notStartedSentence = ({ who, names, needed }: Awaited): string =>
  t(
    'booking.notStarted',
    '{who, select, founder {New bookings are confirmed when the person who started this space next opens Peerloom.} unknown {New bookings are confirmed when whoever confirms bookings next opens Peerloom.} some {New bookings are confirmed when {needed} of {names} next open Peerloom.} all {New bookings are confirmed when {names} next open Peerloom.} other {New bookings are confirmed when {names} next opens Peerloom.}}',
    { who, names, needed },
  );

/** One person can have several of the `devices`. */
function togetherSentence(others: readonly string[], isVoter: boolean, devices: number): string {
  const count = others.length;
  const names = wholeListOf(others);
  if (isVoter)
    return count + 1 < devices
      ? t(
          'booking.onDevicesWithYou',
          '{count, plural, =0 {You confirm bookings on {devices} devices.} one {You and {names} confirm bookings on {devices} devices.} other {You, {names} confirm bookings on {devices} devices.}}',
          { count, names, devices },
        )
      : t(
          'booking.togetherWithYou',
          '{count, plural, one {You and {names} confirm bookings together.} other {You, {names} confirm bookings together.}}',
          { count, names },
        );
  return count < devices
    ? t(
        'booking.onDevices',
        '{count, plural, one {{names} confirms bookings on {devices} devices.} other {{names} confirm bookings on {devices} devices.}}',
        { count, names, devices },
      )
    : t('booking.together', '{names} confirm bookings together.', { names });
}

/** `needed`: how many of the missing voters must come online. */
function waitingStrings(missing: readonly string[], needed: number): DecidingStrings {
  const count = new Set(missing).size;
  const names = wholeListOf([...new Set(missing)]);
  const whenBack =
    needed === missing.length
      ? t('booking.whenAllBack', 'They’re confirmed when they’re back.')
      : t(
          'booking.whenSomeBack',
          '{needed, plural, one {They’re confirmed when one of them is back.} other {They’re confirmed when {needed} of them are back.}}',
          { needed },
        );
  return {
    tone: 'waiting',
    sentence: t(
      'booking.waiting',
      '{count, plural, =0 {New bookings wait.} one {{names} is offline, so new bookings wait.} other {{names} are offline, so new bookings wait.}}',
      { count, names },
    ),
    detail:
      count === 1
        ? t('booking.whenOneBack', 'They’re confirmed when {names} next opens Peerloom.', { names })
        : whenBack,
  };
}

/** Why this device cannot take over. `nameOfPeer`: of the one who knows more. */
export function refusalText(refusal: RecoveryRefusal, further: string | undefined): string {
  switch (refusal.reason) {
    case 'not-needed':
      return t('booking.refusal.notNeeded', 'Enough of them are online. Nothing is lost.');
    case 'behind':
      return t(
        'booking.refusal.behind',
        '{name}’s device knows about later bookings. Do this on that device.',
        { name: nameOf(further ?? '') },
      );
    case 'knows-nothing':
      return t(
        'booking.refusal.knowsNothing',
        'This device doesn’t know about earlier bookings. Do this on a device that does.',
      );
    case 'not-admin':
      return t(
        'booking.refusal.notAdmin',
        'Only an admin can confirm bookings without it. If no admin is left, open Share and make a new link: you can then take over this space.',
      );
    case 'under-way':
      return t('booking.refusal.underWay', 'This device is taking over…');
  }
}
