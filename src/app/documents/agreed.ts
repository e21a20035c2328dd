/**
 * The title that something had when a person booked it or voted for it. A rename is visible as a
 * difference from the present title, even if the person who renamed it had not yet seen the
 * booking, or used an older version.
 */
import type { DeviceId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { listOf } from '../../ui/quantities.ts';
import { cleanTitle, keyOf } from '../../ui/values.ts';
import { encodePerson, personIn, type Directory, type PersonRef } from '../people/directory.ts';
import { words } from './editing-words.ts';

/** One booking or one vote. */
export interface Party {
  /** Unique among those of one node: the name of a wish, or the device of a ballot. */
  readonly id: string;
  readonly deviceId: DeviceId;
  readonly name: string;
}

/** Without a node: the title of the document. */
const subjectOf = (node: OpId | undefined): string => (node === undefined ? 'title' : keyOf(node));

/** Records the title that a party sees as they book or vote. */
export function recordAgreed(
  document: Document,
  node: OpId | undefined,
  partyId: string,
  title: string,
): void {
  const titles = document.map('agreed').map(subjectOf(node));
  if (titles.get(partyId) !== title) titles.set(partyId, title);
}

interface Rename {
  readonly node: OpId | undefined;
  readonly from: string;
  readonly to: string;
  readonly by: PersonRef;
}

export function recordRename(
  document: Document,
  { node, from, to, by }: Rename,
  parties: readonly Party[],
  directory: Directory,
): void {
  const titles = document.map('agreed').map(subjectOf(node));
  for (const { id, deviceId } of parties)
    if (directory.isSame(deviceId, by.deviceId)) recordAgreed(document, node, id, to);
    // Older versions record no title.
    else if (cleanTitle(titles.get(id)) === '') recordAgreed(document, node, id, from);
  document.map('renamed').set(subjectOf(node), [to, encodePerson(by)]);
}

export interface Viewer {
  readonly deviceId: DeviceId;
  readonly directory: Directory;
}

/** One sentence for each former title that someone agreed to. */
export function tracesOf(
  document: Document,
  { id: node, title }: { readonly id?: OpId; readonly title: string },
  parties: readonly Party[],
  verb: string,
  { deviceId: self, directory }: Viewer,
): readonly string[] {
  if (parties.length === 0) return [];
  const titles = document.map('agreed').map(subjectOf(node));
  const names = new Map<string, Set<string>>();
  for (const { id, deviceId, name } of parties) {
    const former = cleanTitle(titles.get(id));
    if (former === '' || former === title) continue;
    names.set(
      former,
      (names.get(former) ?? new Set()).add(directory.isSame(deviceId, self) ? words.you : name),
    );
  }
  if (names.size === 0) return [];
  const renamed = document.map('renamed').get(subjectOf(node));
  const [to, by] = Array.isArray(renamed) ? (renamed as readonly Value[]) : [];
  const renamer = to === title ? personIn(by, directory).name : '';
  return [...names].map(([former, those]) => words.trace(listOf([...those]), verb, former, renamer));
}
