/** What the list of who stays knows and says of each device. */
import { catalogueIdOf, type DeviceId } from '../../base/ids.ts';
import type { Candidate } from '../../space/locks/locks.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { shownTitleOf } from '../documents/deleted-documents.ts';
import { isDrawnName } from '../people/first-profile.ts';
import { isAlwaysOn } from '../session/devices.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { knownName } from './names.ts';
import type { Listed } from './staying.ts';
import { words as all } from './words.ts';

const words = all.newLock;

export function listedOf(session: SpaceSession, candidate: Candidate, isLate: boolean): Listed {
  const { deviceId } = candidate;
  const name = knownName(session, deviceId);
  const met = session.met().get(deviceId);
  return {
    ...candidate,
    name,
    isNamed: name !== undefined && name !== 'Someone' && !isDrawnName(name),
    isMet: met !== undefined || session.status().peers.some(peer => peer.deviceId === deviceId),
    isOurs: session.group.ours.includes(deviceId),
    isAlwaysOn: isAlwaysOn(session, deviceId),
    isLate,
    // A device that only reads for a while writes no batch.
    lastMs: Math.max(candidate.lastMs, met?.metMs ?? 0),
  };
}

/** When and by which link it came, and what it last wrote. */
export function factsOf(session: SpaceSession, one: Listed, nowMs: number): readonly [string, string] {
  const { link, lastEdit } = one;
  const maker = (deviceId: DeviceId): string =>
    deviceId === session.deviceId ? words.yourLink : words.linkOf(knownName(session, deviceId));
  const came = [
    words.came(one.firstMs, link === undefined ? words.firstLink : maker(link.deviceId), nowMs),
    one.isMet ? words.lastSeen(one.lastMs, nowMs) : words.neverMet,
    ...(one.isOurs ? [words.yours] : []),
    ...(one.isAlwaysOn ? [words.alwaysOn] : []),
  ];
  const wrote =
    lastEdit && words.wrote(lastEdit.text, documentName(session, lastEdit), lastEdit.wallMs, nowMs);
  return [came.join(' · '), wrote ?? words.wroteNothing];
}

function documentName(session: SpaceSession, { documentId }: NonNullable<Candidate['lastEdit']>): string {
  if (documentId === catalogueIdOf(nobleCrypto, session.spaceId)) return words.theList;
  const { documents, removed } = readCatalogue(session.catalogue.document, session.firstPage);
  const entry = [...documents, ...removed].find(one => one.documentId === documentId);
  if (entry === undefined) return words.aDocument;
  return `“${shownTitleOf(session, entry)}”`;
}
