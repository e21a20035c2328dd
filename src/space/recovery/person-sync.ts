/**
 * Carries a person's record (the signed list of their devices, spaces and recovery codes) between their
 * devices, and applies it to a space (LOCK32, LOCK33). A copy is encrypted to one device, so there is no
 * shared key that a thief could keep. It travels through that device's inbox on the server and, since a
 * server need not have mailboxes, through the spaces that both devices have.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import { fromHex, toBase64Url, toHex, utf8 } from '../../base/bytes.ts';
import { catalogueIdOf, firstPageIdOf } from '../../base/ids.ts';
import type { Value } from '../../crdt/value.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { bytesIn } from '../../sync/access/keyring.ts';
import type { PublicKey } from '../../sync/access/records.ts';
import { ownKind } from '../access/device-kind.ts';
import { deviceOf } from '../access/access-state.ts';
import type { SpaceAccess } from '../access/space-access.ts';
import { signStatement, verifyStatement } from '../access/statements.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { personScope } from './anchor.ts';
import { despiteRotations, putOf, readBoxes, tokenOf, visitOf } from './boxes.ts';
import { type RecoveryKey, codeIdOf, isKey, isEncryptionKey } from './code.ts';
import type { Person } from './person.ts';
import { fieldsOf, personsIn } from './same-person.ts';
import { openBox, encryptBox } from './encrypted-box.ts';

/** In the catalogue, by `recipient/sender`: a digest of the record, and the encrypted copy. */
const copiesMap = 'personRecords' satisfies StoredKey<'catalogue'>;
const checkEveryMs = 1000;

async function encryptRecord({ tools, device, record }: Person, sealingKey: string): Promise<Uint8Array> {
  const copy = await signStatement(device, personScope, {
    type: 'copy',
    statements: record.statements.map(({ text }) => text),
  });
  return encryptBox(tools, fromHex(sealingKey), { copy });
}

async function ingestCopy(person: Person, box: Uint8Array): Promise<void> {
  const copy = verifyStatement(
    person.tools,
    personScope,
    (await openBox(person.tools, person.device, box)).copy,
  );
  if (copy?.body.type === 'copy' && person.record.isTrusted(copy.signer))
    await person.merge(copy.body.statements);
}

/** Reads the copies that a space has for this device, except those already read, and marks them as read. */
export async function ingestCopies(
  person: Person,
  { admins }: SpaceAccess,
  ingested = new Set<Value>(),
): Promise<void> {
  const copies = admins.catalogue.map(copiesMap);
  for (const { key, isLost } of person.record.devices) {
    const [, box] = fieldsOf(copies.get(`${person.key}/${key}`));
    if (isLost || typeof box !== 'string' || ingested.has(box)) continue;
    await ingestCopy(person, bytesIn(box));
    ingested.add(box);
  }
}

/** Reads this device's inbox. A server that does not answer is skipped. */
export async function fetchRecord(person: Person, signal: AbortSignal): Promise<void> {
  const { tools, record } = person;
  const inbox = record.of('device', person.key)[0]?.body.inbox;
  if (!isKey(inbox) || record.devices.every(({ isLost }) => isLost)) return;
  for (const server of tools.servers.urls)
    await readBoxes(
      request => tools.request(server, request, signal),
      tokenOf(inbox),
      new Set(),
      box => ingestCopy(person, box),
    );
}

/** Uploads the record to the other devices' inboxes. False if that is worth another try. */
export async function sendRecord(person: Person, signal: AbortSignal): Promise<boolean> {
  const { tools, device, record } = person;
  let isSent = true;
  for (const { inbox, isLost } of record.devices) {
    if (inbox === undefined || isLost) continue;
    const token = tokenOf(inbox.secret);
    const secret = tools.crypto.hashParts('peerloom/inbox-upload', [
      await device.agree(fromHex(inbox.sealingKey)),
      device.deviceKey,
    ]);
    const owner = toHex(tools.curves.signingKeyOf(secret));
    for (const server of tools.servers.urls) {
      let reply = await tools.request(server, visitOf(token), signal);
      if (reply.type === 'parts') {
        const replaces = reply.parts.flatMap(part => (part.owner === owner ? part.id : []));
        const put = putOf(tools, secret, {
          token,
          replaces,
          bytes: await encryptRecord(person, inbox.sealingKey),
        });
        reply = await tools.request(server, despiteRotations(put, reply.parts), signal);
      }
      isSent &&= reply.type !== 'refused' || reply.reason === 'not-offered';
    }
  }
  return isSent;
}

/** Keeps one open space and the record in step. */
export class PersonService implements Service {
  readonly #runtime: SpaceRuntime;
  readonly #person: Person;
  readonly #ingested = new Set<Value>();
  #inputs: readonly unknown[] = [];
  #running: Promise<unknown> = Promise.resolve();

  constructor(runtime: SpaceRuntime, person: Person) {
    this.#runtime = runtime;
    this.#person = person;
    runtime.use(this);
  }

