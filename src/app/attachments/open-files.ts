/** The files of the space that is open in this tab. */
import type { Files } from '../../space/files/files.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { useFiles } from '../../space/services/files.ts';
import { guardClosing } from '../../ui/close-guards.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { additionsOf } from './additions.ts';

const opened = new WeakMap<SpaceSession, Files>();

/** This device holds files that have too few copies elsewhere, and that no mailbox will deliver. */
const holdsUnsafe = (files: Files, { mailbox }: Pick<SpaceSession, 'mailbox'>): boolean =>
  files
    .list()
    .some(
      ({ id, status: { holders, silentHolders, needed } }) =>
        holders.length + silentHolders.length < needed &&
        holders.some(({ isSelf }) => isSelf) &&
        (mailbox?.status.isOn !== true || mailbox.status.filesLeftOut.some(file => file.id === id)),
    );

export function filesOf(session: SpaceSession, runtime: SpaceRuntime): Files {
  const known = opened.get(session);
  if (known !== undefined) return known;
  const files = useFiles(runtime);
  opened.set(session, files);
  const isAtRisk = (): boolean => additionsOf(session).isBusy || holdsUnsafe(files, session);
  guardClosing({ risk: 'files', isAtRisk }, runtime.stopped);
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
