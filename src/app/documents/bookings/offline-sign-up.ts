/**
 * An organiser's controls for the tickets that devices book ahead, to sign people up while offline
 * (src/services/bookings/held-tickets.ts).
 */
import { html } from 'lit';
import { deviceOf } from '../../../services/bookings/booking-sheet.ts';
import {
  hasOfflineSignUp,
  releaseTickets,
  setOfflineSignUp,
} from '../../../services/bookings/held-tickets.ts';
import { ask, askFor } from '../../../ui/ask.ts';
import { menuStrings } from '../../../ui/menu-strings.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import { deviceNamer } from '../../people/device-name.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import type { Editing } from '../editing.ts';
import type { SlotState } from './slot-state.ts';
import { strings } from './organiser-strings.ts';
import { wholeListOf } from '../../../ui/format.ts';
import { nameOf } from '../../../ui/names.ts';

export function holdersOfTickets(session: SpaceSession, tickets: readonly string[]): string {
  const nameOfDevice = deviceNamer(session);
  const devices = tickets.flatMap(name => deviceOf(name) ?? []);
  return wholeListOf([...new Set(devices.map(device => nameOfDevice(device) ?? ''))].map(nameOf));
}

export function offlineSignUpItem({ values }: Editing): MenuItem {
  const { menu, field, question } = strings.offlineSignUp;
  const choose = async (): Promise<void> => {
    const isOn = hasOfflineSignUp(values.document);
    const form = await askFor(
      question,
      html`<label class="tick whole"><input name="on" type="checkbox" ?checked=${isOn} />${field}</label>`,
    );
    if (form !== undefined) values.transact(document => setOfflineSignUp(document, form.has('on')));
  };
  const detail = hasOfflineSignUp(values.document) ? menuStrings.on : menuStrings.off;
  return { label: menu, detail, run: () => void choose() };
}

export function releaseItems({ session, values }: Editing, { held }: SlotState): MenuItem[] {
  const { release, releaseQuestion } = strings.offlineSignUp;
  const confirm = async (): Promise<void> => {
    if (await ask(releaseQuestion(held.length, holdersOfTickets(session, held))))
      values.transact(document => releaseTickets(document, held));
  };
  return held.length === 0 ? [] : [{ label: release, run: () => void confirm() }];
}
