/**
 * A person's record (LOCK32): signed statements about their devices, spaces and codes. Pure.
 *
 * Merging plain values would let a stolen phone act through a tablet that does not know of the theft. So each
 * statement is signed, and a loss lists those of the lost device that stay.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import { type SpaceId, isId } from '../../base/ids.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { PublicKey } from '../../sync/access/records.ts';
import { type DeviceKind, readKind } from '../access/device-kind.ts';
import { type SignedStatement, stringsIn } from '../access/statements.ts';
import type { OwnCode } from './anchor.ts';
import {
  type CodeVersion,
  type RecoveryKey,
  codeIdOf,
  isKey,
  isRecoveryKey,
  isEncryptionKey,
} from './code.ts';

export interface RecordedDevice {
  readonly key: PublicKey;
  readonly kind: DeviceKind;
  readonly isLost: boolean;
  /** The devices that have signed for it. */
  readonly addedBy: readonly PublicKey[];
  readonly spaceIds: readonly SpaceId[];
  /** Undefined until its own statement has arrived. */
  readonly inbox: { readonly secret: string; readonly sealingKey: string } | undefined;
}

export interface RecordedCode {
  readonly key: RecoveryKey;
  readonly version: CodeVersion;
  /** The device that has last chosen it. */
  readonly by: PublicKey;
}

export const shortIdOf = ({ text }: SignedStatement): string =>
  toHex(nobleCrypto.sha256(utf8(text)).subarray(0, 16));

export const numberOf = ({ body }: SignedStatement): number =>
  Number.isSafeInteger(body.number) ? Number(body.number) : 0;

export class PersonRecord {
  /** Those that count, in the order in which this device learnt them. */
  readonly statements: readonly SignedStatement[];
  readonly #self: PublicKey;
  readonly #members: ReadonlySet<PublicKey>;
  readonly #losses: readonly SignedStatement[];
  readonly #adds: readonly SignedStatement[];

