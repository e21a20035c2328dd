import { catalogueIdOf } from '../../base/ids.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { useNames } from '../../space/services/names.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { SignedDirectory } from '../../workspace/model/signed-directory.ts';
import { GuestService, type GuestSources } from './service.ts';

/** Serves guests with the names that are in the log, so that a tab and an always-on copy publish the same view. */
export function useGuests(runtime: SpaceRuntime, sources: Omit<GuestSources, 'directory'>): GuestService {
  const directory = new SignedDirectory(
    runtime,
    useNames(runtime),
    runtime.documents.valuesOf(catalogueIdOf(nobleCrypto, runtime.spaceId)),
  );
  return new GuestService(runtime, {
    ...sources,
    directory: () => directory.verify().then(() => directory.read()),
  });
}
