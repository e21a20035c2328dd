/** Draws TeX as MathML. The typesetter loads with the first formula, which shows its source until then. */
import type { typeset } from './typeset.ts';

let loaded: typeof typeset | undefined;

export async function loadTypesetter(): Promise<typeof typeset> {
  ({ typeset: loaded } = await import('./typeset.ts'));
  return loaded;
}

/** `written`: with its dollar signs. */
export function formulaElement(written: string): HTMLElement {
  const element = document.createElement('span');
  element.className = written.startsWith('$$') ? 'formula display' : 'formula';
  element.dataset.tex = written;
  element.textContent = written;
  if (loaded !== undefined) loaded(element);
  else loadTypesetter().then(draw => draw(element), console.error);
  return element;
}
