/** The pane that lists what this tab has done and heard, as sentences. */
import { css } from 'lit';
import { wholeDuration } from '../../../ui/format.ts';
import { eventList } from '../tables.ts';
import { strings } from '../view-strings.ts';
import type { Pane } from './pane.ts';

export const events: Pane = {
  column: 3,
  order: 1,
  title: strings.events,
  note: () => strings.howLongAgo,
  draw: ({ observation }) =>
    eventList(observation.events, atMs => wholeDuration(Math.max(0, observation.atMs - atMs))),
  styles: css`
    @container (max-width: 1199px) {
      .events {
        max-height: 220px;
      }
    }
  `,
};
