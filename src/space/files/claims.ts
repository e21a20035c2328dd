/** Writes a device's own entries in the list of files: that it stores files, and which. */
import type { DeviceId } from '../../base/ids.ts';
import type { Claim, ListedDevice } from '../../services/files/placement.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { FileId } from '../../storage/file-store.ts';

export function writeClaims(
  document: Document,
  device: DeviceId,
  claims: ReadonlyMap<FileId, Claim | undefined>,
): void {
  const map = document.map('claims');
  for (const [id, claim] of claims)
    if (claim === undefined) map.delete(`${id}/${device}`);
    else map.set(`${id}/${device}`, claim);
}

export function writeDevice(
  document: Document,
  device: DeviceId,
  { seenDay, isAlwaysOn }: ListedDevice,
): void {
  document.map('devices').set(device, [seenDay, isAlwaysOn]);
}
