/** The tables of the Membership, Replication, Raft and Events panes, drawn from plain data (`observation.ts`). */
import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { ReplicaId } from '../../base/ids.ts';
import { colourClassOf, initialsOfActor, labelOf } from './actors.ts';
import { phiText } from './event-strings.ts';
import { logsOf } from './logs.ts';
import { roleText } from './network-strings.ts';
import { alignLogs } from './log-columns.ts';
import type { Actor, CopyRow, LogCell, MemberRow, NetworkEvent, RaftRow } from './observation.ts';
import { strings } from './view-strings.ts';
import './ws-phi.ts';

type Drawn = TemplateResult | typeof nothing;

/** Its name stands beside it, so screen readers skip it. */
export const chip = (actor: Actor, isAway = false): TemplateResult =>
  html`<span
    class="chip ${colourClassOf(actor)} ${isAway ? 'away' : ''}"
    data-initials=${initialsOfActor(actor)}
    aria-hidden="true"
  ></span>`;

const rowHead = (actor: Actor, label: string): TemplateResult =>
  html`<th scope="row" title=${label}>${chip(actor)}<span class="name">${label}</span></th>`;

const stateTones = { alive: 'safe', suspect: 'waiting', dead: 'broken', left: 'calm' } as const;

interface MembershipOptions {
  readonly caption: string;
  readonly threshold: number;
  /** A line below the member's name. */
  readonly note?: (row: MemberRow) => TemplateResult;
  /** Further columns. */
  readonly head?: TemplateResult;
  readonly cells?: (row: MemberRow) => TemplateResult;
}

export function membershipTable(
  rows: readonly MemberRow[],
  { caption, threshold, note, head, cells }: MembershipOptions,
): TemplateResult {
  const line = (row: MemberRow): TemplateResult => {
    const { actor, state, phi, history } = row;
    const isGone = state === 'dead' || state === 'left';
    return html`<tr>
      <th scope="row">
        ${chip(actor, isGone)}<span class="who"
          ><span class="name">${labelOf(actor)}</span> ${note?.(row)}</span
        >
      </th>
      <td class="strip">
        <ws-phi class=${colourClassOf(actor)} .history=${history} threshold=${threshold}></ws-phi>
      </td>
      <td class="figure phi">${phi === undefined ? '–' : phiText(phi)}</td>
      <td class="state ${state === undefined ? '' : stateTones[state]}">
        ${state === undefined ? '–' : strings.memberState(state)}
      </td>
      ${cells?.(row)}
    </tr>`;
  };
  return html`<table class="links">
    <caption class="sr-only">
      ${caption}
    </caption>
    <thead>
      <tr>
        <th scope="col"><span class="sr-only">${strings.device}</span></th>
        <td class="strip">${strings.phiLastMinute}</td>
        <th scope="col" class="figure">${strings.phi}</th>
        <th scope="col">${strings.state}</th>
        ${head}
      </tr>
    </thead>
    <tbody>
      ${repeat(rows, ({ actor }) => actor.id, line)}
    </tbody>
  </table>`;
}

interface RowOptions<Row> {
  readonly label?: (row: Row) => string;
  /** A last column. */
  readonly summary?: (row: Row) => string;
}

