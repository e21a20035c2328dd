/** The title of a document that is not a page. Enter goes on to the first field that adds something. */
import { html, type TemplateResult } from 'lit';
import { tell } from '../../ui/tell.ts';
import { titleLengthMax } from '../../ui/values.ts';

interface Host extends HTMLElement {
  readonly name: string;
  readonly isReader: boolean;
}

export function titleField(host: Host, label: string, placeholder: string): TemplateResult {
  return html`<input
    class="name"
    aria-label=${label}
    placeholder=${host.isReader ? 'Untitled' : placeholder}
    ?readonly=${host.isReader}
    maxlength=${titleLengthMax}
    .value=${host.name}
    @change=${(event: Event) => tell(host, 'title-changed', (event.currentTarget as HTMLInputElement).value)}
    @keydown=${(event: KeyboardEvent) => {
      const next = host.shadowRoot?.querySelector<HTMLInputElement>('input.add');
      if (event.key !== 'Enter' || event.isComposing || !next) return;
      event.preventDefault();
      next.focus();
    }}
  />`;
}
