/** A new recovery code on the screen, on paper, in a file and on the clipboard. */
import { html, render, type TemplateResult } from 'lit';
import '../export/print.css';
import { startDownload } from '../../ui/download.ts';
import { strings as all } from './strings.ts';

const strings = all.code;

/** Until `signal` aborts, the browser's own Print also prints the code. */
export function printoutOf(code: string, fingerprint: string, signal: AbortSignal): TemplateResult {
  const lines = strings.sheet(fingerprint, Date.now());
  const sheet = Object.assign(document.createElement('article'), { className: 'print-sheet' });
  render(
    html`<h1>${strings.sheetTitle}</h1>
      <h2 translate="no">${code}</h2>
      ${lines.map(line => html`<p>${line}</p>`)}`,
    sheet,
  );
  addEventListener('beforeprint', () => document.body.append(sheet), { signal });
  addEventListener('afterprint', () => sheet.remove(), { signal });
  signal.addEventListener('abort', () => sheet.remove());

  const print = (): void => {
    // Not every phone sends `beforeprint`.
    document.body.append(sheet);
    window.print();
  };
  const copy = async ({ currentTarget }: Event): Promise<void> => {
    const message = await navigator.clipboard.writeText(code).then(
      () => strings.copied,
      () => strings.notCopied,
    );
    (currentTarget as Element).parentElement?.nextElementSibling?.replaceChildren(message);
  };
  const save = (): void =>
    startDownload(
      strings.fileName,
      new Blob([`${[code, '', ...lines].join('\n')}\n`], { type: 'text/plain' }),
    );
  return html`<p>${strings.about}</p>
    <output translate="no" aria-label=${strings.title}>${code}</output>
    <p>${strings.fingerprint(fingerprint)}</p>
    <div class="actions">
      <button type="button" class="button primary" @click=${print}>${strings.print}</button>
      <button type="button" class="button" @click=${copy}>${strings.copy}</button>
      <button type="button" class="button" @click=${save}>${strings.save}</button>
    </div>
    <p></p>`;
}
