/** Shows the notice that suggests making a recovery code. */
import { settingsHref } from '../session/route.ts';
import { strings } from './strings.ts';
import { noticeBeside } from './ws-notice.ts';

export function offerCode(beside: Element, answered: () => void): void {
  noticeBeside(beside)({
    ...strings.offer,
    urgency: 'tip',
    answered: isYes => {
      answered();
      if (isYes) location.hash = settingsHref;
    },
  });
}
