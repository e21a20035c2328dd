/** The preview of a table in a file, for cells that were pasted. */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import type { Layout } from './table-layout.ts';
import type { TablePreview } from './table-reader.ts';
import { tablePreview } from './table-preview.ts';
import { styles } from './import-panel.styles.ts';
import { strings } from './table-preview-strings.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

@customElement('ws-paste-preview')
class WsPastePreview extends LitElement {
  static override styles = [base, styles];

  table!: TablePreview;
  answered!: (layout?: Layout) => void;
  @state() layout!: Layout;

  protected override firstUpdated(): void {
    this.renderRoot.querySelector<HTMLElement>('.question select, .primary')?.focus();
  }

  override render(): TemplateResult {
    const { table, layout, answered } = this;
    return html`<section
      class="preview"
      aria-label=${table.name}
      @keydown=${(event: KeyboardEvent) => event.key === 'Escape' && !isInputMethodKey(event) && answered()}
    >
      ${tablePreview({ table, layout, hasMore: false, change: next => (this.layout = next), accept: answered, stop: () => answered() })}
    </section>`;
  }
}

/** Resolves to undefined if the person stops, pastes again, or opens another document. */
export function previewCells(
  field: HTMLElement,
  table: Omit<TablePreview, 'name'> & { readonly name?: string },
): Promise<Layout | undefined> {
  document.querySelector<WsPastePreview>('ws-paste-preview')?.answered();
  const element = Object.assign(new WsPastePreview(), {
    table: { name: strings.pasted, ...table },
    layout: table.guess,
  });
  document.body.append(element);
  const cancel = (): void => element.answered();
  addEventListener('hashchange', cancel);
  return new Promise(resolve => {
    element.answered = layout => {
      removeEventListener('hashchange', cancel);
      element.remove();
      field.focus();
      resolve(layout);
    };
  });
}
