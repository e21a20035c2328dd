/** Loads the lecture code once somebody starts a lecture, which few spaces ever do. */
import type { LitElement } from 'lit';
import { html, type TemplateResult } from 'lit';
import { load, preload } from '../../chunks.ts';
import type { Person, SpaceSession } from '../../session/space-session.ts';

declare global {
  interface HTMLElementEventMap {
    'lecture-asked': CustomEvent<null>;
  }
}

export function listenForLectures(space: LitElement): void {
  space.addEventListener('lecture-asked', () => {
    load
      .lecture()
      .then(() => space.renderRoot.querySelector('ws-hall')?.hold())
      .catch((error: unknown) => console.error(error));
  });
}

export function lectureIn(session: SpaceSession, people: readonly Person[]): TemplateResult {
  const isHeld = people.some(({ lectures }) => lectures === true);
  if (isHeld && customElements.get('ws-hall') === undefined) preload('lecture');
  return html`<ws-hall .session=${session}></ws-hall>`;
}
