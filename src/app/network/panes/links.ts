/** The pane that lists this tab's links: each one's state, traffic and silence, and its fault controls. */
import { css, html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import type { PeerStatus } from '../../../replica/status.ts';
import '../../people/ws-avatar.ts';
import { nameOf } from '../../../ui/names.ts';
import { tell } from '../../../ui/tell.ts';
import '../../../ui/ws-switch.ts';
import type { WsSwitch } from '../../../ui/ws-switch.ts';
import { bytesOf, linkStrings } from '../network-strings.ts';
import '../ws-phi.ts';
import { peersOf, profileOf, roundTripOf, type Pane, type Watched } from './pane.ts';
import { numberOf, wholeDuration } from '../../../ui/format.ts';
import { strings } from '../view-strings.ts';

const delaysMs = [0, 50, 200, 1000, 3000];

/** Phi (how improbable the silence is) as one word. The number is shown on hover. */
function silence(phi: number | undefined, threshold: number): readonly [word: string, figure: string] {
  if (phi === undefined) return ['–', ''];
  const figure = phi >= 99.5 ? strings.phiAbove(threshold) : strings.phi(numberOf(phi, 1), threshold);
  return [phi < 1 ? strings.steady : phi < threshold ? strings.quiet : strings.gone, figure];
}
function delayOf(ms: number): string {
  return ms < 1000 ? roundTripOf(ms) : wholeDuration(ms);
}

function row(peer: PeerStatus, { session, view, sample, read }: Watched): TemplateResult {
  const { replicaId } = peer;
  const { name, colour } = profileOf(view, replicaId);
  const shown = peer.sameDevice ? strings.otherTab(nameOf(name)) : nameOf(name);
  const fresh = sample.status.peers.find(one => one.replicaId === replicaId) ?? peer;
  const link = sample.reading.links.get(replicaId);
  const { tone, label: state } = linkStrings(peer, view.status.online, link?.relayed);
  const [word, figure] = silence(fresh.phi, sample.status.phiThreshold);
  const delay = (event: Event): void => {
    session.network.setDelay(replicaId, Number((event.currentTarget as HTMLSelectElement).value));
    read();
  };
  const cut = (event: Event): void => {
    const lever = event.currentTarget as WsSwitch;
    tell(lever, 'link-switched', { replicaId, on: lever.checked });
    read();
  };
  return html`<tr>
    <th scope="row">
      <ws-avatar
        name=${name}
        colour=${colour}
        ?away=${peer.state === 'gone'}
        ?doubted=${peer.state === 'silent'}
      ></ws-avatar>
      <span class="who"><span class="name">${shown}</span> <span class="words ${tone}">${state}</span></span>
    </th>
    <td class="strip">
      <ws-phi
        .phi=${sample.histories.get(replicaId)?.phi ?? []}
        threshold=${sample.status.phiThreshold}
        colour=${colour}
      ></ws-phi>
    </td>
    <td class="figure">${fresh.roundTripMs === undefined ? '–' : roundTripOf(fresh.roundTripMs)}</td>
    <td class="phi" title=${figure}>${word}</td>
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
        aria-label=${strings.delayFrom(shown)}
        .value=${live(String(link?.delayMs ?? 0))}
        @change=${delay}
      >
        ${delaysMs.map(ms => html`<option value=${ms}>${ms === 0 ? strings.noDelay : delayOf(ms)}</option>`)}
      </select>
    </td>
    <td class="switch">
      <ws-switch label=${strings.linkTo(shown)} .checked=${live(peer.linkOn)} @change=${cut}></ws-switch>
    </td>
  </tr>`;
}

function draw(watched: Watched): TemplateResult {
  const peers = peersOf(watched.view);
  if (peers.length === 0) return html`<p class="empty">${strings.nobodyElseHas}</p>`;
  return html`<table class="links">
    <caption class="sr-only">
      ${strings.linksTab}
    </caption>
    <thead>
      <tr>
        <th scope="col">${strings.device}</th>
        <td class="strip">${strings.silenceLastMinute}</td>
        <th scope="col" class="figure">${strings.roundTrip}</th>
        <th scope="col" class="phi">${strings.signal}</th>
        <th scope="col" class="figure passed">${strings.data}</th>
        <th scope="col">${strings.delay}</th>
        <th scope="col" class="switch">${strings.link}</th>
      </tr>
    </thead>
    <tbody>
      ${repeat(
        peers,
        peer => peer.replicaId,
        peer => row(peer, watched),
      )}
    </tbody>
  </table>`;
}

const styles = css`
  .links tbody th {
    width: 36%;
    max-width: 0;
    white-space: nowrap;
  }
  th ws-avatar {
    --avatar: 26px;
    vertical-align: middle;
  }
  .who {
    display: inline-block;
    width: calc(100% - 34px);
    margin-inline-start: 6px;
    vertical-align: middle;
  }
  .name,
  .words {
    display: block;
    white-space: normal;
    overflow-wrap: anywhere;
    hyphens: auto;
  }
  .name {
    font-weight: 600;
  }
  .safe {
    color: var(--safe);
  }
  .waiting {
    color: var(--waiting);
  }
  .broken {
    color: var(--broken);
  }
  .calm {
    color: var(--ink-3);
  }
  .strip {
    width: 30%;
  }
  .passed span {
    display: block;
  }
  .passed .sr-only,
  .passed [aria-hidden] {
    display: inline;
  }
  .passed .sr-only {
    position: absolute;
  }
  .delay {
    width: 1px;
  }
  select {
    height: 28px;
    padding: 0 4px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sheet);
    color: var(--ink);
    font: inherit;
  }
  .switch {
    width: 1px;
    padding-inline-end: 0;
  }
  @media (pointer: coarse), (max-width: 899px) {
    select {
      height: 44px;
    }
  }
  /* Three columns with little room: the names matter more than the bytes. */
  @container (min-width: 880px) and (max-width: 1099px) {
    .links .passed {
      display: none;
    }
    .links tbody th {
      min-width: 120px;
    }
  }
  @container (max-width: 559px) {
    .strip,
    .phi,
    h2.links em {
      display: none;
    }
    .links tbody th {
      width: 99%;
    }
  }
`;

export const links: Pane = {
  column: 1,
  order: 1,
  title: strings.links,
  note: () => strings.aboveDashedLine,
  draw,
  styles,
};
