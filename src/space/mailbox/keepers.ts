/**
 * The keys with which this device may empty mailboxes (MAIL30), and to which the host has bound each. It takes
 * the binding out of every list of parts, so nothing else sees it.
 */
import { toHex } from '../../base/bytes.ts';
import { isBinding } from '../../services/mailbox/admission.ts';
import { deleteParts } from '../../services/mailbox/emptying.ts';
import type { MailboxKeys } from '../../services/mailbox/keys.ts';
import type { Part, Request } from '../../services/mailbox/messages.ts';
import type { MailboxPorts, Reply, UploadKey } from '../../services/mailbox/ports.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { run } from './run.ts';

export class Keepers {
  readonly #runtime: SpaceRuntime;
  readonly #uploadKey: MailboxPorts['uploadKey'];
  /** By token, as last listed. Null: the mailbox has parts, and is not bound. */
  readonly #bindings = new Map<string, Part | null>();

  constructor(runtime: SpaceRuntime, uploadKey: MailboxPorts['uploadKey']) {
    this.#runtime = runtime;
    this.#uploadKey = uploadKey;
  }

  async request(request: Request, send: (request: Request) => Promise<Reply>): Promise<Reply> {
    const token = toHex(request.token);
    const known = this.#bindings.get(token);
    const isFetch = request.type === 'fetch' && request.wantsBytes;
    const reply = await send(
      isFetch && known ? { ...request, known: [...request.known, known.id] } : request,
    );
    if (reply.type === 'stored' && request.type === 'put' && request.bytes.length === 0)
      this.#bindings.delete(token);
    else if (reply.type === 'stored' && known === undefined) this.#bindings.set(token, null);
    if (reply.type !== 'parts') return reply;
    if (reply.parts.length === 0) this.#bindings.delete(token);
    else this.#bindings.set(token, reply.parts.find(isBinding) ?? null);
    return { ...reply, parts: reply.parts.filter(part => !isBinding(part)) };
  }

  /**
   * Readers of an access list up to version 1.5 have the writers' secret, and all before it. Such a mailbox is
   * bound to one device instead.
   */
  async keeperOf(keys: MailboxKeys): Promise<UploadKey | undefined> {
    const { curves } = (await this.#runtime.locks.load()).ciphers;
    const shared = {
      owner: toHex(curves.signingKeyOf(keys.keeperSecret)),
      sign: (message: Uint8Array) => curves.sign(keys.keeperSecret, message),
    };
    const owner = this.#bindings.get(toHex(keys.token))?.owner;
    const isSharedSafe = keys.hasOwnReaders || this.#runtime.replica.gate === undefined;
    if (owner === shared.owner || (owner === undefined && isSharedSafe)) return shared;
    const own = await this.#uploadKey(keys.name);
    return (owner ?? own.owner) === own.owner ? own : undefined;
  }

  /**
   * Binds those of the mailboxes that exist, before a reader can. One whose token only writers know is bound
   * when it is emptied. A failure is left to the next round.
   */
  async bind(ports: MailboxPorts, mailboxes: readonly MailboxKeys[]): Promise<void> {
    for (const keys of mailboxes)
      if (this.#bindings.get(toHex(keys.token)) === null) await run(deleteParts(ports, keys, []));
  }
}