/** An entry is marked if another copy has more of that log. `writers` names the logs. */
export function replicationTable(
  rows: readonly CopyRow[],
  writers: (log: ReplicaId) => Actor | undefined,
  { label = ({ actor }) => labelOf(actor), summary }: RowOptions<CopyRow> = {},
): Drawn {
  const [first, ...others] = rows;
  if (first === undefined) return nothing;
  const { logs, more } = logsOf({
    clock: first.clock,
    clocks: new Map(others.map(({ actor, clock }) => [actor.id, clock])),
  });
  // Columns follow the rows, so the diagonal is each replica's own log.
  const rank = (log: ReplicaId): number => [...rows.map(({ actor }) => actor.id), log].indexOf(log);
  const columns = logs.toSorted((a, b) => rank(a) - rank(b));
  const most = (log: ReplicaId): number => Math.max(...rows.map(({ clock }) => clock.get(log) ?? 0));
  const columnHead = (log: ReplicaId): TemplateResult => {
    const writer = writers(log);
    const isHere = rows.some(({ actor }) => actor.id === log);
    return html`<th
      scope="col"
      class="figure ${writer && isHere ? colourClassOf(writer) : 'past'}"
      title=${strings.logOf(writer && labelOf(writer), isHere)}
    >
      <span translate="no">${writer ? initialsOfActor(writer) : '?'}</span>
    </th>`;
  };
  const line = (row: CopyRow): TemplateResult =>
    html`<tr>
      ${rowHead(row.actor, label(row))}
      ${columns.map(log => {
        const count = row.clock.get(log) ?? 0;
        return html`<td class="figure ${count < most(log) ? 'less' : ''}">${count}</td>`;
      })}
      <td class="figure root" translate="no">${row.root ?? '–'}</td>
      ${summary === undefined ? nothing : html`<td class="copy">${summary(row)}</td>`}
    </tr>`;
  return html`<table class="rows clocks">
    <caption class="sr-only">
      ${strings.howManyChanges}
    </caption>
    <thead>
      <tr>
        <th scope="col"><span class="sr-only">${strings.copy}</span></th>
        ${columns.map(columnHead)}
        <th scope="col" class="figure">${strings.root}</th>
        ${summary === undefined && more === 0 ? nothing : html`<td class="copy">${more === 0 ? nothing : strings.moreLogs(more)}</td>`}
      </tr>
    </thead>
    <tbody>
      ${rows.map(line)}
    </tbody>
  </table>`;
}

/** Entries of `latestTerm` stand out. `skipped`: empty columns before them. */
export const logCells = (log: readonly LogCell[], latestTerm: number, skipped = 0): TemplateResult =>
  html`<span class="log" role="list" aria-label=${strings.logEnd}
    >${Array.from({ length: skipped }, () => html`<span class="skipped" aria-hidden="true"></span>`)}${log.map(
      ({ index, term, isCommitted }) =>
        html`<span
          role="listitem"
          class="${isCommitted ? 'committed' : ''} ${term === latestTerm ? 'latest' : ''}"
          title=${strings.entry(index, term, isCommitted)}
          aria-label=${strings.entry(index, term, isCommitted)}
          >${term}</span
        >`,
    )}</span
  >`;

/** `hasLogs`: every row knows its log, and shows it in place of the commit index. */
export function raftTable(
  rows: readonly RaftRow[],
  { label = ({ actor }) => labelOf(actor) }: RowOptions<RaftRow> = {},
  hasLogs = false,
): TemplateResult {
  const latestTerm = Math.max(...rows.map(({ log }) => log?.at(-1)?.term ?? 0));
  const aligned = alignLogs(rows.map(({ log = [] }) => log));
  const logOf = ({ log = [] }: RaftRow, at: number): TemplateResult => {
    const { cells = [], skipped } = aligned[at] ?? {};
    const last = log.at(-1);
    // A log that is far behind has no column left, and names its last index.
    return cells.length === 0 && last !== undefined
      ? html`#${last.index}`
      : logCells(cells, latestTerm, skipped);
  };
  return html`<table class="rows agreement">
    <caption class="sr-only">
      ${strings.roleTermCommit}
    </caption>
    <thead>
      <tr>
        <th scope="col"><span class="sr-only">${strings.device}</span></th>
        <th scope="col">${strings.role}</th>
        <th scope="col" class="figure">${strings.term}</th>
        <th scope="col" class=${hasLogs ? '' : 'figure'}>${hasLogs ? strings.logEnd : strings.commit}</th>
      </tr>
    </thead>
    <tbody>
      ${rows.map(
        (row, at) =>
          html`<tr>
            ${rowHead(row.actor, label(row))}
            <td class="role ${row.role}">${roleText(row.role)}</td>
            <td class="figure">${row.term}</td>
            ${hasLogs ? html`<td>${logOf(row, at)}</td>` : html`<td class="figure">${row.commitIndex}</td>`}
          </tr>`,
      )}
    </tbody>
  </table>`;
}

/** The newest first. */
export function eventList(events: readonly NetworkEvent[], timeOf: (atMs: number) => string): TemplateResult {
  if (events.length === 0) return html`<p class="empty">${strings.noEvents}</p>`;
  return html`<ol class="events" tabindex="0" aria-label=${strings.events}>
    ${events.toReversed().map(({ atMs, type, sentence }) => html`<li class=${type}><time>${timeOf(atMs)}</time> <span>${sentence}</span></li>`)}
  </ol>`;
}
