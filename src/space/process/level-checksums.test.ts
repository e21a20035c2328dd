import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { expect, onTestFinished, test } from 'vitest';
import { flipped } from '../../storage/damage.testing.ts';
import { verifyLevelFiles } from './level-checksums.ts';
import { openMemberStorage } from './member-storage.ts';

test.each(['.log', '.ldb'])('a folder with a flipped bit in a %s file is not migrated', async ending => {
  const root = mkdtempSync(join(tmpdir(), 'peerloom-level-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, 'clusters', 'member');
  const database = new ClassicLevel(folder);
  for (let n = 0; n < 50; n++) await database.put(`log/${String(n).padStart(16, '0')}`, 'x'.repeat(5000));
  if (ending === '.ldb') await database.compactRange('a', 'z');
  await database.close();
  await verifyLevelFiles(folder);
  const file = join(
    folder,
    readdirSync(folder).find(name => name.endsWith(ending))!,
  );
  const bytes = new Uint8Array(readFileSync(file));
  for (const eighth of [0, 3, 7]) {
    writeFileSync(file, flipped(bytes, eighth * bytes.length));
    await expect(openMemberStorage(root, 'member')).rejects.toThrow(`${file} is damaged`);
  }
  // As after a crash.
  writeFileSync(file, bytes.subarray(0, -100));
  await verifyLevelFiles(folder);
});
