/**
 * Converts what pasted HTML expresses by a tag or a class (superscripts, checkboxes) into text that Markdown
 * can hold.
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
import { inScript, readsOnTheLine, signOf } from './raised-text.ts';

const has = (node: Element, test: (inner: Element) => boolean): boolean =>
  node.children.some(child => isElement(child) && (test(child) || has(child, test)));

/** A superscript or a subscript as text: 10⁶, H₂O, or e^(ix). Undefined: `node` is neither. */
export function scriptOf(node: Element): Child[] | undefined {
  const align = node.tagName === 'span' ? styleOf(node, 'vertical-align') : '';
  const kind = node.tagName === 'sup' ? 'super' : node.tagName === 'sub' ? 'sub' : align;
  if (kind !== 'super' && kind !== 'sub') return undefined;
  if (readsOnTheLine(textOf(node))) return undefined;
  const isLinked = has(node, inner => inner.tagName === 'a' && /^https?:/.test(inner.properties.href ?? ''));
  if (isLinked)
    return [{ type: 'text', value: `${signOf(kind)}(` }, ...node.children, { type: 'text', value: ')' }];
  return [{ type: 'text', value: inScript(textOf(node), kind) }];
}

const done = /^(?:checked|done|completed|is-checked|checkbox-on|to-do-children-checked|.*listitemchecked)$/i;
const open = /^(?:unchecked|checkbox-off|to-do-children-unchecked|.*listitemunchecked)$/i;
const taskList = /^(?:check-?list|to-?do-?list|(?:inline-|contains-)?task-?list)$/i;

function stateOf(node: Element): boolean | undefined {
  const declared = String(
    node.properties.dataChecked ??
      node.properties.dataList ??
      node.properties.ariaChecked ??
      styleOf(node, '--en-checked'),
  );
  const classes = classesOf(node);
  if (/^(?:true|checked)$/.test(declared) || classes.some(name => done.test(name))) return true;
  return /^(?:false|unchecked)$/.test(declared) || classes.some(name => open.test(name)) ? false : undefined;
}

/** Gives the items of a list the checkboxes that Notion, Confluence, Quill and others draw from a class. */
export function markTasks(list: Element): void {
  const items = list.children.filter(child => isElement(child, 'li'));
  const isTaskList =
    classesOf(list).some(name => taskList.test(name)) ||
    styleOf(list, '--en-todo') === 'true' ||
    items.some(item => stateOf(item) === true);
  for (const item of items) {
    const own = item.children
      .filter(child => isElement(child))
      .filter(child => !/^[uo]l$/.test(child.tagName));
    const state = [item, ...own, list].map(stateOf).find(one => one !== undefined);
    if (state === undefined && !isTaskList) continue;
    if (item.properties.role === 'checkbox' || has(element('li', own), inner => inner.tagName === 'input'))
      continue;
    const rest = item.children.slice(item.children.findIndex(child => !isBlank(child)));
    // The box belongs on the item's first line.
    const [first, ...others] = rest;
    const box = element('input', [], { type: 'checkbox', checked: state === true });
    item.children = [
      box,
      ...(isElement(first, 'p', 'div') && !isBlank(first) ? [...first.children, ...others] : rest),
    ];
  }
}

/** In a cell, Notion draws a checkbox from a class, and sets tags apart by their colours alone. */
export function markProperties(cell: Element): void {
  const hasClass = (node: Child | undefined, name: string): node is Element =>
    isElement(node) && classesOf(node).includes(name);
  cell.children = cell.children.flatMap((child, at, all): Child[] => {
    if (hasClass(child, 'checkbox')) return [{ type: 'text', value: stateOf(child) === true ? '☑' : '☐' }];
    const isFurtherTag = hasClass(child, 'selected-value') && hasClass(all[at - 1], 'selected-value');
    return isFurtherTag ? [{ type: 'text', value: ', ' }, child] : [child];
  });
}
