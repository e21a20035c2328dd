/**
 * The recovery codes of a space's members (LOCK30, LOCK31). A key rotation changes the key and the mailbox,
 * so a printed code can hold neither. It has a fixed mailbox of its own on the server instead, where members
 * store a *pointer*: a current editing link, encrypted to the code. A device **registers** its person's code
 * in each space. In version 2 it does so with an **anchor**, a signed statement that ties the space to the
 * code (anchor.ts).
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import { fromHex, toBase64Url, toHex } from '../../base/bytes.ts';
import { isWeakKey } from '../../base/weak-keys.ts';
import type { Value } from '../../crdt/value.ts';
import {
  codeNoncePrefix,
  messageOf,
  type Statement,
  statementIdOf,
} from '../../replica/raft-group/person-records.ts';
import { idsOf, rootOf } from '../../sync/access/access.ts';
import type { PublicKey } from '../../sync/access/records.ts';
import type { AccessContext } from '../access/admins.ts';
import { deviceOf } from '../access/access-state.ts';
import type { Locks, LockState } from '../access/api.ts';
import type { RemovalContext } from '../access/removal.ts';
import { type SignedStatement, parseStatement } from '../access/statements.ts';
import { type Anchor, type OwnCode, isChained, readAnchor, signMine } from './anchor.ts';
import { listingOf } from './boxes.ts';
import {
  isKey,
  isRecoveryKey,
  type RecoveryCode,
  type RecoveryKey,
  codeIdOf,
  mailboxSecretOf,
} from './code.ts';
import { proofOf, spaceNameOf } from './pointer.ts';
import { writeSamePerson, fieldsOf } from './same-person.ts';
import { encryptBox, type BoxCipher } from './encrypted-box.ts';

/** In the catalogue: registrations by `code/device`, pointers by code, and the set of ended codes. */
type Key = StoredKey<'catalogue'>;
const [registrationsMap, pointersMap, endedSet] = [
  'recovery',
  'recoveryPointers',
  'recoveryEnded',
] satisfies [Key, Key, Key];
const renewing = 'renewing recovery codes';
const renewEveryMs = 2000;
/** A member leaves a missing pointer to the admins and to the code's own devices for this long. */
const leftToAdminMs = 8000;

export interface Registration {
  readonly key: RecoveryKey;
  readonly device: PublicKey;
  /** The device's half of a statement that it and the code are one person. */
  readonly signature: Uint8Array;
  /** Only in version 2: the latest of this device. */
  readonly anchor?: Anchor;
}

type Owner = Pick<Locks, 'link' | 'state'> & Pick<LockState, 'founder'> & Omit<RemovalContext, 'codes'>;

