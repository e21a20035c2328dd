/**
 * Which devices belong to one person, from the signed statements in the catalogue. Earlier versions wrote them
 * only into the Raft group's store, so members copy those. A statement counts only if its signatures are
 * valid.
 */
import { fromHex } from '../../base/bytes.ts';
import { deviceIdOf, type DeviceId, type SpaceId } from '../../base/ids.ts';
import type { Value } from '../../crdt/value.ts';
import { decodePersonRecord } from '../../replica/raft-group/person-records.ts';
import { personRecordsMax, Persons, type Readable } from '../../replica/raft-group/persons.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { checked } from './signatures.ts';
import type { ValuesSession } from '../document-sessions.ts';

type Values = Pick<ValuesSession, 'document' | 'transact'>;
type Verify = Parameters<typeof checked>[1];
type Statement = ConstructorParameters<typeof Persons>[0][number];

/** A request to be one person has one signature, and is replaced when it is answered. */
function isFinal(value: Uint8Array): boolean {
  const record = decodePersonRecord(value);
  return record.ok && (record.value.statement.type !== 'same' || record.value.signatures.length > 1);
}

/** By key, so that all devices break ties between revisions alike. */
export function statementsIn({ document }: Pick<Values, 'document'>): Statement[] {
  const copies = document.map('persons');
  return copies
    .keys()
    .toSorted()
    .slice(0, personRecordsMax)
    .flatMap((key): Statement[] => {
      const copy = copies.get(key);
      const [value, createdRevision] = Array.isArray(copy) ? (copy as readonly Value[]) : [];
      return value instanceof Uint8Array && typeof createdRevision === 'number'
        ? [{ key, value, createdRevision }]
        : [];
    });
}

export class PersonCopies {
  readonly #catalogue: Values;
  readonly #spaceId: SpaceId;
  readonly #verify: Verify;
  #persons: Persons | undefined;
  /** What `#persons` was derived from. */
  #inputs = '';

  constructor(catalogue: Values, spaceId: SpaceId, verify?: Verify) {
    this.#verify = verify;
    this.#catalogue = catalogue;
    this.#spaceId = spaceId;
  }

  devicesOf(deviceId: DeviceId): readonly DeviceId[] {
    return this.#persons?.of(deviceId) ?? [deviceId];
  }

  pairedWith(deviceId: DeviceId): readonly DeviceId[] {
    return this.#persons?.pairedWith(deviceId) ?? [];
  }

  /** Copies the statements of the Raft group's store that the catalogue lacks. */
  copy(statements: readonly Statement[]): void {
    const copies = this.#catalogue.document.map('persons');
    for (const { key, value, createdRevision } of statements)
      if (value !== undefined && !copies.has(key) && isFinal(value))
        this.#catalogue.transact(() => void copies.set(key, [value, createdRevision]));
  }

  /** Derives persons again if the copies, the founder or the writers have changed. True if it did. */
  async read(
    founderKey: string | undefined,
    writers: Readable['writers'],
    kept?: Readable['kept'],
  ): Promise<boolean> {
    const statements = statementsIn(this.#catalogue);
    const inputs = [founderKey, writers?.size, kept?.size, ...statements.map(({ key }) => key)].join();
    if (statements.length === 0 || inputs === this.#inputs) return false;
    this.#inputs = inputs;
    const founder = founderKey === undefined ? undefined : deviceIdOf(nobleCrypto, fromHex(founderKey));
    const readable = { crypto: nobleCrypto, spaceId: this.#spaceId, writers, kept };
    const persons = await checked(
      holds => new Persons(statements, founder, { ...readable, holds }),
      this.#verify,
    );
    if (inputs === this.#inputs) this.#persons = persons;
    return true;
  }
}
