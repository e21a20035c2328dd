/**
 * A vault: it stores encrypted files for a space of which it knows nothing. It has no replica and no key of a
 * space. It waits in the signaling room of its link, and answers one request after another
 * (docs/protocols/vault.md).
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { assertNever } from '../src/base/assert.ts';
import { equalBytes } from '../src/base/bytes.ts';
import { vaultSegmentsListedMax } from '../src/base/limits.ts';
import { nodePlatform } from '../src/net/node-webrtc/node-platform.ts';
import type { LinkId, OtherVersion, SignalingState } from '../src/net/transport.ts';
import { signEd25519 } from '../src/net/webrtc/ed25519.ts';
import { serversOfLink } from '../src/net/webrtc/server-addresses.ts';
import { openDevice } from '../src/space/process/device.ts';
import { LevelStore, StoreBusy } from '../src/space/process/level-store.ts';
import { openRoom, type Network, type Room, type Signer } from '../src/space/vault/room.ts';
import { nobleCrypto } from '../src/base/crypto.ts';
import { refusalOf } from '../src/services/vault/admission.ts';
import { encodeKeepFragment, nameInRoom, type KeepLink } from '../src/services/vault/link.ts';
import {
  decodeRequest,
  encodeMessage,
  type Answer,
  type Listing,
  type Request,
  type Segment,
} from '../src/services/vault/messages.ts';
import { VaultFolder, type VaultReach, type VaultState } from './vault-folder.ts';
import { readKeepLink, type VaultOptions } from './vault-options.ts';
import { errorMessage } from '../src/base/errors.ts';

/** A tab that was closed sends nothing. This is enough for a device to encrypt a large space. */
const silentForMs = 5 * 60_000;
/** The last answer in a room has this long to leave. */
const farewellMs = 1000;

export type VaultEvent =
  | { readonly type: 'changed' | 'rekeyed' }
  /** A device speaks another protocol version. */
  | { readonly type: 'other-version'; readonly peer: OtherVersion }
  /** A file or a key was refused. */
  | {
      readonly type: 'refused';
      readonly reason: 'quota' | 'disk-full' | 'disk-failed';
      readonly detail: string;
    };

/** Its message is a sentence for the person who runs the vault. */
export class VaultRefused extends Error {
  override readonly name = 'VaultRefused';
}

export const nodeNetwork = (signalingUrls: readonly string[]): Network => ({
  platform: nodePlatform,
  signalingUrls,
});

interface Parts {
  readonly folder: VaultFolder;
  readonly guard: LevelStore | undefined;
  readonly device: Signer;
  readonly network: Network;
  readonly bytesMax: number;
  readonly notify: (event: VaultEvent) => void;
}

interface Visitor {
  readonly isOwner: boolean;
  readonly silence: NodeJS.Timeout;
  isWaiting: boolean;
}

export class Vault {
  /** It was given a link that is neither its first nor its present one, and continues with its own. */
  readonly ignoresLink: boolean;
  signaling: SignalingState = 'connecting';
  /** Why the last file or key was refused; undefined once one was accepted. */
  trouble: Extract<VaultEvent, { type: 'refused' }> | undefined;
  readonly #parts: Parts;
  readonly #rooms = new Set<Room>();
  #state: VaultState;
  #link: KeepLink;
  #turn: Promise<void> = Promise.resolve();
  #uploader: Visitor | undefined;
  #isClosed = false;

  private constructor(parts: Parts, state: VaultState, link: KeepLink, ignoresLink: boolean) {
    this.#parts = parts;
    this.#state = state;
    this.#link = link;
    this.ignoresLink = ignoresLink;
  }

