/** Carries a highlight through the Markdown parser, as two private-use characters. */
const ends = /[\ue000\ue001]/;

/** The highlight lies inside the text's own marks, which must stay next to what surrounds them. */
export const highlighted = (markdown: string): string =>
  markdown.replace(/^([*_~]*)((?:\\[^]|[^\\]|\\$)*?)([*_~]*)$/, '$1\ue000$2\ue001$3');

/** Wraps what was `highlighted` in elements of this name. */
export function highlight(root: HTMLElement, tag: 'ins' | 'mark'): HTMLElement {
  if (!ends.test(root.textContent)) return root;
  // A bare address would absorb the character that follows it.
  for (const link of root.querySelectorAll('a')) link.href = link.href.replace(/%EE%80%8[01]/g, '');
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const nodes: Text[] = [];
  while (walker.nextNode()) nodes.push(walker.currentNode as Text);
  let isInside = false;
  for (const node of nodes) {
    for (const part of node.data.split(/([\ue000\ue001])/).filter(Boolean))
      if (ends.test(part)) isInside = part === '\ue000';
      else node.before(isInside ? Object.assign(document.createElement(tag), { textContent: part }) : part);
    node.remove();
  }
  return root;
}
