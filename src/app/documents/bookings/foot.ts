/** A sheet's menu, and its footer, which explains (collapsed) how bookings are confirmed. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DeviceId } from '../../../base/ids.ts';
import { placesMax, type BookingSheet } from '../../../services/bookings/booking-sheet.ts';
import { limitOf } from '../../../services/bookings/sheet-rules.ts';
import { decidingStrings, wouldCopyHelp, type DecidingStrings } from '../../../ui/booking-strings.ts';
import { askFor } from '../../../ui/ask.ts';
import { numberOf } from '../../../ui/format.ts';
import { menuStrings } from '../../../ui/menu-strings.ts';
import { inGroup, type MenuItem } from '../../../ui/ws-menu.ts';
import { strings as confirmerWords } from '../../people/confirmer-strings.ts';
import { needsLink } from '../../session/devices.ts';
import { wasRecovered } from '../../session/restored.ts';
import { settingsHref } from '../../session/route.ts';
import type { PeopleSession, SpaceSession } from '../../session/space-session.ts';
import type { Editing } from '../editing.ts';
import { setLimit } from '../../../workspace/model/allowance.ts';
import { calendarItems } from './calendar.ts';
import { nameOfConfirmer, ownDeviceText } from './confirming-device.ts';
import type { SheetRequests } from './slot-state.ts';
import { listItems } from './lists.ts';
import { offlineSignUpItem } from './offline-sign-up.ts';
import { signUpItems } from './sign-up.ts';
import { takeOverNow, takeOverRestored, whoTakesOver } from './take-over.ts';
import {
  askWhoConfirms,
  confirmersOf,
  hasOtherTabs,
  isAdmin,
  isOwnChoice,
  whoConfirmsButton,
} from '../../people/who-confirms.ts';
import { strings } from './strings.ts';
import { throughMailbox } from './through-mailbox.ts';
import { strings as takeOverWords } from './take-over-strings.ts';

/**
 * For a device that has never reached the Raft group: the recorded voters, or else the founder. Empty if that
 * is a founder without a name. The code that knows the founder is loaded for the next update.
 */
export function lastKnownVoters(session: SpaceSession): readonly DeviceId[] {
  if (session.group.view()?.state !== 'none') return [];
  const state = session.lockState();
  if (state === undefined) session.locks().catch(() => undefined);
  const voters = confirmersOf(session)?.voters ?? [state?.founder ?? []].flat();
  const isUnnamedFounder = (device: DeviceId): boolean =>
    device === state?.founder && nameOfConfirmer(session, device) === undefined;
  return voters.every(isUnnamedFounder) ? [] : voters;
}

/** This device was removed, so no request of its own reaches anybody. */
export const isLeftOut = (session: PeopleSession): boolean => session.lockState()?.leftOut !== undefined;

/** `isUrgent`: it changes what a click does, so it stands above the sheet. */
export function decidingOf(session: SpaceSession): DecidingStrings & { readonly isUrgent: boolean } {
  const { group } = session;
  const view = group.view();
  if (group.isRestored && view?.state === 'none')
    return {
      tone: 'calm',
      ...takeOverWords.restored,
      ...(wasRecovered(session.spaceId) && { sentence: takeOverWords.recovered }),
      isUrgent: true,
    };
  if (isLeftOut(session)) return { tone: 'waiting', ...takeOverWords.leftOut, isUrgent: true };
  if (group.confirmers?.isLeftBehind === true && view?.isPaused !== true)
    return { tone: 'waiting', ...strings.confirmers.leftBehind, isUrgent: true };
  const nameOf = (deviceId: DeviceId) => nameOfConfirmer(session, deviceId);
  const label =
    ownDeviceText(session) ??
    decidingStrings(view, nameOf, deviceId => needsLink(session, deviceId), lastKnownVoters(session));
  const isUrgent = label.tone === 'waiting';
  const isOffline = isUrgent && view?.isPaused !== true && session.status().pill.type === 'offline';
  return { ...label, ...(isOffline && strings.offline), isUrgent };
}

