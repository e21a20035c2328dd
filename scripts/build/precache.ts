/** Builds a service worker, the app's or the Lab's, behind the list of files that it caches (src/ui/precache.ts). */
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { build } from 'vite';

export interface ListedFile {
  /** Relative to the build's root. */
  readonly url: string;
  readonly bytes: Uint8Array;
  /** Further fields of its entry, for the worker that reads them. */
  readonly fields?: Readonly<Record<string, string | boolean>>;
}

/** signaling-server/http/other-servers.ts and sizes.mjs find entries by this spelling. */
function entryOf({ url, bytes, fields }: ListedFile): string {
  const revision = url.startsWith('assets/') ? null : createHash('md5').update(bytes).digest('hex');
  const pairs = Object.entries({ url, revision, ...fields });
  return `{${pairs.map(([name, value]) => `${name}:${JSON.stringify(value)}`).join(',')}}`;
}

/** Bundles the module `input` into the file `path`. The module reads the list as `precachedFiles`. */
export async function writeServiceWorker(
  path: string,
  input: string,
  files: readonly ListedFile[],
): Promise<void> {
  const built = await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    build: { write: false, rolldownOptions: { input, output: { format: 'iife' } } },
  });
  if (!('output' in built)) throw new Error(`The service worker ${input} was not built.`);
  writeFileSync(path, `const precachedFiles=[${files.map(entryOf).join(',')}];\n${built.output[0].code}`);
}
