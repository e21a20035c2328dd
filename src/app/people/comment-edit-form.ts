/** The form in which a comment's author changes it. Like a new comment, the change is a draft until it is saved. */
import { html, type TemplateResult } from 'lit';
import { draftOf, storeDraft } from '../../ui/drafts.ts';
import { draftField, submitDraft } from '../../ui/field.ts';
import type { ContentSession } from '../session/space-session.ts';
import { cardCommentLengthMax } from '../../workspace/model/card-comments.ts';
import { editStrings } from './comment-edit-strings.ts';
import './ws-mentions.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

/** By host: the key of the comment that is being edited in it. */
const edited = new WeakMap<object, string>();

interface Host extends HTMLElement {
  readonly renderRoot: ParentNode;
  readonly updateComplete: Promise<unknown>;
  requestUpdate(): void;
}

export const isEdited = (host: Host, key: string): boolean => edited.get(host) === key;

export async function beginEditing(host: Host, key: string, text: string): Promise<void> {
  if (draftOf(key) === '') storeDraft(key, text);
  edited.set(host, key);
  host.requestUpdate();
  await host.updateComplete;
  host.renderRoot.querySelector<HTMLElement>('.editing textarea')?.focus();
}

export function editForm(
  host: Host,
  session: ContentSession | undefined,
  key: string,
  save: (text: string) => void,
): TemplateResult {
  const close = (): void => {
    storeDraft(key, '');
    edited.delete(host);
    host.requestUpdate();
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    submitDraft((event.currentTarget as HTMLElement).querySelector('textarea'), text => {
      save(text);
      close();
    });
  };
  const keyDown = (event: KeyboardEvent): void => {
    if (isInputMethodKey(event)) return;
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) submit(event);
    if (event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    close();
  };
  return html`<form class="editing" @submit=${submit} @keydown=${keyDown}>
    ${draftField(key, { label: editStrings.edited, lengthMax: cardCommentLengthMax, isMultiline: true })}
    <ws-mentions .session=${session}></ws-mentions>
    <div class="actions">
      <button type="submit" class="button primary">${editStrings.save}</button>
      <button type="button" class="button quiet" @click=${close}>${editStrings.cancel}</button>
    </div>
  </form>`;
}
