/**
 * The forgeries that a removed device, or a reader with a changed client, tries. None of it may be accepted.
 */
import type { BatchId } from '../../base/ids.ts';
import { Gate, type Arrival } from '../../replica/access/gate.ts';
import { writersIn } from '../../replica/access/new-access-list.ts';
import type { Batch } from '../../sync/batch.ts';
import { idsOf, inForce } from '../../sync/access/access.ts';
import { linkKeyOf, rotationRandomBytes, makeEntry, rotateKey } from '../../sync/access/key-rotation.ts';
import { readRecord, type AccessRecord, type RecordFields } from '../../sync/access/records.ts';
import type { gateOf } from '../../space/access/opening.ts';
import { SpaceAccess } from '../../space/access/space-access.ts';
import { ciphers } from '../year/device.ts';
import type { TabView } from './tab-view.ts';
import type { AccessWorld } from './access-world.ts';

/** It keeps its links after it has learned of its removal. */
export class ChangedAccessLists extends SpaceAccess {
  constructor(...[held, host]: ConstructorParameters<typeof SpaceAccess>) {
    super(held, host, ciphers);
  }
  override get isShutOut(): boolean {
    return false;
  }
}

/** It writes a log, lets everything pass, and tells its peers that every record counts. */
class ChangedGate extends Gate {
  override readonly isReader = false;
  readonly #all = new Map<BatchId, AccessRecord>();

  override get records(): readonly AccessRecord[] {
    return [...super.records, ...this.#all.values()];
  }
  override note(batch: Batch): void {
    super.note(batch);
    const record = readRecord(batch);
    // Its own runtime would follow a forged access list, and leave the members alone.
    if (record !== undefined && record.type !== 'lock') this.#all.set(batch.id, record);
  }
  override open(batches: readonly Batch[]): Batch[] {
    for (const batch of batches) this.note(batch);
    return [...batches];
  }
  override admit(arrival: Arrival): readonly Arrival[] {
    this.note(arrival.batch);
    // A log can begin at the floor only while it is empty.
    return this.isAboveFloor && this.floor === undefined ? [] : [arrival];
  }
}

export const changedGateOf: typeof gateOf = ({ spaceId, keyring }, deviceKey) =>
  keyring?.key &&
  new ChangedGate({ ...ciphers, spaceId, deviceKey, keyring: { ...keyring, key: keyring.key } });

/** Records under the latest access lists that the tab has received. */
export function forgeriesOf(world: AccessWorld, { line, device, replica, node }: TabView): RecordFields[] {
  const { spaceId } = world;
  const [first] = line;
  if (first === undefined) return [];
  const under = idsOf(inForce(line));
  const own = { deviceKey: device, sealingKey: node.device.device.sealingKey };
  const devices = [own, ...writersIn({ delivered: replica.delivered, gate: undefined })];
  const accessListBy = (signer: string) =>
    rotateKey(
      ciphers,
      { signer, name: 'Ana', before: under, devices, older: [], keptSecret: undefined },
      world.chance(rotationRandomBytes),
    );
  const linkBy = (signer: string): RecordFields[] => {
    const seed = world.chance(16);
    const link = { type: 'link', signer, under, link: linkKeyOf(ciphers, seed) } as const;
    return [link, makeEntry(ciphers, spaceId, device, seed)];
  };
  // The public halves of true links, without their seeds.
  const entries = [...(replica.gate?.access.links.keys() ?? [])].map(link => ({
    ...makeEntry(ciphers, spaceId, device, world.chance(16)),
    link,
  }));
  return [
    accessListBy(device),
    accessListBy(first.signer),
    ...linkBy(device),
    ...linkBy(first.signer),
    ...entries,
  ];
}
