/** Makes the virtual host, which runs the server's code, misbehave until it is told to stop. */
import type { SeededRandom } from '../../base/random.ts';
import {
  decodeAnswer,
  encodeAnswer,
  partIdOf,
  type Answer,
  type Request,
} from '../../services/mailbox/messages.ts';
import { mailboxNameOf } from '../../services/mailbox/keys.ts';
import type { Reply } from '../../services/mailbox/ports.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { chance, oneOf } from '../sync/generate.ts';
import type { Parts, VirtualHost } from '../year/host.ts';

export const hostFaults = [
  'drops',
  'reorders',
  'rollbacks',
  'corruptions',
  'garbledAnswers',
  'lostAnswers',
  'falseAcknowledgements',
] as const;
type HostFault = (typeof hostFaults)[number];

const unreachable: Reply = { type: 'refused', reason: 'unreachable' };

export class HostFaults {
  /** The kinds of faults that it still commits. */
  kinds: readonly HostFault[];
  readonly #host: VirtualHost;
  readonly #random: SeededRandom;
  readonly #onFault: (fault: HostFault) => void;
  /** By mailbox: what it held before each put. */
  readonly #earlier = new Map<string, Parts[]>();
  readonly #faultOneIn: number;

  constructor(host: VirtualHost, random: SeededRandom, onFault: (fault: HostFault) => void) {
    this.#host = host;
    this.#random = random;
    this.#onFault = onFault;
    this.kinds = hostFaults.filter(() => !chance(random, 3));
    this.#faultOneIn = oneOf(random, [3, 10, 40]);
  }

  async answer(request: Request, serve: () => Promise<Answer>): Promise<Reply> {
    const random = this.#random;
    const name = mailboxNameOf(nobleCrypto, request.token);
    const fault =
      this.kinds.length > 0 && chance(random, this.#faultOneIn) ? oneOf(random, this.kinds) : undefined;
    if (fault !== undefined) this.#onFault(fault);
    const before = this.#damaged(name, fault);
    this.#setParts(name, before);
    if (request.type === 'put') this.#earlier.set(name, [...(this.#earlier.get(name) ?? []), before]);
    const bytes = encodeAnswer(this.#paged(name, await serve()));
    if (fault === 'falseAcknowledgements') this.#setParts(name, before);
    const answer = decodeAnswer(fault === 'garbledAnswers' ? this.#flipped(bytes) : bytes);
    return answer.ok && fault !== 'lostAnswers' ? answer.value : unreachable;
  }

  #damaged(name: string, fault: HostFault | undefined): Parts {
    const random = this.#random;
    const parts = [...(this.#host.folder.get(name)?.parts ?? [])];
    const victim = parts[random.below(parts.length || 1)];
    if (fault === 'rollbacks') return oneOf(random, this.#earlier.get(name) ?? [new Map(parts)]);
    if (fault === 'drops') return new Map(parts.filter(part => part !== victim && !chance(random, 8)));
    if (fault === 'corruptions' && victim !== undefined) {
      const [id, { part, bytes }] = victim;
      return new Map(parts).set(id, { part, bytes: this.#flipped(bytes) });
    }
    if (fault !== 'reorders') return new Map(parts);
    const ranked = parts.map(part => ({ part, rank: random.fraction() }));
    return new Map(ranked.sort((a, b) => a.rank - b.rank).map(({ part }) => part));
  }
  #setParts(name: string, parts: Parts): void {
    const mailbox = this.#host.folder.get(name);
    if (mailbox !== undefined) this.#host.folder.set(name, { ...mailbox, parts: new Map(parts) });
  }
  #flipped(bytes: Uint8Array): Uint8Array {
    const at = this.#random.below(bytes.length);
    return bytes.with(at, (bytes[at] ?? 0) ^ (1 + this.#random.below(255)));
  }

  /** Short pages, so that small mailboxes need several. */
  #paged(name: string, answer: Answer): Answer {
    if (answer.type !== 'parts') return answer;
    let left = 1 + this.#random.below(24);
    const parts = answer.parts.flatMap(({ bytes, ...part }) => {
      if (bytes === undefined || left-- <= 0) return part;
      if (this.kinds.length > 0 || partIdOf(nobleCrypto, part.owner, bytes) === part.id)
        return { ...part, bytes };
      // Like the server's folder, a host that behaves deletes a damaged part when it reads it.
      this.#host.folder.get(name)?.parts.delete(part.id);
      return [];
    });
    return { ...answer, parts };
  }
}
