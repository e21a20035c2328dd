/**
 * The recovery codes of a space's members (LOCK30, LOCK31). A lock changes the key and the mailbox, so a
 * printed code can hold neither. It has a fixed place on the server instead, where members keep a
 * *pointer*: a current editing link, sealed to the code.
 */
import { fromHex, toBase64Url, toHex } from '../../base/bytes.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import { isWeakKey } from '../../base/weak-keys.ts';
import type { Value } from '../../crdt/value.ts';
import { mailboxKeysOf } from '../../mailbox/keys.ts';
import { partIdOf } from '../../mailbox/messages.ts';
import { putBytes } from '../../mailbox/parts.ts';
import type { MailboxPorts } from '../../mailbox/ports.ts';
import { codeNoncePrefix, messageOf, type Statement } from '../../replica/group/person-records.ts';
import { idsOf } from '../../sync/locks/access.ts';
import type { PublicKey } from '../../sync/locks/records.ts';
import type { AccessContext, Admins } from '../locks/admins.ts';
import { deviceOf } from '../locks/lock-state.ts';
import type { Locks } from '../locks/locks.ts';
import type { EnterOldRoom } from '../locks/old-rooms.ts';
import { run } from '../mailbox/ports.ts';
import { isKey, isRecoveryKey, type RecoveryCode, type RecoveryKey } from './code.ts';
import { writeSamePerson } from './same-person.ts';
import { sealBox } from './sealed-box.ts';
import { bytesIn } from '../../sync/locks/keyring.ts';

/** In the catalogue: registrations by `code/device`, pointers by code, and the set of ended codes. */
const [registrationsMap, pointersMap, endedSet] = ['recovery', 'recoveryPointers', 'recoveryEnded'];
const renewEveryMs = 2000;
/** Where the server keeps no pointers, one socket visits the codes' rooms in turn. */
const visitMs = 10_000;

export interface Registration {
  readonly key: RecoveryKey;
  readonly device: PublicKey;
  /** The device's half of a statement that it and the code are one person. */
  readonly signature: Uint8Array;
}

type Context = AccessContext & { readonly enterOldRoom: EnterOldRoom };
type Owner = Pick<Locks, 'link' | 'state'> & { readonly admins: Admins };

const fieldsOf = (value: Value | undefined): readonly Value[] =>
  Array.isArray(value) ? (value as Value[]) : [];

export class Codes {
  readonly #context: Context;
  readonly #locks: Owner;
  readonly #device: PublicKey;
  readonly #verified = new Map<string, boolean>();
  /** The pointers that the server is known to have. */
  readonly #deposited = new Set<string>();
  #renewing: Promise<void> | undefined;
  #renewedMs = -Infinity;
  #visit: { readonly pointer: string; readonly room: ReturnType<EnterOldRoom> } | undefined;

  constructor(context: Context, locks: Owner) {
    this.#context = context;
    this.#locks = locks;
    this.#device = toHex(context.platform.device.deviceKey);
  }

