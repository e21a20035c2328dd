/**
 * Copies a text that may still be on its way. Safari lets a page write to the clipboard only in the turn of the click,
 * so the promise itself is handed over. Resolves to whether the browser took it. An empty text is not copied.
 */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  const blobOf = (ready: string): Blob => {
    if (ready === '') throw new Error('there is nothing to copy');
    return new Blob([ready], { type: 'text/plain' });
  };
  try {
    if (typeof text !== 'string' && 'ClipboardItem' in globalThis)
      await navigator.clipboard.write([new ClipboardItem({ 'text/plain': text.then(blobOf) })]);
    else {
      const ready = typeof text === 'string' ? text : await text;
      if (ready === '') return false;
      await navigator.clipboard.writeText(ready);
    }
    return true;
  } catch {
    return false;
  }
}
