/** Describes a Raft message: its kind and its label. */
import type { Message } from '../consensus/raft/messages.ts';
import type { MessageKind } from './recording.ts';

export interface MessageDescription {
  readonly kind: MessageKind;
  readonly words: string;
  /** Asks for votes in this term. */
  readonly candidateTerm?: number;
}

export function raftStrings(message: Message): MessageDescription {
  const { type, term } = message;
  switch (type) {
    case 'heartbeat':
      return { kind: 'heartbeat', words: 'heartbeat' };
    case 'heartbeat-response':
      return { kind: 'heartbeat', words: 'heartbeat ack' };
    case 'pre-vote':
      return { kind: 'vote', words: `PreVote, term ${term}` };
    case 'request-vote':
      return { kind: 'vote', words: `RequestVote, term ${term}`, candidateTerm: term };
    case 'pre-vote-response':
      return { kind: 'vote', words: message.granted ? 'pre-vote granted' : 'pre-vote refused' };
    case 'request-vote-response':
      return { kind: 'vote', words: message.granted ? 'vote granted' : 'vote refused' };
    case 'append-entries': {
      const [first, last] = [message.entries[0]?.index, message.entries.at(-1)?.index];
      if (first === undefined)
        return { kind: 'log', words: `AppendEntries, commit #${message.leaderCommit}` };
      return { kind: 'log', words: `AppendEntries #${first}${last === first ? '' : `–${String(last)}`}` };
    }
    case 'append-response': {
      const { refused, index } = message;
      return { kind: 'log', words: refused === undefined ? `success #${index}` : `mismatch #${index}` };
    }
    case 'install-snapshot':
      return { kind: 'log', words: `InstallSnapshot #${message.snapshot.index}` };
    case 'timeout-now':
    case 'transfer-leadership':
      return { kind: 'vote', words: type === 'timeout-now' ? 'TimeoutNow' : 'transfer leadership' };
    case 'propose':
      return { kind: 'log', words: 'client request' };
    case 'read-index':
    case 'read-index-response':
      return { kind: 'log', words: type === 'read-index' ? 'ReadIndex' : `read index #${message.index}` };
    case 'commit-notice':
      return { kind: 'log', words: `commit index #${message.index}` };
  }
}
