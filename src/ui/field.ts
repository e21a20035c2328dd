/**
 * The text field for titles, names, tags and drafts.
 *
 * An `<input .value=… @change=…>` loses text in three ways: a reload comes before `change`, a render
 * replaces what is being typed, and Lit reuses the element for another document. This field saves
 * at every keystroke, ignores renders between the first keystroke and leaving it, and gets a new
 * element for each id. It is a `<textarea>` so that long text wraps.
 */
import { html, noChange, nothing } from 'lit';
import { Directive, directive, type ElementPart } from 'lit/directive.js';
import { keyed } from 'lit/directives/keyed.js';
import { draftOf, storeDraft } from './drafts.ts';
import { isLetter } from './letter-key.ts';
import { titleLengthMax } from '../base/values.ts';
import { isInputMethodKey } from './input-method.ts';

/** One period of typing, from the first keystroke until the person leaves the field. */
export interface Typing {
  /** The stored text before the first keystroke. */
  readonly before: string;
  /** What the field showed when it was last saved. */
  previous: string;
}

/** Where the text of a field is stored. */
export interface StoredText {
  /** Unique among all documents. */
  readonly id: string;
  read(): string;
  write(text: string, typing: Typing): void;
  /** The next write replaces `unseen`, which someone else wrote while this person was typing. */
  overwrites?(unseen: string): void;
  /**
   * Returns a function that asks the person, if the change needs their confirmation. The text is
   * then only a draft until they leave the field and agree.
   */
  confirmation?(text: string, typing: Typing): (() => Promise<boolean>) | undefined;
}

export interface FieldOptions {
  /** Undefined if a `<label>` is around it. */
  readonly label?: string | undefined;
  readonly className?: string;
  readonly placeholder?: string;
  readonly lengthMax?: number;
  readonly isReadOnly?: boolean;
  /** Blank text is never saved, and leaving the field blank restores what it had. */
  readonly isRequired?: boolean;
  /** Enter adds a line; otherwise it calls `entered`. */
  readonly isMultiline?: boolean;
  /** It holds a person's own name. */
  readonly isName?: boolean;
  /** Escape restores what it had, and leaves it. */
  readonly isCancellable?: boolean;
  /** By default Enter leaves the field. */
  readonly entered?: (element: HTMLTextAreaElement) => void;
  readonly left?: () => void;
  /** Handles `paste` and `drop`. */
  readonly pasted?: (event: ClipboardEvent | DragEvent) => void;
}

const growsByItself = CSS.supports('field-sizing', 'content');

class Binding extends Directive {
  #element!: HTMLTextAreaElement;
  #stored!: StoredText;
  #options!: FieldOptions;
  #isBound = false;
  #typing: Typing | undefined;
  /** The stored text as this field last showed or wrote it. */
  #known = '';
  /** The text waits as a draft for the person's confirmation. */
  #isUnconfirmed = false;
  #isAsking = false;

  render(_stored: StoredText, _options: FieldOptions): typeof noChange {
    return noChange;
  }

