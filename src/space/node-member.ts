/** Opens the member of a `Space` in Node, on the parts that always-on copies use too. */
import { PeerNetwork } from '../replica/peers/peer-network.ts';
import { SpaceMailbox } from './mailbox/space-mailbox.ts';
import { OpenFailure } from './open-failure.ts';
import { FounderMark } from './process/founder-mark.ts';
import { mailboxNotesIn } from './process/mailbox-notes.ts';
import type { NodePlace } from './process/node-member.ts';
import type { Member, MemberEvents } from './space.ts';

/** How many spaces are open in this process. */
let open = 0;

/** @internal */
export async function openNodeMember(
  place: NodePlace,
  events: MemberEvents,
  signal: AbortSignal | undefined,
  hasMailbox: boolean,
): Promise<Member> {
  // These load native packages, which a server that only renders pages need not have.
  const [{ NodeMember, nodeRandom, onlySlot, openNodeParts }, { StoreBusy }, { endNodeWebRtc }] =
    await Promise.all([
      import('./process/node-member.ts'),
      import('./process/level-store.ts'),
      import('../net/node-webrtc/node-platform.ts'),
    ]);
  const catchUp = (): Promise<void> | undefined => mailbox?.catchUp();
  const parts = await openNodeParts(place, {}, { ...events, catchUp }).catch((cause: unknown) => {
    throw new OpenFailure(cause instanceof StoreBusy ? 'busy' : 'disk', cause);
  });
  const member = new NodeMember(parts);
  const { driver, keys, locks, stored, isCopy, isOriginal } = parts;
  const mark = new FounderMark(place.dataDir, keys.spaceId);
  if (isCopy) mark.clear();
  if (place.secret === undefined)
    await mark.set().catch(async (cause: unknown) => {
      await member.close();
      throw new OpenFailure('disk', cause);
    });
  if (signal?.aborted === true) {
    await member.close();
    throw signal.reason;
  }
  open++;
  driver.meet(PeerNetwork);
  driver.setProtected(true);
  const ticking = setInterval(() => events.tick(), tickEveryMs);
  const mailbox = hasMailbox
    ? new SpaceMailbox({
        driver,
        keys: () => keys,
        ...parts.signer,
        servers: place.signalingUrls,
        notes: mailboxNotesIn(place.dataDir, keys.spaceId),
        locks: () => Promise.resolve(locks),
      })
    : undefined;
  return {
    driver,
    mailbox,
    spaceId: keys.spaceId,
    locks,
    files: parts.files,
    switches: {
      mesh: parts.mesh,
      setOnline: online => {
        if (!driver.isClosed) member.setOnline(online);
      },
    },
    group: {
      place: {
        stored: { agreement: stored.agreement, damaged: stored.damaged },
        seat: onlySlot,
        isFounder: mark.isSet,
        isOriginal,
        random: nodeRandom,
      },
      traits: () => traits,
      founded: () => mark.clear(),
    },
    begin: () => member.setOnline(true),
    close: async () => {
      clearInterval(ticking);
      await member.close();
      // Lets the process exit.
      if (--open === 0) await endNodeWebRtc();
    },
  };
}
const tickEveryMs = 250;
const traits = { isAlwaysOn: false, isVisible: true, isPersisted: true, isInstalled: false, isMobile: false };
