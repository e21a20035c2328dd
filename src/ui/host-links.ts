/** The legal notice and the contact that the host has named (signaling-server/http/page-settings.ts). */
import { html, type TemplateResult } from 'lit';

/** A link for each that is named. They open in a new tab, so that the page stays open. */
export function hostLinks(labels: Readonly<Record<'notice' | 'contact', string>>): TemplateResult[] {
  return (['notice', 'contact'] as const).flatMap(name => {
    const href = document.querySelector<HTMLMetaElement>(`meta[name="peerloom-${name}"]`)?.content;
    return href === undefined
      ? []
      : html`<a href=${href} target="_blank" rel="noreferrer">${labels[name]}</a>`;
  });
}
