/** Checks what the screens promise about a long history, whatever has happened to disks and links. */
import { copyLog } from '../../space/backup/copy-log.ts';
import { feedBatches } from '../../space/backup/ingest-backup.ts';
import { decodeBatch, isPack } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { must } from '../checker.ts';
import { VirtualDevice } from '../year/device.ts';
import { itemsInMailboxes } from '../year/erasures.ts';
import { eventually } from '../year/violation.ts';
import type { VirtualWorld } from '../year/world.ts';
import { checkItems, type Ledger } from './ledger.ts';
import { intactOn } from './rot.ts';
import type { Tab } from './tab.ts';

export function checkSaved({ name, page }: Tab, authors: readonly Tab[]): void {
  // A page puts line breaks between the first words of two people.
  const text = page.text().replaceAll('\n', '');
  must(new Set(text).size === text.length, 'each letter shows once', () => name);
  for (const author of authors) {
    const lost = author.saved.filter(letter => !text.includes(letter));
    must(
      lost.length === 0,
      'what was saved stays',
      () => `${name} lacks ${String(lost.length)} of ${author.name}`,
    );
  }
}

export function checkConverged(tabs: readonly Tab[]): void {
  for (const tab of tabs) {
    checkSaved(tab, tabs);
    must(
      tab.page.text() === tabs[0]?.page.text(),
      'those who stay have the same',
      () => `${tab.name} differs`,
    );
  }
}

/** The disk has every batch of the log again, and the screen shows that. */
export async function checkDisk({ name, device, runtime: { replica } }: Tab, ledger: Ledger): Promise<void> {
  const intact = await intactOn(device, ledger);
  const lacked = [...ledger.written.keys()].filter(id => !intact.has(id) && replica.has(id));
  must(
    lacked.length === 0,
    'a damaged disk is repaired',
    () => `${name} lacks ${String(lacked.length)} batches`,
  );
  const { lost, peers } = replica.status();
  must(lost === 0, 'a damaged disk is repaired', () => `${name} still reports ${String(lost)} as lost`);
  must(
    peers.every(({ state, behind }) => state !== 'connected' || behind === 0),
    'every copy is counted in the end',
    () => `${name} is shown a peer as behind`,
  );
}

export function checkMailboxes(world: VirtualWorld): void {
  checkItems(
    itemsInMailboxes(world).filter(item => isPack(item) || decodeBatch(nobleCrypto, item).ok),
    'a mailbox',
  );
}

/** A backup that is not marked as incomplete gives an empty device all that the tab has stored. */
export async function checkBackup(
  world: VirtualWorld,
  { name, runtime }: Tab,
  mayBeDamaged: boolean,
): Promise<void> {
  const { replica: source } = runtime;
  // Until a newcomer is admitted, its batches count for nobody else.
  if (runtime.locks.state.role !== 'writer') return;
  const link = runtime.locks.shareLink();
  const copy = await copyLog(runtime).catch((error: unknown) => {
    if (source === runtime.replica) throw error;
  });
  if (copy === undefined) return;
  const { backup, missing } = copy;
  must(missing === 0 || mayBeDamaged, 'a sound disk gives a whole backup', () => name);
  checkItems(backup.batches, `the backup of ${name}`);
  // The clock names a branch of a fork even while the disk has only that one.
  const isForking = source.forkedDevices.size > 0 && !source.status().whole;
  if (missing > 0 || isForking || link === '' || source !== runtime.replica) return;
  const empty = Object.assign(new VirtualDevice(world, 'Restored', link), { isProbe: true });
  const { driver, replica } = await empty.open();
  await feedBatches({ driver, replica, run: effects => driver.run(effects) }, backup.batches);
  await eventually(world, 30_000, () =>
    must(
      driver.replica.lacks(backup.clock) === 0,
      'a backup is whole, or says that it is not',
      () =>
        `that of ${name} restores ${String(replica.delivered.length)} batches, and ${String(replica.held.waitingBatches)} wait`,
    ),
  );
  await empty.runtime.stop();
}
