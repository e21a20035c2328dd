/** Whose devices are whose is seldom said. What asks about it is loaded when someone wants to. */
import type { LitElement } from 'lit';
import { load } from '../chunks.ts';

export function listenForPersons(space: LitElement): void {
  space.addEventListener('person-asked', ({ detail }) => {
    load
      .persons()
      .then(() => space.renderRoot.querySelector('ws-person')?.ask(detail))
      .catch((error: unknown) => console.error(error));
  });
}
