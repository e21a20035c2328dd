/**
 * Takes what ended guest links have published (their views) off the server, by replacing each with its
 * **ending**: an empty view that was signed in advance (GUEST11). It needs no key and no document but the
 * catalogue, so it is part of every mailbox exchange: also of a program's, and of a space that is open only
 * for a key rotation or an erasure.
 */
import type { Document } from '../../crdt/document/document.ts';
import { decodeRequest } from '../mailbox/messages.ts';
import type { Gate } from '../../replica/access/gate.ts';
import { guestLimits } from './limits.ts';
import { fetchParts, HostFailure, idOf, store, type Host } from './parts.ts';
import { isLive, readGuestLinks, type GuestLink } from './links.ts';

/** Each costs a request whenever the space opens, so only the latest are checked. */
const checkedMax = 2 * guestLimits.links;

export class GuestEndings {
  readonly #host: Host;
  /** The links whose ending the host is known to have. */
  readonly #stored = new Set<string>();

  constructor(host: Host) {
    this.#host = host;
  }

  /** What fails is tried again by the next call. `checksAll`: also those that were there before. */
  async send(catalogue: Document, gate: Gate | undefined, checksAll: boolean): Promise<void> {
    if (checksAll) this.#stored.clear();
    const due = readGuestLinks(catalogue)
      .filter(link => !isLive(link, catalogue, gate))
      .sort((a, b) => (b.endedMs ?? Number.MAX_VALUE) - (a.endedMs ?? Number.MAX_VALUE))
      .slice(0, checkedMax)
      .filter(({ id }) => !this.#stored.has(id));
    await Promise.all(
      due.map(link =>
        sendEnding(this.#host, link).then(
          () => this.#stored.add(link.id),
          (error: unknown) => {
            if (!(error instanceof HostFailure)) throw error;
          },
        ),
      ),
    );
  }
}

/** Also into an empty mailbox, where a writer that has not learned of the end would publish again. */
export async function sendEnding(host: Host, { ending }: GuestLink): Promise<void> {
  const request = decodeRequest(ending);
  if (!request.ok || request.value.type !== 'put') return;
  const put = request.value;
  const parts = await fetchParts(host, put.token, () => false);
  // A backup that is copied over the folder puts the view back beside its ending.
  const own = parts.filter(({ owner, isLock }) => isLock && owner === put.owner);
  if (own.length !== 1 || own[0]?.id !== idOf(put)) await store(host, put);
}
