/** UI strings for the History panel. */
import { nameOf } from '../../ui/names.ts';
import type { PastMoment } from '../session/document-session.ts';
import { type Tag, t, rich } from '../../ui/messages.ts';

const origins = {
  automatic: t('history.origins.automatic', 'Automatic repair'),
  erased: t('history.origins.erased', 'Before history was erased'),
} as const;

export const strings = {
  unknownAuthor: t(
    'history.unknownAuthor',
    'Written before history was erased, so its author can’t be verified',
  ),
  authorOf({ origin, self, profile }: PastMoment): string {
    if (origin !== undefined) return origins[origin];
    return self ? t('history.you', 'You') : nameOf(profile.name);
  },
  unname: (name: string) => t('history.unname', 'Take the name {name} away', { name }),
  written: (count: number) =>
    t(
      'history.written',
      '{count, plural, one {{count} character written} other {{count} characters written}}',
      { count },
    ),
  deleted: (count: number) =>
    t(
      'history.deleted',
      '{count, plural, one {{count} character deleted} other {{count} characters deleted}}',
      { count },
    ),
  failed: t('history.failed', 'The history cannot be shown.'),
  details: t('history.details', 'Details'),
  position: (author: string, when: string, number: number, all: number) =>
    t('history.position', '{author}, {when}, change {number} of {all}', { author, when, number, all }),
  namedVersion: (name: string, b: Tag) =>
    rich('history.namedVersion', 'Version “<b>{name}</b>”', { b, name }),
  version: ({ origin, self, profile }: PastMoment, when: string, b: Tag): unknown[] => {
    if (origin !== undefined)
      return rich('history.version.origin', 'Version from <b>{when}</b> · {origin}', {
        b,
        when,
        origin: origins[origin],
      });
    return self
      ? rich('history.version.own', 'Version from <b>{when}</b>, by you', { b, when })
      : rich('history.version.other', 'Version from <b>{when}</b>, by {name}', {
          b,
          when,
          name: nameOf(profile.name),
        });
  },
  versionName: t('history.versionName', 'Name of this version'),
  versionExample: t('history.versionExample', 'Before the meeting'),
  saveName: t('history.saveName', 'Name'),
  nameVersion: t('history.nameVersion', 'Name this version'),
  named: t('history.named', 'Named moments'),
  unnameShort: t('history.unnameShort', 'Take the name away'),
  onlyPages: t('history.onlyPages', 'Only pages show their history so far.'),
  reading: t('history.reading', 'Reading the history…'),
  empty: t('history.empty', 'Nothing has been written on this page yet.'),
  now: t('history.now', 'Now'),
  periods: t('history.stretches', 'What was written'),
  earlier: t('history.earlier', 'Show earlier'),
  past: t('history.past', 'The page as it was'),
  stillWriting: t('history.stillWriting', 'This disk is still writing; try again in a moment.'),
  close: t('history.close', 'Close this version'),
  restore: t('history.restore', 'Restore this version'),
  restoreAnyway: t('history.restoreAnyway', 'Restore anyway'),
  removesLater: (count: number, names: string) =>
    t(
      'history.removesLater',
      'This removes {count, plural, one {# word} other {# words}} written later by {names}.',
      { count, names },
    ),
  text: t('history.text', 'Text'),
} as const;
