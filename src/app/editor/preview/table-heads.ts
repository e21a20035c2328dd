/**
 * Keeps the head of a long table in view while the page scrolls. `position: sticky` cannot: the table's box scrolls
 * sideways, and so is what the head would stick to.
 */

/** `scroller` scrolls the page whose tables are in `root`. */
export function pinTableHeads(scroller: Element, root: ParentNode): void {
  const { top } = scroller.getBoundingClientRect();
  const shifts = [...root.querySelectorAll('table')].map(table => {
    const box = table.getBoundingClientRect();
    // The last row pushes the head away.
    const room =
      box.height - (table.tHead?.offsetHeight ?? 0) - (table.rows[table.rows.length - 1]?.offsetHeight ?? 0);
    return [table.tHead, box.bottom < top ? 0 : Math.max(0, Math.min(top - box.top, room))] as const;
  });
  for (const [head, shift] of shifts) {
    head?.toggleAttribute('data-pinned', shift > 0);
    head?.style.setProperty('translate', shift > 0 ? `0 ${String(shift)}px` : null);
  }
}