  /** `all`: with valid signatures. */
  constructor(self: PublicKey, all: readonly SignedStatement[]) {
    this.#self = self;
    const found = all.flatMap(({ body }) => (body.type === 'found' ? stringsIn(body.losses) : []));
    this.#losses = all.filter(one => one.body.type === 'lost' && !found.includes(shortIdOf(one)));
    this.#adds = all.filter(({ body }) => body.type === 'add');
    const members = new Set([self]);
    // The loop also visits what it adds.
    for (const member of members)
      for (const one of this.#adds)
        if (one.signer === member && isKey(one.body.device) && this.#isKept(one))
          members.add(one.body.device);
    this.#members = members;
    const counting = new Set(all.filter(one => this.#counts(one)));
    const codes = [...counting].flatMap(({ body }) =>
      body.type === 'code' && isRecoveryKey(body.key) ? body.key.signingKey : [],
    );
    const isOutdated = (one: SignedStatement): boolean =>
      one.body.type === 'spaces' &&
      [...counting].some(
        other =>
          other.body.type === 'spaces' && other.signer === one.signer && numberOf(other) > numberOf(one),
      );
    this.statements = all.filter(one =>
      counting.has(one) ? !isOutdated(one) : one.body.type === 'mine' && codes.includes(one.signer),
    );
  }

  #isKept(statement: SignedStatement): boolean {
    return this.lossesOf(statement.signer).every(
      ({ signer, body }) =>
        stringsIn(body.keeps).includes(shortIdOf(statement)) || this.#leadsTo(signer, statement),
    );
  }

  /**
   * A loss never cuts off its reporter. Other devices may know a recovered one only by an `add` of the lost device
   * which it has not seen. A thief gains nothing by this, since they could list that statement in `keeps`.
   */
  #leadsTo(reporter: PublicKey, { body }: SignedStatement): boolean {
    return (
      body.type === 'add' &&
      (body.device === reporter ||
        this.#adds.some(one => one.signer === reporter && one.body.device === body.device))
    );
  }

  #counts(statement: SignedStatement): boolean {
    return this.#members.has(statement.signer) && this.#isKept(statement);
  }

  /**
   * Of two devices that report each other, the one whose report arrives first is believed. No device believes
   * that it is lost.
   */
  with(statements: readonly SignedStatement[]): PersonRecord {
    const known = new Set(this.statements.map(({ text }) => text));
    const added = statements.filter(({ text }) => !known.has(text) && known.add(text));
    const isVerdict = ({ body }: SignedStatement): boolean => body.type === 'lost' || body.type === 'found';
    const all = [...this.statements, ...added.filter(one => !isVerdict(one))];
    for (const verdict of added.filter(isVerdict))
      if (verdict.body.device !== this.#self && new PersonRecord(this.#self, all).#counts(verdict))
        all.push(verdict);
    return new PersonRecord(this.#self, all);
  }

  of(type: string, signer?: PublicKey): SignedStatement[] {
    return this.statements.filter(one => one.body.type === type && (signer ?? one.signer) === one.signer);
  }

  nextNumber(type: string, signer?: PublicKey): number {
    return 1 + Math.max(0, ...this.of(type, signer).map(numberOf));
  }

  lossesOf(device: PublicKey): SignedStatement[] {
    return this.#losses.filter(({ body }) => body.device === device);
  }

  get lost(): PublicKey[] {
    return [...new Set(this.#losses.map(({ body }) => body.device).filter(isKey))];
  }

  isTrusted(device: PublicKey): boolean {
    return this.#members.has(device) && this.lossesOf(device).length === 0;
  }

  spacesOf(device: PublicKey): SpaceId[] {
    return this.of('spaces', device).flatMap(({ body }) => stringsIn(body.ids).filter(isId) as SpaceId[]);
  }

  /** All but this one. */
  get devices(): RecordedDevice[] {
    return [...this.#members].slice(1).map(key => {
      const { kind, inbox, sealingKey } = this.of('device', key)[0]?.body ?? {};
      return {
        key,
        kind: readKind(kind),
        isLost: !this.isTrusted(key),
        addedBy: this.of('add').flatMap(({ signer, body }) => (body.device === key ? signer : [])),
        spaceIds: this.spacesOf(key),
        inbox: isKey(inbox) && isEncryptionKey(sealingKey) ? { secret: inbox, sealingKey } : undefined,
      };
    });
  }

  /** The statements that choose a code, or none. The latest first. */
  get choices(): SignedStatement[] {
    return this.of('code').sort((a, b) => numberOf(b) - numberOf(a) || (a.text < b.text ? -1 : 1));
  }

  /** Each once, the latest first. */
  get codes(): RecordedCode[] {
    const codes = new Map<string, RecordedCode>();
    for (const { signer, body } of this.choices)
      if (isRecoveryKey(body.key) && !codes.has(codeIdOf(body.key)))
        codes.set(codeIdOf(body.key), { key: body.key, version: body.version === 1 ? 1 : 2, by: signer });
    return [...codes.values()];
  }

  has(code: RecoveryKey): boolean {
    return this.codes.some(({ key }) => codeIdOf(key) === codeIdOf(code));
  }

  get current(): RecordedCode | undefined {
    return isRecoveryKey(this.choices[0]?.body.key) ? this.codes[0] : undefined;
  }

  /** Undefined while no chain leads from a code of version 2 to that device. */
  heldBy(device: PublicKey, { key, version }: RecordedCode): OwnCode | undefined {
    if (version === 1) return key;
    const id = codeIdOf(key);
    const chains = new Map<unknown, string[]>([[key.signingKey, []]]);
    for (const [holder, chain] of chains)
      for (const { signer, body, text } of this.of('mine'))
        if (signer === holder && body.code === id && !chains.has(body.device))
          chains.set(body.device, [...chain, text]);
    const chain = chains.get(device);
    return chain && { ...key, chain };
  }
}
