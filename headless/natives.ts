/**
 * The native packages that an always-on copy needs. An installation may lack them, and then it can do
 * everything else.
 */
import { errorMessage } from '../src/base/errors.ts';

const natives: readonly {
  readonly name: string;
  readonly does: string;
  readonly load: () => Promise<unknown>;
}[] = [
  { name: 'classic-level', does: 'keeps it on the disk', load: () => import('classic-level') },
  { name: 'node-datachannel', does: 'connects it with people', load: () => import('node-datachannel') },
];

/** Resolves with a readable message if a package is missing or does not run on this system. */
export async function missingNative(): Promise<string | undefined> {
  for (const { name, does, load } of natives) {
    try {
      await load();
    } catch (error) {
      const [why = ''] = errorMessage(error).split('\n', 1);
      return [
        `To keep a copy takes the package ${name}, which ${does}. Here it does not load:`,
        `  ${why}`,
        'It is installed with Peerloom unless optional packages are left out: install Peerloom once more, with',
        '--include=optional. The app and its server need neither that package nor a compiler.',
      ].join('\n');
    }
  }
  return undefined;
}
