/**
 * Statements: signed JSON in the catalogue (docs/protocols/recovery.md). Any
 * writer can overwrite a map's entry, and erasing history drops a batch's signature. So a statement has its
 * own signature, and is stored in a grow-only set.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import { fromHex, toHex, utf8 } from '../../base/bytes.ts';
import { isWeakKey } from '../../base/weak-keys.ts';
import type { Value } from '../../crdt/value.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Ciphers } from '../../sync/access/key-rotation.ts';
import type { PublicKey } from '../../sync/access/records.ts';
import type { Device } from '../runtime/platform.ts';
import type { Admins } from './admins.ts';
import type { StatementBody } from './statement-bodies.ts';

const prefix = 'S1';
const statementsSet = 'accessStatements' satisfies StoredKey<'catalogue'>;

export type Signer = Pick<Device, 'deviceKey' | 'sign'>;

export interface SignedStatement {
  readonly text: string;
  readonly signer: PublicKey;
  readonly signature: string;
  readonly body: Readonly<Record<string, unknown>>;
}

const digestOf = (scope: string, json: string): Uint8Array =>
  nobleCrypto.hashParts('peerloom/statement', [utf8(scope), utf8(json)]);

export const stringsIn = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter(one => typeof one === 'string') : [];

/** `scope`: what it is about, such as a space's id. It counts nowhere else. */
export async function signStatement(signer: Signer, scope: string, body: StatementBody): Promise<string> {
  const json = JSON.stringify(body);
  return prefix + toHex(signer.deviceKey) + toHex(await signer.sign(digestOf(scope, json))) + json;
}

/** Does not check the signature. */
export function parseStatement(text: unknown): SignedStatement | undefined {
  if (typeof text !== 'string') return undefined;
  const [, signer = '', signature = '', json] = /^S1([0-9a-f]{64})([0-9a-f]{128})(\{.*)$/s.exec(text) ?? [];
  try {
    return json === undefined
      ? undefined
      : { text, signer, signature, body: JSON.parse(json) as SignedStatement['body'] };
  } catch {
    return undefined;
  }
}

export function verifyStatement(
  { curves }: Ciphers,
  scope: string,
  text: unknown,
): SignedStatement | undefined {
  const statement = parseStatement(text);
  if (statement === undefined) return undefined;
  const key = fromHex(statement.signer);
  const digest = digestOf(scope, statement.text.slice(statement.text.indexOf('{')));
  return !isWeakKey(key) && curves.verify(key, digest, fromHex(statement.signature)) ? statement : undefined;
}

/** The statements in a space's catalogue. */
export class Statements {
  readonly #admins: Admins;
  readonly #verified = new Map<Value, SignedStatement | undefined>();
  /** The results of `find`, while the set has this size in this document. */
  #found:
    | {
        readonly catalogue: unknown;
        readonly count: number;
        readonly results: Map<string, SignedStatement[]>;
      }
    | undefined;

  constructor(admins: Admins) {
    this.#admins = admins;
  }

  get count(): number {
    return this.#admins.catalogue.root.gSet(statementsSet).size;
  }

  /**
   * The statements whose body begins with these fields, also by devices that may no longer write. Only they
   * are verified.
   */
  find(start: { readonly type: string; readonly [field: string]: string }): readonly SignedStatement[] {
    const { catalogue } = this.#admins;
    const { count } = this;
    if (this.#found?.catalogue !== catalogue || this.#found.count !== count)
      this.#found = { catalogue, count, results: new Map() };
    const json = JSON.stringify(start).slice(0, -1);
    const found = this.#found.results.get(json) ?? this.#search(json);
    this.#found.results.set(json, found);
    return found;
  }

  #search(json: string): SignedStatement[] {
    const { ciphers, spaceId } = this.#admins.context;
    return this.#admins.catalogue.root
      .gSet(statementsSet)
      .values()
      .flatMap(text => {
        if (typeof text !== 'string' || !text.startsWith(json, text.indexOf('{'))) return [];
        if (!this.#verified.has(text)) this.#verified.set(text, verifyStatement(ciphers, spaceId, text));
        return this.#verified.get(text) ?? [];
      });
  }

  sign(body: StatementBody): Promise<string> {
    const { platform, spaceId } = this.#admins.context;
    return signStatement(platform.device, spaceId, body);
  }

  add(text: string): void {
    const { catalogue, catalogueId, context } = this.#admins;
    if (!context.driver.isClosed && !catalogue.root.gSet(statementsSet).has(text))
      context.driver.transact(catalogueId, ({ root }) => root.gSet(statementsSet).add(text));
  }
}
