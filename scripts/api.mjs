/** `npm run api`: rewrites the API reports in api/. scripts/package.test.ts fails if they are out of date. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildDeclarations } from './build-package.mjs';
import { ROOT } from './run.mjs';
import { ensureInstalled } from './setup.mjs';

await ensureInstalled();
const { apiReports } = await import('./api-report.mjs');
const declarations = mkdtempSync(join(tmpdir(), 'peerloom-api-'));
try {
  await buildDeclarations(declarations);
  const reports = apiReports(declarations);
  const folder = join(ROOT, 'api');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  for (const { file, text } of reports) writeFileSync(join(folder, file), text);
} finally {
  rmSync(declarations, { recursive: true, force: true });
}
