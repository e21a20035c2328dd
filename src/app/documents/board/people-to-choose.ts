/** Who can be put on a card. */
import { isSamePerson } from '../../../workspace/model/board.ts';
import type { Directory, StoredPerson } from '../../../workspace/model/people.ts';
import { selfOf } from '../../people/directory.ts';
import type { PeopleSession } from '../../session/space-session.ts';

/** This person first, then everyone else who is known here or is among `chosen`. */
export const peopleToChoose = (
  session: PeopleSession,
  directory: Directory,
  chosen: readonly StoredPerson[] = [],
): readonly StoredPerson[] =>
  [selfOf(session), ...directory.everyone().map(one => directory.resolve(one)), ...chosen].filter(
    (one, at, everyone) => everyone.findIndex(other => isSamePerson(one, other, directory)) === at,
  );

/** A namesake's label is in this page's language, so the chosen name is stored. */
export const asStored = (person: StoredPerson, directory: Directory): StoredPerson => ({
  ...person,
  name: directory.everyone().find(one => isSamePerson(one, person, directory))?.name ?? person.name,
});
