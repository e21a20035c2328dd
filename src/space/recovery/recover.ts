/** What an empty device does with a recovery code. */
import { fromBase64Url, fromHex } from '../../base/bytes.ts';
import type { SpaceId } from '../../base/ids.ts';
import { decodeLinkFragment, spaceKeysOf } from '../../base/space-keys.ts';
import { mailboxKeysOf } from '../../mailbox/keys.ts';
import type { Servers } from '../../net/webrtc/old-room.ts';
import type { EnterOldRoom } from '../locks/old-rooms.ts';
import { spaceIdOf } from '../locks/opening.ts';
import type { MailboxAdapter } from '../mailbox/ports.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until } from '../until.ts';
import type { RecoveryCode } from './code.ts';
import type { Registration } from './codes.ts';
import { openBox, type Sealing } from './sealed-box.ts';
import type { Replica } from '../../replica/replica.ts';

/** What a device needs before it has the space. */
export interface Rendezvous extends Sealing, Pick<MailboxAdapter, 'request'> {
  readonly servers: Servers;
  readonly enterOldRoom: EnterOldRoom;
}

/** Borrowed from any open space. */
export async function rendezvousOf({ platform, locks, spaceId }: SpaceRuntime): Promise<Rendezvous> {
  const [{ ciphers }, { enterOldRoom }, adapter] = await Promise.all([
    locks.load(),
    platform.load.locks(),
    platform.load.mailbox(spaceId),
  ]);
  return {
    ...ciphers,
    ...adapter,
    enterOldRoom,
    randomBytes: platform.randomBytes,
    servers: platform.network.servers,
  };
}

export interface Pointer {
  readonly spaceId: SpaceId;
  /** What follows the `#` of an editing link. */
  readonly link: string;
  /** How many keys the space had before that link's. */
  readonly generation: number;
}

export async function openPointer(
  tools: Sealing,
  code: RecoveryCode,
  box: Uint8Array,
): Promise<Pointer | undefined> {
  const { version, link, generation } = await openBox(tools, code, box);
  if (version !== 1 || typeof link !== 'string' || typeof generation !== 'number') return undefined;
  const read = decodeLinkFragment(link);
  return read.ok ? { spaceId: spaceIdOf(read), link, generation } : undefined;
}

/**
 * Reports the latest pointer of each space: from the servers before it resolves, and then from members
 * who come online, until `signal` aborts.
 */
export async function findSpaces(
  tools: Rendezvous,
  code: RecoveryCode,
  found: (pointer: Pointer) => void,
  signal: AbortSignal,
): Promise<void> {
  const [place, latest] = [fromHex(code.key.place), new Map<SpaceId, number>()];
  const take = async (boxes: readonly Uint8Array[]): Promise<void> => {
    const pointers = (await Promise.all(boxes.map(box => openPointer(tools, code, box)))).filter(
      one => one !== undefined,
    );
    for (const pointer of pointers.reverse().sort((a, b) => b.generation - a.generation)) {
      if (signal.aborted || pointer.generation <= (latest.get(pointer.spaceId) ?? -1)) continue;
      latest.set(pointer.spaceId, pointer.generation);
      found(pointer);
    }
  };
  const { token } = mailboxKeysOf(tools.crypto, place);
  const replies = await Promise.all(
    tools.servers.urls.map(server =>
      tools.request(server, { type: 'fetch', token, isVisit: true, wantsBytes: true, known: [] }, signal),
    ),
  );
  await take(
    replies.flatMap(reply =>
      reply.type === 'parts' ? reply.parts.flatMap(({ bytes }) => (bytes ? [bytes] : [])) : [],
    ),
  );
  if (signal.aborted) return;
  const room = tools.enterOldRoom(spaceKeysOf(tools.crypto, place), tools.servers, {
    present: () => undefined,
    note: (_from, text) => void take([fromBase64Url(text) ?? new Uint8Array()]),
  });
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
  const { admins, codes } = await runtime.locks.load();
  const earlier = () => codes.all().filter(({ key }) => key.signingKey === code.key.signingKey);
  const isEnded = (): boolean => runtime.locks.isRemoved || codes.isEnded(code.key);
  const isHere = (): boolean => {
    if (codes.reachOf(code.key) === 'nowhere' || earlier().length === 0) return false;
    return (
      isCaughtUp(runtime.replica) &&
      (admins.all.has(code.key.signingKey) || !earlier().some(({ device }) => admins.all.has(device)))
    );
  };
  if (!(await until(runtime.driver, () => isEnded() || isHere(), signal))) return 'aborted';
  if (isEnded()) return 'ended';
  const registrations = earlier();
  await codes.claim(code);
  return registrations;
}

/** With the connected peers or, once all have left, with what they had. */
export function isCaughtUp(replica: Replica): boolean {
  if (replica.held.verifyingBytes > 0) return false;
  const { peers } = replica.status();
  const connected = peers.filter(({ state }) => state === 'connected');
  return (connected.length > 0 ? connected : peers).every(({ ahead }) => ahead === 0);
}
