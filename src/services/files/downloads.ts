/**
 * Chooses a source for each wanted file and paces the requests. Transfer is pull only: a sender
 * that pushed would fill the link's queue, which then drops the messages of sync.
 *
 * Devices that fetch a file at the same time ask their predecessor, so the first holder uploads it
 * once. That is the pipeline of chain replication (van Renesse and Schneider 2004) without its reads.
 */
import type { LinkId } from '../../net/transport.ts';
import type { FileId } from '../../storage/file-store.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import { AskWindow } from './ask-window.ts';
import type { Copies } from './copies.ts';
import { Download, type Want } from './download.ts';
import type { FileMessage } from './messages.ts';
import type { FilePeer, NodeContext } from './ports.ts';
import { relayedBytesPerS } from './timing.ts';

const activeMax = 4;
/** A predecessor may learn of a file this much later than we do. */
const graceMs = 2000;
/** `ready` may be lost, or the predecessor may have lost its own source. */
const pollMs = 500;
const dialEveryMs = 2000;
/** What has arrived of a piece outlasts an outage this long. */
const buffersKeptMs = 10 * 60_000;

export class Downloads {
  readonly #context: NodeContext;
  readonly #copies: Copies;
  readonly #diskFull: (id: FileId) => void;
  /** In order of priority. */
  #all = new Map<FileId, Download>();
  #active: Download[] = [];
  readonly #windows = new Map<LinkId, AskWindow>();
  /** A token bucket: the time up to which the relay's allowance is spent. */
  #relaySpentMs = -Infinity;
  #dialledMs = -Infinity;

  constructor(context: NodeContext, copies: Copies, diskFull: (id: FileId) => void) {
    this.#context = context;
    this.#copies = copies;
    this.#diskFull = diskFull;
  }

  get isActive(): boolean {
    return this.#active.length > 0;
  }
  get(id: FileId): Download | undefined {
    return this.#all.get(id);
  }

  /** `wants`: in order of priority. Any other download stops. */
  set(wants: readonly Want[]): void {
    const before = this.#all;
    this.#all = new Map(
      wants.map(want => {
        const download = before.get(want.id) ?? new Download(this.#context, want);
        download.want = want;
        return [want.id, download];
      }),
    );
    this.tick();
  }

