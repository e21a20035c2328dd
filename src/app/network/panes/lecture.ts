/**
 * The pane that starts a lecture (../lecture/lecture.ts), in which the audience's devices are the cluster.
 */
import { css, html } from 'lit';
import { tell } from '../../../ui/tell.ts';
import type { Pane } from './pane.ts';
import { strings } from '../view-strings.ts';

export const lecture: Pane = {
  column: 2,
  order: 2,
  title: strings.lecture,
  note: () => '',
  draw: () =>
    html`<p>
      ${strings.putRoomOn}
      <button
        type="button"
        class="lecture"
        @click=${(event: Event) => tell(event.currentTarget as HTMLElement, 'lecture-asked')}
      >
        ${strings.holdLectureHere}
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
