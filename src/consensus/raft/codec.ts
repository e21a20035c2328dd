/**
 * Messages of Raft as bytes. The format cannot express what cannot be true: entries have no index
 * of their own but follow the one before, terms are written as increases and stay within the
 * message's, and sets of members are ascending and disjoint. So no sender can show the core a log
 * with gaps, or a configuration that contradicts itself. The core itself checks what may still be a
 * lie.
 *
 *     version, type, from, to, term, then the fields of the type in the order of messages.ts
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
import type { Configuration, ConfigurationChange, MemberChange } from './configuration.ts';
import { entryOf, type Entry, type Proposal, type Snapshot } from './entry.ts';
import { readMember, readMembers, writeMembers } from '../member-codec.ts';
import type { MemberId } from '../member.ts';
import { isOfNoTerm, type Message } from './messages.ts';

const version = 1;
const nothingBefore = new Uint8Array(0);

/** A type's number is its index in this list: new ones go at the end. */
const types = [
  'pre-vote',
  'pre-vote-response',
  'request-vote',
  'request-vote-response',
  'append-entries',
  'append-response',
  'install-snapshot',
  'heartbeat',
  'heartbeat-response',
  'timeout-now',
  'transfer-leadership',
  'propose',
  'read-index',
  'read-index-response',
  'commit-notice',
] as const satisfies readonly Message['type'][];
const transitions = ['auto', 'implicit', 'explicit'] as const;
const changeTypes = ['add-voter', 'add-learner', 'remove', 'update'] as const;

/**
 * `before` goes before the message. A caller that puts messages into frames then need not copy
 * them.
 */
export function encodeMessage(message: Message, before: Uint8Array = nothingBefore): Uint8Array<ArrayBuffer> {
  const writer = new Writer().bytes(before).byte(version).byte(types.indexOf(message.type));
  writer.varUint(message.from).varUint(message.to).varUint(message.term);
  switch (message.type) {
    case 'pre-vote':
    case 'request-vote':
      writer
        .varUint(message.lastLogIndex)
        .varUint(message.lastLogTerm)
        .byte(message.transfer ? 1 : 0);
      break;
    case 'pre-vote-response':
    case 'request-vote-response':
      writer.byte(message.granted ? 1 : 0);
      break;
    case 'append-entries':
      writer.varUint(message.prevLogIndex).varUint(message.prevLogTerm);
      writer.varUint(message.leaderCommit).varUint(message.session);
      writeEntries(writer, message.entries, message.prevLogTerm);
      break;
    case 'append-response': {
      const { refused } = message;
      writer
        .varUint(message.index)
        .varUint(message.session)
        .byte(refused === undefined ? 0 : 1);
      if (refused !== undefined) writer.varUint(refused.hintIndex).varUint(refused.hintTerm);
      break;
    }
    case 'install-snapshot':
      writer.varUint(message.session);
      writeSnapshot(writer, message.snapshot);
      break;
    case 'heartbeat':
      writer.varUint(message.leaderCommit).varUint(message.round);
      break;
    case 'heartbeat-response':
      writer.varUint(message.round);
      break;
    case 'timeout-now':
      break;
    case 'transfer-leadership':
      writer.varUint(message.transferee);
      break;
    case 'propose':
      writer.varUint(message.proposals.length);
      for (const proposal of message.proposals) writeProposal(writer, proposal);
      break;
    case 'read-index':
      writer.varBytes(message.context);
      break;
    case 'read-index-response':
      writer.varUint(message.index).varBytes(message.context);
      break;
    case 'commit-notice':
      writer.varUint(message.index).varUint(message.indexTerm);
      break;
    default:
      assertNever(message);
  }
  return writer.finish();
}

/** `bytesMax`: a snapshot that came in pieces may be longer than a single message. */
export function decodeMessage(bytes: Uint8Array, bytesMax: number = messageBytesMax): Decoded<Message> {
  if (bytes.length > bytesMax) return { ok: false, reason: 'too large' };
  return decodeTwice(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version of a Raft message');
    const type = types[reader.byte()] ?? reader.fail('unknown type of a Raft message');
    const from = readMember(reader);
    const to = readMember(reader);
    const term = readCounter(reader);
    if ((term === 0) !== isOfNoTerm(type)) reader.fail('a term where none is, or none where one is');
    return readMessage(reader, type, from, to, term);
  });
}

/**
 * Reads each field into a name of its own. This runs for everything that arrives, and spreading
 * objects is slow because it copies them through a dictionary.
 */
