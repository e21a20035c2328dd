/**
 * What a booking sheet says of wishes, and of the devices that confirm them. Pure; the Lab says the
 * same. Labels and headings are in words.ts.
 */
import { resourcesMax } from '../base/limits.ts';
import type { DeviceId } from '../base/ids.ts';
import type { WishState } from '../replica/group/client.ts';
import type { GroupView, RecoveryRefusal } from '../replica/group/view.ts';
import type { Wish } from '../bookings/booking-sheet.ts';
import { nameOf } from './names.ts';
import type { Tone } from './pill-words.ts';
import { countOf } from './quantities.ts';

export interface WishWords {
  readonly tone: Tone;
  readonly words: string;
  /** For people who want to know how certain it is. */
  readonly more?: string;
  /** What its author may do about it. */
  readonly actions: readonly ('confirm' | 'withdraw' | 'let-go' | 'cancel' | 'put-away')[];
}

const isDecided = (state: WishState): boolean => state.type === 'confirmed';

/**
 * `agreed`: voters known to have it. `owner`: who has the place, if it is known. `heldUntil`: until
 * when, for people. `hasRoom`: it can be decided.
 */
export function wishWords(
  { isWithdrawn, isHeld, isWanted, place }: Wish,
  state: WishState | undefined,
  group: GroupView | undefined,
  {
    agreed,
    owner,
    holders,
    heldUntil = '',
    hasRoom = true,
    isNumbered = true,
    next = nextWords(group, () => undefined),
  }: {
    readonly agreed: number;
    readonly owner: string | undefined;
    /** Who holds the last tickets, if no other place is free. */
    readonly holders?: string | undefined;
    readonly heldUntil?: string;
    readonly hasRoom?: boolean;
    readonly isNumbered?: boolean;
    readonly next?: string;
  },
): WishWords {
  if (state !== undefined && isDecided(state) && !isWithdrawn && 'place' in state) {
    const which = place === 0 && isNumbered ? `No. ${String(state.place)}. ` : '';
    return {
      tone: 'safe',
      words: `${which}Confirmed`,
      // A device that knows it only from the decider's record has no count.
      ...(agreed > 0 && {
        more: `${String(agreed)} of ${countOf(group?.voters.length ?? agreed, 'device')} agreed`,
      }),
      actions: ['cancel'],
    };
  }
  if (state?.type === 'taken')
    return {
      tone: 'broken',
      words: owner === undefined ? 'Taken' : `Taken by ${owner}`,
      actions: ['put-away'],
    };
  // The ticket that the device had in hand was released, or the device was removed.
  if (state?.type === 'cancelled' && !isWithdrawn)
    return { tone: 'broken', words: 'No longer confirmed', actions: ['put-away'] };
  if (state?.type === 'expired')
    return { tone: 'broken', words: 'No longer held: the time ran out', actions: ['put-away'] };
  if (state?.type === 'reserved' && isHeld && !isWanted && !isWithdrawn) {
    const which = place === 0 && isNumbered ? `No. ${String(state.place)}. ` : '';
    const waits = group?.decides === true ? '' : `. You can confirm it when ${next} is online`;
    return {
      tone: 'waiting',
      words: `${which}Held until ${heldUntil}${waits}`,
      actions: ['confirm', 'let-go'],
    };
  }
  const isAsked = canDecide(group);
  if (isWithdrawn) {
    const words =
      state === undefined ? 'Cancelled' : isAsked ? 'Cancelling…' : `Cancelling. Waiting for ${next}`;
    return { tone: 'calm', words, actions: [] };
  }
  if (state === undefined && !hasRoom)
    return { tone: 'broken', words: 'This space can’t take more bookings', actions: ['withdraw'] };
  if (state === undefined && holders !== undefined) {
    const words = `Requested. The last places are set aside for offline sign-up by ${holders}`;
    return { tone: 'waiting', words, actions: ['withdraw'] };
  }
  const words = isAsked ? 'Requesting…' : `Requested. Waiting for ${next}`;
  return { tone: 'waiting', words, actions: ['withdraw'] };
}

/** What stands above a sheet while the space keeps no more things that are booked. */
export const noRoomWords = `This space has reached its limit of ${resourcesMax.toLocaleString('en')} different things to book. You can still book what has been booked before. For anything new, start another space.`;

/** Enough are there, though they may still be finding out who leads. */
const canDecide = (group: GroupView | undefined): boolean =>
  group?.decides === true ||
  (group?.state === 'member' &&
    group.isPaused !== true &&
    group.voters.length > 0 &&
    group.reachable >= group.majority);

/** Who has to come online for a decision: `Ana`, `Ana or Bo`. `founder`: who started the space. */
export function nextWords(
  group: GroupView | undefined,
  nameOfDevice: (deviceId: DeviceId) => string | undefined,
  founder = 'the person who started this space',
): string {
  if (group === undefined || group.state === 'none') return founder;
  const missing = group.voters.filter(({ isReachable }) => !isReachable);
  const needed = group.majority - group.reachable;
  if (missing.length === 0 || needed <= 0) return 'whoever confirms bookings';
  const owners = [
    ...new Set(missing.map(({ deviceId }) => nameOf((deviceId && nameOfDevice(deviceId)) ?? ''))),
  ];
  if (needed >= owners.length) return listed(owners);
  return needed > 1 ? `${String(needed)} of ${listed(owners)}` : listed(owners, 'or');
}

