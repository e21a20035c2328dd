/** The modal questions of the guests' page. On a phone they rise from the bottom. */
import { html, nothing, render, type TemplateResult } from 'lit';
import { followKeyboard } from '../../ui/follow-keyboard.ts';
import type { Item } from '../../services/guest-links/view.ts';
import { badgeOf, timeOf, titleOf } from './dates.ts';
import { icons } from './icons.ts';
import { strings } from './strings.ts';

const close = ({ target }: Event): void => (target as Element).closest('dialog')?.close();

/** A dialog opens under the finger. The second half of a double tap must not answer it. */
function ignoreDoubleTap(event: MouseEvent): void {
  if (event.detail < 2 || !(event.target as Element).closest('button')) return;
  event.preventDefault();
  event.stopPropagation();
}

/** Resolves with the fields, and the value of the button that was pressed: empty if the guest went back. */
export function showDialog(
  title: string,
  body: TemplateResult,
  head: TemplateResult = html`<h2 dir="auto">${title}</h2>`,
): Promise<{ choice: string; fields: FormData }> {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.setAttribute('aria-label', title);
  dialog.addEventListener('click', ignoreDoubleTap, { capture: true });
  render(
    html`<form method="dialog">
      <div class="head">
        ${head}
        <button type="button" class="plain" aria-label=${strings().close} @click=${close}>${icons.n}</button>
      </div>
      ${body}
    </form>`,
    dialog,
  );
  followKeyboard(dialog);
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

/** The head of a dialog about a slot. */
export function slotHead(slot: Item, detail: string): TemplateResult {
  const line = [slot.when && slot.label, detail].filter(Boolean).join(' · ');
  return html`${badgeOf(slot)}
    <div>
      <h2 dir="auto">${slot.when ? timeOf(slot) : titleOf(slot)}</h2>
      ${line === '' ? nothing : html`<p dir="auto">${line}</p>`}
    </div>`;
}

/** Enter in a field means `yes`. */
export const choices = (yes: string, no?: string): TemplateResult =>
  html`<div class="pinned">
    ${no && html`<button type="button" @click=${close}>${no}</button>`}
    <button class="primary" value="yes">${yes}</button>
  </div>`;
