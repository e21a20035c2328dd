/** A field with `maxlength` silently drops what does not fit, also the end of a paste. This reports it. */

/** `exceeded` is called with the field and its limit. Returns a function that stops the watch. */
export function watchLengthLimits(
  root: EventTarget,
  exceeded: (field: HTMLInputElement | HTMLTextAreaElement, lengthMax: number) => void,
): () => void {
  const check = (event: Event): void => {
    const [field] = event.composedPath();
    if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return;
    const { data, dataTransfer } = event as InputEvent;
    const inserted = (data ?? dataTransfer?.getData('text/plain') ?? '').length;
    if (field.maxLength < 0 || inserted === 0) return;
    const replaced = (field.selectionEnd ?? 0) - (field.selectionStart ?? 0);
    if (field.value.length - replaced + inserted > field.maxLength) exceeded(field, field.maxLength);
  };
  root.addEventListener('beforeinput', check);
  return () => root.removeEventListener('beforeinput', check);
}

/** Shows `message` at the field until its next change, also in a modal dialog. What the field holds stays valid. */
export function showAtField(field: HTMLInputElement | HTMLTextAreaElement, message: string): void {
  // After the edit and its `input` event, whose handlers may set the validity themselves.
  setTimeout(() => {
    if (field.validity.customError || !field.isConnected) return;
    const shown = new AbortController();
    const clear = (): void => {
      if (field.validationMessage === message) field.setCustomValidity('');
      shown.abort();
    };
    field.setCustomValidity(message);
    field.reportValidity();
    // Each way to submit begins with one of these. In Safari a click on a button does not blur the field.
    for (const type of ['keydown', 'beforeinput', 'pointerdown', 'click', 'focusout'])
      addEventListener(type, clear, { capture: true, signal: shown.signal });
    field.addEventListener('blur', clear, { signal: shown.signal });
  });
}
