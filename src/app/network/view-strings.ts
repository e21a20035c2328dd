/** UI strings: the labels of the network view and its panes. */
import type { MemberState } from './observation.ts';
import { t } from '../../ui/messages.ts';

export const strings = {
  you: t('networkView.you', 'You'),

  heightNetworkView: t('networkView.heightNetworkView', 'Height of the network view'),
  networkView: t('networkView.networkView', 'Network view'),
  closeNetworkView: t('networkView.closeNetworkView', 'Close the network view'),

  readerTakesNo: t('networkView.readerTakesNo', 'A reader takes no part in it.'),
  noDeviceConfirms: t('networkView.noDeviceConfirms', 'No device confirms bookings yet.'),
  roleTermCommit: t('networkView.roleTermCommit', 'Role, term and commit index in Raft'),
  role: t('networkView.role', 'Role'),
  term: t('networkView.term', 'Term'),
  commit: t('networkView.commit', 'Commit'),

  samePatternOn: t('networkView.samePatternOn', 'Same pattern on another screen = same content.'),
  howManyChanges: t('networkView.howManyChanges', 'How many batches of whose log each copy has'),
  logOf: (name: string | undefined, isHere: boolean): string => {
    if (name === undefined) return t('networkView.unknownLog', 'Log of an unknown device');
    return isHere ? name : t('networkView.pastLog', '{name}, not running', { name });
  },
  copy: t('networkView.copy', 'Copy'),
  thisCopy: t('networkView.thisCopy', 'This copy'),

  putRoomOn: t(
    'networkView.putRoomOn',
    'Put the room on the wall. With everybody’s consent, split it by rows: both sides write and book, and then it heals.',
  ),
  holdLectureHere: t('networkView.holdLectureHere', 'Hold a lecture here'),

  received: t('networkView.received', 'in'),
  sent: t('networkView.sent', 'out'),
  delayFrom: (name: string): string => t('networkView.delayFrom', 'Delay to and from {name}', { name }),
  noDelay: t('networkView.noDelay', 'none'),
  linkTo: (name: string): string => t('networkView.linkTo', 'Link to {name}', { name }),
  nobodyElseHas: t(
    'networkView.nobodyElseHas',
    'Nobody else has been here yet. Share the link, or open this space in a second tab.',
  ),
  linksTab: t('networkView.linksTab', 'Links of this tab'),
  device: t('networkView.device', 'Device'),
  roundTrip: t('networkView.roundTrip', 'Round trip'),
  data: t('networkView.data', 'Data'),
  delay: t('networkView.delay', 'Delay'),
  link: t('networkView.link', 'Link'),

  lastMinuteAs: t('networkView.lastMinuteAs', 'the last minute, as this tab knows it'),

  mesh: t('networkView.mesh', 'Mesh'),
  networkTab: t('networkView.networkTab', 'Network of this tab'),
  playground: t('networkView.playground', 'Playground'),
  lab: t('networkView.lab', 'Lab'),
  leader: (term: number): string => t('networkView.leader', 'leader, term {term}', { term }),
  tabOf: (name: string, tab: number): string => t('networkView.tabOf', '{name}, tab {tab}', { name, tab }),

  membership: t('networkView.membership', 'Membership'),
  gossipAndPhi: (threshold: number): string =>
    t('networkView.gossipAndPhi', 'Gossip and phi accrual; suspect from phi {threshold}', { threshold }),
  phiLastMinute: t('networkView.phiLastMinute', 'Last minute'),
  phi: t('networkView.phiNow', 'Phi'),
  state: t('networkView.state', 'State'),
  memberState: (state: MemberState): string =>
    t(
      'networkView.memberState',
      '{state, select, alive {alive} suspect {suspect} dead {dead} other {left}}',
      { state },
    ),

  replication: t('networkView.replication', 'Replication'),
  clocksAndRoots: t('networkView.clocksAndRoots', 'Vector clocks and Merkle roots'),
  root: t('networkView.root', 'Root'),
  moreLogs: (more: number): string =>
    t('networkView.moreLogs', '+{more, plural, one {# log} other {# logs}}', { more }),

  raft: t('networkView.raft', 'Raft'),
  voters: t('networkView.voters', 'Voters'),
  ownLog: t('networkView.ownLog', 'This tab’s log, by term'),
  logEnd: t('networkView.logEnd', 'End of the log'),
  entry: (index: number, term: number, isCommitted: boolean): string =>
    isCommitted
      ? t('networkView.entryCommitted', 'Entry {index}, term {term}, committed', { index, term })
      : t('networkView.entry', 'Entry {index}, term {term}, not committed', { index, term }),

  events: t('networkView.events', 'Events'),
  howLongAgo: t('networkView.howLongAgo', 'Newest first'),
  noEvents: t('networkView.noEvents', 'Nothing has happened yet.'),
  timeline: t('networkView.timeline', 'Timeline'),
};
