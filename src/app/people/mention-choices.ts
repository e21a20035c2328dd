/** The people that `@` suggests. */
import { beginsWord } from '../../base/text-match.ts';
import { handleOf } from '../../ui/mentions.ts';
import { nameOf } from '../../ui/names.ts';
import type { PeopleSession } from '../session/space-session.ts';
import { directoryOf } from './directory.ts';
import { strings } from './mention-strings.ts';

export interface MentionChoice {
  readonly label: string;
  /** Helps to tell namesakes apart. */
  readonly hint: string;
  readonly insert: string;
}

const choicesMax = 8;

/** `typed`: what follows the `@`, in lower case. A name that is typed out needs no suggestion. */
export function peopleToMention(session: PeopleSession, typed: string): MentionChoice[] {
  const directory = directoryOf(session);
  const all = directory.everyone();
  const here = session
    .status()
    .peers.flatMap(({ state, deviceId }) =>
      state === 'connected' && deviceId ? [directory.personOf(deviceId)] : [],
    );
  const self = directory.personOf(session.deviceId);
  const found = all
    .toSorted(
      (a, b) => Number(a.deviceId === self) - Number(b.deviceId === self) || a.name.localeCompare(b.name),
    )
    .map(person => ({
      label: nameOf(handleOf(person, all)),
      handle: handleOf(person, all),
      hint: person.deviceId === self ? strings.you : here.includes(person.deviceId) ? strings.online : '',
    }))
    // The English word is inserted, like all shared data.
    .concat({ label: strings.everyone, handle: 'everyone', hint: '' })
    .filter(({ label, handle }) => [label, handle].some(name => beginsWord(name, typed)));
  const [only, ...others] = found;
  if (others.length === 0 && [only?.handle, only?.label].some(name => name?.toLowerCase() === typed))
    return [];
  return found
    .slice(0, choicesMax)
    .map(({ label, hint, handle }) => ({ label, hint, insert: `@${handle} ` }));
}
