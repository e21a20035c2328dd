/** The twelve peer hues, in the wire's order (1–12), with names for screen readers. */
import { t } from './messages.ts';

export const hueNames = [
  t('hues.blue', 'Blue'),
  t('hues.rust', 'Rust'),
  t('hues.green', 'Green'),
  t('hues.plum', 'Plum'),
  t('hues.ochre', 'Ochre'),
  t('hues.teal', 'Teal'),
  t('hues.violet', 'Violet'),
  t('hues.rose', 'Rose'),
  t('hues.olive', 'Olive'),
  t('hues.indigo', 'Indigo'),
  t('hues.amber', 'Amber'),
  t('hues.sea', 'Sea'),
] as const;
