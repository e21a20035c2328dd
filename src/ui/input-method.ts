/** Detects the keys of an input method, such as the Enter that confirms a Japanese word. */

const inputMethodKeyCode = 229;

/** Safari sends the key that ends a composition after `compositionend`, and only its code shows it (WebKit bug 165004). */
export const isInputMethodKey = (event: {
  readonly isComposing: boolean;
  readonly keyCode: number;
}): boolean => event.isComposing || event.keyCode === inputMethodKeyCode;
