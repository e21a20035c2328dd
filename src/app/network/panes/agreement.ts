/** The role of each tab in the group that decides, as the tab last reported it. */
import { css, html, type TemplateResult } from 'lit';
import { nameOf } from '../../../ui/names.ts';
import { pendingLine, whoConfirmsButton } from '../../people/who-confirms.ts';
import { groupSentence, roleWords } from '../network-words.ts';
import { leaderOf } from './leads.ts';
import { peersOf, profileOf, type Pane, type Watched } from './pane.ts';

function draw({ session, view }: Watched): TemplateResult {
  if (session.isReader) return html`<p class="empty">A reader takes no part in it.</p>`;
  const setting = html`<div class="confirmers">${pendingLine(session)}${whoConfirmsButton(session)}</div>`;
  const group = session.group.view();
  if (group === undefined || group.state === 'none')
    return html`<p class="empty">No device confirms bookings yet.</p>
      ${setting}`;
  const leader = leaderOf(group.standings, view.status.peers);
  const self = view.people.find(person => person.self)?.replicaId;
  const rows = [
    { who: 'You', id: self, isGone: false },
    ...peersOf(view).map(({ replicaId, state }) => {
      return { who: nameOf(profileOf(view, replicaId).name), id: replicaId, isGone: state === 'gone' };
    }),
  ].flatMap(({ who, id, isGone }) => {
    const standing = id === undefined ? undefined : group.standings.get(id);
    if (standing === undefined) return [];
    const isDeposed = standing.role === 'leader' && id !== leader;
    return [{ who, standing, role: isGone ? 'Away' : isDeposed ? 'Led before' : roleWords(standing) }];
  });
  return html`<table class="clocks agreement">
      <caption class="sr-only">
        Role, term and commit index in Raft
      </caption>
      <thead>
        <tr>
          <th scope="col"><span class="sr-only">Tab</span></th>
          <th scope="col">Role</th>
          <th scope="col" class="figure">Term</th>
          <th scope="col" class="figure">Commit</th>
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
    text-align: left;
  }
`;

export const agreement: Pane = {
  column: 2,
  place: 0,
  title: 'Agreement',
  note: ({ session }) => groupSentence(session.group.view()),
  draw,
  styles,
};
