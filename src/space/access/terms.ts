/**
 * The terms of a key rotation: what its signer decides besides the list of devices (LOCK35, LOCK36). Older
 * versions must still read the access list, so this is a separate statement, which names the list by the hash
 * of its key.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import { accessRecordsMax } from '../../base/limits.ts';
import { idsOf, upTo } from '../../sync/access/access.ts';
import type { Evidence, AccessList, AccessRecord } from '../../sync/access/records.ts';
import type { AccessContext } from './admins.ts';
import { type DeviceKind, readKind } from './device-kind.ts';
import {
  type SignedStatement,
  type Statements,
  parseStatement,
  stringsIn,
  verifyStatement,
} from './statements.ts';

/** Pinned: stored by field name. */
export interface Terms {
  /** The ids of the recovery codes that stay. */
  readonly codes: readonly string[];
  /** The ids of the statements about persons that stay, although a signer is removed. */
  readonly persons: readonly string[];
  readonly lost: readonly string[];
  /** The devices that are the signer's person's, among `lost`. */
  readonly own: readonly string[];
  /**
   * The signed grants that make the signer an admin, as in the catalogue. The first list of a new chain
   * cannot carry them itself.
   */
  readonly grants: string;
  /** The kind of the signer's device. */
  readonly kind: DeviceKind;
  /** Earlier mailboxes are emptied without waiting for the new one (MAIL20). */
  readonly withdraws: boolean;
}

export const isTermsOf = (accessList: AccessList, { signer, body }: SignedStatement): boolean =>
  signer === accessList.signer && body.type === 'terms' && body.lock === toHex(accessList.keyHash);

export const readTerms = ({ body }: SignedStatement): Terms => ({
  codes: stringsIn(body.codes),
  persons: stringsIn(body.persons),
  lost: stringsIn(body.lost),
  own: stringsIn(body.own),
  grants: typeof body.grants === 'string' ? body.grants : '',
  kind: readKind(body.kind),
  withdraws: body.withdraws === true,
});

/** The terms that a device knows: from its log, and from wherever it receives access lists. */
export class KnownTerms {
  readonly #context: AccessContext;
  readonly #statements: Statements;
  readonly #known = new Map<BatchId, SignedStatement>();

  constructor(context: AccessContext, statements: Statements) {
    this.#context = context;
    this.#statements = statements;
  }

  /** `items` are untrusted. False unless they hold new terms of one of `accessLists`. */
  receive(items: readonly Uint8Array[], accessLists: readonly AccessList[]): boolean {
    const { ciphers, spaceId } = this.#context;
    const { size } = this.#known;
    for (const statement of items.flatMap(item => parseStatement(new TextDecoder().decode(item)) ?? [])) {
      const accessList = accessLists.find(one => !this.#known.has(one.batch.id) && isTermsOf(one, statement));
      if (accessList && verifyStatement(ciphers, spaceId, statement.text))
        this.#known.set(accessList.batch.id, statement);
    }
    const isNew = this.#known.size > size;
    for (const id of this.#known.keys()) if (this.#known.size > accessRecordsMax) this.#known.delete(id);
    return isNew;
  }

  of(accessList: AccessList): Terms | undefined {
    const statement = this.#statementOf(accessList);
    return statement && readTerms(statement);
  }

  /** One for each access list in force. */
  get inForce(): (Terms | undefined)[] {
    return this.#context.driver.replica.gate?.access.accessLists.map(accessList => this.of(accessList)) ?? [];
  }

  /** An access list of an older version has no terms, and drops no statement about a person. */
  get storedPersons(): ReadonlySet<string> {
    const under = idsOf(this.#context.driver.replica.gate?.access.accessLists ?? []);
    return new Set(
      upTo(this.#context.chain(), under).flatMap(accessList => this.of(accessList)?.persons ?? []),
    );
  }

  /** The terms of the first access lists among `records`, to be passed on after them. */
  evidenceFor(records: readonly AccessRecord[]): Evidence[] {
    return records.flatMap(record => {
      const statement =
        record.type === 'lock' && record.before.length === 0 ? this.#statementOf(record) : undefined;
      return statement === undefined
        ? []
        : { batch: { id: statement.signature, bytes: utf8(statement.text) } };
    });
  }

  #statementOf(accessList: AccessList): SignedStatement | undefined {
    const statement =
      this.#known.get(accessList.batch.id) ??
      this.#statements
        .find({ type: 'terms', lock: toHex(accessList.keyHash) })
        .find(one => isTermsOf(accessList, one));
    if (statement !== undefined) this.#known.set(accessList.batch.id, statement);
    return statement;
  }
}
