/**
 * On iOS the keyboard covers the page instead of shrinking it. Until the dialog closes, it gets `--covered` and
 * `--visible`, by which its styles keep it above the keyboard.
 */
export function followKeyboard(dialog: HTMLDialogElement): void {
  const viewport = visualViewport;
  if (viewport === null) return;
  const closed = new AbortController();
  const measure = (): void => {
    // Someone who has zoomed in moves around the page as it is.
    const isZoomed = viewport.scale > 1.01;
    const coveredPx = isZoomed ? 0 : Math.max(0, innerHeight - viewport.height - viewport.offsetTop);
    dialog.style.setProperty('--covered', `${String(coveredPx)}px`);
    dialog.style.setProperty('--visible', isZoomed ? '' : `${String(viewport.height)}px`);
  };
  for (const type of ['resize', 'scroll']) viewport.addEventListener(type, measure, closed);
  dialog.addEventListener('close', () => dialog.open || closed.abort(), closed);
  measure();
}
