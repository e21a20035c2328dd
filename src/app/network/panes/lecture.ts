/** The way to hold a lecture in this space, in which the room is the cluster. */
import { css, html } from 'lit';
import { tell } from '../../../ui/tell.ts';
import type { Pane } from './pane.ts';
import { words } from '../view-strings.ts';

export const lecture: Pane = {
  column: 2,
  place: 2,
  title: words.lecture,
  note: () => '',
  draw: () =>
    html`<p>
      ${words.putRoomOn}
      <button
        type="button"
        class="lecture"
        @click=${(event: Event) => tell(event.currentTarget as HTMLElement, 'lecture-asked')}
      >
        ${words.holdLectureHere}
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
