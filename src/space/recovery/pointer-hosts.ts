/**
 * Publishes the pointers (encrypted editing links) of a space's recovery codes where an empty device finds
 * them: on the server, and in the codes' signaling rooms (LOCK31).
 */
import { fromHex } from '../../base/bytes.ts';
import { mailboxKeptDays } from '../../base/limits.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import { mailboxKeysOf } from '../../services/mailbox/keys.ts';
import { decodeRequest, partIdOf } from '../../services/mailbox/messages.ts';
import { failureOf, putBytes } from '../../services/mailbox/parts.ts';
import type { MailboxFailure, MailboxPorts } from '../../services/mailbox/ports.ts';
import { bytesIn } from '../../sync/access/keyring.ts';
import type { AccessContext } from '../access/admins.ts';
import type { EnterOldRoom } from '../access/old-rooms.ts';
import { run } from '../mailbox/run.ts';
import type { Anchor } from './anchor.ts';
import { despiteRotations, visitOf } from './boxes.ts';
import type { RecoveryKey } from './code.ts';
import type { Codes, Registration } from './codes.ts';

/** One socket visits the codes' rooms in turn. */
const visitMs = 10_000;
/** A pointer mailbox becomes idle like any mailbox, so a device that stays open visits it this often. */
const refreshMs = 3_600_000;

/** The note with which a recovering device asks in its code's room. */
export const pointerWanted = '?';

type Context = AccessContext & { readonly enterOldRoom: EnterOldRoom };

export type Reach = 'server' | 'members' | 'nowhere';

export class PointerHosts {
  /** For how long the host keeps a mailbox that nobody visits. It is the usual time until the host has answered. */
  keptDays = mailboxKeptDays;
  readonly #context: Context;
  readonly #codes: Codes;
  /** By pointer: when the server last had it, by the wall clock, which runs on while a laptop sleeps. */
  readonly #depositedMs = new Map<string, number>();
  #isInDoubt = false;
  #turn = -1;
  #visit: { readonly pointer: string; readonly room: ReturnType<EnterOldRoom> } | undefined;

  constructor(context: Context, codes: Codes) {
    this.#context = context;
    this.#codes = codes;
  }

  get #pointers(): [string, Registration][] {
    const pointers = [...this.#codes.pointers()];
    return pointers.length > 0 && this.#codes.isActive ? pointers : [];
  }

  /** Where the code can find this space's pointer now. */
  reachOf({ signingKey }: RecoveryKey): Reach {
    const [pointer] = this.#pointers.find(([, { key }]) => key.signingKey === signingKey) ?? [];
    return pointer === undefined ? 'nowhere' : this.#depositedMs.has(pointer) ? 'server' : 'members';
  }

  /**
   * When the host may delete the code's pointer mailbox, unless a member opens the space before. Undefined if the server
   * lacks the pointer.
   */
  expiryMsOf(key: RecoveryKey): number | undefined {
    const depositedMs = this.#depositedMs.get(this.#codes.pointerOf(key) ?? '');
    return depositedMs && depositedMs + this.keptDays * 24 * 3_600_000;
  }

  /** The host may have lost its folder, so the next deposit checks every pointer mailbox. */
  doubt(): void {
    this.#isInDoubt = true;
  }

  /**
   * `ready`: the pointers whose links work. Returns a failure that is worth another try; a full mailbox is
   * not one.
   */
  async deposit(
    ports: MailboxPorts,
    ready: ReadonlySet<string>,
    keptDays: number,
  ): Promise<MailboxFailure | undefined> {
    this.keptDays = keptDays;
    const wallMs = this.#context.platform.clock.wallMs();
    const marking: MailboxPorts = {
      ...ports,
      request: sent =>
        ports.request(sent.type === 'fetch' || sent.type === 'put' ? { ...sent, isPointer: true } : sent),
    };
    for (const [pointer, { key, anchor }] of this.#pointers) {
      const isFresh = Math.abs(wallMs - (this.#depositedMs.get(pointer) ?? 0)) < refreshMs;
      if (!ready.has(pointer) || (isFresh && !this.#isInDoubt)) continue;
      const failure =
        (await putPointer(marking, key, bytesIn(pointer))) ?? (anchor && (await putListing(marking, anchor)));
      if (failure === undefined) this.#depositedMs.set(pointer, wallMs);
      else this.#depositedMs.delete(pointer);
      if (failure === 'unreachable' || failure === 'rate' || failure === 'disk') return failure;
    }
    this.#isInDoubt = false;
    return undefined;
  }

  tick(): void {
    const { driver, enterOldRoom, platform, ciphers } = this.#context;
    const turn = Math.floor(platform.clock.monotonicMs() / visitMs);
    if (!driver.replica.isOnline) this.close();
    if ((turn === this.#turn && this.#visit !== undefined) || !driver.replica.isOnline) return;
    this.#turn = turn;
    const all = this.#pointers;
    const [pointer, registration] = all[turn % all.length] ?? [];
    if (pointer === this.#visit?.pointer) return;
    this.close();
    if (pointer === undefined || registration === undefined) return;
    const keys = spaceKeysOf(ciphers.crypto, fromHex(registration.anchor?.room ?? registration.key.place));
    const room: ReturnType<EnterOldRoom> = enterOldRoom(keys, platform.network.servers, {
      // Other members come here too. The room of a code of version 1 is its own, so its pointer goes to everybody.
      present: session => registration.anchor ?? room.send(session, pointer),
      note: (from, text) => text === pointerWanted && room.send(from, pointer),
    });
    room.setOnline(true);
    this.#visit = { pointer, room };
  }

  close(): void {
    this.#visit?.room.close();
    this.#visit = undefined;
  }
}

async function putPointer(
  ports: MailboxPorts,
  { place }: RecoveryKey,
  box: Uint8Array,
): Promise<MailboxFailure | undefined> {
  const keys = mailboxKeysOf(ports.crypto, fromHex(place));
  const reply = await ports.request(visitOf(keys.token));
  if (reply.type !== 'parts') return failureOf(reply);
  const outdated = reply.parts.filter(({ id, owner }) => id !== partIdOf(ports.crypto, owner, box));
  const own = outdated.length > 0 ? await ports.uploadKey(keys.name) : undefined;
  if (outdated.length < reply.parts.length && !outdated.some(({ owner }) => owner === own?.owner))
    return undefined;
  // As an access part (the kind of upload that carries access lists) it has reserved room, replaces this
  // device's earlier one, and no other part can block it.
  const put = await run(putBytes(ports, keys, box, { isLock: true, replaces: [], seenLocks: [] }));
  return typeof put === 'string' ? put : undefined;
}

async function putListing(ports: MailboxPorts, { listing }: Anchor): Promise<MailboxFailure | undefined> {
  const request = decodeRequest(bytesIn(listing));
  if (!request.ok || request.value.type !== 'put') return 'malformed';
  const put = request.value;
  const listed = await ports.request(visitOf(put.token));
  if (listed.type !== 'parts') return failureOf(listed);
  if (listed.parts.some(({ id }) => id === partIdOf(ports.crypto, put.owner, put.bytes))) return undefined;
  const reply = await ports.request(despiteRotations(put, listed.parts));
  return reply.type === 'stored' ? undefined : failureOf(reply);
}
