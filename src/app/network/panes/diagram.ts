/** The last minute on the Lab's Loom: what this tab sent and heard. */
import { css, html } from 'lit';
import { preload } from '../../chunks.ts';
import type { Pane } from './pane.ts';
import { words } from '../view-strings.ts';

export const loom: Pane = {
  column: 1,
  place: 2,
  title: words.loom,
  note: () => words.lastMinuteAs,
  draw: ({ session }) => {
    // The picture fills its place as soon as its code is here.
    if (customElements.get('ws-loom') === undefined) preload('loom');
    return html`<ws-loom .session=${session}></ws-loom>`;
  },
  styles: css``,
};
