/**
 * The contents of a register: a value with its version, and each member's last change that it includes. So a
 * member whose answer was lost recognises its change, and does not make it twice.
 */
import { decode, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import type { MemberId } from '../member.ts';

export interface Made {
  /** The member's own number for the change; a later one is higher. */
  readonly change: number;
  readonly version: number;
}
export interface RegisterState {
  /** How many changes there were. */
  readonly version: number;
  readonly value: Uint8Array | undefined;
  readonly made: ReadonlyMap<MemberId, Made>;
}
export const emptyRegister: RegisterState = { version: 0, value: undefined, made: new Map() };

export const registerBytesMax = 64 * 1024;
const membersMax = 64;

export function encodeRegister({ version, value, made }: RegisterState): Uint8Array {
  const writer = new Writer().varUint(version).varUint(made.size);
  for (const [member, last] of made) writer.varUint(member).varUint(last.change).varUint(last.version);
  return (value === undefined ? writer.byte(0) : writer.byte(1).varBytes(value)).finish();
}

export function decodeRegister(bytes: Uint8Array): Decoded<RegisterState> {
  return decode(bytes, readRegister);
}
function readRegister(reader: Reader): RegisterState {
  const version = reader.varUint();
  const count = reader.varUint(membersMax);
  const made = new Map<MemberId, Made>();
  for (let n = 0; n < count; n++)
    made.set(reader.varUint(), { change: reader.varUint(), version: reader.varUint(version) });
  if (made.size !== count) reader.fail('a member twice');
  const hasValue = reader.byte();
  if (hasValue > 1) reader.fail('neither with a value nor without');
  return { version, value: hasValue === 1 ? reader.varBytes(registerBytesMax) : undefined, made };
}
