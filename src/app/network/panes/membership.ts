/** The pane that lists the other members: what the failure detector makes of each, and this tab's link to it. */
import { css, html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { wholeDuration } from '../../../ui/format.ts';
import { tell } from '../../../ui/tell.ts';
import '../../../ui/ws-switch.ts';
import type { WsSwitch } from '../../../ui/ws-switch.ts';
import { labelOf } from '../actors.ts';
import { bytesOf, linkStrings } from '../network-strings.ts';
import type { MemberRow } from '../observation.ts';
import { membershipTable } from '../tables.ts';
import { strings } from '../view-strings.ts';
import { isSwitchedOn, peerOf, roundTripOf, type Pane, type Watched } from './pane.ts';

const delaysMs = [0, 50, 200, 1000, 3000];

const delayOf = (ms: number): string => (ms < 1000 ? roundTripOf(ms) : wholeDuration(ms));

function linkState(watched: Watched, { actor }: MemberRow): TemplateResult {
  const peer = peerOf(watched, actor);
  // People may be open beside this, and the two must change in the same frame.
  const { linkOn } = watched.shownPeers.find(({ replicaId }) => replicaId === actor.id) ?? peer;
  const { tone, label } = linkStrings(
    { ...peer, linkOn },
    isSwitchedOn(watched),
    watched.reading.links.get(actor.id)?.relayed,
  );
  return html`<span class="words ${tone}">${label}</span>`;
}

function linkCells(watched: Watched, { actor }: MemberRow): TemplateResult {
  const { session, reading, read } = watched;
  const { replicaId, roundTripMs, linkOn, state } = peerOf(watched, actor);
  const link = reading.links.get(replicaId);
  const delay = (event: Event): void => {
    session.network.setDelay(replicaId, Number((event.currentTarget as HTMLSelectElement).value));
    read();
  };
  const cut = (event: Event): void => {
    const lever = event.currentTarget as WsSwitch;
    tell(lever, 'link-switched', { replicaId, on: lever.checked });
    read();
  };
  return html`<td class="figure round-trip">
      ${roundTripMs === undefined || state !== 'connected' ? '–' : roundTripOf(roundTripMs)}
    </td>
    <td class="figure passed">
      <span
        >${bytesOf(link?.inBytes ?? 0)}<span aria-hidden="true"> ↓</span
        ><span class="sr-only"> ${strings.received}, </span></span
      >
      <span
        >${bytesOf(link?.outBytes ?? 0)}<span aria-hidden="true"> ↑</span
        ><span class="sr-only"> ${strings.sent}</span></span
      >
    </td>
    <td class="delay">
      <select
        aria-label=${strings.delayFrom(labelOf(actor))}
        .value=${live(String(link?.delayMs ?? 0))}
        @change=${delay}
      >
        ${delaysMs.map(ms => html`<option value=${ms}>${ms === 0 ? strings.noDelay : delayOf(ms)}</option>`)}
      </select>
    </td>
    <td class="switch">
      <ws-switch label=${strings.linkTo(labelOf(actor))} .checked=${live(linkOn)} @change=${cut}></ws-switch>
    </td>`;
}

function draw(watched: Watched): TemplateResult {
  const { members, phiThreshold } = watched.observation;
  if (members.length === 0) return html`<p class="empty">${strings.nobodyElseHas}</p>`;
  return membershipTable(members, {
    caption: strings.linksTab,
    threshold: phiThreshold,
    note: row => linkState(watched, row),
    head: html`<th scope="col" class="figure round-trip">${strings.roundTrip}</th>
      <th scope="col" class="figure passed">${strings.data}</th>
      <th scope="col">${strings.delay}</th>
      <th scope="col" class="switch">${strings.link}</th>`,
    cells: row => linkCells(watched, row),
  });
}

const styles = css`
  .links tbody tr {
    height: 40px;
  }
  .links tbody th {
    width: 30%;
    min-width: 116px;
    max-width: 0;
  }
  .links .strip {
    width: 22%;
  }
  .passed > span {
    display: block;
  }
  .delay,
  .switch {
    width: 1px;
  }
  .switch {
    padding-inline-end: 0;
  }
  select {
    height: 28px;
    padding: 0 2px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    color: var(--ink);
    font: inherit;
  }
  @media (pointer: coarse), (max-width: 899px) {
    .links tbody tr {
      height: 56px;
    }
    select {
      height: 44px;
    }
  }
  /* With little room, the names matter more than the bytes. */
  @container (min-width: 880px) and (max-width: 1279px) {
    .passed {
      display: none;
    }
  }
  @container (max-width: 559px) {
    .strip,
    .passed,
    .round-trip {
      display: none;
    }
    .links tbody th {
      width: 99%;
      min-width: 0;
    }
  }
`;

export const membership: Pane = {
  column: 1,
  order: 1,
  title: strings.membership,
  note: ({ observation }) => strings.gossipAndPhi(observation.phiThreshold),
  draw,
  styles,
};
