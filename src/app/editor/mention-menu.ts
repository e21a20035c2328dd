/** `@` at the beginning of a word suggests people. */
import type { Extension } from '@codemirror/state';
import { escapeInline } from '../../space/pages/escape.ts';
import type { MentionChoice } from '../people/mention-choices.ts';
import { menuSource } from './caret-menu.ts';
import { barStrings } from './strings.ts';

export const mentionMenu = (people: (typed: string) => readonly MentionChoice[]): Extension =>
  menuSource.of({
    opening: '@',
    opensAfter: line => !/[\p{L}\p{N}]@$/u.test(line),
    name: barStrings.people,
    choices: (_state, typed) =>
      people(typed).map(choice => ({ ...choice, insert: escapeInline(choice.insert) })),
  });
