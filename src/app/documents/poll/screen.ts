import { html } from 'lit';
import type { Screen } from '../kind.ts';
import './ws-poll.ts';

export const screen: Screen = ({ session, documentId, title }) =>
  html`<ws-poll
    .values=${session.valuesOf(documentId)}
    .voter=${{ deviceId: session.deviceId, ...session.profile() }}
    .name=${title}
    .isReader=${session.isReader}
  ></ws-poll>`;
