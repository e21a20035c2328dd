/** Checks whether this device is an admin, and asks before making another person one. */
import type { DeviceId } from '../../base/ids.ts';
import type { LockState } from '../../space/access/api.ts';
import { ask } from '../../ui/ask.ts';
import { tell } from '../../ui/tell.ts';
import type { ReplicaSession, SpaceSession } from '../session/space-session.ts';
import { strings } from './strings.ts';

export interface AdminQuestion {
  readonly type: 'admin';
  readonly device: DeviceId;
  readonly name: string;
}

export const isAdmin = ({ deviceId }: ReplicaSession, { isFounder, admins }: LockState): boolean =>
  isFounder || admins?.includes(deviceId) === true;

/** For all devices of that person. */
export async function askToMakeAdmin(
  host: HTMLElement,
  session: Pick<SpaceSession, 'devicesOfPerson' | 'locks'>,
  { device, name }: AdminQuestion,
): Promise<void> {
  const { title, about, yes, done, refused } = strings.admin;
  if (!(await ask({ title: title(name), text: about(name), yes, no: strings.cancel }))) return;
  const access = await session.locks();
  const added = await Promise.all(session.devicesOfPerson(device).map(one => access.addAdmin(one)));
  tell(host, 'remark-made', added.includes(true) ? done(name) : refused);
}