  tick(): void {
    const { peers } = this.#context;
    for (const link of this.#windows.keys()) if (!peers.has(link)) this.#windows.delete(link);
    for (const download of this.#active)
      if (download.isSilent && download.source !== undefined) download.fail(download.source);
    this.#assign();
    this.#pump();
  }

  #assign(): void {
    const { peers, distant, ports } = this.#context;
    const nowMs = this.#context.nowMs();
    const active: Download[] = [];
    let isRelayFree = true;
    for (const download of this.#all.values()) {
      download.forgetEndedLinks();
      const hasTurn = active.length < activeMax && !isWhole(this.#copies.records.get(download.want.id));
      const peer: FilePeer | undefined = hasTurn ? this.#choose(download, isRelayFree) : undefined;
      if (peer?.link !== download.source) ports.changed();
      download.switchTo(peer?.link);
      if (peer !== undefined) {
        active.push(download);
        isRelayFree &&= !peer.isRelayed;
        continue;
      }
      if (nowMs - download.answeredMs > buffersKeptMs) download.rest();
      // In a large space no holder may be a neighbour.
      if (!hasTurn || nowMs - this.#dialledMs < dialEveryMs) continue;
      const holder = download.want.holders.find(one => distant.includes(one));
      if (holder === undefined || [...peers.values()].some(one => download.isHolder(one))) continue;
      this.#dialledMs = nowMs;
      ports.dial([holder]);
    }
    this.#active = active;
  }

  #choose(download: Download, isRelayFree: boolean): FilePeer | undefined {
    const { isUrgent, predecessors, holders } = download.want;
    const mayRelay = isRelayFree && (isUrgent || holders.length <= 1);
    const current = this.#context.peers.get(download.source ?? '');
    if (current?.isRelayed === false) return current;
    const peers = [...this.#context.peers.values()].filter(peer => download.mayAsk(peer));
    const direct = peers.filter(({ isRelayed }) => !isRelayed);
    const relayed = mayRelay ? peers.filter(({ isRelayed }) => isRelayed) : [];
    const tabsOf = (among: readonly FilePeer[], devices: Want['holders']): FilePeer[] =>
      devices.flatMap(device => among.filter(peer => peer.device === device));
    // Readers, and devices with part of the file, claim no copy but may have what we need.
    const others = isUrgent ? [...direct, ...relayed] : [];
    return (
      // Without any holder in reach, a chain would only ask itself.
      (tabsOf([...this.#context.peers.values()], holders).length > 0
        ? tabsOf(direct, predecessors)[0]
        : undefined) ??
      tabsOf(direct, holders)[0] ??
      (mayRelay ? current : undefined) ??
      tabsOf(relayed, holders)[0] ??
      others[0]
    );
  }

  #askedOn(link: LinkId): number {
    return this.#active.reduce((sum, { source, asked }) => sum + (source === link ? asked : 0), 0);
  }
  #windowOf(link: LinkId): AskWindow {
    const window = this.#windows.get(link) ?? new AskWindow();
    this.#windows.set(link, window);
    return window;
  }

  #pump(): void {
    const nowMs = this.#context.nowMs();
    const sliceMs = (1000 * this.#context.layout.sliceBytes) / relayedBytesPerS;
    for (const download of this.#active) {
      const { id } = download.want;
      const peer = this.#context.peers.get(download.source ?? '');
      const record = this.#copies.records.get(id);
      if (peer === undefined || isWhole(record) || record?.state === 'declined') continue;
      if (record === undefined) {
        this.#begin(download);
        continue;
      }
      const window = this.#windowOf(peer.link).slices(nowMs);
      let room = window - this.#askedOn(peer.link);
      // Fewer, larger requests.
      if (4 * room < window) continue;
      if (peer.isRelayed) {
        this.#relaySpentMs = Math.max(this.#relaySpentMs, nowMs - pollMs);
        room = Math.min(room, Math.floor((nowMs - this.#relaySpentMs) / sliceMs));
      }
      const asked = download.ask(record, peer.link, room);
      if (peer.isRelayed) this.#relaySpentMs += asked * sliceMs;
    }
  }
  #begin(download: Download): void {
    if (download.isBeginning) return;
    const { id, size, hintFor } = download.want;
    download.isBeginning = true;
    this.#copies.begin(id, size, { isPinned: false, hintFor }, ({ type }) => {
      download.isBeginning = false;
      if (type === 'done') this.#pump();
      else if (type !== 'refused') this.#diskFull(id);
    });
  }

  receive(
    peer: FilePeer,
    message: Extract<FileMessage, { type: 'slice' | 'lacks' | 'pending' | 'ready' }>,
  ): void {
    const download = this.#all.get(message.id);
    if (download === undefined) return;
    if (message.type === 'slice') this.#slice(download, peer, message);
    else if (peer.link !== download.source) return;
    else if (message.type === 'ready') download.waitsFor = undefined;
    else if (message.type === 'pending' || this.#mayBeLate(download, peer)) {
      const index = Math.min(message.index, download.waitsFor?.index ?? Infinity);
      download.answeredMs = this.#context.nowMs();
      download.waitsFor = {
        index,
        untilMs: download.answeredMs + (message.type === 'pending' ? pollMs : 100),
      };
      download.forgetAsked(message.index);
    } else {
      download.fail(peer.link);
      this.#assign();
    }
    this.#pump();
  }
  /** A file of one piece is not worth waiting for. */
  #mayBeLate(download: Download, peer: FilePeer): boolean {
    const { predecessors, size } = download.want;
    if (size <= this.#context.layout.pieceBytes || download.isHolder(peer)) return false;
    const isPredecessor = peer.device !== undefined && predecessors.includes(peer.device);
    return isPredecessor && this.#context.nowMs() - (download.startedMs ?? 0) < graceMs;
  }

  #slice(download: Download, { link }: FilePeer, message: Extract<FileMessage, { type: 'slice' }>): void {
    const { id, index, bytes } = message;
    const nowMs = this.#context.nowMs();
    const { askedMs, piece } = download.receive(link, message) ?? {};
    const isFullLength = 2 * bytes.length > this.#context.layout.sliceBytes;
    if (askedMs !== undefined && link === download.source && isFullLength)
      this.#windowOf(link).arrived(askedMs, nowMs);
    if (piece === undefined) return;
    this.#copies.store(id, index, piece, outcome => {
      download.settled(link, index, outcome === 'done');
      if (outcome === 'full') this.#diskFull(id);
      else if (isWhole(this.#copies.records.get(id))) this.#assign();
      this.#pump();
    });
  }
}
