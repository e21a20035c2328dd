/**
 * Zab's messages as bytes (docs/protocols/zab.md). The decoder refuses fields that contradict each other. It
 * runs twice: a validation pass that keeps nothing (`reader.looks`), so that invalid input cannot fill the
 * memory, and then the real one.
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
  snapshotBytesMax,
} from '../../base/limits.ts';
import { readMembers, writeMembers } from '../member-codec.ts';
import type { Entry, Snapshot, Value } from './history.ts';
import type { ChannelMessage, Datagram } from './messages.ts';
import type { Standing, Zxid } from './zxid.ts';

const version = 1;
const nothingBefore = new Uint8Array(0);

/** The number of a type is its index here: new ones come at the end. */
const datagrams = [
  'look',
  'welcome',
  'leave',
  'frame',
  'install-snapshot',
] as const satisfies readonly Datagram['type'][];
const messages = [
  'follower-info',
  'leader-info',
  'ack-epoch',
  'diff',
  'trunc',
  'new-leader',
  'ack-new-leader',
  'up-to-date',
  'proposal',
  'ack',
  'commit',
  'request',
  'read',
  'readable',
] as const satisfies readonly ChannelMessage['type'][];

/** `before`: a prefix for the bytes, for a caller that puts datagrams into frames of its own. */
export function encodeDatagram(
  datagram: Datagram,
  before: Uint8Array = nothingBefore,
): Uint8Array<ArrayBuffer> {
  const writer = new Writer().bytes(before).byte(version).byte(datagrams.indexOf(datagram.type));
  switch (datagram.type) {
    case 'look':
      writeStanding(writer.byte(datagram.asks ? 1 : 0), datagram)
        .varUint(datagram.choice)
        .byte(datagram.stands ? 1 : 0);
      writeZxid(writer, datagram.committed);
      break;
    case 'welcome':
    case 'leave':
      writer.varUint(datagram.channel);
      break;
    case 'frame':
      writer.varUint(datagram.channel).varUint(datagram.number).varUint(datagram.got).varUint(datagram.round);
      writer.varUint(datagram.messages.length);
      for (const message of datagram.messages) writeMessage(writer, message);
      break;
    case 'install-snapshot':
      writeSnapshot(writer, datagram.snapshot);
      break;
    default:
      assertNever(datagram);
  }
  return writer.finish();
}

/** `bytesMax`: a snapshot that came in pieces may be longer than what comes in one. */
export function decodeDatagram(bytes: Uint8Array, bytesMax: number = messageBytesMax): Decoded<Datagram> {
  if (bytes.length > bytesMax) return { ok: false, reason: 'too large' };
  return decodeTwice(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version of a Zab message');
    return readDatagram(reader, datagrams[reader.byte()] ?? reader.fail('unknown type of a Zab message'));
  });
}
function readDatagram(reader: Reader, type: Datagram['type']): Datagram {
  switch (type) {
    case 'look': {
      const asks = readFlag(reader);
      const standing = readStanding(reader);
      const choice = readCounter(reader);
      return { type, asks, ...standing, choice, stands: readFlag(reader), committed: readZxid(reader) };
    }
    case 'welcome':
    case 'leave':
      return { type, channel: readCounter(reader) };
    case 'frame': {
      const [channel, number] = [readCounter(reader), readCounter(reader)];
      const [got, round] = [readCounter(reader), readCounter(reader)];
      const count = reader.varUint(raftEntriesMax);
      if ((number === 0) !== (count === 0)) reader.fail('a frame without a number');
      const read: ChannelMessage[] = [];
      for (let n = 0; n < count; n++) {
        const message = readMessage(
          reader,
          messages[reader.byte()] ?? reader.fail('unknown type of a message'),
        );
        // The validation pass keeps no messages.
        if (!reader.looks) read.push(message);
      }
      return { type, channel, number, got, round, messages: read };
    }
    case 'install-snapshot':
      return { type, snapshot: readSnapshot(reader) };
    default:
      return assertNever(type);
  }
}

