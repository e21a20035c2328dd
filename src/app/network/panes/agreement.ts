/** The role of each tab in the group that decides, as the tab last reported it. */
import { css, html, type TemplateResult } from 'lit';
import { nameOf } from '../../../ui/names.ts';
import { pendingLine, whoConfirmsButton } from '../../people/who-confirms.ts';
import { groupSentence, roleWords } from '../network-strings.ts';
import { leaderOf } from './leads.ts';
import { peersOf, profileOf, type Pane, type Watched } from './pane.ts';
import { words } from '../view-strings.ts';

function draw({ session, view }: Watched): TemplateResult {
  if (session.isReader) return html`<p class="empty">${words.readerTakesNo}</p>`;
  const setting = html`<div class="confirmers">${pendingLine(session)}${whoConfirmsButton(session)}</div>`;
  const group = session.group.view();
  if (group === undefined || group.state === 'none')
    return html`<p class="empty">${words.noDeviceConfirms}</p>
      ${setting}`;
  const leader = leaderOf(group.standings, view.status.peers);
  const self = view.people.find(person => person.self)?.replicaId;
  const rows = [
    { who: words.you, id: self, isGone: false },
    ...peersOf(view).map(({ replicaId, state }) => {
      return { who: nameOf(profileOf(view, replicaId).name), id: replicaId, isGone: state === 'gone' };
    }),
  ].flatMap(({ who, id, isGone }) => {
    const standing = id === undefined ? undefined : group.standings.get(id);
    if (standing === undefined) return [];
    const isDeposed = standing.role === 'leader' && id !== leader;
    return [{ who, standing, role: isGone ? words.away : isDeposed ? words.ledBefore : roleWords(standing) }];
  });
  return html`<table class="clocks agreement">
      <caption class="sr-only">
        ${words.roleTermCommit}
      </caption>
      <thead>
        <tr>
          <th scope="col"><span class="sr-only">${words.tab}</span></th>
          <th scope="col">${words.role}</th>
          <th scope="col" class="figure">${words.term}</th>
          <th scope="col" class="figure">${words.commit}</th>
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          ({ who, standing, role }) =>
            html`<tr>
              <th scope="row">${who}</th>
              <td>${role}</td>
              <td class="figure">${standing.term}</td>
              <td class="figure">${standing.commitIndex}</td>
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
  place: 0,
  title: words.agreement,
  note: ({ session }) => groupSentence(session.group.view()),
  draw,
  styles,
};
