import { html } from 'lit';
import type { DeviceId } from '../../../base/ids.ts';
import { nameOfDevice, needsLink } from '../../session/devices.ts';
import type { Screen } from '../kind.ts';
import './ws-bookings.ts';

export const screen: Screen = ({ session, documentId, title }) =>
  html`<ws-bookings
    .values=${session.valuesOf(documentId)}
    .documentId=${documentId}
    .group=${session.group}
    .me=${{ deviceId: session.deviceId, ...session.profile() }}
    .nameOfDevice=${(deviceId: DeviceId) => nameOfDevice(session, deviceId)}
    .needsLink=${(deviceId: DeviceId) => needsLink(session, deviceId)}
    .metMs=${(deviceId: DeviceId) => session.met().get(deviceId)?.metMs}
    .name=${title}
    .isReader=${session.isReader}
  ></ws-bookings>`;
