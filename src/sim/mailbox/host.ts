/** A mailbox's host with the production rules and codecs, which misbehaves until it is told to stop. */
import { fromHex } from '../../base/bytes.ts';
import type { Crypto } from '../../base/ports.ts';
import type { SeededRandom } from '../../base/random.ts';
import { admit, pageOf } from '../../mailbox/admission.ts';
import {
  decodeAnswer,
  decodeRequest,
  encodeAnswer,
  encodeRequest,
  partIdOf,
  signedPut,
  type Answer,
  type Part,
  type Request,
} from '../../mailbox/messages.ts';
import type { Reply } from '../../mailbox/ports.ts';
import { isSignedBy } from '../signer.ts';

type Stored = Part & { readonly bytes: Uint8Array };

export const hostFaults = [
  'drops',
  'reorders',
  'rollbacks',
  'corruptions',
  'garbledAnswers',
  'lostAnswers',
  'falseAcknowledgements',
] as const;
export type HostFault = (typeof hostFaults)[number];

const room = { mailboxBytesMax: Infinity, address: Infinity, host: Infinity };
const unreachable: Reply = { type: 'refused', reason: 'unreachable' };

export class Host {
  parts: Stored[] = [];
  /** The kinds of faults that it still commits. */
  faults: readonly HostFault[];
  readonly #crypto: Crypto;
  readonly #random: SeededRandom;
  readonly #committed: (fault: HostFault) => void;
  readonly #history: Stored[][] = [[]];
  readonly #faultOneIn: number;

  constructor(crypto: Crypto, random: SeededRandom, committed: (fault: HostFault) => void) {
    this.#crypto = crypto;
    this.#random = random;
    this.#committed = committed;
    this.faults = hostFaults.filter(() => random.below(3) > 0);
    this.#faultOneIn = [3, 10, 40][random.below(3)] ?? 1;
  }

  request(request: Request): Reply {
    const random = this.#random;
    const fault =
      random.below(this.#faultOneIn) === 0 ? this.faults[random.below(this.faults.length || 1)] : undefined;
    if (fault !== undefined) this.#committed(fault);
    this.#damage(fault);
    const before = this.parts;
    const decoded = decodeRequest(encodeRequest(request));
    const bytes = encodeAnswer(
      decoded.ok ? this.#answer(decoded.value) : { type: 'refused', reason: 'malformed' },
    );
    if (this.parts !== before) this.#history.push(this.parts);
    if (fault === 'falseAcknowledgements') this.parts = before;
    const answer = decodeAnswer(fault === 'garbledAnswers' ? this.#flipped(bytes) : bytes);
    return answer.ok && fault !== 'lostAnswers' ? answer.value : unreachable;
  }

  #damage(fault: HostFault | undefined): void {
    const random = this.#random;
    const one = this.parts[random.below(this.parts.length || 1)];
    if (fault === 'drops') this.parts = this.parts.filter(part => part !== one && random.below(8) > 0);
    else if (fault === 'rollbacks') this.parts = this.#history[random.below(this.#history.length)] ?? [];
    else if (fault === 'corruptions')
      this.parts = this.parts.map(part =>
        part === one ? { ...part, bytes: this.#flipped(part.bytes) } : part,
      );
    else if (fault === 'reorders')
      this.parts = this.parts
        .map(part => ({ part, rank: random.fraction() }))
        .sort((a, b) => a.rank - b.rank)
        .map(({ part }) => part);
  }
  #flipped(bytes: Uint8Array): Uint8Array {
    const at = this.#random.below(bytes.length);
    return bytes.with(at, (bytes[at] ?? 0) ^ (1 + this.#random.below(255)));
  }

  #answer(request: Request): Answer {
    if (request.type === 'fetch') {
      // Short pages, so that small mailboxes need several.
      const page = pageOf(this.parts, request).slice(0, 1 + this.#random.below(24));
      // Like the real host, one that behaves deletes a damaged part when it reads it.
      const isDamaged = (part: Stored): boolean =>
        page.includes(part) && partIdOf(this.#crypto, part.owner, part.bytes) !== part.id;
      if (this.faults.length === 0) this.parts = this.parts.filter(part => !isDamaged(part));
      const listed = ({ bytes: _, ...part }: Stored): Part => part;
      return { type: 'parts', parts: this.parts.map(part => (page.includes(part) ? part : listed(part))) };
    }
    const { owner, isLock, bytes, signature } = request;
    const id = partIdOf(this.#crypto, owner, bytes);
    if (!isSignedBy(fromHex(owner), signedPut(request, id), signature))
      return { type: 'refused', reason: 'signature' };
    const admitted = admit(this.parts, request, id, room);
    if (!admitted.ok) return { type: 'refused', reason: admitted.reason };
    const others = this.parts.filter(part => part.id !== id && !admitted.drops.includes(part));
    this.parts = [...others, { id, owner, isLock, size: bytes.length, bytes }];
    return { type: 'stored' };
  }
}
