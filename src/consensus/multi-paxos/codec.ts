/**
 * Messages of Multi-Paxos as bytes (docs/protocols/multi-paxos.md). The decoder refuses what no correct
 * member sends: slots and voters must ascend, and no ballot may exceed the message's own.
 *
 *     version, type, then the fields of the type in the order of messages.ts
 */
import { assertNever } from '../../base/assert.ts';
import { decodeTwice, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import {
  counterMax,
  messageBytesMax,
  raftContextBytesMax,
  raftEntriesMax,
  raftMembersMax,
  snapshotBytesMax,
} from '../../base/limits.ts';
import { readMember, readMembers, writeMembers } from '../member-codec.ts';
import { isAbove, noBallot, type Ballot } from './ballot.ts';
import type { Voters } from './members.ts';
import type { Message } from './messages.ts';
import type { Accepted, Snapshot, Value } from './slots.ts';

const version = 1;
const nothingBefore = new Uint8Array(0);

/** The number of a type is its index here: new ones come at the end. */
const types = [
  'canvass',
  'canvass-response',
  'prepare',
  'prepare-response',
  'accept',
  'accept-response',
  'refuse',
  'heartbeat',
  'heartbeat-response',
  'learn',
  'decided',
  'install-snapshot',
  'propose',
  'read',
  'read-response',
] as const satisfies readonly Message['type'][];

/** `before`: a prefix for the bytes, for a caller that puts messages into frames. */
export function encodeMessage(message: Message, before: Uint8Array = nothingBefore): Uint8Array<ArrayBuffer> {
  const writer = new Writer().bytes(before).byte(version).byte(types.indexOf(message.type));
  switch (message.type) {
    case 'canvass':
    case 'prepare':
      writeBallot(writer, message.ballot).varUint(message.slot);
      break;
    case 'canvass-response':
      writeBallot(writer, message.ballot);
      break;
    case 'prepare-response':
      writeBallot(writer, message.ballot).varUint(message.slot).varUint(message.upTo);
      writeAccepted(writer, message.accepted, message.slot);
      break;
    case 'accept':
      writeBallot(writer, message.ballot).varUint(message.decidedTo).varUint(message.slot);
      writer.varUint(message.values.length);
      for (const value of message.values) writeValue(writer, value);
      break;
    case 'accept-response':
      writeBallot(writer, message.ballot).varUint(message.slot).varUint(message.upTo);
      break;
    case 'refuse':
      writeBallot(writer, message.ballot).varUint(message.decidedTo);
      break;
    case 'heartbeat':
      writeBallot(writer, message.ballot).varUint(message.decidedTo).varUint(message.round);
      break;
    case 'heartbeat-response':
      writeBallot(writer, message.ballot).varUint(message.round);
      break;
    case 'learn':
      writer.varUint(message.slot);
      break;
    case 'decided':
      writeAccepted(writer, message.accepted, 0);
      break;
    case 'install-snapshot':
      writeSnapshot(writer, message.snapshot);
      break;
    case 'propose':
      writer.varUint(message.commands.length);
      for (const command of message.commands) writer.varBytes(command);
      break;
    case 'read':
      writer.varBytes(message.context);
      break;
    case 'read-response':
      writer.varBytes(message.context).varUint(message.index);
      break;
    default:
      assertNever(message);
  }
  return writer.finish();
}

/** `bytesMax`: a snapshot that came in pieces may be longer than what comes in one. */
export function decodeMessage(bytes: Uint8Array, bytesMax: number = messageBytesMax): Decoded<Message> {
  if (bytes.length > bytesMax) return { ok: false, reason: 'too large' };
  return decodeTwice(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version of a Multi-Paxos message');
    return readMessage(reader, types[reader.byte()] ?? reader.fail('unknown type of a Multi-Paxos message'));
  });
}

