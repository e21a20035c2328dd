/**
 * Pairing adds a device to a person (LOCK29, docs/protocols/recovery.md). The two devices connect in a
 * signaling room whose secret is in a link. Anybody who sees the link could come first, so both screens show
 * a number.
 *
 *     new  ── hello: its keys ──────────────────────▶  first
 *          ◀─ offer: nonce, key, ids of the spaces ──        both people confirm the number
 *          ── consent: a signature for each space ──▶
 *          ◀─ welcome: links, encrypted and signed ─────
 *
 * The secret is a hash of the nonce and the first device's key, and the nonce is revealed only after the new
 * device's keys are fixed. So nobody can search for keys that give the same number.
 */
import { equalBytes, fromHex, toHex } from '../../base/bytes.ts';
import { isId, type SpaceId } from '../../base/ids.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import { isWeakKey, isWeakEncryptionKey } from '../../base/weak-keys.ts';
import { messageOf, type Statement } from '../../replica/raft-group/person-records.ts';
import { deviceOf } from '../access/access-state.ts';
import { dismissReports } from '../access/removal.ts';
import type { Device } from '../runtime/platform.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { isKey } from './code.ts';
import type { Rendezvous } from './recover.ts';
import { writeSamePerson } from './same-person.ts';
import { openBox, encryptBox } from './encrypted-box.ts';

/** A message must fit into one signal. */
export const pairedSpacesMax = 64;

/** `declined`: a user refused. `invalid`: the other device broke the protocol. */
export class PairingFailure extends Error {
  override readonly name = 'PairingFailure';
  readonly reason: 'declined' | 'invalid' | 'aborted';
  constructor(reason: PairingFailure['reason']) {
    super(`the device was not added: ${reason}`);
    this.reason = reason;
  }
}

export interface PairingSide {
  readonly tools: Rendezvous;
  readonly device: Device;
  /** Asks the person whether the other screen shows these six digits. */
  readonly confirm: (number: string) => Promise<boolean>;
  /** Also closes the room, which stays open until then so that the last message leaves. */
  readonly signal: AbortSignal;
}

/** Pinned: sent by field name. */
type PairingMessage =
  | { readonly type: 'hello'; readonly deviceKey: string; readonly sealingKey: string }
  | {
      readonly type: 'offer';
      readonly nonce: string;
      readonly deviceKey: string;
      readonly spaceIds: readonly SpaceId[];
    }
  /** Its other keys are ids of spaces, each with a signature. */
  | { readonly type: 'consent' }
  | { readonly type: 'welcome'; readonly box: string; readonly signature: string }
  | { readonly type: 'no' };
/** As it arrives, unchecked. */
type Message = Record<string, unknown>;

/** Talks to the sender of the first message of type `opening`, and to nobody else. */
function channelOf(
  { tools, signal }: PairingSide,
  secret: Uint8Array,
  opening: string,
  greeting?: PairingMessage,
) {
  const inbox = new Map<unknown, Message>();
  let [peer, wake] = ['', (): void => undefined];
  const room: ReturnType<Rendezvous['enterOldRoom']> = tools.enterOldRoom(
    spaceKeysOf(tools.crypto, secret),
    tools.servers,
    {
      present: session => greeting && room.send(session, JSON.stringify(greeting)),
      note: (from, text) => {
        const message = parse(text);
        if (peer === '' && message.type === opening) peer = from;
        if (from === peer && inbox.size < 8 && !inbox.has(message.type)) inbox.set(message.type, message);
        wake();
      },
    },
  );
  room.setOnline(true);
  signal.addEventListener('abort', () => {
    room.close();
    wake();
  });
  const send = (message: PairingMessage): void => room.send(peer, JSON.stringify(message));
  return {
    send,
    require(isConfirmed: boolean): void {
      if (isConfirmed) return;
      send({ type: 'no' });
      throw new PairingFailure('declined');
    },
    async next(type: string): Promise<Message> {
      for (;;) {
        if (signal.aborted || inbox.has('no'))
          throw new PairingFailure(signal.aborted ? 'aborted' : 'declined');
        const message = inbox.get(type);
        if (message !== undefined) return message;
        await new Promise<void>(resolve => (wake = resolve));
      }
    },
  };
}
function parse(text: string): Message {
  try {
    return { ...(JSON.parse(text) as object) };
  } catch {
    return {};
  }
}
function bytesOf(value: unknown, length?: number): Uint8Array {
  if (
    typeof value !== 'string' ||
    !/^([0-9a-f]{2})+$/.test(value) ||
    value.length !== 2 * (length ?? value.length / 2)
  )
    throw new PairingFailure('invalid');
  return fromHex(value);
}

const secretOf = ({ crypto }: Rendezvous, nonce: Uint8Array, firstKey: Uint8Array): Uint8Array =>
  crypto.hashParts('peerloom/pairing', [nonce, firstKey]);
const welcomeMessage = ({ crypto }: Rendezvous, nonce: Uint8Array, box: Uint8Array): Uint8Array =>
  crypto.hashParts('peerloom/pairing-welcome', [nonce, box]);
