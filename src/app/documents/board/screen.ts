import { html } from 'lit';
import type { Screen } from '../kind.ts';
import './ws-board.ts';

export const screen: Screen = ({ session, documentId, title }) =>
  html`<ws-board
    .values=${session.valuesOf(documentId)}
    .profile=${session.profile()}
    .session=${session}
    .name=${title}
    .isReader=${session.isReader}
  ></ws-board>`;
