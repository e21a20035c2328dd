/** Limits, argument checks and field codecs that both engines share. docs/protocols/replication.md. */
import { assert } from '../../base/assert.ts';
import { utf8 } from '../../base/bytes.ts';
import type { Reader, Writer } from '../../base/codec.ts';
import { counterMax } from '../../base/limits.ts';
import type { MemberId } from '../../consensus/member.ts';

export const formatVersion = 1;
export const keyBytesMax = 256;
/** A value travels in one message. */
export const valueBytesMax = 64 * 1024;
export const membersMax = 256;
/** Open requests at one member. More are answered with `overloaded`. */
export const requestsMax = 4096;

/** Operation numbers rise across restarts, so a late reply never matches a newer operation. */
export const firstOperationOf = (incarnation: number): number => incarnation * 2 ** 32;

export function checkKey(key: string): void {
  const bytes = typeof key === 'string' ? utf8(key).length : 0;
  assert(bytes >= 1 && bytes <= keyBytesMax, `a key is a string of 1 to ${keyBytesMax} bytes; got ${bytes}`);
  assert(!/\p{Surrogate}/u.test(key), 'a key is well-formed Unicode; got a lone surrogate');
}
/** Returns a copy, so that the caller may reuse its buffer. */
export function checkedValue(value: Uint8Array): Uint8Array {
  assert(value instanceof Uint8Array, `a value is a Uint8Array; got ${typeof value}`);
  assert(value.length <= valueBytesMax, `a value has at most ${valueBytesMax} bytes; got ${value.length}`);
  return new Uint8Array(value);
}
export function checkMembers(members: readonly MemberId[]): void {
  assert(
    members.length <= membersMax &&
      new Set(members).size === members.length &&
      members.every(member => Number.isInteger(member) && member > 0 && member <= counterMax),
    `members are at most ${membersMax} different positive integers; got ${members.join(', ')}`,
  );
}
export function checkDurations(durations: Readonly<Record<string, number>>): void {
  for (const [name, ms] of Object.entries(durations)) assert(ms > 0, `${name} must be above 0; got ${ms}`);
}

/** Reads the version byte, and returns the type byte. */
export function readHeader(reader: Reader): number {
  const version = reader.byte();
  if (version !== formatVersion) reader.fail(`unknown format version ${version}`);
  return reader.byte();
}
export const readKey = (reader: Reader): string => reader.varString(keyBytesMax) || reader.fail('empty key');
export function readFlag(reader: Reader): boolean {
  const flag = reader.byte();
  return flag > 1 ? reader.fail('a flag is 0 or 1') : flag === 1;
}
export function writeValue(writer: Writer, value: Uint8Array | undefined): Writer {
  return value === undefined ? writer.byte(0) : writer.byte(1).varBytes(value);
}
export function readValue(reader: Reader): Uint8Array | undefined {
  return readFlag(reader) ? new Uint8Array(reader.varBytes(valueBytesMax)) : undefined;
}
export function writeList<T>(writer: Writer, items: readonly T[], write: (item: T) => void): Writer {
  writer.varUint(items.length);
  for (const item of items) write(item);
  return writer;
}
