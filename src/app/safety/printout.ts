/** A new recovery code on the screen, on paper, in a file and on the clipboard. */
import { html, render, type TemplateResult } from 'lit';
import '../export/print.css';
import { saveFile } from '../../ui/save-file.ts';
import { strings as all } from './strings.ts';

const words = all.code;

/** Until `signal` aborts, the browser's own Print also prints the code. */
export function printoutOf(code: string, fingerprint: string, signal: AbortSignal): TemplateResult {
  const lines = words.sheet(fingerprint, Date.now());
  const sheet = Object.assign(document.createElement('article'), { className: 'print-sheet' });
  render(
    html`<h1>${words.sheetTitle}</h1>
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
    const said = await navigator.clipboard.writeText(code).then(
      () => words.copied,
      () => words.notCopied,
    );
    (currentTarget as Element).parentElement?.nextElementSibling?.replaceChildren(said);
  };
  const save = (): void =>
    saveFile(words.fileName, new Blob([`${[code, '', ...lines].join('\n')}\n`], { type: 'text/plain' }));
  return html`<p>${words.about}</p>
    <output translate="no" aria-label=${words.title}>${code}</output>
    <p>${words.fingerprint(fingerprint)}</p>
    <div class="actions">
      <button type="button" class="button primary" @click=${print}>${words.print}</button>
      <button type="button" class="button" @click=${copy}>${words.copy}</button>
      <button type="button" class="button" @click=${save}>${words.save}</button>
    </div>
    <p></p>`;
}
