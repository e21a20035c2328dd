/** Draws TeX as MathML. The typesetter loads with the first formula, which shows its source until then. */
import type * as Typesetter from './typeset.ts';

let loaded: typeof Typesetter | undefined;

export async function loadTypesetter(): Promise<typeof Typesetter> {
  loaded = await import('./typeset.ts');
  return loaded;
}

/** Does nothing until the typesetter has loaded. */
export const fitToPaper = (root: ParentNode): void => loaded?.fitToPaper(root);

/** `written`: with its dollar signs. */
export function formulaElement(written: string): HTMLElement {
  const element = document.createElement('span');
  element.className = written.startsWith('$$') ? 'formula display' : 'formula';
  element.dataset.tex = written;
  element.textContent = written;
  if (loaded !== undefined) loaded.typeset(element);
  else loadTypesetter().then(({ typeset }) => typeset(element), console.error);
  return element;
}
