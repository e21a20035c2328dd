/** UI strings: the sentences of the Events pane. `by` is the replica that has seen or done it. */
import type { MemberState } from './observation.ts';
import { numberOf, wholeListOf } from '../../ui/format.ts';
import { t } from '../../ui/messages.ts';

export const phiText = (phi: number): string => (phi >= 99.5 ? `> ${numberOf(99)}` : numberOf(phi, 1));

export const eventStrings = {
  suspects: (by: string, name: string, phi: number): string =>
    phi === 0
      ? t('events.suspectsLink', '{by} suspects {name}: the link has ended', { by, name })
      : t('events.suspects', '{by} suspects {name}: phi {phi}', { by, name, phi: phiText(phi) }),
  refutes: (name: string, incarnation: number): string =>
    t('events.refutes', '{name} refutes the suspicion, with incarnation {incarnation}', {
      name,
      incarnation,
    }),
  declaresDead: (by: string, name: string): string =>
    t('events.declaresDead', '{by} declares {name} dead', { by, name }),
  gossip: (name: string, state: MemberState): string =>
    t(
      'events.gossip',
      '{state, select, alive {Gossip: {name} is alive} suspect {Gossip: {name} is suspect} dead {Gossip: {name} is dead} other {Gossip: {name} has left}}',
      { name, state },
    ),

  preVote: (by: string): string =>
    t('events.preVote', '{by} hears no leader, and asks for pre-votes', { by }),
  campaigns: (by: string, term: number): string =>
    t('events.campaigns', '{by} is a candidate in term {term}', { by, term }),
  elected: (name: string, term: number): string =>
    t('events.elected', '{name} is elected leader in term {term}', { name, term }),
  stepsDown: (by: string): string => t('events.stepsDown', '{by} steps down as leader', { by }),
  voters: (names: readonly string[]): string =>
    t('events.voters', 'The voters change: {names}', { names: wholeListOf(names, 'comma') }),

  pulls: (by: string, name: string): string =>
    t('events.pulls', '{by} pulls missing batches from {name}', { by, name }),
  walk: (one: string, other: string): string =>
    t('events.walk', 'Merkle walk: {one} and {other} compare their trees', { one, other }),
  wants: (by: string, name: string, count: number): string =>
    t(
      'events.wants',
      'Merkle walk: {by} fetches {count, plural, one {# batch} other {# batches}} from {name}',
      { by, name, count },
    ),
  fork: (by: string, name: string): string =>
    t('events.fork', '{by} finds a fork in the log of {name}', { by, name }),
};
