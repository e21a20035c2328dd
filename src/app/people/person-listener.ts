/** Loads the dialogs about who owns which device (ws-person.ts) on demand, since they are rarely needed. */
import type { LitElement } from 'lit';
import { load } from '../chunks.ts';
import { holdTyping } from '../../ui/hold-typing.ts';

export function listenForPersons(space: LitElement): void {
  space.addEventListener('person-asked', ({ detail }) => {
    holdTyping(load.persons())
      .then(() => space.renderRoot.querySelector('ws-person')?.ask(detail))
      .catch((error: unknown) => console.error(error));
  });
}
