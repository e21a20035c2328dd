/** The text of a notice under the top bar. It must leave room for the page on a phone. */
import { css, html, nothing, type TemplateResult } from 'lit';
import { frameStrings } from '../session/frame-strings.ts';

/** `title` and `about` are one short sentence each. All that a person needs in order to answer is in those two. */
export type NoticeText = readonly [title: string, about: string, ...details: string[]];

export const detailsLabel = frameStrings.details;

export function noticeDetails(details: readonly string[]): TemplateResult | typeof nothing {
  const text = details.join(' ').trim();
  if (text === '') return nothing;
  return html`<details>
    <summary>${detailsLabel}</summary>
    <p>${text}</p>
  </details>`;
}

export const noticeText = ([title, about, ...details]: NoticeText): TemplateResult =>
  html`<p><b>${title}</b> ${about}</p>
    ${noticeDetails(details)}`;

export const detailsStyles = css`
  summary {
    width: fit-content;
    padding: 2px 0;
    color: var(--ink-2);
    cursor: pointer;
  }
  @media (pointer: coarse), (max-width: 699px) {
    summary {
      padding: 12px 0;
    }
  }
`;
