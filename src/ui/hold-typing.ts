/**
 * Holds back what a person types while a control loads the field that they mean to type in. Until then the
 * focus is still in the page, where the first letter would replace the selection. Every control that waits for
 * a chunk and then moves the focus uses this. If it opens no field, the keys are dropped, as they are in it.
 */
import { isInputMethodKey } from './input-method.ts';

/** The focused element, followed by the shadow hosts around it. */
function focusPath(): Element[] {
  const path: Element[] = [];
  for (let one = document.activeElement; one; one = one.shadowRoot?.activeElement ?? null) path.unshift(one);
  return path;
}
const focused = (): Element | null => focusPath()[0] ?? null;

const isField = (element: Element | null): element is HTMLElement =>
  element instanceof HTMLElement &&
  (element.isContentEditable || element.matches('textarea, input:not([type=checkbox], [type=radio])'));

/**
 * The held text goes into the next field that gets the focus. The hold ends there, when `opening` settles, at
 * a click, or at Escape. `isForSameField`: the focus is not meant to move, as during a paste.
 */
export function holdTyping<Result>(opening: Promise<Result>, isForSameField = false): Promise<Result> {
  const origin = focused();
  const hold = new AbortController();
  let held = '';
  const release = (): void => {
    if (hold.signal.aborted) return;
    hold.abort();
    const field = focused();
    const text = isForSameField ? held : held.trimEnd() + (held.endsWith(' ') ? ' ' : '');
    if (text === '' || !isField(field) || (field === origin) !== isForSameField) return;
    // oxlint-disable-next-line typescript/no-deprecated -- Nothing else types into every kind of field, with undo.
    document.execCommand('insertText', false, text);
  };
  const releaseIfArrived = (): void => {
    const now = focused();
    if (now !== origin && (isField(now) || focusPath().some(one => one.closest('dialog')))) release();
  };
  const take = (event: Event, text: string): void => {
    event.preventDefault();
    event.stopImmediatePropagation();
    held = text;
  };
  const on = <Type extends keyof WindowEventMap>(
    type: Type,
    handle: (event: WindowEventMap[Type]) => void,
  ): void =>
    addEventListener(
      type,
      event => {
        releaseIfArrived();
        if (!hold.signal.aborted) handle(event);
      },
      { capture: true, signal: hold.signal },
    );
  on('keydown', event => {
    if (isInputMethodKey(event)) return;
    const { key } = event;
    if (key === 'Escape') hold.abort();
    else if (event.metaKey || (event.ctrlKey && !event.getModifierState('AltGraph'))) return;
    else if (key === 'Backspace') take(event, held.replace(/.$/su, ''));
    else if (key === 'Enter') take(event, `${held}\n`);
    else if (key === 'Delete' || key === 'Tab') take(event, held);
    else if (/^.$/u.test(key)) take(event, held + key);
  });
  on('beforeinput', event => take(event, held + (event.data ?? '')));
  if (!isForSameField) {
    on('paste', event => take(event, held + (event.clipboardData?.getData('text/plain') ?? '')));
    // A composition cannot be cancelled, but it ends with the focus.
    on('compositionstart', event => {
      event.stopImmediatePropagation();
      if (isField(origin)) origin.blur();
    });
  }
  on('pointerdown', release);
  // A field selects its text right after it takes the focus.
  addEventListener('focusin', () => queueMicrotask(releaseIfArrived), { signal: hold.signal });
  return opening.finally(release);
}