  /** Rejects with `VaultRefused`, or with the system's error if the folder cannot be used. */
  static async open(options: VaultOptions, tell: Parts['notify'], reach?: VaultReach): Promise<Vault> {
    const { dataDir, bytesMax, link: given } = options;
    const folder = new VaultFolder(dataDir, reach);
    if (existsSync(join(dataDir, 'spaces')))
      throw new VaultRefused(
        `${dataDir} holds a copy of a space that can be read. Give the vault another folder.`,
      );
    if (given === undefined && !existsSync(join(dataDir, 'vault.json')))
      throw new VaultRefused(`No vault has run in ${dataDir}. Give its keep link with --link.`);
    const { deviceKey, signingKey } = await openDevice(dataDir);
    const guard = await guardOf(dataDir);
    try {
      const { state, link } = await stateOf(folder, options);
      const isOwn = given !== undefined && [state.first, firstOf(state.link)].includes(firstOf(given));
      // The app may have moved, so the address is taken from a link that is this vault's.
      const servers = serversOfLink(new URL(isOwn ? given : state.link));
      const network = nodeNetwork(options.signalingUrls.length > 0 ? options.signalingUrls : servers);
      const device = { deviceKey, sign: (message: Uint8Array) => signEd25519(signingKey, message) };
      await folder.abandon();
      await folder.scan();
      await folder.scanSegments();
      const parts = { folder, guard, device, network, bytesMax, notify: tell };
      const vault = new Vault(parts, state, link, given !== undefined && !isOwn);
      await vault.#enter();
      return vault;
    } catch (error) {
      await guard?.closed();
      throw error;
    }
  }

  get listing(): Listing {
    return { files: this.#parts.folder.files, bytesMax: this.#parts.bytesMax };
  }
  get segments(): readonly Segment[] {
    return this.#parts.folder.segments;
  }
  get signalingUrls(): readonly string[] {
    return this.#parts.network.signalingUrls;
  }

  /** Finishes what it is doing with the disk, and releases the folder. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#inTurn(() => this.#parts.folder.abandon());
    for (const room of this.#rooms) room.close();
    await this.#parts.guard?.closed();
  }

  async #enter(): Promise<void> {
    const link = this.#link;
    const room = await openRoom(this.#parts.network, link.key, this.#parts.device, 'vault');
    const { mesh } = room;
    const owner = nameInRoom(nobleCrypto, link.owner);
    const visitors = new Map<LinkId, Visitor>();
    const isCurrent = (): boolean => this.#link === link && !this.#isClosed;
    const asked = (linkId: LinkId, bytes: Uint8Array): void => {
      const visitor = visitors.get(linkId);
      // One request at a time, so a visitor makes us hold one message at most.
      if (visitor === undefined || visitor.isWaiting) {
        mesh.drop(linkId, 'out of turn');
        return;
      }
      visitor.isWaiting = true;
      visitor.silence.refresh();
      const request = decodeRequest(bytes.slice());
      void this.#inTurn(async () => {
        // From the moment it has a new key, nothing is served under the old one.
        if (!isCurrent()) return;
        const answer = request.ok ? await this.#answer(request.value, visitor) : refused('unknown');
        visitor.isWaiting = false;
        // A link that has replaced the visitor's has the same id.
        if (visitors.get(linkId) !== visitor) return;
        if (!mesh.send(linkId, 'data', encodeMessage(answer)).ok) mesh.drop(linkId, 'not read');
      });
    };
    mesh.subscribe(event => {
      if (event.type === 'signaling' && isCurrent()) this.signaling = event.state;
      else if (event.type === 'message') asked(event.linkId, event.bytes);
      else if (event.type === 'other-version' && event.peer !== undefined)
        this.#parts.notify({ type: 'other-version', peer: event.peer });
      else if (event.type === 'link-up') {
        const silence = setTimeout(() => mesh.drop(event.linkId, 'silent'), silentForMs).unref();
        visitors.set(event.linkId, { isOwner: event.replicaId === owner, silence, isWaiting: false });
      } else if (event.type === 'link-down') {
        const visitor = visitors.get(event.linkId);
        visitors.delete(event.linkId);
        clearTimeout(visitor?.silence);
        if (visitor?.isOwner === true)
          void this.#inTurn(async () => {
            if (this.#uploader === visitor && !this.#isClosed) await this.#parts.folder.abandon();
          });
      }
    });
    this.#rooms.add(room);
    mesh.setOnline(true);
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    return (this.#turn = this.#turn.then(work).catch((error: unknown) => void this.#failed(error)));
  }

  async #answer(request: Request, visitor: Visitor): Promise<Answer> {
    const { folder } = this.#parts;
    try {
      if (request.type === 'list' || request.type === 'drop') await this.#scan();
      if (request.type === 'list-segments' && request.skip === 0) await folder.scanSegments();
      const upload = this.#uploader === visitor ? folder.upload : undefined;
      const refusal = refusalOf(request, visitor.isOwner, this.listing, upload, folder.segments);
      if (refusal === 'quota') this.#troubled({ type: 'refused', reason: refusal, detail: '' });
      return refusal === undefined ? await this.#carryOut(request, visitor) : refused(refusal);
    } catch (error) {
      if (request.type === 'put') await folder.abandon().catch(() => undefined);
      return refused(this.#failed(error));
    }
  }

  async #carryOut(request: Request, visitor: Visitor): Promise<Answer> {
    const { folder, notify: tell } = this.#parts;
    switch (request.type) {
      case 'list':
        return { type: 'listing', ...this.listing };
      case 'get': {
        const piece = await folder.read(request.name, request.offset);
        return piece.length > 0 ? { type: 'piece', piece } : refused('no-such-file');
      }
      case 'put': {
        this.#uploader = visitor;
        const written = await folder.write(request.file, request.offset, request.piece);
        if (written === 'wrong-name') return refused(written);
        if (written === 'kept') {
          this.trouble = undefined;
          if (request.file.label === undefined) tell({ type: 'changed' });
        }
        return { type: 'done' };
      }
      case 'drop':
        await folder.dropBefore(request.before);
        tell({ type: 'changed' });
        return { type: 'done' };
      case 'list-segments':
        return {
          type: 'segments',
          segments: folder.segments.slice(request.skip, request.skip + vaultSegmentsListedMax),
        };
      case 'drop-segment':
        await folder.dropSegment(request.label);
        return { type: 'done' };
      case 'rekey':
        if (!equalBytes(request.key, this.#link.key)) await this.#rekey(request.key);
        return { type: 'done' };
      default:
        return assertNever(request);
    }
  }

  /** Reports it if the disk's contents have changed. */
  async #scan(): Promise<void> {
    const { folder, notify: tell } = this.#parts;
    const seen = (): string =>
      folder.files.map(({ name, isDamaged }) => `${name} ${String(isDamaged)}`).join();
    const before = seen();
    await folder.scan();
    if (seen() !== before) tell({ type: 'changed' });
  }