  tick(): void {
    this.#runtime.jobs.poll('applying the person’s record', () => this.#applyIfChanged(), checkEveryMs);
  }

  async #applyIfChanged(): Promise<void> {
    const { locks, replica } = this.#runtime;
    const copies = locks.loaded?.admins.catalogue.map(copiesMap);
    const digests = copies?.keys().map(key => fieldsOf(copies.get(key))[0]);
    const inputs = [
      replica,
      this.#person.record,
      locks.state,
      locks.loaded?.statements.count,
      JSON.stringify(digests),
      isBlank(this.#runtime),
    ];
    if (inputs.every((input, at) => input === this.#inputs[at])) return;
    await this.apply();
    this.#inputs = inputs;
  }

  apply(): Promise<void> {
    const applied = this.#running.then(() => this.#apply());
    this.#running = Promise.allSettled([applied]);
    return applied;
  }

  async #apply(): Promise<void> {
    const person = this.#person;
    const { spaceId, platform } = this.#runtime;
    const access = await this.#runtime.locks.load();
    const { codes, statements } = access;
    // The start page's empty space would show in every later recovery.
    if (this.#runtime.replica.isReader || isBlank(this.#runtime)) return;
    await person.addDevices(this.#partners(access));
    await ingestCopies(person, access, this.#ingested);
    await person.noteSpaces([spaceId]);
    if (!statements.find({ type: 'device' }).some(({ signer }) => signer === person.key))
      statements.add(
        await statements.sign({
          type: 'device',
          kind: ownKind(platform),
          sealingKey: toHex(platform.device.sealingKey),
        }),
      );

    const { record, withheld } = person;
    const { current } = record;
    const counts = (key: RecoveryKey): boolean =>
      codes.all().some(one => codeIdOf(one.key) === codeIdOf(key));
    // Also where it counts already: our registration would keep a thief's code alive after the thief is removed.
    const wanted = current && !withheld.includes(spaceId) ? record.heldBy(person.key, current) : undefined;
    await codes.register(wanted, person.replaced.filter(counts));
    await this.#leaveCopies(access);
  }

  /** The devices that this space shows to be the person's, beyond doubt. */
  #partners(access: SpaceAccess): PublicKey[] {
    const { record, key: self } = this.#person;
    const { current } = record;
    const unknown = access.codes
      .registered()
      .filter(({ key, device }) => !record.isTrusted(device) && record.has(key));
    const isPaired = (device: PublicKey): boolean =>
      personsIn(access).persons.pairedWith(deviceOf(self)).includes(deviceOf(device));
    // A recovered device may have replaced the code before this one came online.
    const wasValidFor = (device: PublicKey, key: RecoveryKey): boolean => {
      const enders = new Set(access.codes.endersOf(key));
      return !access.codes.isEnded(key) || (enders.size === 1 && enders.has(device));
    };
    return unknown
      // Anybody can register a code of version 1, but version 1.0 gave it only to the devices that it paired.
      .filter(
        ({ key, device, anchor }) =>
          access.codes.mayWrite(device) &&
          (anchor
            ? anchor.isDirect && key.signingKey === current?.key.signingKey && wasValidFor(device, key)
            : isPaired(device)),
      )
      .map(({ device }) => device);
  }

  async #leaveCopies({ admins, statements, codes }: SpaceAccess): Promise<void> {
    const person = this.#person;
    const { record } = person;
    const { driver } = this.#runtime;
    // Joining one space must not lengthen the log of every other.
    const texts = record.statements.flatMap(({ body, text }) => (body.type === 'spaces' ? [] : text));
    const digest = toHex(nobleCrypto.sha256(utf8(texts.sort().join())).subarray(0, 8));
    for (const { signer, body } of statements.find({ type: 'device' })) {
      if (
        signer === person.key ||
        !record.isTrusted(signer) ||
        !codes.mayWrite(signer) ||
        !isEncryptionKey(body.sealingKey)
      )
        continue;
      const name = `${signer}/${person.key}`;
      // The recipient's own copy shows what it has.
      if (
        [name, `${person.key}/${signer}`].some(
          one => fieldsOf(admins.catalogue.map(copiesMap).get(one))[0] === digest,
        )
      )
        continue;
      const box = toBase64Url(await encryptRecord(person, body.sealingKey));
      if (!driver.isClosed)
        driver.transact(admins.catalogueId, document => document.map(copiesMap).set(name, [digest, box]));
    }
  }
}

/** Nothing is written or named in it, and nobody else is known to have it. */
export function isBlank({ replica, spaceId }: SpaceRuntime): boolean {
  const { root } = replica.document(catalogueIdOf(nobleCrypto, spaceId));
  if (['name', 'documents', 'mailbox'].some(key => root.has(key))) return false;
  return (
    replica.text(firstPageIdOf(nobleCrypto, spaceId)).length === 0 && replica.status().devices.length === 0
  );
}
