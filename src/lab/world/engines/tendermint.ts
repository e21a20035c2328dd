/**
 * Tendermint members for the Lab: heights, rounds, and votes for a value by the beginning of its hash. Two
 * devices with one number have one key, and sign whatever each of them sends.
 */
import { toHex } from '../../../base/bytes.ts';
import { decodeMessage } from '../../../consensus/tendermint/codec.ts';
import { tendermint as kindOf } from '../../../consensus/tendermint/driver.ts';
import type { Message } from '../../../consensus/tendermint/messages.ts';
import type { ValueId } from '../../../consensus/bft/value.ts';
import { decisionsOf, hash, logText, quorumLine, signingAs, valueText } from './byzantine.ts';
import type { LabEngine, MessageDescription } from './member.ts';
import { messageIn, snapshotText, storeOnALog, unread } from './on-a-log.ts';

const idText = (value: ValueId | undefined): string => (value === undefined ? 'nothing' : value.slice(0, 4));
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
            leader: 0,
            role: 'none',
            term: round,
            firstIndex: 1,
            entries: decisions.map(
              one =>
                one && { term: one.round, words: `${valueText(one.value)}, decided in round ${one.round}` },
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
              log: 'One cell for each decided height, coloured by its round.',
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
  describe: bytes => {
    const message = messageIn(bytes);
    if (message === undefined) return snapshotText;
    const decoded = decodeMessage(message);
    return decoded.ok ? textOf(decoded.value) : unread;
  },
};

function textOf(message: Message): MessageDescription {
  switch (message.type) {
    case 'proposal': {
      const { round, value } = message;
      const words = `${idText(toHex(hash(value)))} in round ${round}: ${valueText(value)}`;
      return {
        kind: 'log',
        words: `proposal ${words}`,
        stands: { kind: 'asks-for-votes', words: `proposes ${words}`, label: 'proposes' },
      };
    }
    case 'votes': {
      const words = message.votes.map(({ type, value }) => `${type} ${idText(value)}`);
      return { kind: 'vote', words: [...new Set(words)].join(', ') };
    }
    case 'status':
      return { kind: 'heartbeat', words: `at height ${message.height}, round ${message.round}` };
    default:
      return logText(message);
  }
}
