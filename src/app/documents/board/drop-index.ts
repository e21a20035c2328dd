/** Where a card that is dragged over a column would land. */
import type { Card, Column } from '../../../workspace/model/board.ts';

/**
 * The index of the first element that `isBelow`, or their number. Elements are drawn in order, so
 * only a few of a thousand are measured.
 */
function firstOf(elements: ArrayLike<Element>, isBelow: (element: Element) => boolean): number {
  let [from, to] = [0, elements.length];
  while (from < to) {
    const at = (from + to) >> 1;
    const element = elements[at];
    if (element !== undefined && isBelow(element)) to = at;
    else from = at + 1;
  }
  return from;
}
function middleOf(element: Element): number {
  const { top, height } = element.getBoundingClientRect();
  return top + height / 2;
}

/** Does not count the dragged card itself. `section`: the column's element. */
export function dropIndex(section: HTMLElement, clientY: number, { cards }: Column, dragged: Card): number {
  const lists = section.querySelectorAll('ul');
  const list = lists[firstOf(lists, one => clientY < one.getBoundingClientRect().bottom)];
  const before =
    list?.children[firstOf(list.children, one => clientY < middleOf(one))] ??
    list?.nextElementSibling?.firstElementChild;
  const key = before?.querySelector<HTMLElement>('.card')?.dataset.key;
  const at = key === undefined ? cards.length : cards.findIndex(card => card.key === key);
  const from = cards.findIndex(card => card.key === dragged.key);
  return from !== -1 && from < at ? at - 1 : at;
}
