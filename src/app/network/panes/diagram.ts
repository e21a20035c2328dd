/** The last minute on the Lab's Loom: what this tab sent and heard. */
import { css, html } from 'lit';
import { preload } from '../../chunks.ts';
import type { Pane } from './pane.ts';
import { strings } from '../view-strings.ts';

export const diagram: Pane = {
  column: 1,
  order: 2,
  title: strings.loom,
  note: () => strings.lastMinuteAs,
  draw: ({ session }) => {
    // The picture fills its place as soon as its code is here.
    if (customElements.get('ws-loom') === undefined) preload('diagram');
    return html`<ws-loom .session=${session}></ws-loom>`;
  },
  styles: css``,
};
