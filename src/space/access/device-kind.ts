/**
 * The kind of a device, which distinguishes a person's devices since they all have the person's name. Each
 * device reports its own.
 */
import { fromHex } from '../../base/bytes.ts';
import { deviceIdOf, type DeviceId } from '../../base/ids.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Platform } from '../runtime/platform.ts';
import type { Statements } from './statements.ts';

export type DeviceKind = 'phone' | 'computer' | 'device';

export const readKind = (value: unknown): DeviceKind =>
  value === 'phone' || value === 'computer' ? value : 'device';

export const ownKind = ({ host }: Platform): DeviceKind => (host.traits().isMobile ? 'phone' : 'computer');

export const kindIn = (statements: Statements, device: DeviceId): DeviceKind =>
  readKind(
    statements
      .find({ type: 'device' })
      .find(({ signer }) => deviceIdOf(nobleCrypto, fromHex(signer)) === device)?.body.kind,
  );