export const decidingLine = ({ tone, sentence, detail }: DecidingStrings): TemplateResult =>
  html`<p class="promise deciding ${tone}"><strong>${sentence}</strong> ${detail}</p>`;

/** What this person can do while bookings wait. An admin is offered the safe handover first. */
export function waitingOffers(session: SpaceSession): TemplateResult | typeof nothing {
  const { group, deviceId } = session;
  if (group.isRestored) return takeOverRestored(session, isAdmin(session), lastKnownVoters(session));
  if (!isAdmin(session) || isLeftOut(session) || session.status().pill.type === 'offline') return nothing;
  const takeover = takeOverNow(session);
  if (takeover === nothing) return nothing;
  const { handOver, handOverHelp, cannotWait } = strings.confirmers;
  return html`${
      isOwnChoice(session, confirmersOf(session)?.choice)
        ? nothing
        : html`<p class="promise handover">
            <button type="button" class="button" @click=${() => group.confirmers?.choose(deviceId)}>
              ${handOver}
            </button>
            ${handOverHelp}
          </p>`
    }
    <details class="promise">
      <summary>${cannotWait}</summary>
      ${takeover}
    </details>`;
}

async function askLimit(editing: Editing): Promise<void> {
  const limit = limitOf(editing.values.document) || '';
  const form = await askFor(
    strings.limit.question,
    html`<label
      >${strings.limit.field}<input name="limit" type="number" min="1" max=${placesMax} value=${limit}
    /></label>`,
  );
  if (form !== undefined) editing.apply(setLimit(Number(form.get('limit'))));
}

export function optionsOf(
  host: HTMLElement,
  editing: Editing,
  sheet: BookingSheet,
  requests: SheetRequests,
  isOrganising: boolean,
): MenuItem[] {
  const output = inGroup(menuStrings.output, [
    ...listItems(host, editing, sheet),
    ...calendarItems(host, editing, sheet, requests),
  ]);
  if (!isOrganising) return output;
  const limit = limitOf(editing.values.document);
  const limitItem = {
    label: strings.limit.menu,
    detail: limit === 0 ? menuStrings.none : numberOf(limit),
    run: () => void askLimit(editing),
  };
  return [
    ...inGroup(menuStrings.signUp, [limitItem, ...signUpItems(editing)]),
    ...output,
    ...inGroup(menuStrings.advanced, [
      { label: confirmerWords.open, run: () => void askWhoConfirms(editing.session) },
      offlineSignUpItem(editing),
    ]),
  ];
}

export const bookedCount = (
  { slots }: BookingSheet,
  requests: SheetRequests,
  { group }: SpaceSession,
): number => slots.reduce((sum, slot) => sum + requests.confirmedOf(slot, group).size, 0);

export function footOf(
  editing: Editing,
  sheet: BookingSheet,
  requests: SheetRequests,
  deciding: ReturnType<typeof decidingOf>,
): TemplateResult {
  const { session } = editing;
  const { group } = session;
  const view = group.view();
  const booked = bookedCount(sheet, requests, session);
  const isWaiting = view !== undefined && view.reachable < view.majority && !group.isRestored;
  const takeOver = isWaiting && !isAdmin(session) ? whoTakesOver(session) : nothing;
  return html`<div class="foot">
    ${hasOtherTabs(session) ? html`<p>${strings.confirmers.otherTab.onePerson}</p>` : nothing}
    <details class="how">
      <summary>${strings.how}</summary>
      ${deciding.isUrgent ? nothing : decidingLine(deciding)} ${throughMailbox(session, view)}
      <p>${whoConfirmsButton(session)}</p>
      ${wouldCopyHelp(view) ? html`<p>${strings.alwaysOn(text => html`<a href=${settingsHref}>${text}</a>`)}</p>` : nothing}
      ${booked === 0 ? nothing : html`<p>${strings.howToRelease}</p>`}
    </details>
    ${
      takeOver === nothing
        ? nothing
        : html`<details>
            <summary>${strings.lost}</summary>
            ${takeOver}
          </details>`
    }
  </div>`;
}
