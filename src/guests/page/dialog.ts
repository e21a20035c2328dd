/** The modal questions of the guests' page. */
import { html, render, type TemplateResult } from 'lit';

/** Resolves with the fields, and the value of the button that was pressed: empty if the guest went back. */
export function showDialog(
  title: string,
  body: TemplateResult,
): Promise<{ choice: string; fields: FormData }> {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.setAttribute('aria-label', title);
  render(
    html`<form method="dialog">
      <h2 dir="auto">${title}</h2>
      ${body}
    </form>`,
    dialog,
  );
  dialog.showModal();
  return new Promise(resolve => {
    dialog.addEventListener('close', () => {
      resolve({
        choice: dialog.returnValue,
        fields: new FormData(dialog.querySelector('form') ?? undefined),
      });
      dialog.remove();
    });
  });
}

/** Enter in a field means `yes`. */
export const choices = (no: string, yes: string): TemplateResult =>
  html`<div class="actions">
    <button type="button" @click=${({ target }: Event) => (target as Element).closest('dialog')?.close()}>
      ${no}
    </button>
    <button class="primary" value="yes">${yes}</button>
  </div>`;
