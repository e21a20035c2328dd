/**
 * Reads and writes the signed statements that two devices, or a device and a recovery code, belong to one
 * person.
 */
import { toHex } from '../../base/bytes.ts';
import type { Value } from '../../crdt/value.ts';
import { personKeyOf } from '../../replica/raft-group/person-keys.ts';
import {
  encodePersonRecord,
  messageOf,
  statementIdOf,
  type PersonRecord,
  codeIn,
  decodePersonRecord,
} from '../../replica/raft-group/person-records.ts';
import { Persons, personRecordsMax } from '../../replica/raft-group/persons.ts';
import type { PublicKey } from '../../sync/access/records.ts';
import type { Admins } from '../access/admins.ts';
import { deviceOf } from '../access/access-state.ts';
import type { RemovalContext } from '../access/removal.ts';

/** Writes a statement that has both its signatures into the catalogue (AGREE22). */
export function writeSamePerson({ context, catalogueId }: Admins, record: PersonRecord): void {
  const key = personKeyOf(
    statementIdOf(messageOf(context.ciphers.crypto, context.spaceId, record.statement)),
  );
  context.driver.transact(catalogueId, document =>
    document.map('persons').set(key, [encodePersonRecord(record), 0]),
  );
}

/** A statement that two devices, or a device and a recovery code, are one person's. Both have signed it. */
export interface Tie {
  readonly id: string;
  readonly keys: readonly PublicKey[];
  /** The one of `keys` that is a code's. */
  readonly code: PublicKey | undefined;
}

/**
 * Which devices belong to which person, by the statements of the catalogue that count. Checks every
 * signature, so it is for rare tasks.
 */
export function personsIn({ admins, terms }: Pick<RemovalContext, 'admins' | 'terms'>): {
  persons: Persons;
  ties: Tie[];
} {
  const {
    ciphers: { crypto, curves },
    driver,
    spaceId,
  } = admins.context;
  const map = admins.catalogue.map('persons');
  const versions = map
    .keys()
    .toSorted()
    .slice(0, personRecordsMax)
    .flatMap(key => {
      const [value, createdRevision] = fieldsOf(map.get(key));
      return value instanceof Uint8Array && typeof createdRevision === 'number'
        ? { key, value, createdRevision }
        : [];
    });
  const persons = new Persons(versions, undefined, {
    crypto,
    spaceId,
    holds: ({ deviceKey, message, signature }) => curves.verify(deviceKey, message, signature),
    writers: driver.replica.gate?.access.writers,
    kept: terms.storedPersons,
  });
  const ties = versions.flatMap(({ key, value }) => {
    const id = persons.threadIds.find(one => personKeyOf(one) === key);
    const record = decodePersonRecord(value);
    if (id === undefined || !record.ok) return [];
    const keys = record.value.signatures.map(({ deviceKey }) => toHex(deviceKey));
    return { id, keys, code: keys.find(one => deviceOf(one) === codeIn(record.value.statement)) };
  });
  return { persons, ties };
}

/** The devices and codes that `ties` connect with `key`, itself included. */
export function tiedTo(key: PublicKey, ties: readonly Tie[]): Set<PublicKey> {
  const all = new Set([key]);
  // The loop also visits what it adds.
  for (const reached of all)
    for (const { keys } of ties) if (keys.includes(reached)) for (const one of keys) all.add(one);
  return all;
}

export const fieldsOf = (value: Value | undefined): readonly Value[] =>
  Array.isArray(value) ? (value as Value[]) : [];
