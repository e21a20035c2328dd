/** The pane that shows the Raft group: each reachable tab's role and term, the voters, and this tab's log. */
import { css, html, nothing, type TemplateResult } from 'lit';
import { wholeListOf } from '../../../ui/format.ts';
import { pendingLine, tabsLine, whoConfirmsButton } from '../../people/who-confirms.ts';
import { groupSentence } from '../network-strings.ts';
import { logCells, raftTable } from '../tables.ts';
import { strings } from '../view-strings.ts';
import { rowLabelOf, type Pane, type Watched } from './pane.ts';

function draw(watched: Watched): TemplateResult {
  const { session, observation } = watched;
  if (session.isReader) return html`<p class="empty">${strings.readerTakesNo}</p>`;
  const { raft: rows, voters } = observation;
  const log = rows[0]?.log ?? [];
  return html`${
      rows.length === 0
        ? html`<p class="empty">${strings.noDeviceConfirms}</p>`
        : raftTable(rows, { label: ({ actor }) => rowLabelOf(watched, actor) })
    }
    ${log.length === 0 ? nothing : html`<p class="fact"><span>${strings.ownLog}</span> ${logCells(log, log.at(-1)?.term ?? 0)}</p>`}
    <p class="fact confirmers">
      ${voters.length === 0 ? nothing : html`<span>${strings.voters}</span> <span class="voters">${wholeListOf(voters, 'comma')}</span>`}
      ${whoConfirmsButton(session)}
    </p>
    ${pendingLine(session)} ${tabsLine(session)}`;
}

const styles = css`
  .fact {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 8px;
    margin-top: 2px;
  }
  .fact > span:first-child,
  .promise {
    color: var(--ink-3);
  }
  .promise {
    margin-top: 4px;
  }
  .fact .button {
    height: auto;
    min-height: 24px;
    margin-inline-start: auto;
    padding: 0 8px;
    font-size: 13px;
  }
  @media (pointer: coarse), (max-width: 899px) {
    .fact .button {
      min-height: 44px;
    }
  }
`;

export const raft: Pane = {
  column: 2,
  order: 2,
  title: strings.raft,
  note: ({ session }) => groupSentence(session.group.view()),
  draw,
  styles,
};
