/** The pane that shows each tab's role in the Raft group, as the tab last reported it. */
import { css, html, type TemplateResult } from 'lit';
import { nameOf } from '../../../ui/names.ts';
import { pendingLine, whoConfirmsButton } from '../../people/who-confirms.ts';
import { groupSentence, roleText } from '../network-strings.ts';
import { leaderOf } from './leads.ts';
import { peersOf, profileOf, type Pane, type Watched } from './pane.ts';
import { strings } from '../view-strings.ts';

function draw({ session, view }: Watched): TemplateResult {
  if (session.isReader) return html`<p class="empty">${strings.readerTakesNo}</p>`;
  const setting = html`<div class="confirmers">${pendingLine(session)}${whoConfirmsButton(session)}</div>`;
  const group = session.group.view();
  if (group === undefined || group.state === 'none')
    return html`<p class="empty">${strings.noDeviceConfirms}</p>
      ${setting}`;
  const leader = leaderOf(group.statuses, view.status.peers);
  const self = view.people.find(person => person.self)?.replicaId;
  const rows = [
    { who: strings.you, id: self, isGone: false },
    ...peersOf(view).map(({ replicaId, state }) => {
      return { who: nameOf(profileOf(view, replicaId).name), id: replicaId, isGone: state === 'gone' };
    }),
  ].flatMap(({ who, id, isGone }) => {
    const status = id === undefined ? undefined : group.statuses.get(id);
    if (status === undefined) return [];
    const isDeposed = status.role === 'leader' && id !== leader;
    return [
      {
        who,
        standing: status,
        role: isGone ? strings.away : isDeposed ? strings.ledBefore : roleText(status),
      },
    ];
  });
  return html`<table class="clocks agreement">
      <caption class="sr-only">
        ${strings.roleTermCommit}
      </caption>
      <thead>
        <tr>
          <th scope="col"><span class="sr-only">${strings.tab}</span></th>
          <th scope="col">${strings.role}</th>
          <th scope="col" class="figure">${strings.term}</th>
          <th scope="col" class="figure">${strings.commit}</th>
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          ({ who, standing: status, role }) =>
            html`<tr>
              <th scope="row">${who}</th>
              <td>${role}</td>
              <td class="figure">${status.term}</td>
              <td class="figure">${status.commitIndex}</td>
            </tr>`,
        )}
      </tbody>
    </table>
    ${setting}`;
}

const styles = css`
  .confirmers > * {
    margin-top: 8px;
  }
  .agreement td:not(.figure) {
    padding: 0 10px 0 0;
    text-align: start;
  }
`;

export const agreement: Pane = {
  column: 2,
  order: 0,
  title: strings.agreement,
  note: ({ session }) => groupSentence(session.group.view()),
  draw,
  styles,
};
