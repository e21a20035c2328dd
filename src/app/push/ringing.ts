/**
 * Sends push notifications ("rings" other members' bells; see own-bells.ts) for this tab's mentions and
 * booking requests, once those have reached the mailbox.
 */
import type { DeviceId } from '../../base/ids.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import { ring } from '../../services/push/client.ts';
import { loggedEditsOf } from '../../replica/documents/concurrent-edits.ts';
import { TransientFailure } from '../../space/runtime/failures.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { decidersOf } from '../../space/services/decisions.ts';
import { bellsMap, bellsOf } from '../../workspace/model/bells.ts';
import { nodeOf } from '../../workspace/model/edits.ts';
import { Finder } from '../news/findings.ts';
import { Naming } from '../session/naming.ts';
import type { ContentSession, SpaceSession } from '../session/space-session.ts';

type Edits = ReturnType<typeof loggedEditsOf>;

export class Ringing {
  readonly #session: ContentSession & Pick<SpaceSession, 'mailbox'>;
  readonly #runtime: SpaceRuntime;
  readonly #server: string;
  readonly #sinceMs: number;
  /**
   * The lowest counter of the scanned operations. A text also has earlier mentions, which must not ring
   * again.
   */
  #firstCounter = Infinity;
  /** The length of our log, as far as it has been scanned. */
  #scanned: number;
  /** A device, and the id of a mention of it. */
  readonly #found = new Set<string>();
  readonly #due = new Set<string>();

  /** Nothing written before `sinceMs` rings. */
  constructor(
    session: ContentSession & Pick<SpaceSession, 'mailbox'>,
    runtime: SpaceRuntime,
    server: string,
    sinceMs: number,
  ) {
    this.#session = session;
    this.#runtime = runtime;
    this.#server = server;
    this.#sinceMs = sinceMs;
    this.#scanned = session.opening.clock.get(runtime.replica.replicaId) ?? 0;
  }

  async ringForNewEdits(): Promise<void> {
    const { isOn, isCurrent } = this.#session.mailbox?.status ?? {};
    if (isOn !== true || isCurrent !== true || this.#runtime.replica.isBatching) return;
    const edits = this.#newEdits();
    if (edits.length > 0) for (const bell of this.#bellsFor(edits)) this.#due.add(bell);
    for (const bell of this.#due) {
      if (!(await ring(this.#server, bell)))
        throw new TransientFailure('the server has not taken a notification');
      this.#due.delete(bell);
    }
  }

  #newEdits(): Edits {
    const { clock, delivered, replicaId } = this.#runtime.replica;
    const length = clock.get(replicaId) ?? 0;
    const batches = [];
    for (
      let logIndex = delivered.length - 1;
      logIndex >= 0 && batches.length < length - this.#scanned;
      logIndex--
    ) {
      const batch = delivered.at(logIndex);
      if (batch === undefined) break;
      if (batch.replicaId !== replicaId) continue;
      if (batch.stamp.wallMs < this.#sinceMs) break;
      batches.push(batch);
      if (batch.body.type === 'operations')
        this.#firstCounter = Math.min(this.#firstCounter, batch.body.firstCounter);
    }
    this.#scanned = length;
    return batches.flatMap(batch => loggedEditsOf([batch]));
  }

  #bellsFor(edits: Edits): string[] {
    const { catalogue, deviceId: own, group } = this.#session;
    const { replica } = this.#runtime;
    // A running tab notifies its person, and decides, by itself.
    const present = replica
      .status()
      .peers.flatMap(({ deviceId, state }) => (state === 'connected' ? deviceId : []));
    const isAbsent = (device: DeviceId | undefined): boolean =>
      ![own, ...present, ...replica.removedDevices].includes(device);
    const mentioned = (catalogue.document.map(bellsMap).keys() as DeviceId[]).filter(
      device => this.#mentions(device, edits) && isAbsent(device),
    );
    const hasRequest = edits
      .flatMap(({ entries }) => entries.map(({ container }) => pathOf(container)))
      .some(
        ([map, requestId = '', field]) =>
          map === 'wishes' &&
          field === 'for' &&
          requestId.startsWith(own) &&
          group.decisionOf(requestId) === undefined,
      );
    const deciders = hasRequest ? decidersOf(this.#runtime).filter(isAbsent) : [];
    return [
      ...bellsOf(catalogue.document, mentioned, 'mention'),
      ...bellsOf(catalogue.document, deciders, 'request'),
    ];
  }

  /** Whether that device's news would list a new mention. */
  #mentions(deviceId: DeviceId, edits: Edits): boolean {
    const session = this.#session;
    const finder = new Finder(session, { deviceId, name: new Naming(session).chosenName(deviceId) ?? '' });
    if (finder.isOwn(session.deviceId)) return false;
    const texts = new Set(
      edits.flatMap(({ documentId, entries }) => (entries.length === 0 ? documentId : [])),
    );
    const inTexts = [...texts]
      .flatMap(textId => finder.inText(textId, 0, []))
      .filter(({ id }) => {
        const sign = nodeOf(id);
        return sign?.replicaId === this.#runtime.replica.replicaId && sign.counter >= this.#firstCounter;
      });
    const inComments = edits.flatMap(({ documentId, entries }) =>
      entries.flatMap(entry => finder.inEdit(documentId, entry, { by: session.deviceId, wallMs: 0 })),
    );
    const before = this.#found.size;
    for (const { id, type } of [...inTexts, ...inComments])
      if (type === 'mention') this.#found.add(`${deviceId} ${id}`);
    return this.#found.size > before;
  }
}
