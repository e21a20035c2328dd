/**
 * Recovers a person's spaces on an empty device, from a recovery code. The code finds a **pointer** for each
 * space: an editing link that members have encrypted to it.
 */
import { fromHex } from '../../base/bytes.ts';
import { type SpaceId, catalogueIdOf, isId } from '../../base/ids.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import type { MailboxFailure } from '../../services/mailbox/ports.ts';
import type { Servers } from '../../net/webrtc/old-room.ts';
import { bytesIn } from '../../sync/access/keyring.ts';
import type { EnterOldRoom } from '../access/old-rooms.ts';
import type { MailboxAdapter } from '../mailbox/ports.ts';
import type { System } from '../runtime/platform.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until } from '../until.ts';
import { type Send, indexTokenOf, readBoxes, tokenOf } from './boxes.ts';
import { type RecoveryCode, mailboxSecretOf } from './code.ts';
import type { Registration } from './codes.ts';
import { pointerWanted } from './pointer-hosts.ts';
import { type Pointer, openPointer } from './pointer.ts';
import { openBox, encryptBox, type BoxCipher } from './encrypted-box.ts';
import type { Replica } from '../../replica/replica.ts';
import { entryOf, liveLinks } from '../../services/guest-links/links.ts';

/** What a device needs before it has the space. */
export interface Rendezvous
  extends BoxCipher, Pick<MailboxAdapter, 'request'>, Pick<System, 'after' | 'clock'> {
  readonly servers: Servers;
  readonly enterOldRoom: EnterOldRoom;
}

/** Borrowed from any open space. */
export async function rendezvousOf({ platform, locks, spaceId }: SpaceRuntime): Promise<Rendezvous> {
  const [{ ciphers }, { enterOldRoom }, adapter] = await Promise.all([
    locks.load(),
    platform.load.access(),
    platform.load.mailbox(spaceId),
  ]);
  return {
    ...ciphers,
    ...adapter,
    enterOldRoom,
    randomBytes: platform.randomBytes,
    after: platform.after,
    clock: platform.clock,
    servers: platform.network.servers,
  };
}

/** `answered`: every server that hosts mailboxes has been read. */
export type ServerState = 'answered' | 'unreachable' | 'not-offered' | 'must-update' | 'server-outdated';

const searchAgainMs = {
  unreachable: 3000,
  answered: 15_000,
  'not-offered': 60_000,
  'must-update': 60_000,
  'server-outdated': 15_000,
};

/** `failures`: one for each server, undefined if it has answered. */
function serverStateOf(failures: readonly (MailboxFailure | undefined)[]): ServerState {
  const offering = failures.filter(failure => failure !== 'not-offered');
  if (offering.length === 0) return 'not-offered';
  if (offering.includes('must-update')) return 'must-update';
  if (offering.includes('server-outdated')) return 'server-outdated';
  return offering.some(Boolean) ? 'unreachable' : 'answered';
}

/**
 * Reports each pointer once, until `signal` aborts: those of the servers, which are asked again and again, and those of
 * members who come online. Resolves after the first round.
 */