function numberOf({ crypto }: Rendezvous, ...parts: Uint8Array[]): string {
  return String(
    parseInt(toHex(crypto.hashParts('peerloom/pairing-number', parts)).slice(0, 10), 16) % 1e6,
  ).padStart(6, '0');
}
const statementOf = (newKey: Uint8Array, firstKey: Uint8Array, nonce: Uint8Array): Statement => ({
  type: 'same',
  asker: deviceOf(toHex(newKey)),
  asked: deviceOf(toHex(firstKey)),
  nonce: toHex(nonce),
});

export interface Offered {
  readonly spaceIds: readonly SpaceId[];
  /** Called for each space once both have confirmed. The caller closes the runtime. */
  readonly open: (spaceId: SpaceId) => Promise<SpaceRuntime>;
  /** Called once both have confirmed. The result goes to the new device as it is. */
  readonly settings: (deviceKey: Uint8Array) => Promise<object> | object;
  /** For the link. */
  readonly onSecret: (secret: string) => void;
}

/** On the device that has the spaces. Resolves with the new device's key, and the spaces of which it got a link. */
export async function addDevice(
  side: PairingSide,
  { spaceIds, open, settings, onSecret }: Offered,
): Promise<{ readonly deviceKey: Uint8Array; readonly spaceIds: SpaceId[] }> {
  const { tools, device } = side;
  const nonce = tools.randomBytes(16);
  const secret = secretOf(tools, nonce, device.deviceKey);
  const channel = channelOf(side, secret, 'hello');
  onSecret(toHex(secret));
  const hello = await channel.next('hello');
  const [deviceKey, sealingKey] = [bytesOf(hello.deviceKey, 32), bytesOf(hello.sealingKey, 32)];
  if (isWeakKey(deviceKey) || isWeakEncryptionKey(sealingKey)) throw new PairingFailure('invalid');
  channel.send({ type: 'offer', nonce: toHex(nonce), deviceKey: toHex(device.deviceKey), spaceIds });
  channel.require(await side.confirm(numberOf(tools, nonce, deviceKey, sealingKey)));
  const consent = await channel.next('consent');
  const [statement, links] = [statementOf(deviceKey, device.deviceKey, nonce), new Map<SpaceId, string>()];
  for (const spaceId of spaceIds) {
    const [message, signature] = [messageOf(tools.crypto, spaceId, statement), bytesOf(consent[spaceId], 64)];
    if (!tools.curves.verify(deviceKey, message, signature)) throw new PairingFailure('invalid');
    const { locks } = await open(spaceId);
    const loaded = await locks.load();
    const { admins } = loaded;
    const link = locks.isRemoved ? '' : locks.shareLink();
    if (link === '') continue;
    writeSamePerson(admins, {
      statement,
      signatures: [
        { deviceKey, signature },
        { deviceKey: device.deviceKey, signature: await device.sign(message) },
      ],
    });
    await admins.grant(toHex(deviceKey));
    await dismissReports(loaded, deviceOf(toHex(deviceKey)));
    links.set(spaceId, link.slice(link.indexOf('#') + 1));
  }
  const box = await encryptBox(tools, sealingKey, {
    links: [...links.values()],
    settings: await settings(deviceKey),
  });
  channel.send({
    type: 'welcome',
    box: toHex(box),
    signature: toHex(await device.sign(welcomeMessage(tools, nonce, box))),
  });
  return { deviceKey, spaceIds: [...links.keys()] };
}

/** On the new device. Resolves with what follows the `#` of each space's link. */
export async function joinPerson(
  side: PairingSide,
  secret: string,
): Promise<{ readonly links: string[]; readonly settings: unknown; readonly deviceKey: Uint8Array }> {
  const { tools, device } = side;
  if (!isKey(secret)) throw new PairingFailure('invalid');
  const channel = channelOf(side, fromHex(secret), 'offer', {
    type: 'hello',
    deviceKey: toHex(device.deviceKey),
    sealingKey: toHex(device.sealingKey),
  });
  const offer = await channel.next('offer');
  const [nonce, deviceKey] = [bytesOf(offer.nonce, 16), bytesOf(offer.deviceKey, 32)];
  if (!equalBytes(secretOf(tools, nonce, deviceKey), fromHex(secret))) throw new PairingFailure('invalid');
  channel.require(await side.confirm(numberOf(tools, nonce, device.deviceKey, device.sealingKey)));
  const statement = statementOf(device.deviceKey, deviceKey, nonce);
  const signatures: Record<string, string> = {};
  for (const spaceId of stringsIn(offer.spaceIds).filter(isId))
    signatures[spaceId] = toHex(await device.sign(messageOf(tools.crypto, spaceId as SpaceId, statement)));
  channel.send({ type: 'consent', ...signatures });
  const welcome = await channel.next('welcome');
  const box = bytesOf(welcome.box);
  if (!tools.curves.verify(deviceKey, welcomeMessage(tools, nonce, box), bytesOf(welcome.signature, 64)))
    throw new PairingFailure('invalid');
  const { links, settings } = await openBox(tools, device, box);
  return { links: stringsIn(links), settings, deviceKey };
}

const stringsIn = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter(one => typeof one === 'string').slice(0, pairedSpacesMax) : [];
