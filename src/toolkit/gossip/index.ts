/** The library `peerloom/gossip`: membership, failure detection and anti-entropy. Begin with README.md. */
export { createMembership } from './create-membership.ts';
export type { MembershipOptions } from './create-membership.ts';
export { Membership } from '../../membership/membership.ts';
export type { MembershipConfig, MembershipEffect, MembershipInput } from '../../membership/effects.ts';
export type { Member, MemberState } from '../../membership/table.ts';
export { PhiAccrual } from '../../membership/phi-accrual.ts';
export type { PhiConfig } from '../../membership/phi-accrual.ts';

export { Epidemic } from './epidemic.ts';
export type { EpidemicConfig, EpidemicMessage, EpidemicSend } from './epidemic.ts';

export { MerkleTree } from '../../sync/merkle-tree.ts';
export { answerWalk, beginWalk, keysOf } from '../../sync/merkle-walk.ts';
export type { WalkAnswer } from '../../sync/merkle-walk.ts';
export { decodeMerkleItems, encodeMerkleItems } from '../../sync/merkle-messages.ts';
export type { MerkleItem } from '../../sync/merkle-messages.ts';
export { nobleCrypto as hashing } from '../../base/crypto.ts';
export { toHex } from '../../base/bytes.ts';
