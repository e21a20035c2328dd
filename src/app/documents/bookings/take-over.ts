/**
 * Recovery when most of the Raft group's voters are lost for good: asks whether this device should decide
 * bookings from now on (a **takeover**), and lists what a takeover has undone.
 */
import { html, nothing, type TemplateResult } from 'lit';
import type { RaftGroupView } from '../../../replica/raft-group/view.ts';
import type { DeviceId } from '../../../base/ids.ts';
import { nameLengthMax } from '../../../base/limits.ts';
import { isDrawnName } from '../../people/first-profile.ts';
import { adminsOf, Naming } from '../../session/naming.ts';
import { wasRecovered } from '../../session/restored.ts';
import type { PeopleSession, SpaceSession } from '../../session/space-session.ts';
import { guestLinksWarning } from '../guest-links-warning.ts';
import { refusalText } from '../../../ui/booking-strings.ts';
import type { SheetSlot } from '../../../services/bookings/booking-sheet.ts';
import { strings } from './take-over-strings.ts';
import { askFor } from '../../../ui/ask.ts';
import { tell } from '../../../ui/tell.ts';
import { nameStrings } from '../../../ui/name-strings.ts';
import { fullTitle } from '../dates/local-dates.ts';

type Session = Pick<SpaceSession, 'group' | 'mailbox' | 'profile' | 'setProfile'>;

interface Offer {
  readonly about: string;
  readonly button: string;
  readonly sure: string;
  /** The voters may still be active, so their latest decisions must arrive first. */
  readonly needsMailbox: boolean;
  readonly fields?: () => TemplateResult;
}

async function takeOver(session: Session, offer: Offer, host: HTMLElement): Promise<void> {
  const { group, mailbox } = session;
  const { title, risk, wait, unfetched } = strings.takeOver;
  const question = { title, text: `${offer.sure} ${risk}`, no: wait, yes: strings.takeOver.do };
  const form = await askFor(question, offer.fields?.());
  if (form === undefined) return;
  const name = (form.get('name') as string | null)?.trim();
  if (name) session.setProfile({ ...session.profile(), name });
  await mailbox?.catchUp();
  if (offer.needsMailbox && mailbox?.status.isOn === true && !mailbox.status.isFetched)
    tell(host, 'remark-made', unfetched);
  else await group.takeOver(form.getAll('lost') as DeviceId[]);
}

function offerOf(session: Session, offer: Offer): TemplateResult | typeof nothing {
  const refusal = session.group.recoverable();
  if (refusal?.reason === 'not-needed' || refusal?.reason === 'under-way') return nothing;
  const pressed = (event: Event): void => void takeOver(session, offer, event.currentTarget as HTMLElement);
  return html`<div class="take-over">
    <p>${offer.about} ${strings.takeOver.cost}</p>
    ${
      refusal === undefined
        ? html`<button type="button" class="button" @click=${pressed}>${offer.button}</button>`
        : html`<p class="refused">${refusalText(refusal, undefined)}</p>`
    }
  </div>`;
}

/** For an admin, at any time. */
export function takeOverNow(session: Session): TemplateResult | typeof nothing {
  const { now, askNow, sureNow } = strings.takeOver;
  return offerOf(session, { about: now, button: askNow, sure: sureNow, needsMailbox: true });
}

/** For a writer that is no admin. */
export function whoTakesOver({ group }: Session): TemplateResult | typeof nothing {
  const reason = group.recoverable()?.reason;
  return reason === 'not-needed' || reason === 'under-way'
    ? nothing
    : html`<p class="take-over">${refusalText({ reason: 'not-admin' }, undefined)}</p>`;
}

/** `deciders`: the devices that last confirmed bookings, if they are known. */
export function takeOverRestored(
  session: SpaceSession,
  isAdmin: boolean,
  deciders: readonly DeviceId[] = [],
): TemplateResult | typeof nothing {
  const { takeOver: about, sure } = wasRecovered(session.spaceId) ? strings.byCode : strings.restored;
  const offer = { about, button: strings.takeOver.ask, sure, needsMailbox: false };
  if (isAdmin) return offerOf(session, offer);
  const asked = [sure, strings.restored.becomesAdmin, guestLinksWarning(session)].join(' ').trim();
  return offerOf(session, { ...offer, sure: asked, fields: () => successorFields(session, deciders) });
}

/** The others are asked about this person by name, and an admin's lost device should not stay a member. */
function successorFields(session: PeopleSession, deciders: readonly DeviceId[]): TemplateResult {
  const naming = new Naming(session);
  const name = html`<label class="whole"
    >${strings.restored.name}<input name="name" dir="auto" autocomplete="nickname" maxlength=${nameLengthMax}
  /></label>`;
  return html`${isDrawnName(session.profile().name) ? name : nothing}
  ${adminsOf(session).map(
    deviceId =>
      html`<label class="whole tick"
        ><input
          type="checkbox"
          name="lost"
          value=${deviceId}
          ?checked=${deciders.length === 0 || deciders.includes(deviceId)}
        />${strings.restored.remove(naming.label(deviceId))}</label
      >`,
  )}`;
}

/** `whoOf`: who made the request with this id. */
export function conflictsOf(
  conflicts: RaftGroupView['conflicts'],
  slots: readonly SheetSlot[],
  whoOf: (name: string) => string | undefined,
): TemplateResult | typeof nothing {
  if (conflicts.length === 0) return nothing;
  const nameOf = (requestId: string): string => whoOf(requestId) ?? nameStrings.someone;
  const here = new Map(slots.map(slot => [slot.resource, slot]));
  const lost = conflicts.filter(({ resource }) => here.has(resource));
  if (lost.length === 0) return nothing;
  return html`<section class="conflicts" aria-label=${strings.conflicts.title}>
    <h2>${strings.conflicts.title}</h2>
    <p>${strings.conflicts.about}</p>
    <ul>
      ${lost.map(({ wish: requestId, resource, place, owner }) => {
        const slot = here.get(resource);
        const title = slot ? fullTitle(slot) : '';
        return html`<li>
          ${slot?.kind === 'seats' ? strings.conflicts.place(title, place) : title}:
          ${strings.conflicts.had(nameOf(requestId), owner === undefined ? undefined : nameOf(owner))}
        </li>`;
      })}
    </ul>
  </section>`;
}
