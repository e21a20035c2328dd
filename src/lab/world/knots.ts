/** Records the events ("knots") that the space-time diagram shows on each device's row. */
import type { TraceEvent } from '../../base/trace.ts';
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import type { Ending, SyncChecker } from '../../sim/checker.ts';
import type { ReplicaProcess } from '../../sim/sync/replica-process.ts';
import type { World } from '../../sim/sync/world.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Knot, KnotKind } from '../../recording/recording.ts';
import type { Cast } from './cast.ts';
import type { MessageDescription } from '../../recording/raft-strings.ts';

export class Knots implements SyncChecker {
  readonly invariant = 'what happens at the devices of an experiment';
  readonly all: Knot[] = [];
  readonly #world: World;
  readonly #cast: Cast;
  /** By device, the last term in which it asked for votes. */
  readonly #candidacy = new Map<DeviceIndex, number>();
  /** By device, whom it follows, in which term. */
  readonly #led = new Map<DeviceIndex, string>();
  /** By device, those whom it suspects. */
  readonly #doubts = new Map<DeviceIndex, Set<DeviceIndex>>();
  /** What each device has refused from hostile peers, who may send it a hundred times. */
  readonly #refused = new Set<string>();

  constructor(world: World, cast: Cast) {
    this.#world = world;
    this.#cast = cast;
  }

  note(device: DeviceIndex, kind: KnotKind, words: string, about?: DeviceIndex): void {
    // A Byzantine device runs a second node, which has no row.
    if (device >= this.#cast.names.length) return;
    const last = this.all.at(-1);
    const atMs = this.#world.nowMs;
    if (last?.device === device && last.atMs === atMs && last.words === words) return;
    this.all.push({ device, atMs, kind, words, ...(about === undefined ? {} : { about }) });
  }

  opened({ node }: ReplicaProcess): void {
    this.note(node.index, 'opens', node.session > 1 ? 'restarts' : 'starts');
  }
  stopped({ node }: ReplicaProcess, ending: Ending): void {
    this.note(node.index, 'stops', ending === 'close' ? 'closes' : 'crashes');
    this.#led.delete(node.index);
    this.#doubts.delete(node.index);
  }

  /** A message is sent. */
  sent(device: DeviceIndex, { candidateTerm }: MessageDescription): void {
    if (candidateTerm === undefined || this.#candidacy.get(device) === candidateTerm) return;
    this.#candidacy.set(device, candidateTerm);
    this.note(device, 'asks-for-votes', `asks for votes in term ${candidateTerm}`);
  }

  /** The state of its Raft group has changed. */
  groupChanged({ node, replica }: ReplicaProcess): void {
    const view = replica.group?.view();
    if (view?.leader?.deviceId === undefined) return;
    const leader = this.#cast.ofDevice(view.leader.deviceId);
    const led = `${String(leader)} ${view.term}`;
    if (leader === undefined || this.#led.get(node.index) === led) return;
    this.#led.set(node.index, led);
    if (leader === node.index) this.note(leader, 'leads', `leads in term ${view.term}`);
    else
      this.note(node.index, 'follows', `follows ${this.#cast.nameOf(leader)} in term ${view.term}`, leader);
  }

  /** A remote edit is applied to the page. */
  shown({ node }: ReplicaProcess, documentId: DocumentId, _: unknown, author: ReplicaId): void {
    const about = this.#cast.ofReplica(author);
    if (documentId !== this.#world.documents[0] || about === undefined) return;
    this.note(node.index, 'merges', `merges ${this.#cast.nameOf(about)}’s edit`, about);
  }

  #refuses(device: DeviceIndex, { reason, from }: Extract<TraceEvent, { type: 'refused' }>): void {
    const key = `${device} ${reason}`;
    if (from === undefined || this.#cast.ofReplica(from) !== undefined || this.#refused.has(key)) return;
    this.#refused.add(key);
    this.note(device, 'refusal', `refuses a stranger’s message: ${reason}`);
  }

  traced({ node }: ReplicaProcess, event: TraceEvent): void {
    if (event.type === 'refused') this.#refuses(node.index, event);
    if (event.type !== 'member') return;
    const about = this.#cast.ofReplica(event.replicaId);
    if (about === undefined || about === node.index) return;
    let doubts = this.#doubts.get(node.index);
    if (doubts === undefined) this.#doubts.set(node.index, (doubts = new Set()));
    const name = this.#cast.nameOf(about);
    if (event.state === 'suspect') {
      doubts.add(about);
      this.note(node.index, 'suspects', `suspects ${name}`, about);
    } else if (event.state === 'dead') {
      doubts.add(about);
      this.note(node.index, 'suspects', `declares ${name} dead`, about);
    } else if (event.state === 'alive' && doubts.delete(about))
      this.note(node.index, 'trusts', `hears ${name} again`, about);
  }
}
