/** The setting for who confirms bookings, as a sheet and the network view show it. */
import { html, nothing, type TemplateResult } from 'lit';
import type { DeviceId } from '../../base/ids.ts';
import type { ConfirmerChoice, Confirmers } from '../../services/bookings/who-confirms.ts';
import { askFor } from '../../ui/ask.ts';
import { directoryOf } from './directory.ts';
import { adminsOf } from '../session/naming.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { strings } from './confirmer-strings.ts';
import { nameOf } from '../../ui/names.ts';
import { wholeListOf } from '../../ui/format.ts';

const isAlwaysOn = (session: SpaceSession, device: DeviceId): boolean =>
  session.named().names.get(device)?.isAlwaysOn === true;

export const confirmersOf = (session: SpaceSession): Confirmers | undefined =>
  session.group.confirmers?.status(device => isAlwaysOn(session, device));

export const isAdmin = (session: SpaceSession): boolean => adminsOf(session).includes(session.deviceId);

export const isOwnChoice = ({ group }: SpaceSession, choice: ConfirmerChoice | undefined): boolean =>
  group.ours.some(device => device === choice);

function pendingSentence(session: SpaceSession, { choice, voters, pending }: Confirmers): string | undefined {
  if (pending === undefined || choice === undefined) return undefined;
  const directory = directoryOf(session);
  const ownerOf = (deviceId: DeviceId) => nameOf(directory.resolve({ deviceId, name: '', colour: 1 }).name);
  const names = voters.length === 0 ? [nameOf('')] : [...new Set(voters.map(ownerOf))];
  const now = wholeListOf(names);
  const first = strings.confirmsNow(now, names.length);
  if (choice === 'majority') return `${first} ${strings.pendingMajority[pending](now, names.length)}`;
  return voters.every(voter => directory.isSame(voter, choice))
    ? `${first} ${strings.pendingUpdate(now, names.length)}`
    : `${first} ${strings.pendingPerson[pending](now, ownerOf(choice))}`;
}

export function pendingLine(session: SpaceSession): TemplateResult | typeof nothing {
  const confirmers = confirmersOf(session);
  const sentence = confirmers && pendingSentence(session, confirmers);
  return sentence === undefined ? nothing : html`<p class="promise pending">${sentence}</p>`;
}

export async function askWhoConfirms(session: SpaceSession): Promise<void> {
  const confirmers = confirmersOf(session);
  if (confirmers === undefined) return;
  const { choice, voters } = confirmers;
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
  const tickPerson = ({ target }: Event): void =>
    (target as HTMLSelectElement).form?.querySelector<HTMLElement>('[value=person]')?.click();
  const form = await askFor(
    mayChange ? strings.question : strings.readOnly,
    html`${option('person', choice !== 'majority', strings.person)}
      <label class="whole">
        <select name="person" aria-label=${strings.who} ?disabled=${!mayChange} @change=${tickPerson}>
          ${people.map(
            ({ deviceId, name }) =>
              html`<option value=${deviceId} ?selected=${directory.isSame(deviceId, person)}>
                ${nameOf(name)}
              </option>`,
          )}
        </select>
      </label>
      ${option('majority', choice === 'majority', strings.majority)} ${pendingLine(session)}`,
  );
  if (form === undefined || !mayChange) return;
  session.group.confirmers?.choose(
    form.get('rule') === 'majority' ? 'majority' : (form.get('person') as DeviceId),
  );
}

export const whoConfirmsButton = (session: SpaceSession): TemplateResult =>
  html`<button type="button" class="button" @click=${() => void askWhoConfirms(session)}>
    ${strings.open}
  </button>`;
