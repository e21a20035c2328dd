/** Raft members for the Lab: terms, votes and one log. */
import { nobody } from '../../../consensus/member.ts';
import { decodeMessage } from '../../../consensus/raft/codec.ts';
import { raft as kind } from '../../../consensus/raft/driver.ts';
import type { Entry } from '../../../consensus/raft/entry.ts';
import { raftStrings } from '../../../recording/raft-strings.ts';
import { raftContent } from '../fields.ts';
import { ledBy } from './led.ts';
import type { LabEngine } from './member.ts';
import { entryText, messageIn, snapshotText, storeOnALog, unread } from './on-a-log.ts';

const commandOf = (entry: Entry): string => (entry.type === 'normal' ? entryText(entry.data) : 'config');

export const raft: LabEngine = {
  store: (id, voters, nameOf) =>
    storeOnALog(
      {
        kind,
        see: driver => {
          const { role, term, votedFor, leaderId, commitIndex, firstIndex, lastIndex, configuration } =
            driver.status();
          const { is, ...led } = ledBy(leaderId, id, `term ${term}`, nameOf);
          const stands = role === 'candidate' || role === 'pre-candidate';
          return {
            ...led,
            role: stands ? role : led.role,
            term,
            firstIndex,
            entries: driver.logEntries(firstIndex, lastIndex + 1).map(entry => ({
              term: entry.term,
              words: commandOf(entry),
            })),
            committed: commitIndex,
            voters: configuration.incoming,
            own: {
              is: stands ? `${role === 'candidate' ? 'candidate' : 'pre-vote'}, term ${term}` : is,
              log: 'An entry has its term and its command. A thick edge marks the commit index.',
              lines: [
                {
                  word: 'term',
                  value: String(term),
                  meaning: 'An election’s number. A leader that hears of a higher one steps down.',
                },
                {
                  word: 'voted for',
                  value: votedFor === nobody ? 'nobody' : nameOf(votedFor),
                  meaning: 'Each device gives one vote a term, and writes it down before it says so.',
                },
                {
                  word: 'committed',
                  value: `${commitIndex} of ${lastIndex}`,
                  meaning:
                    'Up to here nothing is taken back: a leader saw an entry of its own term on more than half of the disks.',
                },
              ],
            },
          };
        },
      },
      id,
      voters,
    ),
  describe: bytes => {
    const message = messageIn(bytes);
    if (message === undefined) return snapshotText;
    const decoded = decodeMessage(message);
    if (!decoded.ok) return unread;
    const { kind: about, words, candidateTerm } = raftStrings(decoded.value);
    const content = raftContent(decoded.value, commandOf);
    if (candidateTerm === undefined) return { kind: about, words, content };
    const stands = { kind: 'asks-for-votes', words: `asks for votes in term ${candidateTerm}` } as const;
    return { kind: about, words, content, stands };
  },
};
