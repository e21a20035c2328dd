/** What a `FileNode` is given. As in `ReplicaPorts`, an answer may take any time, but never comes within the call. */
import type { DeviceId } from '../../base/ids.ts';
import type { Clock, Random } from '../../base/ports.ts';
import type { LinkId } from '../../net/transport.ts';
import type { CopyChange, FileId, UpdateResult } from '../../storage/file-store.ts';
import type { Layout } from './layout.ts';
import type { FileMessage } from './messages.ts';
import type { Claim, FileList } from './placement.ts';

export interface FilePeer {
  readonly link: LinkId;
  /** Undefined for a reader: it fetches and serves, but never counts as a copy. */
  readonly device: DeviceId | undefined;
  readonly isRelayed: boolean;
}

export interface FilePorts {
  readonly clock: Clock;
  /** For nonces, so it must not repeat after a restart. */
  readonly random: Random;
  send(link: LinkId, bytes: Uint8Array): void;
  /** Asks for links to these devices. */
  dial(devices: readonly DeviceId[]): void;
  /** SHA-256, in hex. */
  hash(bytes: Uint8Array, answer: (hash: string) => void): void;
  read(id: FileId, index: number, answer: (piece: Uint8Array | 'missing' | 'failed') => void): void;
  update(id: FileId, change: CopyChange, answer: (result: UpdateResult) => void): void;
  /** Writes this device's claims to the log; undefined retracts one. */
  publish(claims: ReadonlyMap<FileId, Claim | undefined>): void;
  /** How much more the disk can take. */
  freeBytes(): number;
  isProtected(): boolean;
  /** Whether readers must not get this file, although it is not deleted. */
  isWithheld(id: FileId): boolean;
  /** Something that users see has changed. */
  changed(): void;
}

export interface FileConfig {
  readonly layout: Layout;
  /** Undefined on a reader. */
  readonly device: DeviceId | undefined;
  /** The most that all copies together may take. */
  readonly bytesMax: number;
}

/** What the parts of a node share. */
export interface NodeContext extends FileConfig {
  readonly ports: FilePorts;
  device: DeviceId | undefined;
  list: FileList;
  /** Linked tabs of other devices that have sent their hello. */
  peers: ReadonlyMap<LinkId, FilePeer>;
  /** Devices that are online, but not linked with us: a large space is no full mesh. */
  distant: readonly DeviceId[];
  nowMs(): number;
  send(link: LinkId, message: FileMessage): void;
}

/** This device among them. */
export const reachableFrom = ({ device, peers, distant }: NodeContext): ReadonlySet<DeviceId | undefined> =>
  new Set([device, ...distant, ...[...peers.values()].map(peer => peer.device)]);
