/** Opens the runtime of the library in Node. */
import { OpenFailure } from '../open-failure.ts';
import type { RuntimeOptions, SpaceRuntime } from '../runtime/space-runtime.ts';
import type { FolderOptions } from './folder.ts';
import { loadWebRtc } from './webrtc.ts';

/** How many spaces are open in this process. */
let openCount = 0;

export async function openInFolder(folder: FolderOptions, options: RuntimeOptions): Promise<SpaceRuntime> {
  // These load native packages, which a server that only renders pages need not have.
  const [{ openFolder }, { StoreBusy }, webRtc] = await Promise.all([
    import('./folder.ts'),
    import('./level-store.ts'),
    loadWebRtc(),
  ]);
  const { runtime } = await openFolder(folder, options).catch((cause: unknown) => {
    throw new OpenFailure(cause instanceof StoreBusy ? 'busy' : 'disk', cause);
  });
  openCount++;
  runtime.use({
    close: async () => {
      // The links close in this turn. Ending WebRTC after them lets the process exit.
      await Promise.resolve();
      if (--openCount === 0) await webRtc?.endNodeWebRtc();
    },
  });
  return runtime;
}