export async function findSpaces(
  tools: Rendezvous,
  code: RecoveryCode,
  found: (pointers: readonly Pointer[], servers: ServerState) => void,
  signal: AbortSignal,
): Promise<void> {
  const { key, version } = code;
  const known = new Set<string>();
  const mailboxSecrets = new Set(version === 1 ? [key.place] : []);
  let state: ServerState = 'unreachable';
  const readServer = async (server: string, pointers: Pointer[]): Promise<MailboxFailure | undefined> => {
    const send: Send = request => tools.request(server, request, signal);
    const list = async (box: Uint8Array): Promise<void> => {
      const { spaceId } = await openBox(tools, code, box);
      if (typeof spaceId === 'string' && isId(spaceId))
        mailboxSecrets.add(mailboxSecretOf(key, spaceId as SpaceId));
    };
    const ingest = async (box: Uint8Array): Promise<void> => {
      const pointer = await openPointer(tools, code, box);
      if (pointer !== undefined) pointers.unshift(pointer);
    };
    const unlisted = version === 1 ? undefined : await readBoxes(send, indexTokenOf(tools, key), known, list);
    return (
      unlisted ??
      (
        await Promise.all(
          [...mailboxSecrets].map(mailboxSecret => readBoxes(send, tokenOf(mailboxSecret), known, ingest)),
        )
      ).find(Boolean)
    );
  };
  const search = async (): Promise<void> => {
    const pointers: Pointer[] = [];
    const failures = await Promise.all(tools.servers.urls.map(server => readServer(server, pointers)));
    state = serverStateOf(failures);
    if (signal.aborted) return;
    found(pointers, state);
    cancel = tools.after(searchAgainMs[state], () => void search());
  };
  let cancel = (): void => undefined;
  signal.addEventListener('abort', () => cancel());
  await search();
  if (signal.aborted) return;
  const receive = async (text: string): Promise<void> => {
    if (received.has(text)) return;
    const pointer = await openPointer(tools, code, bytesIn(text));
    if (pointer === undefined || signal.aborted) return;
    received.add(text);
    found([pointer], state);
  };
  const received = new Set<string>();
  const secret = fromHex(version === 1 ? key.place : mailboxSecretOf(key, 'room'));
  const room: ReturnType<EnterOldRoom> = tools.enterOldRoom(
    spaceKeysOf(tools.crypto, secret),
    tools.servers,
    {
      present: session => room.send(session, pointerWanted),
      note: (_from, text) => void receive(text),
    },
  );
  room.setOnline(true);
  signal.addEventListener('abort', () => room.close());
}

/**
 * Waits until a space that was opened by a pointer has arrived, and claims the code's person there.
 * Resolves with that person's earlier devices, or `ended` if the code no longer counts.
 */
export async function claimSpace(
  runtime: SpaceRuntime,
  code: RecoveryCode,
  signal: AbortSignal,
): Promise<readonly Registration[] | 'ended' | 'aborted'> {
  const { admins, codes, pointerHosts } = await runtime.locks.load();
  const earlier = () => codes.all().filter(({ key }) => key.signingKey === code.key.signingKey);
  const isEnded = (): boolean => runtime.locks.isRemoved || codes.isEnded(code.key);
  const isHere = (): boolean => {
    if (pointerHosts.reachOf(code.key) === 'nowhere' || earlier().length === 0) return false;
    return (
      isCaughtUp(runtime.replica) &&
      (admins.all.has(code.key.signingKey) || !earlier().some(({ device }) => admins.all.has(device)))
    );
  };
  if (!(await until(runtime.driver, () => isEnded() || isHere(), signal))) return 'aborted';
  if (isEnded()) return 'ended';
  const registrations = earlier();
  await codes.claim(code);
  await inheritGuestLinks(runtime, code);
  return registrations;
}

/** Encrypts to this device the publishing keys that were encrypted to its code (GUEST3). */
async function inheritGuestLinks(runtime: SpaceRuntime, code: RecoveryCode): Promise<void> {
  const { documents, platform, replica, spaceId } = runtime;
  const tools = await rendezvousOf(runtime);
  const catalogue = documents.valuesOf(catalogueIdOf(tools.crypto, spaceId));
  for (const { id } of liveLinks(catalogue.document, replica.gate)) {
    const box = entryOf(catalogue.document, id).get(`key/${code.key.signingKey}`);
    if (!(box instanceof Uint8Array)) continue;
    const { key } = await openBox(tools, code, box);
    if (typeof key !== 'string') continue;
    const own = await encryptBox(tools, platform.device.sealingKey, { key });
    catalogue.transact(document => void entryOf(document, id).set(`key/${replica.deviceId}`, own));
  }
}

/** Caught up with the connected peers or, once all have left, with what they had. */
export function isCaughtUp(replica: Replica): boolean {
  if (replica.held.verifyingBytes > 0) return false;
  const { peers } = replica.status();
  const connected = peers.filter(({ state }) => state === 'connected');
  return (connected.length > 0 ? connected : peers).every(({ ahead }) => ahead === 0);
}
