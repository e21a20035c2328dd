/** The form in which a link is made, changed and removed. */
import { StateEffect } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { html, nothing, type TemplateResult } from 'lit';
import { escapeInline } from '../../space/pages/escape.ts';
import { safeHref } from '../../workspace/export/safe-href.ts';
import { shownExcerpt } from '../../workspace/text/shown-text.ts';
import { linkAt, linkTo, linkTextRange } from './link-edits.ts';
import { addressAround } from './links.ts';
import { linkFormStrings } from './strings.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

export const linkFormAsked = StateEffect.define();
export const askForLink = (view: EditorView): void => view.dispatch({ effects: linkFormAsked.of(null) });

/** As people type addresses: without `https://`. */
const hrefOf = (typed: string): string | undefined =>
  safeHref(typed) ?? (/^[^\s/@:]+\.[^\s]+$/.test(typed) ? safeHref(`https://${typed}`) : undefined);

export function linkForm(view: EditorView, close: () => void): TemplateResult {
  const { state } = view;
  const link = linkAt(view);
  const address = (link && addressAround(state, link.from)) ?? '';
  const { from, to } = linkTextRange(state);
  const label = shownExcerpt(state.doc.toString(), { from, to });
  const write = (href: string, newLabel?: string): void => {
    close();
    linkTo(view, href, 'input', newLabel);
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    const [typed = '', text = ''] = [...form.querySelectorAll('input')].map(({ value }) => value.trim());
    // A link to a document of this space has an address that nobody could type.
    const href = typed === '' || typed === address ? typed : hrefOf(typed);
    if (href === undefined) {
      form.querySelector('input')?.setAttribute('aria-invalid', 'true');
      form.querySelector('[role=alert]')?.replaceChildren(linkFormStrings.invalid);
    } else write(href, text !== '' && text === label.trim() ? undefined : escapeInline(text || typed));
  };
  const key = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || isInputMethodKey(event)) return;
    event.preventDefault();
    event.stopPropagation();
    close();
  };
  return html`<form @submit=${submit} @keydown=${key}>
    <label
      >${linkFormStrings.address}<input
        type="text"
        inputmode="url"
        aria-label=${linkFormStrings.addressLabel}
        placeholder=${linkFormStrings.paste}
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        .defaultValue=${address}
    /></label>
    <label
      >${linkFormStrings.text}<input
        type="text"
        dir="auto"
        aria-label=${linkFormStrings.textLabel}
        autocomplete="off"
        .defaultValue=${label}
    /></label>
    <div role="alert"></div>
    <p>
      ${address ? html`<button type="button" @click=${() => write('')}>${linkFormStrings.remove}</button>` : nothing}
      <button type="button" @click=${close}>${linkFormStrings.cancel}</button>
      <button type="submit">${address ? linkFormStrings.save : linkFormStrings.create}</button>
    </p>
  </form>`;
}
