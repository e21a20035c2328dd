/** A poll's outcome: who has not answered, whether it is closed, and the actions for a date. */
import { html, nothing, type TemplateResult } from 'lit';
import { icons } from '../../../ui/all-icons.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import type { Directory } from '../../../workspace/model/people.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { downloadCalendar, reportUnloaded } from '../dates/dates.ts';
import type { Editing } from '../editing.ts';
import type { Closing, Respondent } from '../../../workspace/model/date-poll.ts';
import type { Answer } from '../../../workspace/model/poll.ts';
import { strings } from './strings.ts';
import { shownTitle } from '../dates/local-dates.ts';
import { nameOf } from '../../../ui/names.ts';
import { holdTyping } from '../../../ui/hold-typing.ts';
import { membersOf } from '../../people/directory.ts';

/** None for an answer that is only text. */
export function dateItems(host: HTMLElement, editing: Editing, { when, key }: Answer): MenuItem[] {
  if (when === undefined) return [];
  const name = editing.title().read() || strings.untitled;
  const summary = when.label === '' ? name : `${name}: ${when.label}`;
  const download = {
    label: strings.dates.calendar,
    run: () => downloadCalendar(host, name, [{ ...when, uid: key, summary }]),
  };
  const toSlot = (): void => {
    holdTyping(import('./to-slot.ts'))
      .then(({ makeSlot }) => makeSlot(editing, when))
      .catch((error: unknown) => reportUnloaded(host, error));
  };
  return editing.session.isReader ? [download] : [download, { label: strings.dates.toSlot, run: toSlot }];
}

/** Marks the winner of a closed poll among its answers. */
export const chosenMark = (): TemplateResult =>
  html`<span class="top-choice">${icons.confirmed}${strings.closing.chosen}</span>`;

/** A tie shows this many of the best dates. */
const bestShown = 3;

export function closedPanel(
  host: HTMLElement,
  editing: Editing,
  { by, late, isCounting }: Closing,
  best: readonly Answer[],
  /** Undefined: this person is not editing the poll. */
  choose: ((answer: Answer) => MenuItem) | undefined,
  isWinnerDeleted: boolean,
): TemplateResult {
  const isDecided = best.length === 1 && !isWinnerDeleted;
  return html`<section class="closed" aria-label=${strings.closing.result}>
    <p>
      ${strings.closing.closedBy(by)} ${late.length === 0 ? nothing : strings.closing.late(late.map(nameOf))}
    </p>
    ${isCounting && best.length === 0 ? html`<p>${strings.closing.counting}</p>` : nothing}
    ${isWinnerDeleted ? html`<p>${strings.closing.winnerDeleted}</p>` : nothing}
    ${best.length > 1 && !isWinnerDeleted ? html`<p>${strings.closing.tie}</p>` : nothing}
    ${(isWinnerDeleted && !choose ? [] : best).slice(0, bestShown).map(
      answer =>
        html`<div>
          <strong>${shownTitle(answer)}</strong>
          ${(isDecided ? dateItems(host, editing, answer) : choose ? [choose(answer)] : []).map(
            ({ label, run }) => html`<button type="button" class="button" @click=${run}>${label}</button>`,
          )}
        </div>`,
    )}
  </section>`;
}

/** Shown once somebody has answered. Always-on copies and removed devices do not count as people. */
export function missingLine(
  session: SpaceSession,
  people: readonly Respondent[],
  directory: Directory,
): TemplateResult | typeof nothing {
  const copies = session.group
    .view()
    ?.voters.flatMap(({ isAlwaysOn, deviceId }) => (isAlwaysOn && deviceId ? [deviceId] : []));
  const excused = [...people.map(({ deviceId }) => deviceId), ...(copies ?? [])];
  const missing = membersOf(session, directory).filter(
    ({ deviceId }) => !excused.some(other => directory.isSame(other, deviceId)),
  );
  if (people.length === 0 || missing.length === 0 || session.isReader) return nothing;
  return html`<p class="missing">${strings.missing(missing.map(({ name }) => name))}</p>`;
}

/** Their answer is "None of these". */
export const declinesAll = ({ replies }: Respondent): boolean =>
  [...replies.values()].every(reply => reply === 'no');
