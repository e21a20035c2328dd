/** The entry of the chunk that shows a poll. */
import { html } from 'lit';
import type { Screen } from '../kind.ts';
import './ws-poll.ts';

export const screen: Screen = ({ session, documentId, title }) =>
  html`<ws-poll
    .session=${session}
    .documentId=${documentId}
    .name=${title}
    .isReader=${session.isReader}
  ></ws-poll>`;
