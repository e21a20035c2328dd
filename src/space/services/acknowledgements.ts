/** The acknowledgements of an open space (`../acknowledgements`), across the replicas that a runtime opens. */
import type { DeviceId } from '../../base/ids.ts';
import { Listeners } from '../../base/listeners.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { isAcknowledgementMessage } from '../acknowledgements/messages.ts';
import { closeNotes } from '../mailbox/notes.ts';
import type { HostEvent } from '../runtime/platform.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { endsWithin } from '../until.ts';

/** Closing waits this long for the last signature. */
const signedWithinMs = 2000;

export class AcknowledgementService implements Service {
  readonly #runtime: SpaceRuntime;
  readonly #subscribers = new Listeners<[deviceId: DeviceId]>();
  #latest: Acknowledgements;

  constructor(runtime: SpaceRuntime) {
    this.#runtime = runtime;
    this.#latest = new Acknowledgements(runtime, this.#subscribers);
    const subscriptions = [
      runtime.driver.subscribe(() => this.#latest.stepped()),
      runtime.platform.network.mesh.subscribe(event => {
        if (event.type === 'message' && isAcknowledgementMessage(event.bytes))
          this.current.messageCame(event.linkId, event.bytes);
      }),
    ];
    for (const unsubscribe of subscriptions) runtime.stopped.addEventListener('abort', unsubscribe);
    runtime.use(this);
  }

  /** Those of the runtime's current replica. */
  get current(): Acknowledgements {
    if (this.#latest.replica !== this.#runtime.replica)
      this.#latest = new Acknowledgements(this.#runtime, this.#subscribers);
    return this.#latest;
  }
  /** Called when a device's acknowledgement is read from the disk, or replaced. */
  subscribe(notify: (deviceId: DeviceId) => void): () => void {
    return this.#subscribers.subscribe(notify);
  }

  tick(): void {
    this.current.tick();
  }
  onEffect({ type }: Shown): void {
    if (type === 'status-changed') this.#latest.statusChanged();
  }
  onHostEvent(event: HostEvent): void {
    // A hidden page may be closed without another event.
    if (event === 'visibility' && !this.#runtime.platform.host.isVisible()) void this.current.flush();
  }
  finish(): Promise<unknown> {
    return endsWithin(this.#runtime.platform, signedWithinMs, this.current.flush());
  }
  close(): Promise<void> {
    return closeNotes(this.#runtime);
  }
}

const started = new WeakMap<SpaceRuntime, AcknowledgementService>();

/** Starts the service, unless the runtime has it. */
export function useAcknowledgements(runtime: SpaceRuntime): AcknowledgementService {
  const service = started.get(runtime) ?? new AcknowledgementService(runtime);
  started.set(runtime, service);
  return service;
}
