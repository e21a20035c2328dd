/** Reports what an item was called when people booked it or voted for it. */
import type { DeviceId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { cleanTitle } from '../../base/values.ts';
import type { Directory } from '../../workspace/model/people.ts';
import { strings } from './editing-strings.ts';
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
  const byTitle = new Map<string, { others: Set<string>; hasSelf: boolean }>();
  for (const { id, deviceId, name } of parties) {
    const former = cleanTitle(titles.get(id));
    if (former === '' || former === title) continue;
    const people = byTitle.get(former) ?? { others: new Set(), hasSelf: false };
    byTitle.set(former, people);
    if (directory.isSame(deviceId, self)) people.hasSelf = true;
    else people.others.add(nameOf(name));
  }
  if (byTitle.size === 0) return [];
  const { value: renamed, write } = document.map('renamed').register(subjectOf(node));
  const [to, by] = Array.isArray(renamed) ? (renamed as readonly Value[]) : [];
  const renamer = to === title ? directory.authorOf(write, by) : '';
  return [...byTitle].map(([former, { others, hasSelf }]) => {
    const trace = (hasSelf ? strings.traceWithYou : strings.trace)([...others], verb, former);
    return renamer ? `${trace} ${strings.renamedBy(renamer)}` : trace;
  });
}
