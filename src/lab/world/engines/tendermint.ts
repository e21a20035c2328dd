/**
 * Members of Tendermint, in its own words: heights, rounds, and votes for a value by the beginning
 * of its hash. Two devices with one number have one key, and sign whatever each of them says.
 */
import { toHex, utf8 } from '../../../base/bytes.ts';
import type { MemberId } from '../../../consensus/member.ts';
import { decodeMessage } from '../../../consensus/tendermint/codec.ts';
import { tendermint as kindOf } from '../../../consensus/tendermint/driver.ts';
import type { Message } from '../../../consensus/tendermint/messages.ts';
import { decodeValue } from '../../../consensus/tendermint/value.ts';
import type { ValueId } from '../../../consensus/tendermint/votes.ts';
import { isSignedBy, signatureOf } from '../../../sim/signer.ts';
import type { PlayedEngine, Said } from './member.ts';
import { entryWords, messageIn, snapshotWords, storeOnALog, unread } from './on-a-log.ts';

const noKey = new Uint8Array(0);
/** Of a world in which nobody looks for collisions. */
const hash = (bytes: Uint8Array): Uint8Array => signatureOf(noKey, bytes).subarray(0, 32);
const keyOf = (member: MemberId): Uint8Array => utf8(`key of ${member}`);

const idWords = (value: ValueId | undefined): string => (value === undefined ? 'nothing' : value.slice(0, 4));
function valueWords(bytes: Uint8Array): string {
  const decoded = decodeValue(bytes);
  if (!decoded.ok) return 'unknown';
  const words = decoded.value.map(({ item }) => {
    if (item.type === 'command') return entryWords(item.data);
    return item.type === 'members' ? 'who is a member' : 'a read';
  });
  return words.join(', ');
}

export const tendermint: PlayedEngine = {
  store: (id, voters, nameOf) =>
    storeOnALog(
      {
        kind: kindOf(hash, () => voters),
        see: driver => {
          const { height, round } = driver;
          const decisions = Array.from({ length: Math.max(0, height - 1) }, (_, at) =>
            driver.decision(at + 1),
          );
          const last = decisions.at(-1);
          return {
            isReady: driver.isLeader,
            leader: 0,
            role: 'none',
            term: round,
            firstIndex: 1,
            entries: decisions.map(
              one =>
                one && { term: one.round, words: `${valueWords(one.value)}, decided in round ${one.round}` },
            ),
            committed: height - 1,
            voters: driver.voters,
            mark:
              last === undefined
                ? undefined
                : {
                    kind: 'decides',
                    words: `decides height ${last.height} in round ${last.round}: ${valueWords(last.value)}`,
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
                {
                  word: 'quorum',
                  value: `${Math.floor((2 * driver.voters.length) / 3) + 1} of ${driver.voters.length}`,
                  meaning:
                    'So many must vote for the same, twice. Any two such sets have an honest member in common.',
                },
              ],
            },
          };
        },
        sign: (effect, driver, host, does) => {
          if (effect.type === 'voted-twice') {
            const words = `holds two conflicting votes signed by ${nameOf(effect.by)}`;
            host.note({ kind: 'suspects', words, label: 'caught', whom: effect.by });
            return;
          }
          const { token } = effect;
          if (effect.type === 'sign') {
            const signature = signatureOf(keyOf(id), effect.bytes);
            host.soon(() => {
              does(driver.signed(token, signature));
            });
            return;
          }
          const areGenuine = effect.claims.every(({ by, bytes, signature }) =>
            isSignedBy(keyOf(by), bytes, signature),
          );
          host.soon(() => {
            does(driver.verified(token, areGenuine));
          });
        },
      },
      id,
      voters,
    ),
  saidIn: bytes => {
    const message = messageIn(bytes);
    if (message === undefined) return snapshotWords;
    const decoded = decodeMessage(message);
    return decoded.ok ? wordsOf(decoded.value) : unread;
  },
};

function wordsOf(message: Message): Said {
  switch (message.type) {
    case 'pending':
      return { kind: 'log', words: 'pending request' };
    case 'proposal': {
      const { round, value } = message;
      const words = `${idWords(toHex(hash(value)))} in round ${round}: ${valueWords(value)}`;
      return {
        kind: 'log',
        words: `proposal ${words}`,
        stands: { kind: 'asks-for-votes', words: `proposes ${words}`, label: 'proposes' },
      };
    }
    case 'votes': {
      const words = message.votes.map(({ type, value }) => `${type} ${idWords(value)}`);
      return { kind: 'vote', words: [...new Set(words)].join(', ') };
    }
    case 'status':
      return { kind: 'heartbeat', words: `at height ${message.height}, round ${message.round}` };
    case 'ask':
      return { kind: 'log', words: `what was decided from ${message.height} on?` };
    case 'decisions':
      return { kind: 'log', words: `decided ${message.decisions.map(({ height }) => height).join(', ')}` };
    case 'vouch':
      return { kind: 'log', words: `a snapshot of height ${message.height}` };
    case 'fetch':
    case 'snapshot':
      return { kind: 'log', words: message.type };
  }
}