function readMessage(
  reader: Reader,
  type: Message['type'],
  from: MemberId,
  to: MemberId,
  term: number,
): Message {
  switch (type) {
    case 'pre-vote':
    case 'request-vote': {
      const lastLogIndex = readCounter(reader);
      const lastLogTerm = readCounter(reader);
      return { type, from, to, term, lastLogIndex, lastLogTerm, transfer: readFlag(reader) };
    }
    case 'pre-vote-response':
    case 'request-vote-response':
      return { type, from, to, term, granted: readFlag(reader) };
    case 'append-entries': {
      const prevLogIndex = readCounter(reader);
      const prevLogTerm = readCounter(reader);
      const leaderCommit = readCounter(reader);
      const session = readCounter(reader);
      const entries = readEntries(reader, prevLogIndex, prevLogTerm, term);
      return { type, from, to, term, prevLogIndex, prevLogTerm, leaderCommit, entries, session };
    }
    case 'append-response': {
      const index = readCounter(reader);
      const session = readCounter(reader);
      if (!readFlag(reader)) return { type, from, to, term, index, session };
      const hintIndex = reader.varUint(index);
      const refused = { hintIndex, hintTerm: readCounter(reader) };
      return { type, from, to, term, index, session, refused };
    }
    case 'install-snapshot': {
      const session = readCounter(reader);
      return { type, from, to, term, session, snapshot: readSnapshot(reader, term) };
    }
    case 'heartbeat': {
      const leaderCommit = readCounter(reader);
      return { type, from, to, term, leaderCommit, round: readCounter(reader) };
    }
    case 'heartbeat-response':
      return { type, from, to, term, round: readCounter(reader) };
    case 'timeout-now':
      return { type, from, to, term };
    case 'transfer-leadership':
      return { type, from, to, term, transferee: readMember(reader) };
    case 'propose': {
      const count = reader.varUint(raftEntriesMax);
      if (count === 0) reader.fail('nothing proposed');
      const proposals: Proposal[] = [];
      for (let n = 0; n < count; n++) keep(reader, proposals, readProposal(reader));
      return { type, from, to, term, proposals };
    }
    case 'read-index':
      return { type, from, to, term, context: reader.varBytes(raftContextBytesMax) };
    case 'read-index-response': {
      const index = readCounter(reader);
      return { type, from, to, term, index, context: reader.varBytes(raftContextBytesMax) };
    }
    case 'commit-notice': {
      const index = readCounter(reader);
      return { type, from, to, term, index, indexTerm: readCounter(reader) };
    }
    default:
      return assertNever(type);
  }
}

const readCounter = (reader: Reader): number => reader.varUint(counterMax);
function readFlag(reader: Reader): boolean {
  const byte = reader.byte();
  return byte > 1 ? reader.fail('neither yes nor no') : byte === 1;
}
/** While the reader only looks, nothing is kept. */
function keep<T>(reader: Reader, into: T[], value: T): void {
  if (!reader.looks) into.push(value);
}

function writeEntries(writer: Writer, entries: readonly Entry[], prevLogTerm: number): void {
  writer.varUint(entries.length);
  let before = prevLogTerm;
  for (const entry of entries) {
    writer.varUint(entry.term - before);
    before = entry.term;
    writeProposal(writer, entry);
  }
}
function readEntries(
  reader: Reader,
  prevLogIndex: number,
  prevLogTerm: number,
  termMax: number,
): readonly Entry[] {
  const count = reader.varUint(raftEntriesMax);
  const entries: Entry[] = [];
  let term = prevLogTerm;
  for (let n = 1; n <= count; n++) {
    term += readCounter(reader);
    if (term > termMax || term === 0) reader.fail('an entry of a term that has not begun');
    keep(reader, entries, entryOf(readProposal(reader), term, prevLogIndex + n));
  }
  return entries;
}

/** 0 for data. Otherwise the transition of a configuration change, from 1 on. */
export function writeProposal(writer: Writer, proposal: Proposal): void {
  if (proposal.type === 'normal') {
    writer.byte(0).varBytes(proposal.data);
    return;
  }
  const { transition, changes, context } = proposal.change;
  writer.byte(1 + transitions.indexOf(transition)).varUint(changes.length);
  for (const { type, id } of changes) writer.byte(changeTypes.indexOf(type)).varUint(id);
  writer.byte(context === undefined ? 0 : 1);
  if (context !== undefined) writer.varBytes(context);
}
export function readProposal(reader: Reader): Proposal {
  const kind = reader.byte();
  if (kind === 0) return { type: 'normal', data: reader.varBytes(messageBytesMax) };
  const transition = transitions[kind - 1] ?? reader.fail('unknown kind of entry');
  const count = reader.varUint(raftMembersMax);
  const changes: MemberChange[] = [];
  for (let n = 0; n < count; n++) {
    const type = changeTypes[reader.byte()] ?? reader.fail('unknown change');
    changes.push({ type, id: readCounter(reader) });
  }
  const change: ConfigurationChange = { transition, changes };
  if (!readFlag(reader)) return { type: 'configuration', change };
  return { type: 'configuration', change: { ...change, context: reader.varBytes(raftContextBytesMax) } };
}

export function writeSnapshot(writer: Writer, { index, term, configuration, data }: Snapshot): void {
  const { incoming, outgoing, learners, learnersNext, autoLeave } = configuration;
  writer.varUint(index).varUint(term);
  for (const ids of [incoming, outgoing, learners, learnersNext]) writeMembers(writer, ids);
  writer.byte(autoLeave ? 1 : 0).varBytes(data);
}
export function readSnapshot(reader: Reader, termMax: number): Snapshot {
  const [index, term] = [readCounter(reader), reader.varUint(termMax)];
  if (index === 0 || term === 0) reader.fail('a snapshot of nothing');
  const configuration = readConfiguration(reader);
  return { index, term, configuration, data: reader.varBytes(snapshotBytesMax) };
}
function readConfiguration(reader: Reader): Configuration {
  const [incoming, outgoing, learners, learnersNext] = [
    readMembers(reader),
    readMembers(reader),
    readMembers(reader),
    readMembers(reader),
  ];
  const autoLeave = readFlag(reader);
  if (incoming.length === 0) reader.fail('nobody votes');
  if (learners.some(id => incoming.includes(id) || outgoing.includes(id))) reader.fail('a voter that learns');
  if (learnersNext.some(id => incoming.includes(id) || !outgoing.includes(id)))
    reader.fail('a learner to be that does not vote yet');
  if (autoLeave && outgoing.length === 0) reader.fail('nothing to leave');
  return { incoming, outgoing, learners, learnersNext, autoLeave };
}