/**
 * Whether a copy that is always on would change anything: some of those who decide are at times
 * away.
 */
export const wouldCopyHelp = (group: GroupView | undefined): boolean =>
  group !== undefined && group.voters.length > 0 && !group.voters.some(({ isAlwaysOn }) => isAlwaysOn);

export interface DecidingWords {
  readonly tone: Tone;
  readonly sentence: string;
  readonly detail: string;
}

/** `nameOfDevice`: of another one; undefined where nobody has said. */
export function decidingWords(
  group: GroupView | undefined,
  nameOfDevice: (deviceId: DeviceId) => string | undefined,
  needsLink: (deviceId: DeviceId) => boolean = () => false,
  founder?: string,
): DecidingWords {
  const name = (deviceId: DeviceId | undefined): string => nameOf((deviceId && nameOfDevice(deviceId)) ?? '');
  if (group === undefined) return { tone: 'calm', sentence: 'Connecting…', detail: '' };
  const { state, voters, reachable, majority, protection } = group;
  if (group.isPaused)
    return {
      tone: 'waiting',
      sentence: 'The others continued without this device, so it confirms no bookings.',
      detail:
        'What you see here may be out of date. Open a new link from them, or choose “Keep a separate space” above.',
    };
  const stranded = voters.find(
    ({ isReachable, deviceId }) => !isReachable && deviceId && needsLink(deviceId),
  );
  if (stranded !== undefined && reachable < majority)
    return {
      tone: 'waiting',
      sentence: `The unattended computer “${name(stranded.deviceId)}” needs a new link, so new bookings wait.`,
      detail: 'Get one from Share, and start the copy again with it.',
    };
  if (state === 'none' || state === 'waiting' || voters.length === 0 || protection === undefined)
    return {
      tone: 'waiting',
      sentence: `New bookings are confirmed when ${nextWords(group, nameOfDevice, founder)} next opens Peerloom.`,
      detail: '',
    };
  const missing = voters.filter(({ isReachable }) => !isReachable).map(({ deviceId }) => name(deviceId));
  if (reachable < majority) return waitingWords(missing, majority - reachable);
  const offline =
    missing.length === 0 ? '' : ` ${listed(missing)} ${missing.length === 1 ? 'is' : 'are'} offline now.`;
  const names = voters
    .toSorted((a, b) => Number(b.isSelf) - Number(a.isSelf))
    .map(({ deviceId, isSelf }) => (isSelf ? 'You' : name(deviceId)));
  const people = [...new Set(names)];
  // One person can have several votes.
  const where = people.length < names.length ? `on ${countOf(names.length, 'device')}` : 'together';
  const together = `${listed(people)} ${people.length === 1 ? 'confirms' : 'confirm'} bookings ${where}.`;
  switch (protection.type) {
    case 'alone': {
      const [only] = voters;
      return only?.isSelf === true
        ? {
            tone: 'calm',
            sentence: 'You confirm bookings.',
            detail:
              'It happens by itself while Peerloom is open here. Otherwise, other people’s bookings wait.',
          }
        : {
            tone: 'calm',
            sentence: `${name(only?.deviceId)} confirms bookings.`,
            detail: `It happens by itself while ${name(only?.deviceId)} is online. Otherwise, new bookings wait.`,
          };
    }
    case 'unprotected':
      return { tone: 'calm', sentence: together, detail: `All of them have to be online.${offline}` };
    case 'protected': {
      const spare = protection.spare === 1 ? 'Any one' : `Any ${String(protection.spare)}`;
      return { tone: 'safe', sentence: together, detail: `${spare} of them can be offline.${offline}` };
    }
  }
}

/** `needed`: so many of the missing ones have to come. */
function waitingWords(missing: readonly string[], needed: number): DecidingWords {
  const [only] = missing;
  const isOne = new Set(missing).size === 1;
  const whose = listed([...new Set(missing)]);
  const back = isOne
    ? `${whose} next opens Peerloom`
    : needed === missing.length
      ? 'they’re back'
      : needed === 1
        ? 'one of them is back'
        : `${String(needed)} of them are back`;
  return {
    tone: 'waiting',
    sentence:
      only === undefined
        ? 'New bookings wait.'
        : `${whose} ${isOne ? 'is' : 'are'} offline, so new bookings wait.`,
    detail: `They’re confirmed when ${back}.`,
  };
}

export const listed = (names: readonly string[], last = 'and'): string =>
  names.length < 2 ? (names[0] ?? '') : `${names.slice(0, -1).join(', ')} ${last} ${names.at(-1) ?? ''}`;

/** Why this device cannot take over. `nameOfPeer`: of the one who knows more. */
export function refusalWords(refusal: RecoveryRefusal, further: string | undefined): string {
  switch (refusal.reason) {
    case 'not-needed':
      return 'Enough of them are online. Nothing is lost.';
    case 'behind':
      return `${nameOf(further ?? '')}’s device knows about later bookings. Do this on that device.`;
    case 'knows-nothing':
      return 'This device doesn’t know about earlier bookings. Do this on a device that does.';
    case 'under-way':
      return 'This device is taking over…';
  }
}
