/** The way to hold a lecture in this space, in which the room is the cluster. */
import { css, html } from 'lit';
import { tell } from '../../../ui/tell.ts';
import type { Pane } from './pane.ts';

export const lecture: Pane = {
  column: 2,
  place: 2,
  title: 'Lecture',
  note: () => '',
  draw: () =>
    html`<p>
      Put the room on the wall. With everybody’s consent, part it by rows: both sides write and book, and then
      it heals.
      <button
        type="button"
        class="lecture"
        @click=${(event: Event) => tell(event.currentTarget as HTMLElement, 'lecture-asked')}
      >
        Hold a lecture here
      </button>
    </p>`,
  styles: css`
    .lecture {
      display: block;
      padding: 4px 0;
      color: var(--thread);
      text-decoration: underline;
      text-decoration-thickness: 1px;
      text-underline-offset: 3px;
    }
    @media (pointer: coarse), (max-width: 899px) {
      .lecture {
        min-height: 44px;
      }
    }
  `,
};
