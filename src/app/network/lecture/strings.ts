/** UI strings for lecture mode: for the audience, and for the projector view. */
import { bold } from '../../../ui/bold.ts';
import { rich, t } from '../../../ui/messages.ts';

export const strings = {
  consent: (name: string) =>
    rich(
      'lecture.consent',
      '<b>{name}</b> holds a lecture here. May {name} part the room now and then? For some minutes this device then hears only those who sit behind the cut, too. Nothing is lost, and you can take it back at any time.',
      { name, b: bold },
    ),

  aLecture: t('lecture.aLecture', 'A lecture'),
  youHoldLecture: t('lecture.youHoldLecture', 'You hold a lecture here.'),
  showWall: t('lecture.showWall', 'Show the wall'),
  iSitIn: t('lecture.iSitIn', 'I sit in row'),
  noJustTake: t('lecture.noJustTake', 'No, just take part'),
  yesInLecture: t('lecture.yesInLecture', 'Yes, in this lecture'),
  mayPartRoom: (name: string, row: number): string =>
    t('lecture.mayPartRoom', '{name} may part the room. You sit in row {row}.', { name, row }),
  youHearOnly: (fromRow: number): string =>
    t('lecture.youHearOnly', 'You hear only those from row {fromRow} on.', { fromRow }),
  takeBack: t('lecture.takeBack', 'Take it back'),

  halfMinute: t('lecture.halfMinute', '30 seconds'),
  oneMinute: t('lecture.oneMinute', 'a minute'),
  twoMinutes: t('lecture.twoMinutes', '2 minutes'),
  fiveMinutes: t('lecture.fiveMinutes', '5 minutes'),
  theRoom: t('lecture.theRoom', 'The room'),
  deviceInRoom: (count: number): string =>
    t('lecture.deviceInRoom', '{count, plural, one {# device} other {# devices}} in this room', { count }),
  themLetsYou: (seated: number): string =>
    t('lecture.themLetsYou', '{seated} of them {seated, plural, one {lets} other {let}} you part it', {
      seated,
    }),
  closeWall: t('lecture.closeWall', 'Close the wall'),
  withoutRow: t('lecture.withoutRow', 'Without a row'),
  row: (row: number): string => t('lecture.row', 'Row {row}', { row }),
  scanCodeSit: t('lecture.scanCodeSit', 'Scan the code to sit down.'),
  wayIntoRoom: t('lecture.wayIntoRoom', 'The way into this room, as a QR code'),
  endLecture: t('lecture.endLecture', 'End the lecture'),
  nothingPassesHere: t('lecture.nothingPassesHere', 'Nothing passes here'),
  partBeforeRow: t('lecture.partBeforeRow', 'Part before row'),
  for: t('lecture.for', 'for'),
  forHowLong: t('lecture.forHowLong', 'For how long'),
  partRoom: t('lecture.partRoom', 'Part the room'),
  whileParted: (here: number): string =>
    t(
      'lecture.whileParted',
      '{here, plural, one {{here} change} other {{here} changes}} before the cut. What is written behind it nobody here can know.',
      { here },
    ),
  allBack: (here: number, apart: number): string =>
    t(
      'lecture.allBack',
      '{here, plural, one {{here} change} other {{here} changes}} before the cut, {apart} behind it: all are together again.',
      { here, apart },
    ),
  someBack: (here: number, apart: number, back: number, size: number): string =>
    t(
      'lecture.someBack',
      '{here, plural, one {{here} change} other {{here} changes}} before the cut, {apart} behind it: {back} of {size} are back.',
      { here, apart, back, size },
    ),
};
