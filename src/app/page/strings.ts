/** UI strings shown around a page. */
import { t } from '../../ui/messages.ts';

export const pageStrings = {
  read: t('page.read', 'Read'),
  write: t('page.write', 'Write'),
  opening: t('page.opening', 'Opening the page…'),
  failed: t('page.failed', 'The editor did not load. Your text is safe on this device.'),
  retry: t('page.retry', 'Try again'),
  copied: t('page.copied', 'Copied as Markdown.'),
  notCopied: t('page.notCopied', 'The browser did not allow copying. Export the page as Markdown instead.'),
  tooLong: t(
    'page.tooLong',
    'This page is very long, so you see its plain Markdown. It is quicker on several pages.',
  ),
  noPreview: t(
    'page.noPreview',
    'The preview couldn’t show this page, so you see its plain Markdown. Your text is all here.',
  ),
  notHere: t('page.notHere', 'Nothing of this page is here yet.'),
  empty: t('page.empty', 'Nothing is written on this page yet.'),
  people: (count: number): string =>
    t(
      'page.people',
      '{count, plural, =2 {Two people} =3 {Three people} =4 {Four people} =5 {Five people} =6 {Six people} =7 {Seven people} =8 {Eight people} =9 {Nine people} =10 {Ten people} =11 {Eleven people} =12 {Twelve people} one {# person} other {# people}}',
      { count },
    ),
  changes: (count: number): string =>
    t('page.changes', '{count, plural, one {# change} other {# changes}}', { count }),
};
