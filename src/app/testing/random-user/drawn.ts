/** Reads a page from the elements that show it. */
import type { Drawn, DrawnLine, Grid } from './driver.ts';

/** For an editor, a reading view or rendered Markdown. It uses nothing outside itself, so Playwright can run it in a page. */
export function drawnIn(root: Element): Drawn {
  const lines: DrawnLine[] = [];
  const tables: Grid[] = [];
  const blank = { text: '', isCode: false, isTicked: false, number: '', item: '' };
  let line = { ...blank };
  const endLine = (): void => {
    if (line.text.trim() !== '') lines.push({ ...line, text: line.text.trim() });
    line = { ...blank };
  };
  const textOf = (node: Node): string => {
    if (!(node instanceof Element))
      return node instanceof Text ? node.data.replace(/[\u2060\u200b]/g, '') : '';
    if (node.matches('.cm-conflicts ~ span, .cm-peer-caret, .cm-removed, [aria-hidden=true]')) return '';
    return node.localName === 'br' ? '\n' : [...node.childNodes].map(textOf).join('');
  };
  const cellOf = (cell: Element): string =>
    cell.querySelector<HTMLInputElement>('input, textarea')?.value ?? textOf(cell);
  const itemOf = (element: Element): string => {
    const isTask = element.querySelector('input')?.closest('li, .md-li') === element;
    const sign = element.matches('li')
      ? line.number || '•'
      : (element.querySelector('.md-dot')?.textContent ?? '');
    let depth = Number(/md-li-(\d+)/.exec(element.className)?.[1] ?? 1) - 1;
    for (let outer = element.parentElement; outer; outer = outer.parentElement)
      if (outer.matches('li')) depth++;
    return '→'.repeat(depth) + (isTask ? '☐' : sign);
  };
  const read = (node: Node): void => {
    if (node instanceof HTMLTableElement) tables.push([...node.rows].map(row => [...row.cells].map(cellOf)));
    else if (node instanceof HTMLInputElement) line.isTicked = node.checked;
    else if (node instanceof Text)
      for (const [n, part] of textOf(node).split('\n').entries()) {
        if (n > 0) endLine();
        line.text += part;
        line.isCode ||= Boolean(node.parentElement?.closest('code'));
      }
    else if (
      node instanceof Element &&
      !node.matches('.by, .md-dot, .md-hash, .cm-placeholder, .cm-removed')
    ) {
      const isBlock = node.matches('div, p, li, pre, br, h1, h2, h3, h4, h5, h6');
      if (isBlock && line.text !== '') endLine();
      const list = node.parentElement;
      if (list instanceof HTMLOListElement)
        line.number = `${String(list.start + [...list.children].indexOf(node))}.`;
      if (node.matches('li, .md-li')) line.item = itemOf(node);
      // The editor shows the mark of an empty heading.
      const isEmptyHeading =
        node.role === 'heading' && textOf(node) === `${'#'.repeat(Number(node.ariaLevel))} `;
      if (!isEmptyHeading) node.childNodes.forEach(read);
      if (isBlock) endLine();
    }
  };
  read(root);
  endLine();
  return { lines, tables };
}
