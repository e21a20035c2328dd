/** The entry of the chunk that shows a booking sheet. */
import { html } from 'lit';
import type { Screen } from '../kind.ts';
import './ws-bookings.ts';

export const screen: Screen = ({ session, documentId, title }) =>
  html`<ws-bookings
    .session=${session}
    .documentId=${documentId}
    .name=${title}
    .isReader=${session.isReader}
  ></ws-bookings>`;
