/** The process that released.test.ts runs: it migrates all members in a folder, and is killed at one step. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { openMemberStorage } from '../../../space/process/member-storage.ts';
import { MemberDisk } from './member-disk.ts';

const [dataDir = '', step] = process.argv.slice(2);
/** Garbage collection would close their files. */
const opened = new Set<unknown>();
for (const name of readdirSync(join(dataDir, 'clusters'))) {
  const storage = (await openMemberStorage(dataDir, name, true))!;
  opened.add(storage);
  await new Promise<void>(reached => {
    const hang = () => new Promise<never>(() => reached());
    if (step === 'commit') storage.store.commit = hang;
    else if (step === 'witness') storage.witness!.write = hang;
    else storage.legacy.clear = hang;
    void MemberDisk.open(storage);
  });
}
process.kill(process.pid, 'SIGKILL');
