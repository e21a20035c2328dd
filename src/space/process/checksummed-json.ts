/**
 * A checksum for small JSON files, in which a flipped bit usually gives other valid JSON. It is a last
 * line of 32 spaces and tabs, the bits of the CRC-32C. A field would not do: earlier versions would copy
 * it into the changed file.
 */
import { utf8 } from '../../base/bytes.ts';
import { crc32c } from '../../storage/crc32c.ts';

export function checksummedJson(json: string): string {
  const bits = crc32c(utf8(json)).toString(2).padStart(32, '0');
  return `${json}\n${bits.replaceAll('0', ' ').replaceAll('1', '\t')}\n`;
}

/** Whether it has a checksum, and fails it. Files of earlier versions have none. */
export function isDamagedJson(text: string): boolean {
  const json = text.replace(/\n[ \t]{32}\n$/, '');
  return json !== text && checksummedJson(json) !== text;
}

export function parseChecksummedJson(text: string): unknown {
  if (isDamagedJson(text)) throw new SyntaxError('the file is damaged: it fails its checksum');
  return JSON.parse(text);
}
