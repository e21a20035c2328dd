/**
 * The devices' bells (prepared push messages; src/services/push), in the catalogue at `bells/DEVICE/REASON`.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import type { DeviceId } from '../../base/ids.ts';
import { bellLengthMax } from '../../base/limits.ts';
import type { Document } from '../../crdt/document/document.ts';

export const bellsMap = 'bells' satisfies StoredKey<'catalogue'>;
export type BellReason = 'mention' | 'request';

export const bellsOf = (
  catalogue: Document,
  devices: readonly (DeviceId | undefined)[],
  reason: BellReason,
): string[] =>
  devices.flatMap(device => {
    const bell = device && catalogue.map(bellsMap).map(device).get(reason);
    return typeof bell === 'string' && bell.length <= bellLengthMax ? bell : [];
  });
