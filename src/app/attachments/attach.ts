/** Adds files to the space, and links to them from a text. */
import { fileLinkOf } from '../../space/files/address.ts';
import type { SpaceFile } from '../../space/files/space-file.ts';
import type { PageSession } from '../session/document-session.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { additionsOf } from './additions.ts';
import { sessionAround } from './open-files.ts';

export interface AttachTarget {
  /** Any element of the screen that asks. */
  readonly from: Element;
  readonly page: PageSession;
  /** Undefined: the beginning of the text. Others may edit while the files are read. */
  readonly after: ReturnType<PageSession['anchorOf']> | undefined;
}

/** Undefined if it failed or was cancelled. */
export function addFile(session: SpaceSession, content: File): Promise<SpaceFile | undefined> {
  showAdditions(session);
  return additionsOf(session).add(content);
}

export function showAdditions(session: SpaceSession): void {
  if (document.querySelector('ws-adding') === null)
    document.body.append(
      Object.assign(document.createElement('ws-adding'), { session, className: 'floating' }),
    );
}

/** The links are written even if the editor has been closed meanwhile. Each has a line of its own.
 * Resolves with where the last one ends. */
export async function attach(
  { from, page, after }: AttachTarget,
  chosen: readonly File[],
): Promise<number | undefined> {
  const session = sessionAround(from);
  if (session === undefined) return undefined;
  showAdditions(session);
  let anchor = after;
  for (const added of chosen.map(content => additionsOf(session).add(content))) {
    const file = await added;
    if (file === undefined) continue;
    const text = page.text();
    const at = anchor === undefined ? 0 : (page.positionOf(anchor)?.to ?? text.length);
    const before = at === 0 || text[at - 1] === '\n' ? '' : '\n';
    const link = before + fileLinkOf(file.name, file.id);
    page.replace(at, at, text[at] === '\n' ? link : `${link}\n`);
    anchor = page.anchorOf(at, at + link.length);
  }
  return anchor === after ? undefined : anchor && page.positionOf(anchor)?.to;
}
