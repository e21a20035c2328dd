/** `Membership` outside a space, where there are no tabs, logs or profiles to describe. */
import { checkBytes, checkType } from '../../base/arguments.ts';
import { toHex, utf8 } from '../../base/bytes.ts';
import { idBytes, replicaIdOf, type ReplicaId, type SpaceId } from '../../base/ids.ts';
import { memberNameBytesMax } from '../../base/limits.ts';
import type { Clock, Random } from '../../base/ports.ts';
import { Membership } from '../../membership/membership.ts';
import { deviceKeyBytes } from '../../membership/record.ts';
import { nobleCrypto as crypto } from '../../base/crypto.ts';

/** The options of `createMembership`. */
export interface MembershipOptions {
  /** The same on all members. Records of another group are refused. */
  readonly group: string;
  readonly name: string;
  /** 32 bytes. `sign` effects ask for 64-byte signatures by its private half. */
  readonly publicKey: Uint8Array;
  readonly clock: Clock;
  readonly random: Random;
}

/**
 * Creates one member of a gossip group. `id` follows from group and key; `session` is new at each start.
 * Peers need both for `link-up`.
 *
 * @group Start here
 * @example
 * ```ts
 * import { createMembership } from 'peerloom/gossip';
 *
 * const clock = { monotonicMs: () => performance.now(), wallMs: Date.now };
 * const random = { below: (n: number) => Math.floor(Math.random() * n) };
 * const publicKey = new Uint8Array(32).fill(1);
 * const { membership } = createMembership({ group: 'club', name: 'Ana', publicKey, clock, random });
 *
 * // The caller executes effects, and passes their results to `membership.step`.
 * const effects = membership.open();
 * console.log(effects.some(({ type }) => type === 'sign')); // true
 * ```
 */
export function createMembership({ group, name, publicKey, clock, random }: MembershipOptions): {
  readonly id: ReplicaId;
  readonly session: string;
  readonly membership: Membership;
} {
  checkType('group', group, 'string');
  checkType('name', name, 'string');
  checkBytes('publicKey', publicKey);
  if (publicKey.length !== deviceKeyBytes)
    throw new RangeError(`publicKey has ${deviceKeyBytes} bytes; got ${publicKey.length}`);
  if (utf8(name).length > memberNameBytesMax)
    throw new RangeError(`name has at most ${memberNameBytesMax} bytes`);
  const spaceId = toHex(crypto.sha256(utf8(group)).subarray(0, idBytes)) as SpaceId;
  const id = replicaIdOf(crypto, publicKey, spaceId, 0, 0);
  const session = toHex(Uint8Array.from({ length: idBytes }, () => random.below(256)));
  const membership = new Membership({
    ...{ spaceId, session, crypto, clock, random },
    ...{ replicaId: id, deviceKey: publicKey, slot: 0, logIncarnation: 0 },
    profile: { name, colour: 1, role: 'editor', visible: true },
    stateHash: () => new Uint8Array(8),
  });
  return { id, session, membership };
}
