/**
 * The mesh of this tab, whose code arrives after the page. Until then the tab meets nobody, so
 * there is no link to send on or to switch. This class remembers whether the mesh is to be online,
 * and who listens. If the code does not arrive, the meeting points count as unreachable until a
 * retry succeeds.
 */
import { Counters } from '../../base/trace.ts';
import type { Condition } from '../../net/condition.ts';
import type { Traffic } from '../../net/framed-links.ts';
import type { PastedDone, PastedText } from '../../net/pasted.ts';
import type { Lane, LinkId, SendResult, Transport, TransportEvent } from '../../net/transport.ts';
import type { Mesh, Route } from '../../net/webrtc/mesh.ts';
import { Tape } from '../session/tape.ts';

const nobody: ReadonlySet<LinkId> = new Set();
const retryAfterMs = 5000;

export class LazyMesh implements Transport {
  readonly self: LinkId;
  /** What passed here, for the network view. */
  readonly tape = new Tape();
  /** Undefined between `end` and `renew`. */
  #load: (() => Promise<Mesh>) | undefined;
  readonly #subscribers = new Set<(event: TransportEvent) => void>();
  readonly #before = new Counters();
  #mesh: Mesh | undefined;
  #coming: Promise<Mesh> | undefined;
  #online = false;
  #retry: ReturnType<typeof setTimeout> | undefined;
  /** The events from before there was a session to hear them. */
  #untold: TransportEvent[] | undefined;

  /** `self`: our session's id, which `load` gives to the mesh. */
  constructor(self: LinkId, load: () => Promise<Mesh>) {
    this.self = self;
    this.#load = load;
  }

  get refusals(): Counters {
    return this.#mesh?.refusals ?? this.#before;
  }

  // ── Transport ─────────────────────────────────────────────────────────────────────────────────────────────

  send(linkId: LinkId, lane: Lane, bytes: Uint8Array): SendResult {
    const sent = this.#mesh?.send(linkId, lane, bytes) ?? { ok: false, reason: 'closed' };
    if (sent.ok) this.tape.sent(linkId, bytes);
    return sent;
  }
  isClear(linkId: LinkId): boolean {
    return this.#mesh?.isClear(linkId) === true;
  }
  leftOnOutbox(linkId: LinkId, frame: Uint8Array): void {
    this.#mesh?.leftOnOutbox(linkId, frame);
    // Behind the header of a frame that has the whole message.
    this.tape.sent(linkId, frame.subarray(1));
  }
  drop(linkId: LinkId, reason: string): void {
    this.#mesh?.drop(linkId, reason);
  }
  dial(session: LinkId): void {
    this.#mesh?.dial(session);
  }
  sendNote(to: LinkId, text: string): void {
    this.#mesh?.sendNote(to, text);
  }
  subscribe(notify: (event: TransportEvent) => void): () => void {
    this.#subscribers.add(notify);
    return () => this.#subscribers.delete(notify);
  }
  tick(): void {
    this.#mesh?.tick();
  }
  close(): void {
    this.end();
    this.#subscribers.clear();
  }

  /** Ends every link and leaves the room. Subscribers stay for the mesh that `renew` brings. */
  end(): void {
    this.#mesh?.close();
    this.#load = this.#mesh = this.#coming = undefined;
  }
  /** The next `setOnline` loads another mesh. */
  renew(load: () => Promise<Mesh>): void {
    this.end();
    this.#load = load;
  }

  // ── Levers and readings ───────────────────────────────────────────────────────────────────────────────────

  /**
   * Online from now on, before the space is open. The session hears what happened when it first
   * calls `setOnline`.
   */
  goAhead(): void {
    this.setOnline(true);
    this.#untold = [];
  }
  setOnline(online: boolean): void {
    const untold = this.#untold;
    this.#untold = undefined;
    for (const event of untold ?? []) this.#notify(event);
    // The mesh is online already. To dial again would lose connections that are half made.
    if (untold !== undefined && online) return;
    // Before there are links nothing was cut.
    if (this.#online !== online && this.#mesh !== undefined) this.tape.switched(undefined, online);
    this.#online = online;
    if (this.#mesh !== undefined) this.#mesh.setOnline(online);
    else if (online) this.#arrived().catch(() => undefined);
  }
  setLink(linkId: LinkId, on: boolean): void {
    this.#mesh?.setLink(linkId, on);
    this.tape.switched(linkId, on);
  }
  setCondition(linkId: LinkId, settings: Partial<Condition>): void {
    this.#mesh?.conditioner.set(linkId, 'both', settings);
  }
  traffic(linkId: LinkId): Traffic | undefined {
    return this.#mesh?.traffic(linkId);
  }
  routeOf(linkId: LinkId): Route | undefined {
    return this.#mesh?.routeOf(linkId);
  }
  servers(): readonly string[] {
    return this.#mesh?.servers() ?? [];
  }
  neighboursOf(linkId: LinkId): ReadonlySet<LinkId> {
    return this.#mesh?.neighboursOf(linkId) ?? nobody;
  }
  iceServers(): readonly RTCIceServer[] {
    return this.#mesh?.iceServers() ?? [];
  }

  // ── Without a server ──────────────────────────────────────────────────────────────────────────────────────

  async offerText(): Promise<string | undefined> {
    return (await this.#arrived()).offerText();
  }
  async answerText(offer: string): Promise<PastedText> {
    return (await this.#arrived()).answerText(offer);
  }
  async acceptText(answer: string): Promise<PastedDone> {
    return (await this.#arrived()).acceptText(answer);
  }

  // ── Arrival ───────────────────────────────────────────────────────────────────────────────────────────────

  #arrived(): Promise<Mesh> {
    const load = this.#load;
    if (load === undefined) return Promise.reject(new Error('this tab has left the room'));
    this.#coming ??= load().then(
      mesh => {
        if (load === this.#load) this.#begin(mesh);
        else mesh.close();
        return mesh;
      },
      (error: unknown) => {
        if (load !== this.#load) throw error;
        this.#coming = undefined;
        this.#before.add('links did not load');
        this.#notify({ type: 'signaling', state: 'unreachable' });
        clearTimeout(this.#retry);
        this.#retry = setTimeout(() => {
          if (this.#online) this.#arrived().catch(() => undefined);
        }, retryAfterMs);
        throw error;
      },
    );
    return this.#coming;
  }

  #begin(mesh: Mesh): void {
    this.#mesh = mesh;
    mesh.subscribe(event => {
      this.#notify(event);
    });
    mesh.setOnline(this.#online);
  }

  #notify(event: TransportEvent): void {
    // What waits to be told comes here once more.
    if (this.#untold === undefined) this.tape.heard(event);
    this.#untold?.push(event);
    for (const notify of [...this.#subscribers]) notify(event);
  }
}
