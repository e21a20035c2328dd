/** The two ways in which a person's new device gets a space: by pairing, and by a recovery code. */
import type { RecoveryCode } from '../../space/recovery/code.ts';
import { addDevice, joinPerson } from '../../space/recovery/pairing.ts';
import { type Pointer, latestFirst } from '../../space/recovery/pointer.ts';
import { claimSpace, findSpaces, rendezvousOf } from '../../space/recovery/recover.ts';
import { Member } from './member.ts';
import type { VirtualWorld } from './world.ts';

/** The new device is open. Undefined if `first` has no link to give. */
export async function pairedDevice(
  world: VirtualWorld,
  first: Member,
  confirm = (_number: string, _isNew: boolean) => true,
): Promise<Member | undefined> {
  const [{ runtime }, second, done] = [
    first,
    new Member(world, `${first.name}’s phone`),
    new AbortController(),
  ];
  const tools = await rendezvousOf(runtime);
  const sideOf = (one: Member) => ({
    tools,
    device: one.device,
    signal: done.signal,
    confirm: (number: string) => Promise.resolve(confirm(number, one === second)),
  });
  let secret = '';
  const offered = {
    spaceIds: [runtime.spaceId],
    open: () => Promise.resolve(runtime),
    settings: () => ({}),
    onSecret: (made: string) => (secret = made),
  };
  const [
    ,
    {
      links: [link],
    },
  ] = await Promise.all([addDevice(sideOf(first), offered), joinPerson(sideOf(second), secret)]).finally(() =>
    done.abort(),
  );
  if (link === undefined) return undefined;
  second.invite(link);
  await second.visit();
  return second;
}

/** The link that a code finds within `ms`. `any`: a device that has been open, for its platform. */
export async function linkBy(
  world: VirtualWorld,
  code: RecoveryCode,
  any: Member,
  ms = 0,
): Promise<string | undefined> {
  const pointers: Pointer[] = [];
  const done = new AbortController();
  await findSpaces(await rendezvousOf(any.runtime), code, found => pointers.push(...found), done.signal);
  await world.sleep(ms);
  done.abort();
  return pointers.sort(latestFirst)[0]?.link;
}

/** False unless the code is accepted within `ms`. */
export async function claim(
  world: VirtualWorld,
  member: Member,
  code: RecoveryCode,
  ms = 10_000,
): Promise<boolean> {
  const patience = new AbortController();
  const cancel = world.system.after(ms, () => patience.abort());
  return typeof (await claimSpace(member.runtime, code, patience.signal).finally(cancel)) !== 'string';
}
