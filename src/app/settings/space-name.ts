/** Names a backup file by its space. */
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { titleOfPage } from '../../workspace/model/titles.ts';
import { untitledOf } from '../documents/by-kind.ts';
import type { SpaceSession } from '../session/space-session.ts';

type Named = Pick<SpaceSession, 'catalogue' | 'firstPage' | 'pageOf'>;

/** The name of the space, or of its first document. */
export function spaceNameOf(session: Named): string {
  const { name, documents } = readCatalogue(session.catalogue.document, session.firstPage);
  const [first] = documents;
  if (name !== '' || first === undefined) return name;
  if (first.title !== '' || first.kind !== 'page') return first.title || untitledOf(first.kind);
  return titleOfPage(session.pageOf(first.documentId));
}
