// Writes a space to a folder of Markdown and CSV: node export-space.ts LINK FOLDER
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openSpace, serversOf } from 'peerloom/space';
import { openWorkspace } from 'peerloom/workspace';

const [link, target] = process.argv.slice(2);
if (link === undefined || target === undefined) throw new Error('Usage: export-space.ts LINK FOLDER');

const space = await openSpace({
  folder: 'export-data',
  link,
  signaling: serversOf(link),
  mailbox: 'if-on',
});
await space.whenSynced({ mailbox: true, signal: AbortSignal.timeout(60_000) }).catch((cause: unknown) => {
  throw new Error('Nothing was exported: no member and no mailbox sent the space within a minute.', {
    cause,
  });
});
const workspace = await openWorkspace(space);

// Any member can choose a title, so it must not be used as a path.
const safe = (name: string) => name.slice(0, 60).replace(/[^\p{L}\p{M}\p{N} _-]/gu, '_') || 'Untitled';

for (const { id, kind, title, folder } of workspace.list()) {
  if (kind === 'unknown') continue;
  const document = workspace.open(kind, id);
  const directory = join(target, ...folder.map(safe));
  const file = join(directory, `${safe(title)} ${id.slice(0, 8)}`);
  mkdirSync(directory, { recursive: true });
  writeFileSync(`${file}.md`, document.toMarkdown());
  if (document.kind !== 'page') writeFileSync(`${file}.csv`, document.toCSV());
}
await space.close();
