/** The pane with the space-time diagram of what this tab sent and received in the last minute. */
import { css, html } from 'lit';
import { preload } from '../../chunks.ts';
import type { Pane } from './pane.ts';
import { strings } from '../view-strings.ts';

export const diagram: Pane = {
  column: 1,
  order: 2,
  title: strings.timeline,
  note: () => strings.lastMinuteAs,
  draw: ({ session, observation }) => {
    // The diagram appears as soon as its code has loaded.
    if (customElements.get('ws-loom') === undefined) preload('diagram');
    return html`<ws-loom
      .session=${session}
      .actors=${observation.copies.map(({ actor }) => actor)}
    ></ws-loom>`;
  },
  styles: css``,
};
