/** Finds the text on a screen that is cut off, or is not in the pseudo-language. */
import type { Page } from '@playwright/test';

/** Runs in the page. Returns all text that is shown or announced, that which is cut off, and the components that hold text. */
function readInPage() {
  const components = new Set<string>();
  const texts: string[] = [];
  const clipped: string[] = [];
  const parentOf = (element: Element) => element.parentElement ?? (element.getRootNode() as ShadowRoot).host;
  const isCutByAncestor = (element: Element): boolean => {
    const { left, right } = element.getBoundingClientRect();
    for (let outer = parentOf(element); outer !== document.documentElement; outer = parentOf(outer)) {
      const { overflowX, position } = getComputedStyle(outer);
      if (/auto|scroll/.test(overflowX) && outer.matches('.columns, table, [class*=scroll], [role=toolbar]'))
        return false;
      const box = outer.getBoundingClientRect();
      if (overflowX !== 'visible' && box.width > 1 && (right > box.right + 1 || left < box.left - 1))
        return true;
      if (position === 'fixed') break;
    }
    return right > innerWidth + 1 && left < innerWidth;
  };
  const walk = (root: ParentNode): void => {
    for (const element of root.querySelectorAll<HTMLElement>('*')) {
      if (element.shadowRoot !== null) walk(element.shadowRoot);
      if (!(element.closest('select') ?? element).checkVisibility({ visibilityProperty: true })) continue;
      const own = [...element.childNodes, ...(element.shadowRoot?.childNodes ?? [])]
        .map(node => (node instanceof Text ? node.data : ''))
        .join('');
      const labels = ['aria-label', 'aria-description', 'title', 'placeholder', 'alt'];
      if (element.closest('[translate=no]') === null)
        texts.push(own, ...labels.map(name => element.getAttribute(name) ?? ''));
      if (own.trim() !== '' || element.hasAttribute('aria-label'))
        for (let outer = element; outer !== document.body; outer = parentOf(outer) as HTMLElement)
          if (outer.localName.includes('-')) components.add(outer.localName);
      const isDrawn =
        element.getBoundingClientRect().width > 1 && element.closest('.sr-only, .cm-content') === null;
      // The sidebar shortens documents' titles in any language.
      if (!/\p{L}/u.test(own) || !isDrawn || element.matches('a > .title')) continue;
      const { overflowX } = getComputedStyle(element);
      const isOver =
        element instanceof HTMLElement &&
        element.clientWidth > 0 &&
        element.scrollWidth > element.clientWidth + 1;
      if ((isOver && overflowX !== 'auto') || isCutByAncestor(element))
        clipped.push(`${element.localName}.${element.classList.value}: ${own.trim().slice(0, 60)}`);
    }
  };
  walk(document.body);
  return { texts, clipped, components: [...components] };
}

const wordsOf = (text: string): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? [];
const dateWords = (['long', 'short'] as const).flatMap(width =>
  Array.from({ length: 12 }, (_, month) =>
    wordsOf(new Date(2030, month).toLocaleDateString('de', { month: width, weekday: width, day: 'numeric' })),
  ).flat(),
);
/** What `Intl` writes in German, and proper names. */
const allowed = new Set([...dateWords, ...wordsOf('und oder Uhr Peerloom Aa Europe Berlin Instagram')]);
/** Web addresses, and the numbered files that the journeys add. */
const address = /\S+:\/\/\S+|localhost\S*|\b\d\.[a-z]+/g;
const isEnglish = (word: string): boolean => /[aeiou]/.test(word) && !/\d/.test(word) && !allowed.has(word);

export async function readScreen(page: Page) {
  const { texts, clipped, components } = await page.evaluate(readInPage);
  const untranslated = texts.filter(text => wordsOf(text.replace(address, '')).some(isEnglish));
  return { untranslated, clipped, components };
}
