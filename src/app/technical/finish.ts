/** Finishes the code and the formulas of a rendered page (page-elements.ts). */
import { loadTypesetter } from './formula.ts';
import { loadLanguage, tokensOf } from './highlight.ts';
import { languageName } from './languages.ts';

function colour(code: Element, info: string): void {
  const text = code.textContent;
  const parts: (Node | string)[] = [];
  let end = 0;
  for (const { from, to, className } of tokensOf(info, text)) {
    const token = Object.assign(document.createElement('span'), {
      className,
      textContent: text.slice(from, to),
    });
    parts.push(text.slice(end, from), token);
    end = to;
  }
  if (end > 0) code.replaceChildren(...parts, text.slice(end));
}

/**
 * Gives each code block its colours and a head with its language. What has loaded before is drawn before this
 * returns. The promise resolves once the rest is, and rejects if a chunk does not load.
 */
export async function finishBlocks(root: ParentNode, action?: (code: Element) => Node): Promise<void> {
  const waits: Promise<unknown>[] = root.querySelector('.formula') === null ? [] : [loadTypesetter()];
  for (const code of root.querySelectorAll<HTMLElement>('pre:not(.code-block) > code')) {
    const info = code.dataset.info ?? '';
    const head = document.createElement('span');
    head.className = 'code-head';
    head.dataset.language = languageName(info);
    if (action !== undefined) head.append(action(code));
    code.parentElement?.classList.add('code-block');
    code.before(head);
    // It scrolls sideways, also by keyboard.
    code.tabIndex = 0;
    // The marks of competing versions matter more than colours.
    if (code.childElementCount > 0) continue;
    const loading = loadLanguage(info);
    if (loading === undefined) colour(code, info);
    else waits.push(loading.then(() => colour(code, info)));
  }
  await Promise.all(waits);
}
