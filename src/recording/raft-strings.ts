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
      return { kind: 'heartbeat', words: `leader’s heartbeat ${message.round}` };
    case 'heartbeat-response':
      return { kind: 'heartbeat', words: `heard ${message.round}` };
    case 'pre-vote':
      return { kind: 'vote', words: `pre-vote for term ${term}` };
    case 'request-vote':
      return { kind: 'vote', words: `request vote, term ${term}`, candidateTerm: term };
    case 'pre-vote-response':
      return { kind: 'vote', words: message.granted ? 'pre-vote granted' : 'pre-vote refused' };
    case 'request-vote-response':
      return { kind: 'vote', words: message.granted ? 'vote granted' : 'vote refused' };
    case 'append-entries': {
      const last = message.entries.at(-1)?.index;
      return { kind: 'log', words: last === undefined ? 'append nothing' : `append ${last}` };
    }
    case 'append-response': {
      const { refused, index } = message;
      return { kind: 'log', words: refused === undefined ? `stored ${index}` : `refused ${index}` };
    }
    case 'install-snapshot':
      return { kind: 'log', words: `snapshot ${message.snapshot.index}` };
    case 'timeout-now':
    case 'transfer-leadership':
      return { kind: 'vote', words: 'lead in my place' };
    case 'propose':
      return { kind: 'log', words: 'propose' };
    case 'read-index':
    case 'read-index-response':
      return { kind: 'log', words: type === 'read-index' ? 'may I read?' : `read from ${message.index}` };
    case 'commit-notice':
      return { kind: 'log', words: `committed ${message.index}` };
  }
}
