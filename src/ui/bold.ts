import { html, type TemplateResult } from 'lit';

/** Draws the tag `<b>` of a message. */
export const bold = (content: unknown[]): TemplateResult => html`<b>${content}</b>`;

/** The same in the tone of something that needs attention. */
export const boldWarning = (content: unknown[]): TemplateResult => html`<b class="waiting">${content}</b>`;
