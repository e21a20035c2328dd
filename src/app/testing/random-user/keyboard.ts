/**
 * Keys for the focused element, without a round trip to the test runner. A dispatched event has no default
 * action, so the browser's own editing commands perform it.
 */
import type { EditorView } from '@codemirror/view';
import { heldOf } from '../../../space/codemirror/held-changes.ts';
import { isApple } from '../../../ui/keys.ts';
import { microtasks } from './microtasks.ts';

// oxlint-disable-next-line typescript/no-deprecated -- Nothing else edits as a key does.
const edit = (command: string, text?: string): boolean => document.execCommand(command, false, text);

function focused(root: DocumentOrShadowRoot = document): Element | null {
  const element = root.activeElement;
  return (element?.shadowRoot && focused(element.shadowRoot)) ?? element;
}

export function focusedField(): HTMLInputElement | HTMLTextAreaElement | undefined {
  const field = focused();
  return field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement ? field : undefined;
}

/** False if a listener has prevented the default action. */
const send = (event: Event): boolean => focused()?.dispatchEvent(event) === true;
const bubbling = { bubbles: true, cancelable: true, composed: true };

function input(inputType: string, command: string, data?: string): void {
  if (send(new InputEvent('beforeinput', { ...bubbling, inputType, data: data ?? null })))
    edit(command, data);
}

function performDefault({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): void {
  const field = focusedField();
  const start = field?.selectionStart ?? 0;
  const caret = {
    Home: 0,
    End: field?.value.length,
    ArrowLeft: Math.max(0, start - 1),
    ArrowRight: start + 1,
  }[key];
  if (key === 'Backspace') input('deleteContentBackward', 'delete');
  else if (key === 'Delete') input('deleteContentForward', 'forwardDelete');
  else if (key === 'Enter') input('insertLineBreak', 'insertLineBreak');
  else if (caret !== undefined) field?.setSelectionRange(caret, caret);
  else if (key.length === 1 && !ctrlKey && !metaKey && !altKey) input('insertText', 'insertText', key);
  else if (key === 'a') field?.select();
}

/** `name`: a character, or a key in CodeMirror's notation. */
export async function press(name: string): Promise<void> {
  const held = name.replace('Mod-', isApple ? 'Meta-' : 'Ctrl-').split(/-(?!$)/);
  const key = held.pop() ?? '';
  const shiftKey = held.includes('Shift');
  const isLetter = /^[a-z]$/.test(key);
  const init = {
    ...bubbling,
    key: isLetter && shiftKey ? key.toUpperCase() : key,
    keyCode: isLetter ? key.toUpperCase().charCodeAt(0) : 0,
    shiftKey,
    ctrlKey: held.includes('Ctrl'),
    metaKey: held.includes('Meta'),
    altKey: held.includes('Alt'),
  };
  const down = new KeyboardEvent('keydown', init);
  if (send(down)) performDefault(down);
  await microtasks();
  send(new KeyboardEvent('keyup', init));
}

export async function type(text: string): Promise<void> {
  for (const character of text) await press(character === '\n' ? 'Enter' : character);
}

export async function useClipboard(
  action: 'copy' | 'cut' | 'paste',
  clipboardData: DataTransfer,
): Promise<void> {
  const field = focusedField();
  if (send(new ClipboardEvent(action, { ...bubbling, clipboardData })) && field) {
    const selected = field.value.slice(field.selectionStart ?? 0, field.selectionEnd ?? 0);
    if (action === 'paste') input('insertFromPaste', 'insertText', clipboardData.getData('text/plain'));
    else clipboardData.setData('text/plain', selected);
    if (action === 'cut' && selected !== '') input('deleteByCut', 'delete');
  }
  await microtasks();
}

/** Like Chromium on Android, it remembers the word by its offsets, whatever the editor writes around it. */
export async function compose(view: EditorView, word: string): Promise<void> {
  const field = focusedField();
  send(new CompositionEvent('compositionstart', bubbling));
  const from = field?.selectionStart ?? view.state.selection.main.from;
  let to = field?.selectionEnd ?? view.state.selection.main.to;
  // CodeMirror would learn this from changes of its DOM. Edits of the line that are no keys then wait.
  Object.defineProperty(view, 'composing', { value: !field, configurable: true });
  for (let length = 1; length <= word.length; length++) {
    const text = word.slice(0, length);
    if (field) {
      field.setRangeText(text, from, to, 'end');
      send(new InputEvent('input', { ...bubbling, isComposing: true }));
    } else {
      const kept = length > 1 && view.state.sliceDoc(from, to) === text.slice(0, -1) ? length - 1 : 0;
      view.dispatch({
        changes: { from: from + kept, to, insert: text.slice(kept) },
        selection: { anchor: from + length },
        userEvent: 'input.type.compose',
      });
    }
    to = from + length;
    await microtasks();
  }
  Reflect.deleteProperty(view, 'composing');
  send(new CompositionEvent('compositionend', bubbling));
  await microtasks();
  while (heldOf(view.state) !== undefined) await new Promise(resolve => setTimeout(resolve, 25));
}
