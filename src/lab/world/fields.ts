/** Turns a decoded message into the fields that the map shows when the message is opened. */
import { shorten } from '../../base/shorten.ts';
import type { Entry } from '../../consensus/raft/entry.ts';
import type { Message as RaftMessage } from '../../consensus/raft/messages.ts';

/** A recording holds thousands of messages, so long values are cut. */
const valueLengthMax = 120;
const itemsMax = 8;
const depthMax = 3;

function bytesText(bytes: Uint8Array): string {
  const isText = bytes.length > 0 && bytes.length <= 24 && bytes.every(byte => byte >= 32 && byte < 127);
  return isText ? `“${String.fromCharCode(...bytes)}”` : `${bytes.length} bytes`;
}

function valueText(value: unknown, depth: number): string {
  // Ids and hashes are told apart by their beginning.
  if (typeof value === 'string') return /^[\da-f]{16,}$/.test(value) ? `${value.slice(0, 4)}…` : value;
  if (typeof value === 'number') return String(Number(value.toFixed(1)));
  if (typeof value === 'boolean') return String(value);
  if (typeof value !== 'object' || value === null) return 'none';
  if (value instanceof Uint8Array) return bytesText(value);
  if (depth === depthMax) return '…';
  if (Symbol.iterator in value) {
    const items = [...(value as Iterable<unknown>)];
    const shown = items.slice(0, itemsMax).map(item => valueText(item, depth + 1));
    return `[${shown.join(', ')}${items.length > itemsMax ? `, ${items.length - itemsMax} more` : ''}]`;
  }
  const members = Object.entries(value).map(([name, inner]) => `${name}: ${valueText(inner, depth + 1)}`);
  return `{${members.join(', ')}}`;
}

/** Sender and receiver are left out: every message has them. */
export function fieldsOf(content: unknown): Readonly<Record<string, string>> {
  const isRecord = typeof content === 'object' && content !== null && !(Symbol.iterator in content);
  const entries: [string, unknown][] = isRecord ? Object.entries(content) : [['content', content]];
  const isEnvelope = isRecord && 'from' in content && 'to' in content;
  return Object.fromEntries(
    entries
      .filter(([name, value]) => value !== undefined && !(isEnvelope && (name === 'from' || name === 'to')))
      .map(([name, value]) => {
        const text = valueText(value, 0);
        return [name, shorten(text, valueLengthMax)];
      }),
  );
}

/** A Raft message with the names of figure 2 of the Raft paper. */
export function raftContent(message: RaftMessage, commandOf: (entry: Entry) => string): object {
  const { term } = message;
  switch (message.type) {
    case 'pre-vote':
    case 'request-vote':
      return { term, lastLogIndex: message.lastLogIndex, lastLogTerm: message.lastLogTerm };
    case 'pre-vote-response':
    case 'request-vote-response':
      return { term, voteGranted: message.granted };
    case 'append-entries': {
      const { prevLogIndex, prevLogTerm, leaderCommit } = message;
      const entries = message.entries.map(entry => `#${entry.index} t${entry.term} ${commandOf(entry)}`);
      return { term, prevLogIndex, prevLogTerm, entries, leaderCommit };
    }
    case 'append-response':
      return message.refused === undefined
        ? { term, success: true, matchIndex: message.index }
        : { term, success: false, prevLogIndex: message.index };
    case 'heartbeat':
      return { term, entries: [], leaderCommit: message.leaderCommit };
    case 'heartbeat-response':
      return { term };
    default:
      return message;
  }
}
