/** UI strings: the labels of the network view and its panes. */
import { t } from '../../ui/messages.ts';

export const strings = {
  you: t('networkView.you', 'You'),
  youLead: (term: number): string => t('networkView.youLead', 'lead, term {term}', { term }),
  leads: (term: number): string => t('networkView.leads', 'leads, term {term}', { term }),

  heightNetworkView: t('networkView.heightNetworkView', 'Height of the network view'),
  networkView: t('networkView.networkView', 'Network view'),
  closeNetworkView: t('networkView.closeNetworkView', 'Close the network view'),

  readerTakesNo: t('networkView.readerTakesNo', 'A reader takes no part in it.'),
  noDeviceConfirms: t('networkView.noDeviceConfirms', 'No device confirms bookings yet.'),
  away: t('networkView.away', 'Away'),
  ledBefore: t('networkView.ledBefore', 'Led before'),
  roleTermCommit: t('networkView.roleTermCommit', 'Role, term and commit index in Raft'),
  tab: t('networkView.tab', 'Tab'),
  role: t('networkView.role', 'Role'),
  term: t('networkView.term', 'Term'),
  commit: t('networkView.commit', 'Commit'),
  agreement: t('networkView.agreement', 'Agreement'),

  samePatternOn: t('networkView.samePatternOn', 'Same pattern on another screen = same content.'),
  howManyChanges: t('networkView.howManyChanges', 'How many changes of whose log each copy has'),
  copy: t('networkView.copy', 'Copy'),
  logsEqualEverywhere: t('networkView.logsEqualEverywhere', 'Logs that are equal everywhere'),
  equal: (more: number): string => t('networkView.equal', '+{more} equal', { more }),
  thisCopy: t('networkView.thisCopy', 'This copy'),
  copies: t('networkView.copies', 'Copies'),
  asEachSaid: t('networkView.asEachSaid', 'as each said last'),

  lecture: t('networkView.lecture', 'Lecture'),
  putRoomOn: t(
    'networkView.putRoomOn',
    'Put the room on the wall. With everybody’s consent, part it by rows: both sides write and book, and then it heals.',
  ),
  holdLectureHere: t('networkView.holdLectureHere', 'Hold a lecture here'),

  phiAbove: (threshold: number): string =>
    t('networkView.phiAbove', 'phi above 99, of {threshold}', { threshold }),
  phi: (phi: string, threshold: number): string =>
    t('networkView.phi', 'phi {phi}, of {threshold}', { phi, threshold }),
  steady: t('networkView.steady', 'steady'),
  quiet: t('networkView.quiet', 'quiet'),
  gone: t('networkView.gone', 'gone'),
  otherTab: (name: string): string => t('networkView.otherTab', '{name}, other tab', { name }),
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
  silenceLastMinute: t('networkView.silenceLastMinute', 'Silence, last minute'),
  roundTrip: t('networkView.roundTrip', 'Round trip'),
  signal: t('networkView.signal', 'Signal'),
  data: t('networkView.data', 'Data'),
  delay: t('networkView.delay', 'Delay'),
  link: t('networkView.link', 'Link'),
  links: t('networkView.links', 'Links'),
  aboveDashedLine: t('networkView.aboveDashedLine', 'above the dashed line: probably gone'),

  loom: t('networkView.loom', 'Loom'),
  lastMinuteAs: t('networkView.lastMinuteAs', 'the last minute, as this tab knows it'),

  relayed: t('networkView.relayed', 'relayed'),
  mesh: t('networkView.mesh', 'Mesh'),
  networkTab: t('networkView.networkTab', 'Network of this tab'),
  breakWholeCluster: t('networkView.breakWholeCluster', 'Break a whole cluster, in the Lab'),
};
