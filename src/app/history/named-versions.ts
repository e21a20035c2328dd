/**
 * Named versions of a page. Each is a version vector, with one counter per log, so it means the same text on
 * every device, in whatever order the changes arrived there. It is stored in the page's own document of named
 * values.
 */
import { isId, type ReplicaId } from '../../base/ids.ts';
import { counterMax } from '../../base/limits.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import type { PageVersion } from '../session/document-session.ts';
import { cleanTitle } from '../../base/values.ts';

/** No space has more logs than this. */
const logsMax = 4096;

export interface NamedVersion {
  readonly id: string;
  readonly name: string;
  readonly version: PageVersion;
  /**
   * When the moment was named, by the clock of the person who named it, in milliseconds since 1970.
   */
  readonly wallMs: number;
}

/**
 * The past state of a page that is shown: after a number of moments (batches that edited it), or a named
 * version.
 */
export type Past = number | NamedVersion;

const versions = (document: Document) => document.map('versions');

/** The one named last comes first. */
export function readVersions(document: Document): readonly NamedVersion[] {
  return versions(document)
    .keys()
    .filter(isId)
    .flatMap((id): NamedVersion[] => {
      const map = versions(document).map(id);
      const version = versionFrom(map.get('version'));
      const name = cleanTitle(map.get('name'));
      const wallMs = map.get('at');
      if (version === undefined || name === '') return [];
      return [
        { id, name, version, wallMs: typeof wallMs === 'number' && Number.isFinite(wallMs) ? wallMs : 0 },
      ];
    })
    .sort((a, b) => b.wallMs - a.wallMs || (a.id < b.id ? -1 : 1));
}

function versionFrom(value: Value | undefined): PageVersion | undefined {
  if (!Array.isArray(value) || value.length > logsMax) return undefined;
  const version = new Map<ReplicaId, number>();
  for (const entry of value as readonly Value[]) {
    if (!Array.isArray(entry)) return undefined;
    const [replicaId, end] = entry as readonly Value[];
    if (typeof replicaId !== 'string' || !isId(replicaId)) return undefined;
    if (typeof end !== 'number' || !Number.isInteger(end) || end < 0 || end > counterMax) return undefined;
    version.set(replicaId as ReplicaId, end);
  }
  return version;
}

/** `id`: 32 random hexadecimal digits. */
export function nameVersion(
  document: Document,
  id: string,
  name: string,
  version: PageVersion,
  wallMs: number,
): void {
  const map = versions(document).map(id);
  map.set('name', cleanTitle(name));
  map.set(
    'version',
    [...version].map(([replicaId, end]) => [replicaId, end]),
  );
  map.set('at', wallMs);
}

/** The text itself stays in the history, like all text. */
export function forgetVersion(document: Document, id: string): void {
  versions(document).delete(id);
}
