import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { hasRecord } from './person-keys.ts';

/** Whether this person has a recovery code. */
export const hasCode = async (runtime: SpaceRuntime): Promise<boolean> =>
  hasRecord() && (await (await import('./own-person.ts')).ownPerson(runtime)).record.current !== undefined;