function writeMessage(writer: Writer, message: ChannelMessage): void {
  writer.byte(messages.indexOf(message.type));
  switch (message.type) {
    case 'follower-info':
      writer.varUint(message.acceptedEpoch);
      return;
    case 'leader-info':
    case 'new-leader':
    case 'ack-new-leader':
    case 'up-to-date':
      writer.varUint(message.epoch);
      return;
    case 'ack-epoch':
      writeStanding(writer.varUint(message.epoch).byte(message.isNew ? 1 : 0), message);
      return;
    case 'diff':
    case 'trunc':
    case 'ack':
    case 'commit':
      writeZxid(writer, message.zxid);
      return;
    case 'proposal':
      writeEntry(writer, message.entry);
      return;
    case 'request':
      writer.varBytes(message.data);
      return;
    case 'read':
      writer.varBytes(message.context);
      return;
    case 'readable':
      writer.varBytes(message.context).varUint(message.index);
      return;
    default:
      assertNever(message);
  }
}
function readMessage(reader: Reader, type: ChannelMessage['type']): ChannelMessage {
  switch (type) {
    case 'follower-info':
      return { type, acceptedEpoch: readCounter(reader) };
    case 'leader-info':
    case 'new-leader':
    case 'ack-new-leader':
    case 'up-to-date':
      return { type, epoch: readEpoch(reader) };
    case 'ack-epoch': {
      const epoch = readEpoch(reader);
      return { type, epoch, isNew: readFlag(reader), ...readStanding(reader) };
    }
    case 'diff':
    case 'trunc':
    case 'ack':
    case 'commit':
      return { type, zxid: readZxid(reader) };
    case 'proposal':
      return { type, entry: readEntry(reader) };
    case 'request':
      return { type, data: reader.varBytes(messageBytesMax) };
    case 'read':
      return { type, context: reader.varBytes(raftContextBytesMax) };
    case 'readable': {
      const context = reader.varBytes(raftContextBytesMax);
      return { type, context, index: readCounter(reader) };
    }
    default:
      return assertNever(type);
  }
}

const readCounter = (reader: Reader): number => reader.varUint(counterMax);
const readEpoch = (reader: Reader): number => readCounter(reader) || reader.fail('an epoch before the first');
function readFlag(reader: Reader): boolean {
  const flag = reader.byte();
  return flag > 1 ? reader.fail('neither yes nor no') : flag === 1;
}

const writeZxid = (writer: Writer, { epoch, counter }: Zxid): Writer =>
  writer.varUint(epoch).varUint(counter);
const readZxid = (reader: Reader): Zxid => ({ epoch: readCounter(reader), counter: readCounter(reader) });

const writeStanding = (writer: Writer, { currentEpoch, last }: Standing): Writer =>
  writeZxid(writer.varUint(currentEpoch), last);
const readStanding = (reader: Reader): Standing => ({
  currentEpoch: readCounter(reader),
  last: readZxid(reader),
});

/** 0: a command. 1: members. */
function writeEntry(writer: Writer, { zxid, value }: Entry): void {
  writeZxid(writer, zxid);
  if (value.type === 'command') writer.byte(0).varBytes(value.data);
  else writeMembers(writer.byte(1), value.voters);
}
function readEntry(reader: Reader): Entry {
  const zxid = readZxid(reader);
  if (zxid.epoch === 0 || zxid.counter === 0) reader.fail('an entry before the first');
  return { zxid, value: readValue(reader) };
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

function writeSnapshot(writer: Writer, { index, zxid, voters, data }: Snapshot): void {
  writeZxid(writer.varUint(index), zxid);
  writeMembers(writer, voters);
  writer.varBytes(data);
}
function readSnapshot(reader: Reader): Snapshot {
  const index = readCounter(reader) || reader.fail('a snapshot of nothing');
  const zxid = readZxid(reader);
  return { index, zxid, voters: readVoters(reader), data: reader.varBytes(snapshotBytesMax) };
}