export class Codes {
  readonly #context: AccessContext;
  readonly #access: Owner;
  readonly #device: PublicKey;
  readonly #verified = new Map<string, boolean>();
  readonly #anchors = new WeakMap<SignedStatement, Anchor | undefined>();
  /** By code: since when it has had no pointer. */
  readonly #missingMs = new Map<PublicKey, number>();
  #ranked: { readonly inputs: readonly unknown[]; readonly registrations: readonly Registration[] } = {
    inputs: [],
    registrations: [],
  };
  #renewing: Promise<void> | undefined;

  constructor(context: AccessContext, access: Owner) {
    this.#context = context;
    this.#access = access;
    this.#device = toHex(context.platform.device.deviceKey);
  }

  mayWrite(device: PublicKey): boolean {
    return this.#context.driver.replica.gate?.access.writers.has(device) !== false;
  }

  /** The registrations that count. */
  all(): Registration[] {
    return this.registered().filter(({ key }) => !this.isEnded(key));
  }

  /** Like `all`, with the registrations of ended codes. */
  registered(): Registration[] {
    const anchored = this.#anchored();
    // Any writer can write in the map, so for a code of version 2 it only shows that the space has a code.
    const mapped = this.#mapped(new Set(anchored.map(({ key }) => key.signingKey)));
    return [...anchored, ...mapped].filter(({ key, device }) => this.mayWrite(device) || this.#isKept(key));
  }

  /** The registrations of replaced codes whose pointers still hold a working link. */
  exposed(): Registration[] {
    if (this.#access.statements.find({ type: 'ended' }).length === 0) return [];
    return this.registered().filter(({ key }) => this.pointerOf(key) !== undefined && this.isEnded(key));
  }

  #isKept(key: RecoveryKey): boolean {
    const { inForce } = this.#access.terms;
    return inForce.length > 0 && inForce.every(terms => terms?.codes.includes(codeIdOf(key)) === true);
  }

  /**
   * One for each code and device. Writers come first, and among them the anchors of the present chain of
   * access lists.
   */
  #anchored(): readonly Registration[] {
    const statements = this.#access.statements.find({ type: 'anchor' });
    const { gate, clock } = this.#context.driver.replica;
    // A new log may be the founder's.
    const inputs = [statements, gate?.access, this.#context.chain(), clock.size];
    if (inputs.some((input, at) => input !== this.#ranked.inputs[at]))
      this.#ranked = { inputs, registrations: this.#rank(statements) };
    return this.#ranked.registrations;
  }

  #rank(statements: readonly SignedStatement[]): Registration[] {
    const anchors = statements.flatMap(statement => {
      if (!this.#anchors.has(statement))
        this.#anchors.set(statement, readAnchor(this.#context.ciphers, statement));
      return this.#anchors.get(statement) ?? [];
    });
    const rankOf = (anchor: Anchor): number =>
      2 * Number(this.mayWrite(anchor.device)) + Number(this.#isCurrent(anchor));
    const best = new Map<string, Registration>();
    for (const anchor of anchors.sort((a, b) => rankOf(b) - rankOf(a) || b.depth - a.depth)) {
      const { key, device, signature } = anchor;
      if (!best.has(key.signingKey + device))
        best.set(key.signingKey + device, { key, device, signature, anchor });
    }
    return [...best.values()];
  }

  /** What this device would sign in an anchor. */
  get #anchorFields(): Pick<Anchor, 'root' | 'founder' | 'depth'> {
    const first = this.#context.driver.replica.gate && this.#context.chain()[0];
    return {
      root: first ? rootOf(first) : '',
      founder: this.#access.founder ?? '',
      depth: first?.older.length ?? 0,
    };
  }

  #isCurrent(anchor: Anchor): boolean {
    const { root, founder } = this.#anchorFields;
    return anchor.root === root && anchor.founder === founder;
  }

  #mapped(except: ReadonlySet<string>): Registration[] {
    const { ciphers } = this.#context;
    const map = this.#access.admins.catalogue.map(registrationsMap);
    return map.keys().flatMap(name => {
      if (except.has(name.slice(0, name.indexOf('/')))) return [];
      const [[signingKey, device], [sealingKey, place, signature]] = [
        name.split('/'),
        fieldsOf(map.get(name)),
      ];
      const key = { signingKey, sealingKey, place };
      if (
        !isKey(device) ||
        !isRecoveryKey(key) ||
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
    return this.#access.admins.catalogue.map(pointersMap).has(key);
  }
  /** The devices that have signed its end. */
  endersOf(key: RecoveryKey): PublicKey[] {
    return this.#access.statements
      .find({ type: 'ended', code: key.signingKey })
      .flatMap(({ text, signer, body }) => {
        if (!this.#isAnchored(key)) return signer;
        const holds = this.#verified.get(text) ?? isChained(this.#context.ciphers, key, body.chain, signer);
        this.#verified.set(text, holds);
        return holds ? signer : [];
      });
  }

  #isAnchored({ signingKey }: RecoveryKey): boolean {
    return this.#anchored().some(({ key }) => key.signingKey === signingKey);
  }

  isEnded(key: RecoveryKey): boolean {
    const enders = this.endersOf(key);
    if (enders.length > 0) return enders.some(one => this.mayWrite(one)) || !this.#isKept(key);
    return this.#access.admins.catalogue.root.gSet(endedSet).has(key.signingKey) && !this.#isAnchored(key);
  }

  /** In base64url. Undefined unless it is for the access lists in force. */
  pointerOf(key: RecoveryKey): string | undefined {
    const [under, box, anchored] = this.#entryOf(key);
    // Version 1.0 writes pointers of version 1 for every code.
    if (anchored === undefined && this.#isAnchored(key)) return undefined;
    return under === this.#under && typeof box === 'string' ? box : undefined;
  }

  #entryOf({ signingKey }: RecoveryKey): readonly Value[] {
    return fieldsOf(this.#access.admins.catalogue.map(pointersMap).get(signingKey));
  }

  /** The pointers of the codes that count, each with its code's first registration. */
  pointers(): Map<string, Registration> {
    return new Map(
      this.all()
        .toReversed()
        .flatMap(registration => {
          const pointer = this.pointerOf(registration.key);
          return pointer === undefined ? [] : [[pointer, registration] as const];
        }),
    );
  }

  /** Makes `code` this person's, and ends those that it replaces. May be repeated. */
  async register(code: OwnCode | undefined, replaced: readonly OwnCode[] = []): Promise<void> {
    const { driver } = this.#context;
    const { admins, statements } = this.#access;
    if (driver.replica.isReader) return;
    for (const old of replaced.filter(one => !this.isEnded(one))) {
      statements.add(await statements.sign({ type: 'ended', code: old.signingKey, chain: old.chain }));
      if (!driver.isClosed)
        driver.transact(admins.catalogueId, ({ root }) => root.gSet(endedSet).add(old.signingKey));
    }
    if (code !== undefined && !this.isEnded(code)) await this.#register(code);
    await this.renew();
  }

  async #register(code: OwnCode): Promise<void> {
    const { driver, platform, spaceId } = this.#context;
    const { admins, statements } = this.#access;
    const { signingKey, sealingKey, chain } = code;
    const key = { signingKey, sealingKey, place: chain ? mailboxSecretOf(code, spaceId) : code.place };
    const signature = await platform.device.sign(this.#statementOf(key, this.#device).message);
    const others = this.#anchored().filter(one => one.key.signingKey === signingKey);
    if (chain && !others.some(({ device }) => device === this.#device)) {
      const listing = others[0]?.anchor?.listing ?? (await listingOf(await this.#tools(), code, spaceId));
      const same = toBase64Url(signature);
      statements.add(
        await statements.sign({
          type: 'anchor',
          key,
          chain,
          same,
          room: mailboxSecretOf(code, 'room'),
          listing,
          ...this.#anchorFields,
        }),
      );
    }
    const name = `${signingKey}/${this.#device}`;
    if (!driver.isClosed && !admins.catalogue.map(registrationsMap).has(name))
      driver.transact(admins.catalogueId, ({ root }) =>
        root.map(registrationsMap).set(name, [sealingKey, key.place, signature]),
      );
  }

  async #tools(): Promise<BoxCipher> {
    const { ciphers, platform, spaceId } = this.#context;
    return { ...ciphers, ...platform, ...(await platform.load.mailbox(spaceId)) };
  }

  /** The id of the statement that its device and its code are one person. */
  tieIdOf({ key, device }: Registration): string {
    return statementIdOf(this.#statementOf(key, device).message);
  }

  /** On a recovered device: becomes the code's person, and receives its admin rights. */
  async claim(code: RecoveryCode): Promise<void> {
    const { admins } = this.#access;
    await this.register({
      ...code.key,
      ...(code.version === 2 && { chain: [await signMine(code, code.key, this.#device)] }),
    });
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

  tick(): void {
    if (this.#access.admins.catalogue.root.has(registrationsMap))
      this.#context.jobs().poll(renewing, () => this.#renew(), renewEveryMs);
  }

  /**
   * Writes the anchors, pointers and grants of admin rights that are due. Never rejects: after a failure, a
   * tick tries again.
   */
  async renew(): Promise<void> {
    await Promise.allSettled([this.#renewing]);
    await this.#context.jobs().attempt(renewing, () => this.#renew());
  }

  get #under(): string {
    return idsOf(this.#context.driver.replica.gate?.access.accessLists ?? []).join();
  }
  /** Whether this device may write and hand out pointers. */
  get isActive(): boolean {
    const [{ role, isMoving, leftOut, offer }, { driver }] = [this.#access.state, this.#context];
    return (
      role === 'writer' &&
      !isMoving &&
      leftOut === undefined &&
      offer?.isByAdmin !== true &&
      !driver.isClosed &&
      driver.replica.gate?.isBehind !== true &&
      !driver.replica.isRecovering
    );
  }

  #renew(): Promise<void> {
    this.#renewing ??= this.#writePointers().finally(() => (this.#renewing = undefined));
    return this.#renewing;
  }
  async #writePointers(): Promise<void> {
    const { driver } = this.#context;
    const { admins, statements } = this.#access;
    const { replica } = driver;
    // The history that precedes an access list that is not in the log yet may show that a code has ended.
    const isDue = (): boolean =>
      this.isActive &&
      driver.replica === replica &&
      replica.gate?.access.accessLists.every(
        accessList => replica.gate?.isLogged(accessList, replica) === true,
      ) !== false;
    for (const { device, anchor } of this.all())
      if (device === this.#device && anchor && !this.#isCurrent(anchor) && isDue())
        statements.add(
          await statements.sign({
            type: 'anchor',
            ...parseStatement(anchor.text)?.body,
            ...this.#anchorFields,
          }),
        );
    const all = this.all();
    for (const registration of all) {
      const { key, device, anchor } = registration;
      const same = all.filter(one => one.key.signingKey === key.signingKey);
      const isMissing = this.pointerOf(key) === undefined;
      const isAnchorNew = anchor !== undefined && this.#isCurrent(anchor) && this.#entryOf(key)[2] !== true;
      if (!isMissing) this.#missingMs.delete(key.signingKey);
      const isOurs = admins.isOwn || same.some(one => one.device === this.#device);
      if (
        registration === same[0] &&
        isDue() &&
        (isOurs ? isMissing || isAnchorNew : isMissing && this.#isOverdue(key))
      ) {
        const entry = await this.#newEntry(registration);
        if (entry !== undefined && isDue())
          driver.transact(admins.catalogueId, document =>
            document.map(pointersMap).set(key.signingKey, entry),
          );
      }
      if (isDue() && admins.all.has(device) && this.isCode(key.signingKey))
        await admins.grant(key.signingKey);
    }
  }

  #isOverdue({ signingKey }: RecoveryKey): boolean {
    const nowMs = this.#context.platform.clock.monotonicMs();
    const sinceMs = this.#missingMs.get(signingKey) ?? nowMs;
    this.#missingMs.set(signingKey, sinceMs);
    return nowMs - sinceMs >= leftToAdminMs;
  }

  /** Undefined while the space has no editing link. */
  async #newEntry({ key, anchor }: Registration): Promise<Value | undefined> {
    const link = this.#access.link('edit');
    if (link === undefined) return undefined;
    const accessList = this.#context.driver.replica.gate?.access.accessLists[0];
    const proof = accessList
      ? proofOf(this.#context.chain(), accessList).map(({ batch }) => toBase64Url(batch.bytes))
      : [];
    const pointer = {
      link: link.slice(link.indexOf('#') + 1),

      ...(anchor
        ? { version: 2, name: spaceNameOf(this.#access.admins), anchor: anchor.text, locks: proof }
        : { version: 1, generation: accessList?.older.length ?? 0 }),
    };
    const box = await encryptBox(await this.#tools(), fromHex(key.sealingKey), pointer);
    return [this.#under, toBase64Url(box), ...(anchor ? [this.#isCurrent(anchor)] : [])];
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
