/** The interface of a pane of the network view, and the data that it renders. */
import type { CSSResult, TemplateResult } from 'lit';
import type { ReplicaId } from '../../../base/ids.ts';
import type { PeerStatus } from '../../../replica/status.ts';
import type { Person, SpaceSession } from '../../session/space-session.ts';
import type { Profile } from '../../../replica/peers/profile.ts';
import { numberOf, duration } from '../../../ui/format.ts';
import type { SessionView } from '../../session/session-controller.ts';
import type { NetworkSample } from '../network-controller.ts';
import { strings } from '../../../ui/format-strings.ts';

export interface Watched {
  readonly session: SpaceSession;
  readonly view: SessionView;
  readonly sample: NetworkSample;
  /** Reads the network again at once, after a control has changed. */
  readonly read: () => void;
}

export interface Pane {
  readonly column: 0 | 1 | 2;
  /** Its position in the column: the smallest is at the top. */
  readonly order: number;
  readonly title: string;
  /** Beside the title. */
  readonly note: (watched: Watched) => string;
  readonly draw: (watched: Watched) => TemplateResult;
  /** The pane's own styles; those that all panes share are in ws-network.styles.ts. */
  readonly styles: CSSResult;
}

const stranger: Profile = { name: '', colour: 1 };

export const personOf = ({ people }: SessionView, replicaId: ReplicaId): Person | undefined =>
  people.find(person => person.replicaId === replicaId);
export const profileOf = (view: SessionView, replicaId: ReplicaId): Profile =>
  personOf(view, replicaId)?.profile ?? stranger;

/** In the same order as in the People panel. */
export function peersOf({ status, devices }: SessionView): readonly PeerStatus[] {
  const indexes = new Map(
    [...devices.ownTabs, ...devices.others.flatMap(({ tabs }) => tabs)].map((peer, at) => [
      peer.replicaId,
      at,
    ]),
  );
  return status.peers.toSorted(
    (a, b) => (indexes.get(a.replicaId) ?? Infinity) - (indexes.get(b.replicaId) ?? Infinity),
  );
}

export const roundTripOf = (ms: number): string =>
  ms < 999.5 ? strings.milliseconds(numberOf(ms)) : duration(ms);
