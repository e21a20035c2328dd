/** The access control code with its adapter for old rooms. In a page, this is one chunk. */
import { OldRoom } from '../../net/webrtc/old-room.ts';
import type { EnterOldRoom } from '../access/old-rooms.ts';

export { gateOf, keyringWith, keysOf } from '../access/opening.ts';
export { SpaceAccess } from '../access/space-access.ts';
export const enterOldRoom: EnterOldRoom = (keys, servers, events) => new OldRoom(keys, servers, events);
export { Erasure } from '../erasure/erasure.ts';
export { Readers } from '../readers/readers.ts';
export const loadMover = () => import('../erasure/move.ts');
