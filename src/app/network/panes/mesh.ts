/** The pane that shows the mesh as a map, with the traffic on its links. */
import { css, html } from 'lit';
import { live } from 'lit/directives/live.js';
import type { ReplicaId } from '../../../base/ids.ts';
import { nameOf } from '../../../ui/names.ts';
import { tell } from '../../../ui/tell.ts';
import '../../../ui/ws-switch.ts';
import type { WsSwitch } from '../../../ui/ws-switch.ts';
import { mapLabel, stateOf, meshSentence } from '../network-strings.ts';
import '../ws-mesh.ts';
import type { MeshNode } from '../ws-mesh.ts';
import { leaderOf } from './leads.ts';
import { profileOf, roundTripOf, type Pane, type Watched } from './pane.ts';
import { strings } from '../view-strings.ts';

const sentenceOf = ({ view: { status }, sample }: Watched): string =>
  meshSentence(
    status.peers,
    status.online,
    peer => sample.reading.links.get(peer.replicaId)?.relayed !== undefined,
  );

function nodesOf({ session, view, sample }: Watched): MeshNode[] {
  const self = view.people.find(person => person.self);
  const statuses = session.group.view()?.statuses;
  const leader = leaderOf(statuses, view.status.peers);
  const leads = (id: ReplicaId | undefined) =>
    id !== undefined && id === leader ? statuses?.get(id)?.term : undefined;
  const others = view.status.peers.map((peer): MeshNode => {
    const state = stateOf(peer, view.status.online);
    const reading = sample.reading.links.get(peer.replicaId);
    const profile = profileOf(view, peer.replicaId);
    // From the same sample as the table of links.
    const { roundTripMs } = sample.status.peers.find(one => one.replicaId === peer.replicaId) ?? peer;
    const roundTrip = roundTripMs === undefined ? '' : roundTripOf(roundTripMs);
    const away = reading?.relayed === undefined ? roundTrip : strings.relayed;
    return {
      id: peer.replicaId,
      name: nameOf(profile.name),
      colour: profile.colour,
      leads: leads(peer.replicaId),
      link: {
        state,
        label: state === 'connected' ? away : state === 'off' ? '' : mapLabel(peer),
        bytesPerS: sample.histories.get(peer.replicaId)?.bytesPerS ?? 0,
        delayMs: reading?.delayMs ?? 0,
        linkedWith: reading?.linkedWith ?? [],
      },
    };
  });
  return [{ id: self?.replicaId ?? 'self', ...view.profile, leads: leads(self?.replicaId) }, ...others];
}

const styles = css`
  ws-mesh {
    flex: 1;
  }
  .tab {
    align-self: start;
    margin: -6px 0;
  }
  .lab {
    color: var(--thread);
    text-decoration-thickness: 1px;
    text-underline-offset: 3px;
  }
  @container (max-width: 879px) {
    ws-mesh {
      height: 240px;
    }
  }
`;

export const mesh: Pane = {
  column: 0,
  order: 1,
  title: strings.mesh,
  note: sentenceOf,
  draw: watched =>
    html`<ws-switch
        class="tab"
        label=${strings.networkTab}
        labelled
        .checked=${live(watched.view.networkSwitch)}
        @change=${(event: Event) => {
          const lever = event.currentTarget as WsSwitch;
          tell(lever, 'network-switched', lever.checked);
        }}
      ></ws-switch>
      <ws-mesh
        .nodes=${nodesOf(watched)}
        .network=${watched.session.network}
        .colourOf=${(author: ReplicaId) => profileOf(watched.view, author).colour}
        sentence=${sentenceOf(watched)}
      ></ws-mesh>
      <a class="lab" href="lab.html" target="_blank">${strings.breakWholeCluster}</a>`,
  styles,
};
