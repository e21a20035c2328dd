/**
 * What a joiner sees while the app loads. It is in the page's entry, before any style sheet or catalogue, so it
 * styles itself, and gets its sentence later. The first screen replaces it.
 */
const id = 'first-progress';

export function showFirstProgress(): void {
  const panel = Object.assign(document.createElement('label'), { id });
  panel.style.cssText =
    'position:fixed;inset:0;display:grid;place-content:center;justify-items:center;gap:12px;padding:16px;text-align:center;font:16px system-ui;accent-color:#069';
  panel.append('Peerloom', document.createElement('progress'));
  document.body.append(panel);
}

export function labelFirstProgress(sentence: string): void {
  document.getElementById(id)?.firstChild?.replaceWith(sentence);
}

export function endFirstProgress(): void {
  document.getElementById(id)?.remove();
}
