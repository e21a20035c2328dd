/**
 * Prepares a Raft group before anything opens: it writes to the voters' disks what founding the group and
 * running it for many days would have left. The voters never change, since an experiment is about those and
 * no others.
 */
import { toHex } from '../../base/bytes.ts';
import { foundingLog } from '../../consensus/raft/driver.ts';
import { memberIdOf, nonceBytes, signedBytes } from '../../replica/raft-group/epoch-record.ts';
import { raftGroupTuningDefault, type RaftGroupTuning } from '../../replica/raft-group/config.ts';
import { primaryTab } from '../../replica/raft-group/primary-tab.ts';
import { MemberStateWriter } from '../../replica/raft-group/rows.ts';
import { signatureOf } from '../../sim/signer.ts';
import type { World } from '../../sim/sync/world.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';

export const fixedVoters: RaftGroupTuning = {
  ...raftGroupTuningDefault,
  bounds: { ...raftGroupTuningDefault.bounds, areVotersFixed: true },
};

export function found(world: World, voters: readonly DeviceIndex[]): void {
  const { crypto, keys } = world;
  const members = voters.map(index => {
    const device = world.device(index);
    const random = device.random.split('nonce');
    const nonce = Uint8Array.from({ length: nonceBytes }, () => random.below(256));
    const { deviceKey } = device.keys;
    return { device, deviceKey, nonce, member: memberIdOf(crypto, deviceKey, nonce) };
  });
  const [founder] = members;
  if (founder === undefined) return;
  const log = foundingLog(members.map(({ member }) => member));
  const { term: lastTerm, index: lastIndex } = log.compacted;
  const signer = toHex(founder.deviceKey);
  const record = {
    epoch: 1,
    before: 0,
    signer,
    member: founder.member,
    lastTerm,
    lastIndex,
    term: lastTerm + 1,
  };
  const signature = signatureOf(founder.deviceKey, signedBytes(crypto, keys.spaceId, { record }));
  const nothing = { agreement: [], damaged: [] };
  for (const { device, nonce } of members) {
    const writer = new MemberStateWriter(primaryTab, nothing, undefined);
    device.disk.commit(
      writer.begin({ nonce, epochRecord: { record, signature }, log, before: [], former: [] }),
    );
  }
}
