/**
 * Presents an offer (an access list from a non-admin, which each member accepts or declines) as a question
 * whose two buttons say what they do.
 */
import type { DeviceId } from '../../base/ids.ts';
import type { Offer } from '../../space/access/api.ts';
import { nameOf } from '../../ui/names.ts';
import { whenOf } from '../../ui/format.ts';
import { adminsOf } from '../session/naming.ts';
import type { PeopleSession } from '../session/space-session.ts';
import type { NoticeText } from '../status/notice-text.ts';
import { knownName, namesOf, namesOfRemoved, signerOf } from './names.ts';
import { notices, strings } from './notice-strings.ts';
import { strings as all } from './strings.ts';
import { deviceLabel } from '../people/device-name.ts';
import { kindName } from '../people/kind-strings.ts';

interface OfferQuestion {
  readonly text: NoticeText;
  readonly no: string;
  readonly yes: string;
  /** Declining is the main button. */
  readonly isDoubtful?: boolean;
}

const weekMs = 7 * 24 * 60 * 60 * 1000;

/** When each device last wrote, in milliseconds since 1970. Undefined while the log is read. */
export type LastWrites = ReadonlyMap<DeviceId, number> | undefined;

/**
 * What a member needs in order to judge an offer whose signer would become the admin (WHO10). Undefined in a
 * space without an admin.
 */
function adviceOn(
  session: PeopleSession,
  offer: Offer,
  lastWrites: LastWrites,
): { readonly about: string; readonly isDoubtful: boolean } | undefined {
  const admins = adminsOf(session);
  if (offer.isByFounder === true) return { about: strings.takeover.byFounder, isDoubtful: false };
  if (admins.includes(offer.deviceId)) return undefined;
  if (admins.includes(session.deviceId)) return { about: strings.takeover.fromYou, isDoubtful: true };
  const nowMs = Date.now();
  const { peers } = session.status();
  const activeMsOf = (admin: DeviceId): number =>
    peers.some(({ deviceId, state }) => deviceId === admin && state !== 'gone')
      ? nowMs
      : Math.max(session.met().get(admin)?.metMs ?? 0, lastWrites?.get(admin) ?? 0);
  const [admin] = admins.toSorted((a, b) => activeMsOf(b) - activeMsOf(a));
  if (admin === undefined) return undefined;
  const activeMs = activeMsOf(admin);
  const name = nameOf(knownName(session, admin) ?? '');
  const isRecent = nowMs - activeMs < weekMs;
  if (!isRecent && (lastWrites === undefined || activeMs === 0))
    return { about: strings.takeover.unknown(name), isDoubtful: true };
  return { about: strings.takeover.lastActive(name, whenOf(activeMs, nowMs)), isDoubtful: isRecent };
}

export function offerQuestion(session: PeopleSession, offer: Offer, lastWrites: LastWrites): OfferQuestion {
  const { devices: staying, lost = [], isByAdmin = false } = offer;
  const who = isByAdmin || offer.isByFounder === true ? nameOf(offer.name) : signerOf(session, offer);
  const advice = isByAdmin ? undefined : adviceOn(session, offer, lastWrites);
  const ownerOf = ({ isOwn, deviceId }: (typeof lost)[number]): string | undefined =>
    isOwn ? undefined : nameOf(knownName(session, deviceId) ?? '');
  const others = session
    .status()
    .devices.map(({ deviceId }) => deviceId)
    .filter(deviceId => !staying.includes(deviceId) && !lost.some(one => one.deviceId === deviceId));
  // The question covers every device that is removed, so that a report of a loss cannot hide a removal.
  const out = [
    ...lost.map(one => all.deviceOf(ownerOf(one) ?? who, kindName(one.kind))),
    ...namesOfRemoved(session, others, staying),
  ];
  const count = lost.length + others.length;
  const labels = lost.map(({ kind, deviceId }) =>
    strings.lastMet(deviceLabel(kind, deviceId), session.met().get(deviceId)?.metMs),
  );

  const [title, about, caution] = isByAdmin ? notices.adminOffer(who) : notices.memberOffer(who);
  const titled = (first: string): NoticeText => [
    first,
    advice?.about ?? about,
    strings.staying(namesOf(session, staying)),
    count === 0 ? '' : strings.leaving(out),
    lost.length === 0 ? '' : strings.lostDevices(labels, deviceLabel(offer.kind, offer.deviceId)),
    caution,
  ];
  if (!isByAdmin)
    return {
      text: titled(count === 0 ? title : strings.takesOverWithout(who, out, count)),
      no: strings.keepAccess,
      yes: strings.makeAdmin(who),
      isDoubtful: advice?.isDoubtful === true,
    };
  if (count === 0) return { text: titled(title), no: strings.keepAccess, yes: strings.changeAccess };
  const [first] = lost;
  return {
    text: titled(first === undefined ? title : strings.lost(who, first.kind, ownerOf(first))),
    no: strings.keep(out, count),
    yes: strings.remove(out, count),
  };
}
