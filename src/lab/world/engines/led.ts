/** Describes who leads, for the engines with a leader, in the terms of each. */
import { nobody, type MemberId } from '../../../consensus/member.ts';
import type { NameOf, MemberState } from './member.ts';

export interface Led extends Pick<MemberState, 'isReady' | 'leader' | 'role' | 'mark'> {
  readonly is: string;
}

/** `era`: `term 2`, `ballot 2.Ana`, `epoch 2`. */
export function ledBy(leader: MemberId, id: MemberId, era: string, nameOf: NameOf): Led {
  if (leader === nobody)
    return {
      isReady: false,
      leader,
      role: 'none',
      is: `no leader, ${era}`,
      mark: undefined,
    };
  if (leader === id)
    return {
      isReady: true,
      leader,
      role: 'leader',
      is: `leader, ${era}`,
      mark: { kind: 'leads', words: `leads, ${era}` },
    };
  return {
    isReady: true,
    leader,
    role: 'follower',
    is: `follows ${nameOf(leader)}`,
    mark: { kind: 'follows', words: `follows ${nameOf(leader)}, ${era}`, whom: leader },
  };
}
