/**
 * Which notice below the top bar is shown. Each notice is its own element, and many load late, so
 * they share no queue: each has an `urgency` attribute while it has something to say.
 *
 * - `urgent` protects people or their work. It never waits, not even for another urgent notice.
 * - `news` waits for urgent notices, and for news before it.
 * - `tip` waits for all others, and while a phone's keyboard is open.
 */
import { css } from 'lit';

export type Urgency = 'urgent' | 'news' | 'tip';

export function setUrgency(notice: Element, urgency: Urgency | undefined): void {
  if (urgency === undefined) notice.removeAttribute('urgency');
  else if (notice.getAttribute('urgency') !== urgency) notice.setAttribute('urgency', urgency);
}

/** A notice that waits hides only its line, since it may also hold an open dialog. */
export const oneNoticeAtATime = css`
  .notices:has(> [urgency='urgent']) > [urgency='news'],
  .notices:has(> [urgency='urgent'], > [urgency='news']) > [urgency='tip'],
  [urgency='news'] ~ [urgency='news'],
  [urgency='tip'] ~ [urgency='tip'],
  :host([typing]) [urgency='tip'] {
    --notice-display: none;
  }
`;
