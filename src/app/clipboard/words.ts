/** What is said when people paste. */
import { countOf } from '../../ui/quantities.ts';

export const words = {
  reading: 'Pasting…',
  picture: (n: number, count: number): string =>
    count === 1 ? 'Adding the picture…' : `Adding picture ${String(n)} of ${String(count)}…`,
  linked: (count: number): string =>
    count === 1
      ? 'A picture stays a link, because the clipboard held only its address. To add it here, copy that picture alone and paste it.'
      : `${countOf(count, 'picture')} stay links, because the clipboard held only their addresses. To add one here, copy it alone and paste it.`,
  missing: (count: number): string =>
    count === 1
      ? 'A picture is missing, because the clipboard didn’t hold it. Copy that picture alone and paste it.'
      : `${countOf(count, 'picture')} are missing, because the clipboard didn’t hold them. Copy each alone and paste it.`,
  failed: 'That didn’t work. Reload the page and try again.',
} as const;
