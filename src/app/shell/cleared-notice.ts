/** Stores the space again if the browser clears its storage, says so, and offers a file. */
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { refillWhenCleared } from '../../space/services/refill.ts';
import { load, preload } from '../chunks.ts';
import { noticeBeside, type Notice } from '../safety/ws-notice.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { spaceNameOf } from '../settings/space-name.ts';
import { clearedStrings as strings } from './browser-strings.ts';

/** `beside`: an element of the space's frame. */
export function watchClearing(session: SpaceSession, runtime: SpaceRuntime, beside: Element): void {
  let line: ((notice: Notice) => void) | undefined;
  let isRefilled = false;
  const show = (hasSavingFailed = false): void => {
    const isPartial = runtime.replica.status().lost > 0;
    const refilled = isPartial ? strings.storedPartly : strings.stored;
    line ??= noticeBeside(beside);
    line({
      urgency: 'urgent',
      title: strings.title,
      about: hasSavingFailed ? strings.failed : isRefilled ? refilled : strings.storing,
      details: strings.details,
      yes: strings.save,
      ...(isRefilled && { no: strings.dismiss }),
      answered: isYes => isYes && void save(),
    });
  };
  const save = async (): Promise<void> => {
    // The documents are in memory, whereas a backup needs the whole log.
    const saved = await runtime.jobs.attempt('exporting the space', async () => {
      const { exportRescue, saveFile } = await load.exportFiles();
      const { name, blob } = await exportRescue(session, spaceNameOf(session));
      await saveFile(name, blob);
    });
    if (!saved.ok || !isRefilled) show(!saved.ok);
  };
  refillWhenCleared(runtime, is => {
    isRefilled = is;
    // The offline copy of the app may be gone too.
    preload('exportFiles');
    show();
    if (is) void session.mailbox?.sync();
  });
}