function readMessage(reader: Reader, type: Message['type']): Message {
  switch (type) {
    case 'canvass':
    case 'prepare': {
      const ballot = readBallot(reader);
      return { type, ballot, slot: readSlot(reader) };
    }
    case 'canvass-response':
      return { type, ballot: readBallot(reader) };
    case 'prepare-response': {
      const ballot = readBallot(reader);
      const slot = readSlot(reader);
      const upTo = readCounter(reader);
      if (upTo > 0 && upTo < slot) reader.fail('slots that end before they begin');
      const accepted = readAccepted(reader, slot, upTo || counterMax);
      if (!reader.looks && accepted.some(one => isAbove(one.ballot, ballot)))
        reader.fail('accepted above what is promised');
      return { type, ballot, slot, upTo, accepted };
    }
    case 'accept': {
      const ballot = readBallot(reader);
      const decidedTo = readCounter(reader);
      const slot = readSlot(reader);
      const count = reader.varUint(raftEntriesMax) || reader.fail('nothing to accept');
      const values: Value[] = [];
      for (let n = 0; n < count; n++) keep(reader, values, readValue(reader));
      return { type, ballot, decidedTo, slot, values };
    }
    case 'accept-response': {
      const ballot = readBallot(reader);
      const slot = readSlot(reader);
      const upTo = readCounter(reader);
      if (upTo < slot) reader.fail('slots that end before they begin');
      return { type, ballot, slot, upTo };
    }
    case 'refuse': {
      const [round, owner] = [readCounter(reader), readCounter(reader)];
      if ((round === 0) !== (owner === 0)) reader.fail("nobody's ballot");
      return { type, ballot: round === 0 ? noBallot : { round, owner }, decidedTo: readCounter(reader) };
    }
    case 'heartbeat': {
      const ballot = readBallot(reader);
      const decidedTo = readCounter(reader);
      return { type, ballot, decidedTo, round: readCounter(reader) };
    }
    case 'heartbeat-response': {
      const ballot = readBallot(reader);
      return { type, ballot, round: readCounter(reader) };
    }
    case 'learn':
      return { type, slot: readSlot(reader) };
    case 'decided': {
      const accepted = readAccepted(reader, 0, counterMax);
      if (accepted.some(({ slot }, at) => slot !== (accepted[0]?.slot ?? 0) + at)) reader.fail('a hole');
      return { type, accepted };
    }
    case 'install-snapshot':
      return { type, snapshot: readSnapshot(reader) };
    case 'propose': {
      const count = reader.varUint(raftEntriesMax) || reader.fail('nothing proposed');
      const commands: Uint8Array[] = [];
      for (let n = 0; n < count; n++) keep(reader, commands, reader.varBytes(messageBytesMax));
      return { type, commands };
    }
    case 'read':
      return { type, context: reader.varBytes(raftContextBytesMax) };
    case 'read-response': {
      const context = reader.varBytes(raftContextBytesMax);
      return { type, context, index: readCounter(reader) };
    }
    default:
      return assertNever(type);
  }
}

const readCounter = (reader: Reader): number => reader.varUint(counterMax);
const readSlot = (reader: Reader): number => readCounter(reader) || reader.fail('no slot');
/** The validation pass keeps no items, so that invalid input cannot fill the memory. */
function keep<T>(reader: Reader, into: T[], value: T): void {
  if (!reader.looks) into.push(value);
}

const writeBallot = (writer: Writer, { round, owner }: Ballot): Writer =>
  writer.varUint(round).varUint(owner);
function readBallot(reader: Reader): Ballot {
  const round = readCounter(reader) || reader.fail('a ballot before the first');
  return { round, owner: readMember(reader) };
}

/** 0: a command. 1: members. */
function writeValue(writer: Writer, value: Value): void {
  if (value.type === 'command') writer.byte(0).varBytes(value.data);
  else writeMembers(writer.byte(1), value.voters);
}
function readValue(reader: Reader): Value {
  const kind = reader.byte();
  if (kind === 0) return { type: 'command', data: reader.varBytes(messageBytesMax) };
  return kind === 1 ? { type: 'members', voters: readVoters(reader) } : reader.fail('unknown kind of value');
}
function readVoters(reader: Reader): readonly number[] {
  const ids = readMembers(reader);
  return ids.length === 0 ? reader.fail('nobody votes') : ids;
}

/** Slots are written as differences: the first from `slot`, each other from the one before. */
function writeAccepted(writer: Writer, all: readonly Accepted[], slot: number): void {
  writer.varUint(all.length);
  let before = slot;
  for (const { slot: at, ballot, value } of all) {
    writeBallot(writer.varUint(at - before), ballot);
    writeValue(writer, value);
    before = at;
  }
}
function readAccepted(reader: Reader, from: number, upTo: number): readonly Accepted[] {
  const count = reader.varUint(raftEntriesMax);
  const all: Accepted[] = [];
  let slot = from;
  for (let n = 0; n < count; n++) {
    const rise = readCounter(reader);
    slot += rise;
    if ((rise === 0 && n > 0) || slot === 0) reader.fail('a slot twice');
    if (slot > upTo) reader.fail('a slot beyond the last');
    const ballot = readBallot(reader);
    keep(reader, all, { slot, ballot, value: readValue(reader) });
  }
  return all;
}

function writeSnapshot(writer: Writer, { index, members, data }: Snapshot): void {
  writer.varUint(index).varUint(members.window).varUint(members.voters.length);
  for (const { from, ids } of members.voters) writeMembers(writer.varUint(from), ids);
  writer.varBytes(data);
}
function readSnapshot(reader: Reader): Snapshot {
  const index = readCounter(reader) || reader.fail('a snapshot of nothing');
  const window = readCounter(reader) || reader.fail('no slot may be sent out');
  const count = reader.varUint(raftMembersMax) || reader.fail('nobody votes');
  const voters: Voters[] = [];
  for (let n = 0; n < count; n++) {
    const from = readCounter(reader);
    const before = voters.at(-1);
    if (n === 0 ? from > index + 1 : from <= (before?.from ?? 0)) reader.fail('voters out of order');
    voters.push({ from, ids: readVoters(reader) });
  }
  return { index, members: { window, voters }, data: reader.varBytes(snapshotBytesMax) };
}