  async #rekey(key: Uint8Array): Promise<void> {
    const link = { ...this.#link, key };
    const address = new URL(this.#state.link);
    address.hash = encodeKeepFragment(link);
    const state = { ...this.#state, link: address.href };
    await this.#parts.folder.storeState(state);
    [this.#state, this.#link, this.trouble] = [state, link, undefined];
    for (const room of this.#rooms)
      setTimeout(() => {
        if (this.#rooms.delete(room)) room.close();
      }, farewellMs).unref();
    await this.#enter();
    this.#parts.notify({ type: 'rekeyed' });
  }

  #failed(error: unknown): 'disk-full' | 'disk-failed' {
    const code = error instanceof Error && 'code' in error ? error.code : undefined;
    const reason = code === 'ENOSPC' || code === 'EDQUOT' ? 'disk-full' : 'disk-failed';
    this.#troubled({
      type: 'refused',
      reason,
      detail: errorMessage(error),
    });
    return reason;
  }
  #troubled(trouble: NonNullable<Vault['trouble']>): void {
    if (this.trouble?.reason !== trouble.reason) this.#parts.notify(trouble);
    this.trouble = trouble;
  }
}

const refused = (reason: Extract<Answer, { type: 'refused' }>['reason']): Answer => ({
  type: 'refused',
  reason,
});

const firstOf = (link: string): string => createHash('sha256').update(new URL(link).hash).digest('hex');

/**
 * Node cannot lock a file, but LevelDB can, and the system ends its lock with the process. On a full disk it
 * does not open. Then the vault continues without it, since its files must still be served.
 */
function guardOf(dataDir: string): Promise<LevelStore | undefined> {
  return LevelStore.open(join(dataDir, 'lock')).catch((error: unknown) => {
    if (error instanceof StoreBusy) throw new VaultRefused(`Another process runs the vault in ${dataDir}.`);
    return undefined;
  });
}

async function stateOf(folder: VaultFolder, { link: given = '', dataDir }: VaultOptions) {
  const stored = await folder.readState().catch((error: unknown) => {
    if (error instanceof SyntaxError) return null;
    throw error;
  });
  const state = (
    stored === undefined ? { version: 1, link: given, first: firstOf(given) } : stored
  ) as VaultState | null;
  const link = (state?.version as unknown) === 1 ? readKeepLink(state?.link ?? '') : undefined;
  if (state === null || link === undefined)
    throw new VaultRefused(
      `${join(dataDir, 'vault.json')} is damaged, or from a newer version. Delete that file, and start the vault with the present keep link.`,
    );
  if (stored === undefined) await folder.storeState(state);
  return { state, link };
}
