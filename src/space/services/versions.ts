/** Tells whoever runs a program which side must update, since it has no screen that would. */
import { plainLine } from '../../base/plain-line.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { useNames } from './names.ts';

/** Calls `warn` once for each cause. */
export function warnOfOtherVersions(runtime: SpaceRuntime, warn: (line: string) => void): void {
  const names = useNames(runtime);
  const warned = new Set<string>();
  const once = (line: string): void => {
    if (!warned.has(line)) warn(line);
    warned.add(line);
  };
  runtime.use({
    tick: () => {
      const { mustUpdate, outdated } = runtime.replica.otherVersions;
      const failure = names.mailbox?.status.failure;
      if (mustUpdate || failure === 'must-update')
        once('Others use a newer version of Peerloom. Update this one: until then, its changes stay here.');
      if (failure === 'server-outdated')
        once('The server has an older version of Peerloom. Its mailbox works again once it is updated.');
      for (const deviceId of outdated) {
        const name = plainLine(names.names.get(deviceId)?.name ?? deviceId.slice(0, 8));
        once(
          `The device ${JSON.stringify(name)} has an older version of Peerloom, and syncs again once it is updated.`,
        );
      }
    },
  });
}
