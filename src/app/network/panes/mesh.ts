/** The pane that shows the mesh as a map, with the traffic on its links. */
import { css, html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { ReplicaId } from '../../../base/ids.ts';
import { tell } from '../../../ui/tell.ts';
import '../../../ui/ws-switch.ts';
import type { WsSwitch } from '../../../ui/ws-switch.ts';
import { mapLabel, meshSentence } from '../network-strings.ts';
import type { Actor } from '../observation.ts';
import { isPresent } from '../observer.ts';
import { strings } from '../view-strings.ts';
import '../ws-mesh.ts';
import type { MeshNode } from '../ws-mesh.ts';
import { leaderOf } from './leads.ts';
import { actorOf, isSwitchedOn, peerOf, type Pane, type Watched } from './pane.ts';

const sentenceOf = (watched: Watched): string =>
  meshSentence(watched.status.peers, isSwitchedOn(watched), ({ replicaId }) => {
    const relayed = watched.reading.links.get(replicaId)?.relayed;
    return relayed === 'relayed' || relayed === 'slowed';
  });

function nodesOf(watched: Watched): MeshNode[] {
  const { observation, reading, status, bytesPerS } = watched;
  const rows = new Map(observation.raft.map(row => [row.actor.id, row]));
  const leader = leaderOf(rows, status.peers);
  const roleOf = ({ id }: Actor): string => (id === leader ? strings.leader(rows.get(id)?.term ?? 0) : '');
  const others = observation.members.map(({ actor }): MeshNode => {
    const peer = peerOf(watched, actor);
    const link = reading.links.get(actor.id);
    return {
      actor,
      isPresent: isPresent(peer),
      note:
        peer.state === 'connected' || actor.id === leader
          ? roleOf(actor)
          : isSwitchedOn(watched)
            ? mapLabel(peer)
            : '',
      link:
        peer.state === 'connected'
          ? { bytesPerS: bytesPerS.get(actor.id) ?? 0, delayMs: link?.delayMs ?? 0 }
          : undefined,
      neighbours: reading.neighbours.get(actor.id) ?? [],
    };
  });
  const { self } = observation;
  return [{ actor: self, isPresent: true, note: roleOf(self), link: undefined, neighbours: [] }, ...others];
}

function draw(watched: Watched): TemplateResult {
  const switched = (event: Event): void => {
    const lever = event.currentTarget as WsSwitch;
    tell(lever, 'network-switched', lever.checked);
    watched.read();
  };
  return html`<ws-switch
      class="tab"
      label=${strings.networkTab}
      labelled
      .checked=${live(isSwitchedOn(watched))}
      @change=${switched}
    ></ws-switch>
    <ws-mesh
      .nodes=${nodesOf(watched)}
      .network=${watched.session.network}
      .authorOf=${(author: ReplicaId) => actorOf(watched, author)}
      sentence=${sentenceOf(watched)}
    ></ws-mesh>
    <p class="elsewhere">
      <a href="playground.html" target="_blank">${strings.playground}</a>
      <a href="lab.html" target="_blank">${strings.lab}</a>
      <button
        type="button"
        title=${strings.putRoomOn}
        @click=${(event: Event) => tell(event.currentTarget as HTMLElement, 'lecture-asked')}
      >
        ${strings.holdLectureHere}
      </button>
    </p>`;
}

const styles = css`
  ws-mesh {
    flex: 1;
  }
  .tab {
    align-self: start;
    margin: -6px 0;
  }
  .elsewhere {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 12px;
  }
  .elsewhere > * {
    color: var(--thread);
    text-decoration: underline;
    text-decoration-thickness: 1px;
    text-underline-offset: 3px;
  }
  @media (pointer: coarse), (max-width: 899px) {
    .elsewhere > * {
      align-content: center;
      min-width: 44px;
      min-height: 44px;
    }
  }
  @container (max-width: 879px) {
    ws-mesh {
      flex: none;
      height: 240px;
    }
  }
`;

export const mesh: Pane = { column: 0, order: 1, title: strings.mesh, note: sentenceOf, draw, styles };
