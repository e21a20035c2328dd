/** Names a backup file by its space and the date. */
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { titleOf } from '../../workspace/model/titles.ts';
import { untitledOf } from '../documents/by-kind.ts';
import type { SpaceSession } from '../session/space-session.ts';

type Named = Pick<SpaceSession, 'catalogue' | 'firstPage' | 'pageOf'>;

const titleUnits = 400;

/** The name of the space, or of its first document. */
export function spaceNameOf(session: Named): string {
  const { name, documents } = readCatalogue(session.catalogue.document, session.firstPage);
  const [first] = documents;
  if (name !== '' || first === undefined) return name;
  if (first.title !== '' || first.kind !== 'page') return first.title || untitledOf(first.kind);
  return titleOf(session.pageOf(first.documentId).start(titleUnits).split('\n'));
}

/** By the person's own calendar. */
export function dayOf(date: Date): string {
  const two = (part: number): string => String(part).padStart(2, '0');
  return `${String(date.getFullYear())}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
}
