/** Puts an offer to change access as a question whose two buttons say what they do. */
import type { Offer } from '../../space/locks/locks.ts';
import { nameOf } from '../../ui/names.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { NoticeText } from '../status/notice-text.ts';
import { knownName, namesOf, namesOfRemoved } from './names.ts';
import { notices, words } from './notice-words.ts';
import { words as all } from './words.ts';
import { deviceLabel } from '../people/device-name.ts';

interface OfferQuestion {
  readonly text: NoticeText;
  readonly no: string;
  readonly yes: string;
}

export function offerQuestion(session: SpaceSession, offer: Offer): OfferQuestion {
  const { devices: staying, lost = [], isByAdmin = false } = offer;
  const who = nameOf(offer.name);
  const ownerOf = ({ isOwn, deviceId }: (typeof lost)[number]): string | undefined =>
    isOwn ? undefined : nameOf(knownName(session, deviceId) ?? '');
  const others = session
    .status()
    .devices.map(({ deviceId }) => deviceId)
    .filter(deviceId => !staying.includes(deviceId) && !lost.some(one => one.deviceId === deviceId));
  // The question covers every device that goes, so that a report of a loss cannot hide a removal.
  const out = [
    ...lost.map(one => all.deviceOf(ownerOf(one) ?? who, one.kind)),
    ...namesOfRemoved(session, others, staying),
  ];
  const count = lost.length + others.length;
  const labels = lost.map(({ kind, deviceId }) =>
    words.lastMet(deviceLabel(kind, deviceId), session.met().get(deviceId)?.metMs),
  );

  const [title, about, caution] = isByAdmin ? notices.adminOffer(who) : notices.memberOffer(who);
  const titled = (first: string): NoticeText => [
    first,
    about,
    words.staying(namesOf(session, staying)),
    count === 0 ? '' : words.leaving(out),
    lost.length === 0 ? '' : words.lostDevices(labels, deviceLabel(offer.kind, offer.deviceId)),
    caution,
  ];
  if (!isByAdmin)
    return {
      text: titled(count === 0 ? title : words.takesOverWithout(who, out, count)),
      no: words.keepAccess,
      yes: words.makeAdmin(who),
    };
  if (count === 0) return { text: titled(title), no: words.keepAccess, yes: words.changeAccess };
  const [first] = lost;
  return {
    text: titled(first === undefined ? title : words.lost(who, first.kind, ownerOf(first))),
    no: words.keep(out, count),
    yes: words.remove(out, count),
  };
}
