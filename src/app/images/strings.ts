/** UI strings: what went wrong with a picture, and its description in a page. */
import { t } from '../../ui/messages.ts';

export const strings = {
  stilled: (name: string) =>
    t('images.stilled', '{name} is too large to keep moving here, so it stands still.', { name }),
  heic: (name: string) =>
    t(
      'images.heic',
      '{name} is a HEIC photo, which this browser can’t read. Save it as JPEG and try again.',
      { name },
    ),
  unreadable: (name: string) =>
    t(
      'images.unreadable',
      'This browser can’t read {name} as a picture. Save it as PNG or JPEG and try again.',
      { name },
    ),
  blocked: (name: string) =>
    t(
      'images.blocked',
      'This browser keeps pages from reading pictures. Allow it for this page, and add {name} again.',
      { name },
    ),
  tooLarge: (name: string) =>
    t(
      'images.tooLarge',
      '{name} is too large, and can’t be made to fit the 256 kB of a picture. Attach it as a file.',
      { name },
    ),
  part: (description: string, number: number, all: number) =>
    t('images.part', '{description}, {number} of {all}', { description, number, all }),
  unnamed: t('images.unnamed', 'The picture'),
  description: t('images.description', 'Picture'),
};
