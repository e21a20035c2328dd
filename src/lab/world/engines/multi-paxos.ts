/**
 * Multi-Paxos members for the Lab: ballots, promises, and slots that may have holes. A ballot is shown as its
 * round and its owner: `3.Ana`.
 */
import { nobody } from '../../../consensus/member.ts';
import type { Ballot } from '../../../consensus/multi-paxos/ballot.ts';
import { decodeMessage } from '../../../consensus/multi-paxos/codec.ts';
import { multiPaxos as kind } from '../../../consensus/multi-paxos/driver.ts';
import { votersAt } from '../../../consensus/multi-paxos/members.ts';
import type { Message } from '../../../consensus/multi-paxos/messages.ts';
import type { Accepted, Value } from '../../../consensus/multi-paxos/slots.ts';
import { ledBy } from './led.ts';
import type { NameOf, LabEngine, MessageDescription } from './member.ts';
import { entryText, messageIn, snapshotText, storeOnALog, unread } from './on-a-log.ts';

const ballotText = ({ round, owner }: Ballot, nameOf: NameOf): string =>
  owner === nobody ? 'none' : `${round}.${nameOf(owner)}`;
const valueText = (value: Value): string => (value.type === 'command' ? entryText(value.data) : 'config');
const slotsText = (from: number, to: number): string => (from === to ? `${from}` : `${from}–${to}`);

/** By slot, from the first after the snapshot on. A slot where nothing was accepted is a hole. */
function inSlots(accepted: readonly Accepted[], first: number): (Accepted | undefined)[] {
  const slots: (Accepted | undefined)[] = [];
  for (const one of accepted) {
    while (first + slots.length < one.slot) slots.push(undefined);
    slots.push(one);
  }
  return slots;
}

export const multiPaxos: LabEngine = {
  store: (id, voters, nameOf) =>
    storeOnALog(
      {
        kind: kind(),
        see: (driver, disk) => {
          const { ballot, leaderId, decidedTo, members } = driver;
          const { is, ...led } = ledBy(leaderId, id, `ballot ${ballotText(ballot, nameOf)}`, nameOf);
          const firstIndex = disk.compactedTo + 1;
          const slots = inSlots(disk.from(firstIndex), firstIndex);
          return {
            ...led,
            term: ballot.round,
            firstIndex,
            entries: slots.map(
              slot =>
                slot && {
                  term: slot.ballot.round,
                  name: ballotText(slot.ballot, nameOf),
                  words: valueText(slot.value),
                },
            ),
            committed: decidedTo,
            voters: votersAt(members, decidedTo + 1),
            own: {
              is,
              log: 'A slot has the ballot in which it was accepted, and its command. All slots up to the thick edge are decided.',
              lines: [
                {
                  word: 'ballot',
                  value: ballotText(ballot, nameOf),
                  meaning: 'A number and whose it is. The highest that this device has heard of.',
                },
                {
                  word: 'promised',
                  value: ballotText(disk.promised, nameOf),
                  meaning: 'It accepts nothing in a lower ballot any more, and has that on its disk.',
                },
                {
                  word: 'decided',
                  value: `up to ${decidedTo}`,
                  meaning: 'All slots up to this one are decided, and this device knows what they say.',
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
    const decoded = decodeMessage(message);
    return decoded.ok ? { ...textOf(decoded.value, nameOf), content: decoded.value } : unread;
  },
};

function textOf(message: Message, nameOf: NameOf): MessageDescription {
  switch (message.type) {
    case 'canvass':
      return { kind: 'vote', words: `pre-vote ${ballotText(message.ballot, nameOf)}` };
    case 'canvass-response':
      return { kind: 'vote', words: 'pre-vote granted' };
    case 'prepare': {
      const ballot = ballotText(message.ballot, nameOf);
      return {
        kind: 'vote',
        words: `prepare ${ballot} from slot ${message.slot}`,
        stands: { kind: 'asks-for-votes', words: `prepares ballot ${ballot}`, label: `prepares ${ballot}` },
      };
    }
    case 'prepare-response': {
      const [first, last] = [message.accepted[0], message.accepted.at(-1)];
      const found =
        first === undefined || last === undefined
          ? 'nothing accepted'
          : `accepted ${slotsText(first.slot, last.slot)}`;
      return { kind: 'vote', words: `promise ${ballotText(message.ballot, nameOf)}, ${found}` };
    }
    case 'accept': {
      const { slot, values } = message;
      return { kind: 'log', words: `accept ${slotsText(slot, slot + values.length - 1)}` };
    }
    case 'accept-response':
      return { kind: 'log', words: `accepted ${slotsText(message.slot, message.upTo)}` };
    case 'refuse':
      return { kind: 'vote', words: `preempted by ${ballotText(message.ballot, nameOf)}` };
    case 'heartbeat':
      return { kind: 'heartbeat', words: 'heartbeat' };
    case 'heartbeat-response':
      return { kind: 'heartbeat', words: 'heartbeat ack' };
    case 'learn':
      return { kind: 'log', words: `catch up from slot ${message.slot}` };
    case 'decided': {
      const [first, last] = [message.accepted[0], message.accepted.at(-1)];
      const slots = first === undefined || last === undefined ? 'nothing' : slotsText(first.slot, last.slot);
      return { kind: 'log', words: `decided ${slots}` };
    }
    case 'install-snapshot':
      return { kind: 'log', words: `snapshot ${message.snapshot.index}` };
    case 'propose':
      return { kind: 'log', words: 'client request' };
    case 'read':
      return { kind: 'log', words: 'read request' };
    case 'read-response':
      return { kind: 'log', words: `read index ${message.index}` };
  }
}
