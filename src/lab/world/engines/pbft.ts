/** PBFT members for the Lab: views, sequence numbers and three phases. */
import type { MemberId } from '../../../consensus/member.ts';
import { foundingPbftLog, pbft as kindOf, type PbftDriver } from '../../../consensus/pbft/driver.ts';
import { PbftLog } from '../../../consensus/pbft/log.ts';
import { decodePbftMessage, type PbftMessage } from '../../../consensus/pbft/messages.ts';
import { decisionsOf, hash, logText, quorumLine, signingAs, valueText } from './byzantine.ts';
import type { Mark, MemberState, LabEngine, MessageDescription } from './member.ts';
import { messageIn, snapshotText, storeOnALog, unread } from './on-a-log.ts';

/** The group begins in the first view whose primary is the first of `voters`, so an experiment can choose it. */
function founded(voters: readonly MemberId[]): PbftLog {
  const view = voters.filter(voter => voter < (voters[0] ?? 0)).length;
  return PbftLog.restored({ ...foundingPbftLog(voters), view, newView: { view, changes: [] } });
}

export const pbft: LabEngine = {
  store: (id, voters, nameOf) =>
    storeOnALog({ kind: { ...kindOf(hash, voters), founded }, see, sign: signingAs(id, nameOf) }, id, voters),
  describe: bytes => {
    const message = messageIn(bytes);
    if (message === undefined) return snapshotText;
    const decoded = decodePbftMessage(message);
    return decoded.ok ? { ...textOf(decoded.value), content: decoded.value } : unread;
  },
};

export const pbftWithEarlyCheckpoints: LabEngine = {
  ...pbft,
  store(id, voters, nameOf) {
    const kind = kindOf(hash, voters);
    const run: typeof kind.run = (config, ...rest) =>
      kind.run({ ...config, snapshotEveryEntries: 3 }, ...rest);
    return storeOnALog({ kind: { ...kind, founded, run }, see, sign: signingAs(id, nameOf) }, id, voters);
  },
};

function markOf(
  { id, view, primary, isChangingView, height }: PbftDriver,
  last: ReturnType<PbftDriver['decision']>,
): Mark {
  if (isChangingView) return { kind: 'suspects', words: `asks for view ${view}`, label: 'view change' };
  if (last?.round === view)
    return { kind: 'decides', words: `decides #${height - 1} in view ${view}: ${valueText(last.value)}` };
  return id === primary
    ? { kind: 'leads', words: `is primary in view ${view}`, label: 'primary' }
    : { kind: 'follows', words: `enters view ${view}`, whom: primary };
}

function see(driver: PbftDriver, disk: PbftLog): MemberState {
  const { id, height, view, primary, isChangingView, watermarks, voters } = driver;
  const decisions = decisionsOf(driver);
  const isPrimary = id === primary && !isChangingView;
  const slot = disk.slots.get(height);
  const phase = slot?.prepared === undefined ? 'pre-prepared' : `prepared in view ${slot.prepared.view}`;
  return {
    isReady: driver.isLeader,
    leader: isChangingView || voters.length === 0 ? 0 : primary,
    role: isPrimary ? 'leader' : 'none',
    term: view,
    firstIndex: 1,
    entries: decisions.map(
      one => one && { term: one.round, name: `v${one.round}`, words: valueText(one.value) },
    ),
    committed: Math.max(0, height - 1),
    voters,
    mark: driver.isLeader ? markOf(driver, decisions.at(-1)) : undefined,
    own: {
      is: isChangingView ? `asks for view ${view}` : `${isPrimary ? 'primary' : 'backup'} in view ${view}`,
      log: 'Each decided sequence number, with its view and its request.',
      lines: [
        { word: 'view', value: String(view), meaning: 'The time of one primary. Members take turns.' },
        {
          word: 'next',
          value: `#${height}${slot === undefined ? '' : ` ${phase}`}`,
          meaning: 'The sequence number that is decided next, and how far it has come here.',
        },
        {
          word: 'watermarks',
          value: `${watermarks.low} to ${watermarks.high}`,
          meaning: 'It votes only above the stable checkpoint, and not too far beyond.',
        },
        quorumLine(voters),
      ],
    },
  };
}

function textOf(message: PbftMessage): MessageDescription {
  switch (message.type) {
    case 'pre-prepare':
      return { kind: 'log', words: `pre-prepare #${message.sequence}: ${valueText(message.value)}` };
    case 'prepare':
    case 'commit':
      return { kind: 'vote', words: `${message.type} #${message.sequence}` };
    case 'view-change':
      return { kind: 'log', words: `view-change ${message.view}` };
    case 'new-view':
      return { kind: 'log', words: `new-view ${message.view}` };
    case 'checkpoint':
    case 'stable':
    case 'fetch-batch':
    case 'batch':
      return { kind: 'log', words: `${message.type} #${message.sequence}` };
    case 'status':
      return { kind: 'heartbeat', words: `at #${message.height}, view ${message.round}` };
    default:
      return logText(message);
  }
}
