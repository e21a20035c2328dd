/**
 * The mesh of the app's tab. Beyond what every space has, it can connect before the space is open, records
 * its traffic for the network view, and offers that view's statistics.
 */
import type { Traffic } from '../../net/framed-links.ts';
import type { Lane, LinkId, SendResult, TransportEvent } from '../../net/transport.ts';
import type { Mesh } from '../../net/webrtc/mesh.ts';
import { RenewableMesh } from '../../space/runtime/renewable-mesh.ts';
import { webSystem } from '../../space/web/system.ts';
import { Tape } from '../session/tape.ts';

export class LazyMesh extends RenewableMesh<Mesh> {
  /** Our session's id. */
  readonly self: LinkId;
  readonly tape = new Tape();
  /** The events from before the space was open. */
  #early: TransportEvent[] | undefined;

  constructor(self: LinkId, create: () => Promise<Mesh>) {
    super(webSystem);
    this.self = self;
    this.renew(create);
  }

  /** Goes online before the space is open. The next `setOnline` replays what has happened since. */
  goAhead(): void {
    this.setOnline(true);
    this.#early = [];
  }
  override setOnline(online: boolean): void {
    const early = this.#early;
    this.#early = undefined;
    for (const event of early ?? []) this.notify(event);
    // The mesh is online already. To dial again would lose connections that are half made.
    if (early !== undefined && online) return;
    // Before there are links nothing was cut.
    if (this.isOnline !== online && this.inner !== undefined) this.tape.switched(undefined, online);
    super.setOnline(online);
  }
  protected override notify(event: TransportEvent): void {
    if (this.#early === undefined) {
      this.tape.recordEvent(event);
      super.notify(event);
    } else this.#early.push(event);
  }

  override send(linkId: LinkId, lane: Lane, bytes: Uint8Array): SendResult {
    const sent = super.send(linkId, lane, bytes);
    if (sent.ok) this.tape.sent(linkId, bytes);
    return sent;
  }
  override leftOnOutbox(linkId: LinkId, frame: Uint8Array): void {
    super.leftOnOutbox(linkId, frame);
    // After the header of a frame that has the whole message.
    this.tape.sent(linkId, frame.subarray(1));
  }

  // ── Readings ──────────────────────────────────────────────────────────────────────────────────────────────

  traffic(linkId: LinkId): Traffic | undefined {
    return this.inner?.traffic(linkId);
  }
  servers(): readonly string[] {
    return this.inner?.servers() ?? [];
  }
  iceServers(): readonly RTCIceServer[] {
    return this.inner?.iceServers() ?? [];
  }
}
