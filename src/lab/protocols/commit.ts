/** Two-phase or three-phase commit: the first device coordinates a booking at all the others. */
import type { CommitEffect, CommitRecord } from '../../consensus/commit/journal.ts';
import type { CommitOutcome, TransactionId } from '../../consensus/commit/messages.ts';
import type { Span } from '../../recording/picture.ts';
import { choiceSetting, numberSetting, type Protocol, type Reply } from '../world/protocol.ts';
import { CommitMember } from './commit-member.ts';

const coordinator = 0;
const list = (names: readonly string[]): string => names.join(', ').replace(/, (?!.*, )/, ' and ');

export const protocol: Protocol<Uint8Array> = setup => {
  const { names } = setup;
  const phases = numberSetting(setup, 'phases', 2, 3) === 2 ? 2 : 3;
  const lastVotes = choiceSetting(setup, 'lastVotes', ['yes', 'no']);
  const participants = names.map((_, device) => device).slice(1);
  const disks = names.map(() => new Map<string, CommitRecord>());
  const members: CommitMember[] = [];
  /** The picture shows the latest transaction, and how it has ended at each device. */
  let id: TransactionId = '1.0';
  const outcomes = new Map<string, CommitOutcome>();

  const statusAt = (device: number) => (setup.isUp(device) ? members[device]?.core.status(id) : undefined);
  const endedAs = (outcome: CommitOutcome): readonly string[] =>
    names.filter((_, device) => device !== coordinator && outcomes.get(`${id} ${device}`) === outcome);
  const blockersOf = (device: number): string =>
    device === coordinator
      ? ''
      : list((statusAt(device)?.waitingFor ?? []).map(member => names[member - 1] ?? ''));
  function stateOf(device: number): Span {
    if (!setup.isUp(device)) return { text: 'down', tone: 'muted' };
    const outcome = outcomes.get(`${id} ${device}`);
    if (outcome !== undefined)
      return outcome === 'commit' ? { text: 'committed', tone: 'safe' } : { text: 'aborted', tone: 'lit' };
    const state = statusAt(device)?.state;
    if (blockersOf(device) !== '') return { text: 'blocked', tone: 'broken' };
    return state === undefined ? { text: 'idle', tone: 'muted' } : { text: state, tone: 'waiting' };
  }
  function recordOf(device: number): string {
    const record = disks[device]?.get(id);
    if (record?.type === 'coordinated') return record.state === 'committed' ? 'commit' : 'precommit';
    return record?.type === 'participated' ? (record.decision?.outcome ?? 'voted yes') : 'nothing';
  }
  const isLocked = (device: number): boolean => device !== coordinator && recordOf(device) === 'voted yes';

  return {
    install: device => {
      const disk = (disks[device] = new Map<string, CommitRecord>());
      return host => {
        const replies = new Map<TransactionId, Reply>();
        const votesYes = lastVotes === 'yes' || device < names.length - 1;
        const watch = (effect: CommitEffect): void => {
          if (effect.type === 'blocked')
            host.note('suspects', `is blocked, waiting for ${blockersOf(device)}`, 'blocked');
          if (effect.type === 'split') host.note('refusal', 'hears that another has committed', 'split');
          if (effect.type === 'prepare' && !votesYes) outcomes.set(`${effect.id} ${device}`, 'abort');
          if (effect.type !== 'finish' && effect.type !== 'decided') return;
          outcomes.set(`${effect.id} ${device}`, effect.outcome);
          host.note('decides', `${effect.outcome}s`, effect.outcome);
          replies.get(effect.id)?.(effect.outcome === 'commit' ? 'ok' : 'failed', effect.outcome);
        };
        const member = (members[device] = new CommitMember(host, disk, {
          phases,
          timeoutMs: 700,
          delayMs: 150,
          votesYes,
          watch,
        }));
        return {
          get nextMs() {
            return member.core.nextTickMs;
          },
          pass: () => member.pass(),
          receive: (from, bytes) => member.receive(from, bytes),
          ask: (request, reply) => {
            if (request !== 'book all' || device !== coordinator || participants.length === 0) {
              reply('failed', 'unknown request');
              return;
            }
            replies.set((id = member.begin(participants)), reply);
          },
          show: () => ({
            role: stateOf(device).text,
            isLeader: device === coordinator,
            badges:
              blockersOf(device) === ''
                ? []
                : [{ label: 'Waits for', text: blockersOf(device), tone: 'broken' }],
            offers: device === coordinator ? ['book all'] : [],
          }),
        };
      };
    },
    panel: () => [
      {
        type: 'table',
        title: `${phases === 2 ? 'Two' : 'Three'}-phase commit`,
        columns: ['state', 'on disk', 'lock'],
        rows: names.map((head, device) => ({
          head,
          cells: [
            stateOf(device),
            recordOf(device),
            isLocked(device) ? { text: 'held', tone: 'waiting' } : '',
          ],
        })),
        note: 'A coordinator with nothing on disk answers “abort”.',
      },
    ],
    verdict: () => {
      const [committed, aborted] = [endedAs('commit'), endedAs('abort')];
      if (committed.length > 0 && aborted.length > 0)
        return {
          holds: false,
          words: `Split decision: ${list(committed)} committed, ${list(aborted)} aborted.`,
        };
      const blocked = participants.filter(device => blockersOf(device) !== '');
      const ended = committed.length + aborted.length;
      let words = id === '1.0' ? 'Nothing is booked yet.' : 'The transaction is in progress.';
      if (blocked.length > 0)
        words = `Blocked: ${list(blocked.map(device => names[device] ?? ''))}, waiting for ${blockersOf(blocked[0] ?? 0)}.`;
      else if (ended > 0 && ended === participants.length)
        words = committed.length > 0 ? 'All have committed.' : 'All have aborted.';
      return { holds: true, isBlocked: blocked.length > 0, words };
    },
  };
};
