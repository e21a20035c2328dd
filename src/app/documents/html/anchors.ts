/** HTML links name an element by its id, and Markdown links a heading by its slug. */
import { slugOf } from '../../../workspace/text/headings.ts';
import { isElement, type Element } from './html-tree.ts';

const textIn = ({ children }: Element): string =>
  children
    .map(child => (isElement(child) ? textIn(child) : child.type === 'text' ? child.value : ''))
    .join('');

/** By id or name: the slug of the heading that has it, that follows it directly, or else of its section. */
export function anchorsIn(tree: Element): Map<string, string> {
  const anchors = new Map<string, string>();
  const counts = new Map<string, number>();
  /** Since the last text. */
  let pending: string[] = [];
  let section: string | undefined;
  const settle = (): void => {
    for (const id of pending) if (section !== undefined && !anchors.has(id)) anchors.set(id, section);
    pending = [];
  };
  const visit = (node: Element): void => {
    const { id, name } = node.properties;
    pending.push(...[id, node.tagName === 'a' && name].filter(one => typeof one === 'string'));
    const title = /^h[1-6]$/.test(node.tagName) ? textIn(node).replace(/\s+/g, ' ').trim() : '';
    if (title !== '') {
      const count = counts.get(slugOf(title)) ?? 0;
      counts.set(slugOf(title), count + 1);
      section = slugOf(title) + (count === 0 ? '' : `-${String(count)}`);
    }
    for (const child of node.children)
      if (isElement(child)) visit(child);
      else if (child.type === 'text' && child.value.trim() !== '') settle();
    if (title !== '') settle();
  };
  visit(tree);
  settle();
  return anchors;
}
