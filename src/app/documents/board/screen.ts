/** The entry of the chunk that shows a board. */
import { html } from 'lit';
import type { Screen } from '../kind.ts';
import './ws-board.ts';

export const screen: Screen = ({ session, documentId, title }) =>
  html`<ws-board
    .session=${session}
    .documentId=${documentId}
    .name=${title}
    .isReader=${session.isReader}
  ></ws-board>`;
