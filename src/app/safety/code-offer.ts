import { settingsHref } from '../session/route.ts';
import { words } from './strings.ts';
import { noticeBeside } from './ws-notice.ts';

export function offerCode(beside: Element, answered: () => void): void {
  noticeBeside(beside)({
    ...words.offer,
    urgency: 'tip',
    answered: isYes => {
      answered();
      if (isYes) location.hash = settingsHref;
    },
  });
}
