import { personKeyOf } from '../../replica/group/person-keys.ts';
import {
  encodePersonRecord,
  messageOf,
  statementIdOf,
  type PersonRecord,
} from '../../replica/group/person-records.ts';
import type { Admins } from '../locks/admins.ts';

/** Writes a statement that has both its signatures into the catalogue (AGREE22). */
export function writeSamePerson({ context, catalogueId }: Admins, record: PersonRecord): void {
  const key = personKeyOf(
    statementIdOf(messageOf(context.ciphers.crypto, context.spaceId, record.statement)),
  );
  context.driver.transact(catalogueId, document =>
    document.map('persons').set(key, [encodePersonRecord(record), 0]),
  );
}
