/**
 * Tendermint members for the Lab: heights, rounds, and votes. Two
 * devices with one number have one key, and sign whatever each of them sends.
 */
import { toHex } from '../../../base/bytes.ts';
import { decodeMessage } from '../../../consensus/tendermint/codec.ts';
import { tendermint as kindOf } from '../../../consensus/tendermint/driver.ts';
import type { Message } from '../../../consensus/tendermint/messages.ts';
import type { ValueId } from '../../../consensus/bft/value.ts';
import { decisionsOf, hash, logText, quorumLine, signingAs, valueText } from './byzantine.ts';
import type { LabEngine, MessageDescription, NameOf } from './member.ts';
import { messageIn, snapshotText, storeOnALog, unread } from './on-a-log.ts';

/** A vote names its value by a hash. For each run, by its `nameOf`, this holds what the proposed hashes stand for. */
const proposed = new WeakMap<NameOf, Map<ValueId, string>>();
export const tendermint: LabEngine = {
  store: (id, voters, nameOf) =>
    storeOnALog(
      {
        kind: kindOf(hash, () => voters),
        see: driver => {
          const { height, round } = driver;
          const decisions = decisionsOf(driver);
          const last = decisions.at(-1);
          return {
            isReady: driver.isLeader,
            // The proposer of this round.
            leader: driver.voters[(height + round) % driver.voters.length] ?? 0,
            role: 'none',
            term: round,
            firstIndex: 1,
            entries: decisions.map(
              one => one && { term: one.round, name: `r${one.round}`, words: valueText(one.value) },
            ),
            committed: height - 1,
            voters: driver.voters,
            mark:
              last === undefined
                ? undefined
                : {
                    kind: 'decides',
                    words: `decides height ${last.height} in round ${last.round}: ${valueText(last.value)}`,
                  },
            own: {
              is: `at height ${height}, round ${round}`,
              log: 'Each decided height, with its round and its value.',
              lines: [
                {
                  word: 'height',
                  value: String(height),
                  meaning: 'What is decided next. One height is decided after the other.',
                },
                {
                  word: 'round',
                  value: String(round),
                  meaning: 'An attempt at a height. Each has another proposer, and waits a little longer.',
                },
                quorumLine(driver.voters),
              ],
            },
          };
        },
        sign: signingAs(id, nameOf),
      },
      id,
      voters,
    ),
  describe: (bytes, nameOf) => {
    const message = messageIn(bytes);
    if (message === undefined) return snapshotText;
    const decoded = decodeMessage(message);
    const values = proposed.get(nameOf) ?? new Map<ValueId, string>();
    proposed.set(nameOf, values);
    return decoded.ok ? { ...textOf(decoded.value, values), content: decoded.value } : unread;
  },
};

function textOf(message: Message, values: Map<ValueId, string>): MessageDescription {
  switch (message.type) {
    case 'proposal': {
      const { round, value } = message;
      values.set(toHex(hash(value)), valueText(value));
      const words = `in round ${round}: ${valueText(value)}`;
      return {
        kind: 'log',
        words: `proposal ${words}`,
        stands: { kind: 'asks-for-votes', words: `proposes ${words}`, label: 'proposes' },
      };
    }
    case 'votes': {
      const words = message.votes.map(
        ({ type, value }) =>
          `${type} ${value === undefined ? 'nil' : (values.get(value) ?? value.slice(0, 4))}`,
      );
      return { kind: 'vote', words: [...new Set(words)].join(', ') };
    }
    case 'status':
      return { kind: 'heartbeat', words: `at height ${message.height}, round ${message.round}` };
    default:
      return logText(message);
  }
}
