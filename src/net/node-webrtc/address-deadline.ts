/**
 * How long Node may try one address of a name that has several (NET172). Node abandons an address after 500 ms and
 * tries the next, so on a line with a longer round trip only the last address can connect. A longer fixed time would
 * delay everyone whose first address is dead. So the time follows the rule of all deadlines, for each server.
 */
import { getDefaultAutoSelectFamilyAttemptTimeout, type Socket } from 'node:net';
import { deadlineMs, RoundTripEstimate } from '../../base/deadlines.ts';

/** Twice the longest round trip that we support. */
const maxMs = 10_000;
/** Strangers name the hosts of push services, so the table is bounded. */
const serversMax = 64;

const byHost = new Map<string, AddressDeadline>();

export class AddressDeadline {
  readonly #roundTrip = new RoundTripEstimate();
  /** Failed connections in a row in which an address was abandoned. */
  #timeouts = 0;
  /** The address that connected last. */
  #address: string | undefined;

  /** A server's sockets and requests share one. */
  static of({ host }: URL): AddressDeadline {
    const deadline = byHost.get(host) ?? new AddressDeadline();
    byHost.delete(host);
    byHost.set(host, deadline);
    const [leastRecent] = byHost.keys();
    if (byHost.size > serversMax && leastRecent !== undefined) byHost.delete(leastRecent);
    return deadline;
  }

  /** For `autoSelectFamilyAttemptTimeout`. */
  get ms(): number {
    const minMs = getDefaultAutoSelectFamilyAttemptTimeout();
    const deadline = { minMs, roundTrips: 2, maxMs: Math.max(minMs, maxMs) };
    return deadlineMs(deadline, this.#roundTrip.ms, this.#timeouts);
  }

  /** Learns from a socket that is still looking up its name. */
  watch(socket: Socket): void {
    if (!socket.connecting) return;
    let attemptBeganMs: number | undefined;
    let hasAbandoned = false;
    let isServerDown = false;
    const sampleRoundTrip = (): void => {
      if (attemptBeganMs !== undefined) this.#roundTrip.sample(performance.now() - attemptBeganMs);
    };
    const onClose = (): void => {
      if (hasAbandoned && !isServerDown) this.#timeouts++;
    };
    socket.on('connectionAttempt', () => (attemptBeganMs = performance.now()));
    socket.on('connectionAttemptTimeout', () => (hasAbandoned = true));
    socket.on('connectionAttemptFailed', (address, _port, _family, { code }: NodeJS.ErrnoException) => {
      isServerDown ||= this.#showsOutage({ code, address });
      if (isServerDown) sampleRoundTrip();
    });
    socket.once('close', onClose);
    socket.once('connect', () => {
      socket.off('close', onClose);
      sampleRoundTrip();
      this.#timeouts = 0;
      this.#address = socket.remoteAddress;
    });
  }

  /** Learns from a rejection of the global `fetch`, which does not show its sockets. */
  noteFailedFetch(error: unknown): void {
    const { code, cause } = (error as { cause?: Failure & { cause?: { errors?: Failure[] } } }).cause ?? {};
    // It has this code also if one address was abandoned, and then lists each address's failure.
    if (code === 'UND_ERR_CONNECT_TIMEOUT' && !cause?.errors?.some(one => this.#showsOutage(one)))
      this.#timeouts++;
  }

  /** More time would not help then, and behind a dead first address it would delay the server's return. */
  #showsOutage({ code, address }: Failure): boolean {
    return code === 'ECONNREFUSED' && address === this.#address;
  }
}

/** The members of Node's system errors that matter here. */
interface Failure {
  readonly code?: string | undefined;
  readonly address?: string;
}
