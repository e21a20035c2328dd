/** Says what an item was called when people booked it or voted for it. */
import type { DeviceId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { listOf } from '../../ui/format.ts';
import { cleanTitle } from '../../base/values.ts';
import type { Directory } from '../../workspace/model/people.ts';
import { words } from './editing-words.ts';
import { subjectOf, type Party } from '../../workspace/model/agreed.ts';
import { type Verb } from './kind.ts';
import { nameOf } from '../../ui/names.ts';

export interface Viewer {
  readonly deviceId: DeviceId;
  readonly directory: Directory;
}

/** One sentence for each former title that someone agreed to. */
export function tracesOf(
  document: Document,
  { id: node, title }: { readonly id?: OpId; readonly title: string },
  parties: readonly Party[],
  verb: Verb,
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
      (names.get(former) ?? new Set()).add(directory.isSame(deviceId, self) ? words.you : nameOf(name)),
    );
  }
  if (names.size === 0) return [];
  const { value: renamed, write } = document.map('renamed').register(subjectOf(node));
  const [to, by] = Array.isArray(renamed) ? (renamed as readonly Value[]) : [];
  const renamer = to === title ? directory.authorOf(write, by) : '';
  return [...names].map(([former, those]) =>
    [words.trace(listOf([...those]), verb, former), renamer && words.renamedBy(renamer)]
      .filter(Boolean)
      .join(' '),
  );
}
