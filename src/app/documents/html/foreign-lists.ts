/**
 * Normalises lists in pasted HTML. Word writes paragraphs that only their style marks as a list, and Word
 * Online writes one list per line. Google Docs puts a nested list beside its item instead of inside it. All
 * of them record each item's depth, so the lists are rebuilt from that.
 */
import {
  classesOf,
  element,
  isBlank,
  isElement,
  styleOf,
  textOf,
  type Child,
  type Element,
} from './html-tree.ts';

interface Item {
  readonly level: number;
  readonly isOrdered: boolean;
  readonly start: number;
  readonly item: Element;
}

/** `siblings`, with everything that looks like one list merged into one. */
export function withLists(siblings: readonly Child[]): Child[] {
  const result: Child[] = [];
  let items: Item[] = [];
  const end = (): void => {
    result.push(...nested(items));
    items = [];
  };
  for (const node of siblings) {
    const paragraph = itemOfWord(node);
    const list = listIn(node);
    if (paragraph !== undefined) items.push(paragraph);
    else if (list !== undefined) {
      const more = itemsOf(list, 1);
      // Lists without a recorded depth stay separate.
      if (!saysLevel(list)) end();
      items.push(...more);
      if (!saysLevel(list)) end();
    } else if (items.length === 0 || !isBlank(node)) {
      end();
      result.push(node);
    }
  }
  end();
  return result;
}

/** Word: `mso-list:l0 level2 lfo1`, and the mark as text in a `span` of its own. */
function itemOfWord(node: Child): Item | undefined {
  if (!isElement(node, 'p', 'div')) return undefined;
  const level = /\blevel(\d)/.exec(styleOf(node, 'mso-list'))?.[1];
  if (level === undefined) return filteredItem(node);
  const marks: string[] = [];
  const children = withoutMark(node.children, marks);
  return markedItem(Number(level), marks.join('').replace(/[\s\u00a0]+/g, ''), children);
}

const pointsIn: Readonly<Record<string, number>> = { in: 72, cm: 28.35, pt: 1 };

/** In Word's “filtered” web pages only the class is left, a mark with spaces after it, and a margin. */
function filteredItem(node: Element): Item | undefined {
  if (!classesOf(node).some(name => name.startsWith('MsoListParagraph'))) return undefined;
  const [all, mark = ''] = /^\s*(\S{1,8})\s{2,}/.exec(textOf(node)) ?? [];
  if (all === undefined) return undefined;
  const [, margin = '0', unit = ''] = /^([\d.]+)(\w+)/.exec(styleOf(node, 'margin-left')) ?? [];
  // A level is half an inch.
  const level = Math.max(1, Math.round((Number(margin) * (pointsIn[unit] ?? 0)) / 36) || 1);
  return markedItem(level, mark, withoutFirst(node.children, { units: all.length }));
}

function withoutFirst(children: readonly Child[], left: { units: number }): Child[] {
  return children.map(child => {
    if (isElement(child)) return { ...child, children: withoutFirst(child.children, left) };
    const value = child.value.slice(left.units);
    left.units -= child.value.length - value.length;
    return { ...child, value };
  });
}

function markedItem(level: number, mark: string, children: readonly Child[]): Item {
  return {
    level,
    isOrdered: /[\p{L}\p{N}][.)\]、．]$/u.test(mark),
    start: Number(/\d+(?=\D*$)/.exec(mark)?.[0] ?? 1),
    item: element('li', children),
  };
}

function withoutMark(children: readonly Child[], marks: string[]): Child[] {
  return children.flatMap((child): Child[] => {
    if (!isElement(child)) return [child];
    if (styleOf(child, 'mso-list') !== 'ignore')
      return [{ ...child, children: withoutMark(child.children, marks) }];
    marks.push(textOf(child));
    return [];
  });
}

/** The list that `node` is, or holds alone. */
function listIn(node: Child): Element | undefined {
  if (isElement(node, 'ul', 'ol')) return node;
  if (!isElement(node, 'div')) return undefined;
  const [only, ...others] = node.children.filter(child => !isBlank(child));
  return only !== undefined && others.length === 0 ? listIn(only) : undefined;
}

const levelOf = (item: Element, list: Element): number | undefined => {
  // In files from Google Docs the list's class name ends with its level, counted from 0.
  const inClass = Number(/\blst-kix_\S+-(\d)\b/.exec(classesOf(list).join(' '))?.[1]) + 1;
  const level = Number(item.properties.ariaLevel ?? item.properties.dataAriaLevel ?? inClass);
  return level >= 1 && level <= 20 ? level : undefined;
};
const saysLevel = (list: Element): boolean =>
  list.children.some(child => isElement(child, 'li') && levelOf(child, list) !== undefined);

function itemsOf(list: Element, depth: number): Item[] {
  let number = Number(list.properties.start ?? 1) || 1;
  return list.children.flatMap((child): Item[] => {
    if (isElement(child, 'ul', 'ol')) return itemsOf(child, depth + 1);
    if (isBlank(child) && !isElement(child, 'li')) return [];
    const item = isElement(child, 'li') ? child : element('li', [child]);
    const isOrdered = list.tagName === 'ol';
    return [{ level: levelOf(item, list) ?? depth, isOrdered, start: number++, item }];
  });
}

function nested(items: readonly Item[]): Element[] {
  const lists: Element[] = [];
  const open: { readonly level: number; readonly list: Element }[] = [];
  for (const { level, isOrdered, start, item } of items) {
    const tagName = isOrdered ? 'ol' : 'ul';
    while ((open.at(-1)?.level ?? 0) > level) open.pop();
    // Another kind of list begins beside it.
    if (open.at(-1)?.level === level && open.at(-1)?.list.tagName !== tagName) open.pop();
    if (open.at(-1)?.level !== level) {
      const list = element(tagName, [], isOrdered ? { start } : {});
      const above = open.at(-1)?.list.children.at(-1);
      if (isElement(above)) above.children.push(list);
      else lists.push(list);
      open.push({ level, list });
    }
    open.at(-1)?.list.children.push(item);
  }
  return lists;
}
