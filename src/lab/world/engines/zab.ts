/**
 * Zab members for the Lab: epochs, and the phases that a leader goes through with its followers before
 * anything new is proposed. An entry is shown as its epoch and its counter: `2.1`.
 */
import { nobody } from '../../../consensus/member.ts';
import { decodeDatagram } from '../../../consensus/zab/codec.ts';
import { zab as kind } from '../../../consensus/zab/driver.ts';
import type { ChannelMessage, Datagram } from '../../../consensus/zab/messages.ts';
import type { Zxid } from '../../../consensus/zab/zxid.ts';
import { ledBy } from './led.ts';
import type { NameOf, LabEngine, MessageDescription } from './member.ts';
import { entryText, messageIn, snapshotText, storeOnALog, unread } from './on-a-log.ts';

/** How many of the messages in one frame are shown. */
const shownMax = 2;
const zxidText = ({ epoch, counter }: Zxid): string => `${epoch}.${counter}`;

export const zab: LabEngine = {
  store: (id, voters, nameOf) =>
    storeOnALog(
      {
        kind,
        see: driver => {
          const { phase, leaderId, committed, history } = driver.server;
          const { acceptedEpoch, currentEpoch, lastIndex, last, compacted } = history;
          const isServing = phase === 'broadcast';
          const { is, ...led } = ledBy(isServing ? leaderId : nobody, id, `epoch ${currentEpoch}`, nameOf);
          const firstIndex = compacted.index + 1;
          const entries = Array.from({ length: lastIndex - compacted.index }, (_, at) => {
            const entry = history.at(firstIndex + at);
            if (entry === undefined) return undefined;
            const { zxid, value } = entry;
            const words = value.type === 'command' ? entryText(value.data) : 'config';
            return { term: zxid.epoch, name: zxidText(zxid), words };
          });
          const whom = leaderId === id ? 'its followers' : nameOf(leaderId);
          const phases = {
            election: 'looking for a leader',
            discovery: `discovery with ${whom}`,
            synchronization: `synchronizing with ${whom}`,
            broadcast: is,
          };
          return {
            ...led,
            role: phase === 'election' ? 'candidate' : led.role,
            term: currentEpoch,
            firstIndex,
            entries,
            committed,
            voters: history.members.voters,
            own: {
              is: phases[phase],
              log: 'An entry has its zxid, which is an epoch and a counter, and its command. A thick edge marks the last committed entry.',
              lines: [
                {
                  word: 'phase',
                  value: phase,
                  meaning:
                    'Election finds a leader, discovery its epoch; then all logs are made one. Only then is anything new proposed.',
                },
                {
                  word: 'accepted epoch',
                  value: String(acceptedEpoch),
                  meaning: 'It listens to no leader of an earlier epoch any more.',
                },
                {
                  word: 'current epoch',
                  value: String(currentEpoch),
                  meaning: 'Its log is that of this epoch’s leader.',
                },
                {
                  word: 'last entry',
                  value: zxidText(last),
                  meaning: 'The epoch in which it was proposed, and which one of that epoch it is.',
                },
              ],
            },
          };
        },
      },
      id,
      voters,
    ),
  describe: (bytes, nameOf) => {
    const message = messageIn(bytes);
    if (message === undefined) return snapshotText;
    const decoded = decodeDatagram(message);
    return decoded.ok ? { ...textOf(decoded.value, nameOf), content: decoded.value } : unread;
  },
};

function textOf(datagram: Datagram, nameOf: NameOf): MessageDescription {
  switch (datagram.type) {
    case 'look': {
      const choice = datagram.choice === nobody ? 'looking' : `vote for ${nameOf(datagram.choice)}`;
      return { kind: 'vote', words: `${choice}, last zxid ${zxidText(datagram.last)}` };
    }
    case 'welcome':
      return { kind: 'vote', words: 'leading' };
    case 'leave':
      return { kind: 'vote', words: 'disconnect' };
    case 'install-snapshot':
      return { kind: 'log', words: `snapshot ${datagram.snapshot.index}` };
    case 'frame': {
      const said = datagram.messages.map(inChannel);
      const [first] = said;
      if (first === undefined) return { kind: 'heartbeat', words: `heartbeat ${datagram.round}` };
      const stands = said.find(one => one.stands !== undefined)?.stands;
      const more = said.length - shownMax;
      const words = said.slice(0, shownMax).map(one => one.words);
      if (more > 0) words.push(`${more} more`);
      return { kind: first.kind, words: words.join(', '), ...(stands === undefined ? {} : { stands }) };
    }
  }
}

function inChannel(message: ChannelMessage): MessageDescription {
  switch (message.type) {
    case 'follower-info':
      return { kind: 'vote', words: `CEPOCH ${message.acceptedEpoch}` };
    case 'leader-info': {
      const words = `opens epoch ${message.epoch}`;
      return {
        kind: 'vote',
        words: `NEWEPOCH ${message.epoch}`,
        stands: { kind: 'asks-for-votes', words, label: words },
      };
    }
    case 'ack-epoch':
      return { kind: 'vote', words: `ACK-E ${message.epoch}, last zxid ${zxidText(message.last)}` };
    case 'diff':
      return { kind: 'log', words: `DIFF after ${zxidText(message.zxid)}` };
    case 'trunc':
      return { kind: 'log', words: `TRUNC after ${zxidText(message.zxid)}` };
    case 'new-leader':
      return { kind: 'log', words: `NEWLEADER ${message.epoch}` };
    case 'ack-new-leader':
      return { kind: 'log', words: 'ACK-LD' };
    case 'up-to-date':
      return { kind: 'log', words: `COMMIT-LD ${message.epoch}` };
    case 'proposal':
      return { kind: 'log', words: `PROPOSE ${zxidText(message.entry.zxid)}` };
    case 'ack':
      return { kind: 'log', words: `ACK ${zxidText(message.zxid)}` };
    case 'commit':
      return { kind: 'log', words: `COMMIT ${zxidText(message.zxid)}` };
    case 'request':
      return { kind: 'log', words: 'client request' };
    case 'read':
      return { kind: 'log', words: 'read request' };
    case 'readable':
      return { kind: 'log', words: `read index ${message.index}` };
  }
}
