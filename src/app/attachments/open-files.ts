/** The files of the space that is open in this tab. */
import type { FileHost } from '../../space/files/file-driver.ts';
import { Files } from '../../space/files/files.ts';
import { fileListIdOf } from '../../space/files/list-id.ts';
import { tabFileEngine } from '../../space/tab/tab-files.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { additionsOf } from './additions.ts';

const opened = new WeakMap<SpaceSession, Files>();

/** This device holds files that are not safe yet by the space's setting. */
const holdsUnsafe = (files: Files): boolean =>
  files.list().some(({ status }) => !status.isSafe && status.holders.some(({ isSelf }) => isSelf));

export function filesOf(session: SpaceSession, driver: FileHost['driver'], mesh: FileHost['mesh']): Files {
  const known = opened.get(session);
  if (known !== undefined) return known;
  const { spaceId } = session;
  const files = new Files({
    driver,
    mesh,
    list: session.valuesOf(fileListIdOf(spaceId)),
    load: () => Promise.resolve(tabFileEngine(spaceId)),
    isProtected: () => session.isProtected(),
  });
  opened.set(session, files);
  addEventListener('beforeunload', event => {
    if (driver.isClosed) return;
    if (additionsOf(session).isBusy || holdsUnsafe(files)) event.preventDefault();
  });
  // At once, so that another tab takes over the device's copies.
  addEventListener('pagehide', () => void files.close());
  return files;
}

/** The session of the screen that an element is in. Editors make their widgets without one. */
export function sessionAround(element: Element): SpaceSession | undefined {
  for (
    let node: Node | null = element;
    node !== null;
    node = node instanceof ShadowRoot ? node.host : node.parentNode
  )
    if ('session' in node && node.session !== undefined) return node.session as SpaceSession;
  return undefined;
}
