/** Reads the names that devices have signed, and signs this device's own. */
import type { DeviceId } from '../../base/ids.ts';
import { DeviceNames } from '../../replica/peers/device-names.ts';
import type { Mailbox } from '../mailbox/mailbox.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { startedNames } from './started.ts';

/** A changed name goes into the log once it has been unchanged for this long, and not letter by letter. */
const renameDebounceMs = 1000;

export class NamesService extends DeviceNames implements Service {
  /** While it is on, the name does not wait for a peer. */
  mailbox: Pick<Mailbox, 'status'> | undefined;
  readonly #runtime: SpaceRuntime;
  #name: string | undefined;
  #dueMs = 0;

  constructor(runtime: SpaceRuntime) {
    super(runtime.driver);
    this.#runtime = runtime;
    // Before the replica's tick drops old batches from memory.
    runtime.driver.subscribe(() => this.read());
    runtime.use(this);
    this.read();
  }

  get hasName(): boolean {
    return this.#name !== undefined;
  }
  /** Nothing is signed until this is called. */
  setName(name: string): void {
    if (this.#name !== undefined) this.#dueMs = this.#runtime.platform.clock.monotonicMs() + renameDebounceMs;
    this.#name = name;
  }

  tick(): void {
    if (this.#runtime.platform.clock.monotonicMs() >= this.#dueMs) this.flush();
  }
  flush(): void {
    const [name, { state, replica }] = [this.#name, this.#runtime];
    if (name === undefined || state !== 'running') return;
    this.publish({ name, isAlwaysOn: replica.isAlwaysOn }, this.mailbox?.status.isOn);
  }
}

/** Starts the service, unless the runtime has it. */
export function useNames(runtime: SpaceRuntime): NamesService {
  const names = startedNames.get(runtime) ?? new NamesService(runtime);
  startedNames.set(runtime, names);
  return names;
}

/** As the log has it now. */
export function loggedNameOf({ driver }: SpaceRuntime, deviceId: DeviceId): string | undefined {
  const names = new DeviceNames(driver);
  names.read();
  return names.names.get(deviceId)?.name;
}
