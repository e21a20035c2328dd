import { fromHex } from '../base/bytes.ts';
import { openRecord } from './records.ts';

/** The value of a pack's record; undefined if it is missing or damaged. */
export function openPack(key: string, record: unknown): Uint8Array | undefined {
  const opened = record instanceof Uint8Array ? openRecord('pack', fromHex(key), record) : undefined;
  return opened?.ok === true ? opened.value : undefined;
}
