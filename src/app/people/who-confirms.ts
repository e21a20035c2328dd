/** The setting for who confirms bookings, as a sheet and the network view show it. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DeviceId } from '../../base/ids.ts';
import type { ConfirmerChoice, Confirmers } from '../../services/bookings/who-confirms.ts';
import { askFor } from '../../ui/ask.ts';
import { directoryOf } from './directory.ts';
import { adminsOf } from '../session/naming.ts';
import type { PeopleSession, SpaceSession } from '../session/space-session.ts';
import { strings } from './confirmer-strings.ts';
import { nameOf } from '../../ui/names.ts';
import { wholeListOf } from '../../ui/format.ts';

const isAlwaysOn = (session: PeopleSession, device: DeviceId): boolean =>
  session.named().names.get(device)?.isAlwaysOn === true;

export const confirmersOf = (session: PeopleSession & Pick<SpaceSession, 'group'>): Confirmers | undefined =>
  session.group.confirmers?.status(device => isAlwaysOn(session, device));

export const isAdmin = (session: PeopleSession): boolean => adminsOf(session).includes(session.deviceId);

export const isOwnChoice = (
  { group }: Pick<SpaceSession, 'group'>,
  choice: ConfirmerChoice | undefined,
): boolean => group.ours.some(device => device === choice);

function pendingSentence(
  session: PeopleSession & Pick<SpaceSession, 'group'>,
  { choice, count, voters, pending }: Confirmers,
): string | undefined {
  if (pending === undefined || choice === undefined) return undefined;
  const directory = directoryOf(session);
  const ownerOf = (deviceId: DeviceId) => nameOf(directory.resolve({ deviceId, name: '', colour: 1 }).name);
  // While this tab does not know that the leader follows the choice, the leader may be another tab of ours.
  const isOtherTab = (voter: DeviceId): boolean =>
    pending === 'leader' &&
    voter === session.deviceId &&
    hasOtherTabs(session) &&
    session.group.view()?.voters.some(({ isSelf }) => isSelf) === false;
  if (voters.length > 0 && voters.every(isOtherTab)) return strings.pendingTab;
  const names = voters.length === 0 ? [nameOf('')] : [...new Set(voters.map(ownerOf))];
  const now = wholeListOf(names);
  const first = strings.confirmsNow(now, names.length);
  if (choice === 'majority') {
    if (pending === 'meeting') return `${first} ${strings.pendingMajority.meeting(count)}`;
    const next = voters.length > 1 ? strings.pendingUpdate : strings.pendingMajority.leader;
    return `${first} ${next(now, names.length)}`;
  }
  return voters.every(voter => directory.isSame(voter, choice))
    ? `${first} ${strings.pendingUpdate(now, names.length)}`
    : `${first} ${strings.pendingPerson[pending](now, ownerOf(choice))}`;
}

export function pendingLine(
  session: PeopleSession & Pick<SpaceSession, 'group'>,
): TemplateResult | typeof nothing {
  const confirmers = confirmersOf(session);
  const sentence = confirmers && pendingSentence(session, confirmers);
  return sentence === undefined ? nothing : html`<p class="promise pending">${sentence}</p>`;
}

/** This browser has the space open in several tabs. */
export const hasOtherTabs = (session: PeopleSession): boolean =>
  session.status().peers.some(({ sameDevice, state }) => sameDevice && state !== 'gone');

export function tabsLine(session: PeopleSession): TemplateResult | typeof nothing {
  return hasOtherTabs(session) ? html`<p class="promise">${strings.tabsShareVote}</p>` : nothing;
}

export async function askWhoConfirms(session: PeopleSession & Pick<SpaceSession, 'group'>): Promise<void> {
  const confirmers = confirmersOf(session);
  if (confirmers === undefined) return;
  const { choice, count, voters } = confirmers;
  const mayChange = isAdmin(session) || voters.some(voter => isOwnChoice(session, voter));
  const directory = directoryOf(session);
  const removed = session.lockState()?.removed ?? [];
  const person = choice === undefined || choice === 'majority' ? session.deviceId : choice;
  const people = directory
    .everyone()
    .map(one => directory.resolve(one))
    .filter(({ deviceId }) => directory.devicesOf(deviceId).some(one => !removed.includes(one)));
  const option = (value: string, isChosen: boolean, { label, help }: { label: string; help: string }) =>
    html`<label class="tick whole">
      <input type="radio" name="rule" value=${value} ?checked=${isChosen} ?disabled=${!mayChange} />
      <span><strong>${label}</strong><br />${help}</span>
    </label>`;
  const tick =
    (rule: string) =>
    ({ target }: Event): void =>
      (target as HTMLSelectElement).form?.querySelector<HTMLElement>(`[value=${rule}]`)?.click();
  const form = await askFor(
    mayChange ? strings.question : strings.readOnly,
    html`${option('person', choice !== 'majority', strings.person)}
      <label class="whole">
        <select name="person" aria-label=${strings.who} ?disabled=${!mayChange} @change=${tick('person')}>
          ${people.map(
            ({ deviceId, name }) =>
              html`<option value=${deviceId} ?selected=${directory.isSame(deviceId, person)}>
                ${nameOf(name)}
              </option>`,
          )}
        </select>
      </label>
      ${option('majority', choice === 'majority', strings.majority)}
      <label class="whole">
        <select name="count" aria-label=${strings.count} ?disabled=${!mayChange} @change=${tick('majority')}>
          ${[3, 5].map(one => html`<option value=${one} ?selected=${one === count}>${strings.devices(one)}</option>`)}
        </select>
      </label>
      ${pendingLine(session)} ${tabsLine(session)}`,
  );
  if (form === undefined || !mayChange) return;
  session.group.confirmers?.choose(
    form.get('rule') === 'majority' ? 'majority' : (form.get('person') as DeviceId),
    form.get('count') === '5' ? 5 : 3,
  );
}

export const whoConfirmsButton = (session: PeopleSession & Pick<SpaceSession, 'group'>): TemplateResult =>
  html`<button type="button" class="button" @click=${() => void askWhoConfirms(session)}>
    ${strings.open}
  </button>`;
