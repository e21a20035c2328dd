/** Builds a service worker, the app's or the Lab's, behind the list of files that it caches (src/ui/precache.ts). */
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'vite';

export interface ListedFile {
  /** Relative to the build's root. */
  readonly url: string;
  readonly bytes: Uint8Array;
  /** Further fields of its entry, for the worker that reads them. */
  readonly fields?: Readonly<Record<string, string | boolean>>;
}

/** As `belongsToBuild` in src/ui/precache.ts checks it. */
const revisionOf = ({ url, bytes }: ListedFile): string | null =>
  url.startsWith('assets/') ? null : createHash('sha256').update(bytes).digest('hex').slice(0, 16);

/** A page names its own revision. Its hash would not do, since servers and proxies rewrite pages. */
function stampPage(root: string, file: ListedFile): void {
  const text = Buffer.from(file.bytes).toString();
  if (!text.includes('<html')) throw new Error(`${file.url} has no <html> tag for its revision.`);
  writeFileSync(
    join(root, file.url),
    text.replace('<html', `<html data-revision="${revisionOf(file) ?? ''}"`),
  );
}

/** signaling-server/http/page-settings.ts and sizes.mjs find entries by this spelling. */
function entryOf(file: ListedFile): string {
  const pairs = Object.entries({ url: file.url, revision: revisionOf(file), ...file.fields });
  return `{${pairs.map(([name, value]) => `${name}:${JSON.stringify(value)}`).join(',')}}`;
}

/**
 * Bundles the module `input` into the file `path`, in the build's root. The module reads the list as
 * `precachedFiles`. The listed pages are written again, with their revisions.
 */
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
  for (const file of files) if (file.url.endsWith('.html')) stampPage(dirname(path), file);
  writeFileSync(path, `const precachedFiles=[${files.map(entryOf).join(',')}];\n${built.output[0].code}`);
}