  override update({ element }: ElementPart, [stored, options]: [StoredText, FieldOptions]): typeof noChange {
    this.#stored = stored;
    this.#options = options;
    if (!this.#isBound) this.#bind(element as HTMLTextAreaElement);
    else if (this.#typing === undefined) this.#show();
    return noChange;
  }

  #bind(element: HTMLTextAreaElement): void {
    this.#isBound = true;
    this.#element = element;
    element.addEventListener('input', () => this.#input());
    element.addEventListener('keydown', event => this.#key(event));
    // A phone's keyboard reports Enter only in this way.
    element.addEventListener('beforeinput', event => {
      if (event.inputType === 'insertLineBreak') this.#enter(event);
    });
    // The element is still the active one if only the window lost the focus, or a render moved it.
    element.addEventListener('blur', () =>
      queueMicrotask(() => {
        if ((element.getRootNode() as ShadowRoot).activeElement !== element) this.#leave();
      }),
    );
    this.#show();
    if (!growsByItself) new ResizeObserver(() => requestAnimationFrame(() => this.#grow())).observe(element);
    const draft = this.#stored.confirmation === undefined ? '' : draftOf(this.#stored.id);
    if (draft === '' || element.readOnly) return;
    this.#typing = { before: this.#known, previous: this.#known };
    this.#isUnconfirmed = true;
    element.value = draft;
    queueMicrotask(() => element.focus());
  }

  #show(): void {
    const element = this.#element;
    this.#known = this.#stored.read();
    if (element.value === this.#known) return;
    // Only the part that differs, so that a caret which rests in the field keeps its position.
    const [old, text] = [element.value, this.#known];
    const most = Math.min(old.length, text.length);
    let [start, end] = [0, 0];
    while (start < most && old[start] === text[start]) start++;
    while (end < most - start && old.at(-1 - end) === text.at(-1 - end)) end++;
    if (element.matches(':focus'))
      element.setRangeText(text.slice(start, text.length - end), start, old.length - end);
    else element.value = text;
    this.#grow();
  }

  #grow(): void {
    const element = this.#element;
    if (growsByItself || !element.isConnected) return;
    element.style.height = 'auto';
    element.style.height = `${String(element.scrollHeight + element.offsetHeight - element.clientHeight)}px`;
  }

  #input(): void {
    const element = this.#element;
    const { isMultiline = false, isRequired = false } = this.#options;
    if (!isMultiline && element.value.includes('\n')) {
      const { selectionStart, selectionEnd } = element;
      element.value = element.value.replaceAll('\n', ' ');
      element.setSelectionRange(selectionStart, selectionEnd);
    }
    this.#grow();
    const { value } = element;
    const typing = (this.#typing ??= { before: this.#known, previous: this.#known });
    this.#isUnconfirmed ||= this.#stored.confirmation?.(value, typing) !== undefined;
    if (this.#isUnconfirmed) storeDraft(this.#stored.id, value);
    else if (!isRequired || value.trim() !== '') this.#write(value, typing);
  }

  #write(text: string, typing: Typing): void {
    const stored = this.#stored;
    const current = stored.read();
    if (current !== this.#known) stored.overwrites?.(current);
    stored.write(text, typing);
    typing.previous = text;
    this.#known = stored.read();
  }

  #key(event: KeyboardEvent): void {
    if (isInputMethodKey(event)) return;
    if (event.key === 'Enter') this.#enter(event);
    else if (event.key === 'Escape' && this.#options.isCancellable === true) {
      event.stopPropagation();
      this.#cancel();
      this.#element.blur();
    } else if (
      // While there is typing to undo, these keys belong to the field and not to the document.
      (event.ctrlKey || event.metaKey) &&
      (isLetter(event, 'Z') || isLetter(event, 'Y')) &&
      this.#typing !== undefined
    )
      event.stopPropagation();
  }

  #enter(event: Event): void {
    const { isMultiline, entered = element => element.blur() } = this.#options;
    if (isMultiline === true) return;
    event.preventDefault();
    if (!this.#isUnconfirmed) this.#finish();
    entered(this.#element);
    // It may have submitted a draft.
    if (this.#typing === undefined) this.#show();
  }

  #leave(): void {
    const { value } = this.#element;
    const typing = this.#typing;
    // If the screen has gone, an unconfirmed draft waits for the person to return.
    if (this.#isAsking || !this.#element.isConnected) return;
    if (this.#isUnconfirmed && typing !== undefined && value.trim() !== '') void this.#confirm(value, typing);
    else {
      this.#finish();
      this.#options.left?.();
    }
  }

  async #confirm(text: string, typing: Typing): Promise<void> {
    this.#isAsking = true;
    const isAgreed = (await this.#stored.confirmation?.(text, typing)?.()) ?? true;
    this.#isAsking = false;
    if (isAgreed) this.#write(text, typing);
    this.#end();
    this.#options.left?.();
  }

  #finish(): void {
    if (this.#options.isRequired === true && this.#element.value.trim() === '') this.#cancel();
    else this.#end();
  }

  #cancel(): void {
    const typing = this.#typing;
    if (typing !== undefined && typing.previous !== typing.before && this.#stored.read() === this.#known)
      this.#write(typing.before, typing);
    this.#end();
  }

  #end(): void {
    if (this.#isUnconfirmed) storeDraft(this.#stored.id, '');
    this.#isUnconfirmed = false;
    this.#typing = undefined;
    this.#show();
  }
}
const bind = directive(Binding);

export function field(stored: StoredText, options: FieldOptions): unknown {
  const { label, className = '', placeholder, lengthMax = titleLengthMax, isName = false, pasted } = options;
  return keyed(
    stored.id,
    html`<textarea
      class="text-field ${className}"
      rows="1"
      dir="auto"
      data-field=${stored.id}
      aria-label=${label ?? nothing}
      placeholder=${placeholder ?? nothing}
      maxlength=${lengthMax}
      autocomplete=${isName ? 'nickname' : 'off'}
      autocapitalize=${isName ? 'words' : 'sentences'}
      spellcheck=${isName ? 'false' : 'true'}
      enterkeyhint=${options.isMultiline === true ? 'enter' : 'done'}
      ?readonly=${options.isReadOnly === true}
      @paste=${pasted}
      @drop=${pasted}
      ${bind(stored, options)}
    ></textarea>`,
  );
}

/**
 * A field for text that becomes a change only when it is submitted. Enter calls `submit` or, without
 * it, submits the form around the field.
 */
export function draftField(id: string, options: FieldOptions, submit?: (text: string) => void): unknown {
  const stored = { id, read: () => draftOf(id), write: (text: string) => storeDraft(id, text) };
  return field(stored, {
    ...options,
    entered: element => (submit === undefined ? element.form?.requestSubmit() : submitDraft(element, submit)),
  });
}

/** Empties a `draftField` and passes on its text, unless it is blank. */
export function submitDraft(element: HTMLTextAreaElement | null, submit: (text: string) => void): void {
  const text = element?.value.trim() ?? '';
  if (element === null || text === '') return;
  submit(text);
  storeDraft(element.dataset.field ?? '', '');
  element.value = '';
  element.style.removeProperty('height');
}