  /** The registrations that count. */
  all(): Registration[] {
    const { ciphers, driver } = this.#context;
    const map = this.#locks.admins.catalogue.map(registrationsMap);
    return map.keys().flatMap(name => {
      const [[signingKey, device], [sealingKey, place, signature]] = [
        name.split('/'),
        fieldsOf(map.get(name)),
      ];
      const key = { signingKey, sealingKey, place };
      if (!isKey(device) || driver.replica.gate?.access.writers.has(device) === false) return [];
      if (
        !isRecoveryKey(key) ||
        this.isEnded(key) ||
        !(signature instanceof Uint8Array) ||
        signature.length !== 64
      )
        return [];
      const signed = name + key.sealingKey + key.place + toHex(signature);
      const holds =
        this.#verified.get(signed) ??
        (!isWeakKey(fromHex(device)) &&
          ciphers.curves.verify(fromHex(device), this.#statementOf(key, device).message, signature));
      this.#verified.set(signed, holds);
      return holds ? { key, device, signature } : [];
    });
  }
  isCode(key: PublicKey): boolean {
    return this.#locks.admins.catalogue.map(pointersMap).has(key);
  }
  isEnded({ signingKey }: RecoveryKey): boolean {
    return this.#locks.admins.catalogue.root.gSet(endedSet).has(signingKey);
  }
  /** In base64url. Undefined unless it is for the locks in force. */
  pointerOf({ signingKey }: RecoveryKey): string | undefined {
    const [under, box] = fieldsOf(this.#locks.admins.catalogue.map(pointersMap).get(signingKey));
    return under === this.#under && typeof box === 'string' ? box : undefined;
  }
  /** Where the code finds the way to this space now. */
  reachOf(key: RecoveryKey): 'server' | 'members' | 'nowhere' {
    const pointer = this.#isActive && !this.isEnded(key) ? this.pointerOf(key) : undefined;
    return pointer === undefined ? 'nowhere' : this.#deposited.has(pointer) ? 'server' : 'members';
  }
  /** The pointers of the codes that count. */
  pointers(): Map<string, RecoveryKey> {
    return new Map(
      this.all().flatMap(({ key }) => {
        const pointer = this.pointerOf(key);
        return pointer === undefined ? [] : [[pointer, key] as const];
      }),
    );
  }

  /** Makes `key` this person's code, and ends those that it replaces. May be repeated. */
  async register(key: RecoveryKey, replaced: readonly RecoveryKey[] = []): Promise<void> {
    const [{ driver, platform }, { catalogueId }] = [this.#context, this.#locks.admins];
    const signature = await platform.device.sign(this.#statementOf(key, this.#device).message);
    if (driver.isClosed) return;
    const isNew =
      !this.isEnded(key) &&
      !this.#locks.admins.catalogue.map(registrationsMap).has(`${key.signingKey}/${this.#device}`);
    driver.transact(catalogueId, ({ root }) => {
      for (const old of replaced) if (!this.isEnded(old)) root.gSet(endedSet).add(old.signingKey);
      if (isNew)
        root
          .map(registrationsMap)
          .set(`${key.signingKey}/${this.#device}`, [key.sealingKey, key.place, signature]);
    });
    await this.#renewing;
    await this.#renew();
  }

  /** On a recovered device: becomes the code's person, and takes its admin rights. */
  async claim(code: RecoveryCode): Promise<void> {
    const { admins } = this.#locks;
    await this.register(code.key);
    for (const { key, device, signature } of this.all()) {
      if (key.signingKey !== code.key.signingKey) continue;
      const { statement, message } = this.#statementOf(key, device);
      const signatures = [
        { deviceKey: fromHex(device), signature },
        { deviceKey: code.deviceKey, signature: await code.sign(message) },
      ];
      writeSamePerson(admins, { statement, signatures });
    }
    await admins.grant(this.#device, code);
  }

  /** Puts the pointers at their places. Unless `checksAll`, those that were there before are assumed to be. */
  async deposit(ports: MailboxPorts, checksAll: boolean): Promise<void> {
    await this.#renew();
    for (const [pointer, { place }] of this.#isActive ? this.pointers() : []) {
      if (this.#deposited.has(pointer) && !checksAll) continue;
      const keys = mailboxKeysOf(ports.crypto, fromHex(place));
      const reply = await ports.request({
        type: 'fetch',
        token: keys.token,
        isVisit: true,
        wantsBytes: false,
        known: [],
      });
      if (reply.type !== 'parts') return;
      if (!reply.parts.some(({ id, owner }) => id === partIdOf(ports.crypto, owner, bytesIn(pointer)))) {
        this.#deposited.delete(pointer);
        const { owner } = await ports.uploadKey(keys.name);
        const replaces = reply.parts.flatMap(part => (part.owner === owner ? part.id : []));
        // As a lock part it has reserved room, and no other part can block it.
        if (
          typeof (await run(
            putBytes(ports, keys, bytesIn(pointer), { isLock: true, replaces, seenLocks: [] }),
          )) === 'string'
        )
          continue;
      }
      this.#deposited.add(pointer);
    }
  }

  tick(): void {
    const { driver, enterOldRoom, platform, ciphers } = this.#context;
    const nowMs = platform.clock.monotonicMs();
    if (nowMs - this.#renewedMs < renewEveryMs || !this.#locks.admins.catalogue.root.has(registrationsMap))
      return;
    this.#renewedMs = nowMs;
    void this.#renew();
    const waiting =
      this.#isActive && driver.replica.isOnline
        ? [...this.pointers()].filter(([one]) => !this.#deposited.has(one))
        : [];
    const [pointer, key] = waiting[Math.floor(nowMs / visitMs) % waiting.length] ?? [];
    if (pointer === this.#visit?.pointer) return;
    this.close();
    if (pointer === undefined || key === undefined) return;
    const room: ReturnType<EnterOldRoom> = enterOldRoom(
      spaceKeysOf(ciphers.crypto, fromHex(key.place)),
      platform.network.servers,
      {
        present: session => room.send(session, pointer),
        note: () => undefined,
      },
    );
    room.setOnline(true);
    this.#visit = { pointer, room };
  }
  close(): void {
    this.#visit?.room.close();
    this.#visit = undefined;
  }

  get #under(): string {
    return idsOf(this.#context.driver.replica.gate?.access.locks ?? []).join();
  }
  get #isActive(): boolean {
    const [{ role, isMoving, leftOut }, { driver }] = [this.#locks.state, this.#context];
    return (
      role === 'writer' &&
      !isMoving &&
      leftOut === undefined &&
      !driver.isClosed &&
      driver.replica.gate?.isBehind !== true &&
      !driver.replica.isRecovering
    );
  }

  /** If it fails, the next tick tries again. */
  #renew(): Promise<void> {
    return (this.#renewing ??= this.#writePointers()
      .catch(() => undefined)
      .finally(() => (this.#renewing = undefined)));
  }
  async #writePointers(): Promise<void> {
    const [{ ciphers, driver, platform, spaceId }, { admins }] = [this.#context, this.#locks];
    const { replica } = driver;
    // Behind a lock there may be news that a code has ended.
    const isDue = (): boolean =>
      this.#isActive &&
      driver.replica === replica &&
      replica.gate?.access.locks.every(lock => replica.gate?.isLogged(lock, replica) === true) !== false;
    for (const { key, device } of this.all()) {
      const isOurs = isDue() && (admins.isOwn || device === this.#device);
      const link = isOurs && this.pointerOf(key) === undefined ? this.#locks.link('edit') : undefined;
      if (link !== undefined) {
        const generation = replica.gate?.access.locks[0]?.older.length ?? 0;
        const tools = { ...ciphers, ...platform, ...(await platform.load.mailbox(spaceId)) };
        const box = await sealBox(tools, fromHex(key.sealingKey), {
          version: 1,
          link: link.slice(link.indexOf('#') + 1),
          generation,
        });
        if (isDue())
          driver.transact(admins.catalogueId, document =>
            document.map(pointersMap).set(key.signingKey, [this.#under, toBase64Url(box)]),
          );
      }
      if (isDue() && admins.all.has(device) && this.isCode(key.signingKey))
        await admins.grant(key.signingKey);
    }
  }

  /** Its nonce covers the rest of the key, so one signature serves as the registration too. */
  #statementOf(key: RecoveryKey, device: PublicKey): { statement: Statement; message: Uint8Array } {
    const { ciphers, spaceId } = this.#context;
    const rest = toHex(
      ciphers.crypto.hashParts(
        'peerloom/recovery-key',
        [key.signingKey, key.sealingKey, key.place].map(fromHex),
      ),
    );
    const statement = {
      type: 'same',
      asker: deviceOf(device),
      asked: deviceOf(key.signingKey),
      nonce: (codeNoncePrefix + rest).slice(0, 32),
    } as const;
    return { statement, message: messageOf(ciphers.crypto, spaceId, statement) };
  }
}
