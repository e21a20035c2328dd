/** UI strings for the fields of a board and their values. */
import { t } from '../../ui/messages.ts';
import type { FieldType } from '../../workspace/model/cells.ts';

export const typeNames: Readonly<Record<FieldType, string>> = {
  text: t('cells.type.text', 'Text'),
  number: t('cells.type.number', 'Number'),
  choice: t('cells.type.choice', 'Choice'),
  checkbox: t('cells.type.checkbox', 'Checkbox'),
  date: t('cells.type.date', 'Date'),
  person: t('cells.type.person', 'Person'),
  file: t('cells.type.file', 'Photo or file'),
};

export const cellStrings = {
  title: t('cells.title', 'Title'),
  untitled: t('cells.untitled', 'Untitled field'),
  today: t('cells.today', 'Today'),
  misfit: (text: string, type: FieldType) =>
    t('cells.misfit', '“{text}” is kept, but doesn’t fit the type {type}.', { text, type: typeNames[type] }),
  deletedField: (count: number) =>
    t('cells.deletedField', '{count, plural, one {A field with # value} other {A field with # values}}', {
      count,
    }),
  time: (field: string) => t('cells.time', '{field}: time', { field }),
  sign: (field: string) => t('cells.sign', '{field}: change the sign', { field }),
  suggestions: t('cells.suggestions', 'Suggestions'),
  more: t('cells.more', 'More…'),
  otherChoice: t('cells.otherChoice', 'Another choice'),
  nobody: t('cells.nobody', 'Nobody'),
  takePhoto: t('cells.takePhoto', 'Take a photo'),
  chooseFile: t('cells.chooseFile', 'Choose…'),
  reading: t('cells.reading', 'Adding…'),
  remove: (name: string) => t('cells.remove', 'Remove {name}', { name }),
};
