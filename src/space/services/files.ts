/** The attached files of an open space. */
import type { FileHost } from '../files/file-driver.ts';
import { Files } from '../files/files.ts';
import { fileListIdOf } from '../files/list-id.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { startedFiles } from './started.ts';

/** Starts the service. The runtime's mailbox then carries the files too. */
export function useFiles(
  runtime: SpaceRuntime,
  limits: Pick<FileHost, 'isAlwaysOn' | 'bytesMax'> = {},
): Files {
  const { documents, driver, platform, spaceId } = runtime;
  const files = runtime.use(
    new Files({
      ...limits,
      driver,
      runtime,
      system: platform,
      jobs: () => runtime.jobs,
      mesh: platform.network.mesh,
      list: documents.valuesOf(fileListIdOf(spaceId)),
      load: () => platform.load.files(spaceId),
      isProtected: () => runtime.isProtected,
    }),
  );
  startedFiles.set(runtime, files);
  return files;
}
