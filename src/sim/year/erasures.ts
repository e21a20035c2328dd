/** Erasing history in the club, and where a deleted word may be afterwards. */
import { MailboxService } from '../../space/services/mailbox.ts';
import { decodeBackup } from '../../sync/backup.ts';
import { isPack, signatureBytes, decodeBatch, statesSection } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { decodePack } from '../../sync/packs/pack.ts';
import { must } from '../checker.ts';
import { VirtualDevice } from './device.ts';
import type { Member } from './member.ts';
import type { VirtualWorld } from './world.ts';
import { Floor } from '../../sync/access/floor.ts';
import { firstPublicationIn } from '../../replica/access/floor-states.ts';
import { withKeptStates } from '../../replica/access/state-logs.ts';

/**
 * The header of a mailbox upload: the voucher that names its device, and the simulator's authentication tag.
 */
const partHeadBytes = 32 + 2 * signatureBytes;

/** With packs inflated, and with those states of state logs to which a publication among the items has the keys. */
function decoded(items: readonly (Uint8Array | undefined)[]): string {
  const all = items.flatMap(item => {
    const pack = item && isPack(item) ? decodePack(nobleCrypto, item) : undefined;
    return pack?.ok === true ? pack.value.map(({ bytes }) => bytes) : (item ?? []);
  });
  return [...all, ...keptStatesIn(all)].map(bytes => new TextDecoder('latin1').decode(bytes)).join();
}

function keptStatesIn(items: readonly Uint8Array[]): Uint8Array[] {
  const found = items.map(bytes => decodeBatch(nobleCrypto, bytes)).flatMap(one => (one.ok ? one.value : []));
  const batches = [...new Map(found.map(one => [one.id, one])).values()].sort(
    (a, b) => a.sequence - b.sequence,
  );
  return batches.flatMap(({ body }, at) =>
    (body.type === 'operations' ? body.sections : []).flatMap(({ kind, documentId: hash }) => {
      const floor = new Floor(hash, { logs: [], forked: [], stateLogs: [] });
      const { kept = [] } =
        (kind === statesSection ? firstPublicationIn(batches.slice(at), floor) : undefined) ?? {};
      const none = { texts: new Map(), documents: new Map() };
      const states =
        withKeptStates(none, kept, name => batches.filter(one => one.replicaId === name)) ?? none;
      return [...states.texts.values(), ...states.documents.values()] as Uint8Array[];
    }),
  );
}

/** Every record of its store, with packs inflated. */
export async function diskOf({ store }: VirtualDevice): Promise<string> {
  const records = Object.values(store.rows).flatMap(rows => [...rows.values()].map(({ record }) => record));
  const singles = (await store.load()).batches.map(({ bytes }) => bytes);
  return decoded([...records, ...singles, ...(await store.readPacks(await store.packKeys()))]);
}

/** Every part on the host, or those that these devices have uploaded. */
export const mailboxesOf = (world: VirtualWorld, uploaders?: readonly VirtualDevice[]): string =>
  decoded(itemsInMailboxes(world, uploaders));

/** Every part of these mailboxes. */
export const mailboxesNamed = ({ host }: VirtualWorld, names: readonly string[]): string =>
  decoded(names.flatMap(name => [...(host.folder.get(name)?.parts.values() ?? [])]).flatMap(itemsIn));

export function itemsInMailboxes({ host }: VirtualWorld, uploaders?: readonly VirtualDevice[]): Uint8Array[] {
  const parts = [...host.folder.values()].flatMap(mailbox => [...mailbox.parts.values()]);
  return parts
    .filter(({ part }) => uploaders?.some(({ name }) => host.uploaders.get(part.owner) === name) !== false)
    .flatMap(itemsIn);
}

function itemsIn({ bytes }: { readonly bytes: Uint8Array }): readonly Uint8Array[] {
  const backup = decodeBackup(bytes.subarray(partHeadBytes));
  return backup.ok ? backup.value.batches : [bytes];
}

export function unsay({ page }: VirtualDevice, word: string): void {
  const from = page.text().indexOf(word);
  if (from >= 0) page.write([{ from, to: from + word.length, insert: '' }]);
}

export class Erasures {
  readonly #world: VirtualWorld;
  readonly #count: (name: string) => void;
  /** By password: the admin who was told that it is erased, or will be. */
  readonly #erased = new Map<string, Member>();
  #pasted = 0;

  constructor(world: VirtualWorld, count: (name: string) => void) {
    this.#world = world;
    this.#count = count;
  }

  /** Each admin pastes a password, which spreads. Then each deletes its own and erases; two do so while apart. */
  async erase(admins: readonly Member[], choice: number, loadMs: number): Promise<void> {
    const world = this.#world;
    const passwords = new Map(admins.map(admin => [admin, `[password ${String(this.#pasted++)}]`]));
    for (const [admin, password] of passwords) admin.append(password);
    // An earlier erasure may have left too short a log for a checkpoint.
    for (let key = 0; key < 40; key++) {
      admins[0]?.append('.');
      await world.sleep(50);
    }
    await world.sleep(2000);
    if (admins.length > 1) for (const { runtime } of admins) runtime.setOnline(false);
    for (const [admin, password] of passwords) {
      unsay(admin, password);
      await world.sleep(100);
      const usualMs = admin.disk.loadMs;
      admin.disk.loadMs = loadMs;
      const erasing = admin.runtime.locks.eraseHistory(admin.name);
      if (admins.length === 1 && choice % 4 < 2) {
        await world.sleep(choice);
        if (choice % 4 === 0) await admin.crash();
        else admin.disk.isFull = true;
      }
      const outcome = await erasing;
      admin.disk.loadMs = usualMs;
      this.#count(outcome.ok ? 'erasures' : 'interruptedErasures');
      if (outcome.ok || outcome.reason === 'unfinished') this.#erased.set(password, admin);
      admin.disk.isFull = false;
      // The app reloads its page, and a program continues in place.
      if (outcome.ok && admins.length === 1 && choice % 3 > 0) await admin.runtime.stop();
      await admin.visit();
      await world.sleep(outcome.ok ? 100 : 20_000);
    }
    if (admins.length === 1) return;
    for (const { runtime } of admins) runtime.setOnline(true);
    await world.sleep(40_000);
  }

  /** Call it once everybody has synced. An erasure may be lost with the only device that has it. */
  async check(founder: Member, staying: readonly Member[]): Promise<void> {
    const passwords = [...this.#erased].flatMap(([password, admin]) =>
      staying.includes(admin) ? password : [],
    );
    if (passwords.length === 0) return;
    const search = (contents: string, where: string): void => {
      const found = passwords.find(password => contents.includes(password));
      must(found === undefined, 'what is erased is gone', () => `${where} has ${String(found)}`);
    };
    for (const member of staying) search(await diskOf(member), `the disk of ${member.name}`);
    search(mailboxesOf(this.#world, staying), 'a mailbox');
    const link = founder.runtime.locks.link('read');
    if (link === undefined) return;
    const reader = new VirtualDevice(this.#world, 'Reader', link);
    await new MailboxService(await reader.open()).sync();
    await this.#world.sleep(5000);
    await reader.runtime.stop();
    search(await diskOf(reader), 'a new reader');
    must(
      reader.page.text() === founder.page.text(),
      'an erasure keeps the present contents',
      () => 'a new reader differs',
    );
    this.#count('erasureChecks');
  }
}
