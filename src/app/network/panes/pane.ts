/** The interface of a pane of the network view, and the data that it renders. */
import type { CSSResult, TemplateResult } from 'lit';
import type { ReplicaId } from '../../../base/ids.ts';
import type { PeerStatus } from '../../../replica/status.ts';
import { strings } from '../../../ui/format-strings.ts';
import { numberOf, duration } from '../../../ui/format.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { labelOf, ownLabelOf } from '../actors.ts';
import type { Actor } from '../observation.ts';
import type { NetworkSample } from '../observer.ts';

/** All panes draw from one sample, so they never disagree. */
export interface Watched extends NetworkSample {
  readonly session: SpaceSession;
  /** The peers as People shows them, which is a moment behind the sample. */
  readonly shownPeers: readonly PeerStatus[];
  /** Reads the network again at once, after a control has changed. */
  readonly read: () => void;
}

export interface Pane {
  readonly column: 0 | 1 | 2 | 3;
  /** Its position in the column: the smallest is at the top. */
  readonly order: number;
  readonly title: string;
  /** Beside the title. */
  readonly note: (watched: Watched) => string;
  readonly draw: (watched: Watched) => TemplateResult;
  /** The pane's own styles; those that all panes share are in ws-network.styles.ts. */
  readonly styles: CSSResult;
}

/** Every member of an observation is a peer of its status. */
export const peerOf = ({ status }: NetworkSample, { id }: Actor): PeerStatus =>
  status.peers.find(({ replicaId }) => replicaId === id) as PeerStatus;

export const actorOf = ({ observation }: NetworkSample, id: ReplicaId): Actor | undefined =>
  observation.copies.find(({ actor }) => actor.id === id)?.actor;

export const rowLabelOf = ({ observation }: NetworkSample, actor: Actor): string =>
  actor.id === observation.self.id ? ownLabelOf(actor) : labelOf(actor);

export const roundTripOf = (ms: number): string =>
  ms < 999.5 ? strings.milliseconds(numberOf(ms)) : duration(ms);

/** The tab's own switch. The browser may be offline all the same. */
export const isSwitchedOn = ({ status }: NetworkSample): boolean =>
  status.online || status.isLocalOnly === true;
