/** The facts shown about each device in the dialog that chooses who stays a member after a key rotation. */
import { catalogueIdOf, type DeviceId } from '../../base/ids.ts';
import type { Candidate } from '../../space/access/api.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { shownTitleOf } from '../documents/deleted-documents.ts';
import { isDrawnName } from '../people/first-profile.ts';
import { isAlwaysOn } from '../session/devices.ts';
import type {
  ContentSession,
  DocumentsSession,
  PeopleSession,
  SpaceSession,
} from '../session/space-session.ts';
import { storedName, knownName } from './names.ts';
import type { Listed } from './staying.ts';
import { strings, type EditedLocation } from './rotation-strings.ts';
import { whenOf } from '../../ui/format.ts';

export function listedOf(
  session: PeopleSession & Pick<SpaceSession, 'group'>,
  candidate: Candidate,
  isLate: boolean,
): Listed {
  const { deviceId } = candidate;
  const name = knownName(session, deviceId);
  const stored = storedName(session, deviceId);
  const met = session.met().get(deviceId);
  return {
    ...candidate,
    name,
    isNamed: stored !== undefined && stored !== 'Someone' && !isDrawnName(stored),
    isMet: met !== undefined || session.status().peers.some(peer => peer.deviceId === deviceId),
    isOurs: session.group.ours.includes(deviceId),
    isAlwaysOn: isAlwaysOn(session, deviceId),
    isLate,
    // A device that only reads for a while writes no batch.
    lastMs: Math.max(candidate.lastMs, met?.metMs ?? 0),
  };
}

/** When and by which link it joined, and what it last wrote. */
export function factsOf(session: ContentSession, one: Listed, nowMs: number): readonly [string, string] {
  const { link, lastEdit } = one;
  const when = whenOf(one.firstMs, nowMs);
  const byLinkOf = (deviceId: DeviceId): string =>
    deviceId === session.deviceId
      ? strings.came.byYourLink(when)
      : strings.came.byLinkOf(when, knownName(session, deviceId));
  const came = [
    link === undefined ? strings.came.byFirstLink(when) : byLinkOf(link.deviceId),
    one.isMet ? strings.lastSeen(one.lastMs, nowMs) : strings.neverMet,
    ...(one.isOurs ? [strings.yours] : []),
    ...(one.isAlwaysOn ? [strings.alwaysOn] : []),
  ];
  const wrote =
    lastEdit && strings.wrote(lastEdit.text, locationOf(session, lastEdit), whenOf(lastEdit.wallMs, nowMs));
  return [came.join(' · '), wrote ?? strings.wroteNothing];
}

function locationOf(
  session: DocumentsSession,
  { documentId }: NonNullable<Candidate['lastEdit']>,
): EditedLocation {
  if (documentId === catalogueIdOf(nobleCrypto, session.spaceId)) return { kind: 'list', title: '' };
  const { documents, removed } = readCatalogue(session.catalogue.document, session.firstPage);
  const entry = [...documents, ...removed].find(one => one.documentId === documentId);
  if (entry === undefined) return { kind: 'unknown', title: '' };
  return { kind: 'document', title: shownTitleOf(session, entry) };
}
