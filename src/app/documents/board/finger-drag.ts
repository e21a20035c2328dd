/**
 * Drags a card with a finger, for which browsers have no dependable drag and drop. The finger rests on the card
 * first, since one that moves at once scrolls the board.
 */

interface Surface {
  /** False: this card cannot be dragged. */
  readonly start: (key: string) => boolean;
  readonly over: (column: HTMLElement, clientY: number) => void;
  readonly end: (isDropped: boolean) => void;
}

const holdMs = 300;
/** A resting finger trembles this far. */
const slackPx = 8;
/** This near to an edge, the board scrolls by `stepPx` a frame. */
const edgePx = 48;
const stepPx = 8;

const stepAt = (at: number, from: number, to: number): number =>
  at < from + edgePx ? -stepPx : at > to - edgePx ? stepPx : 0;

/** A copy of the card, which follows the finger above everything else. */
function liftCopy(card: HTMLElement, root: ShadowRoot): HTMLElement {
  const { left, top, width } = card.getBoundingClientRect();
  const copy = card.cloneNode(true) as HTMLElement;
  delete copy.dataset.key;
  Object.assign(copy, { className: 'card held', popover: 'manual', inert: true });
  copy.style.cssText = `inset: ${String(top)}px auto auto ${String(left)}px; width: ${String(width)}px; margin: 0; color: inherit`;
  root.append(copy);
  copy.showPopover();
  return copy;
}

/** Call it for each `touchstart` on the columns. The listener must not be passive, or iOS scrolls regardless. */
export function dragByFinger({ touches, target }: TouchEvent, root: ShadowRoot, surface: Surface): void {
  const card = (target as Element).closest<HTMLElement>('.card');
  const first = touches[0];
  if (card === null || first === undefined || touches.length > 1) return;
  const ended = new AbortController();
  const options = { signal: ended.signal, passive: false };
  let finger = first;
  let copy: HTMLElement | undefined;
  let hasMoved = false;

  const follow = (): void => {
    if (ended.signal.aborted || copy === undefined) return;
    const { clientX: x, clientY: y } = finger;
    copy.style.translate = `${String(x - first.clientX)}px ${String(y - first.clientY)}px`;
    const { left, right, top, bottom } = root.host.getBoundingClientRect();
    if (hasMoved)
      for (const scroller of [root.host, root.querySelector('.columns')])
        scroller?.scrollBy({
          left: stepAt(x, left, right),
          top: stepAt(y, top, bottom),
          behavior: 'instant',
        });
    const columns = [...root.querySelectorAll<HTMLElement>('.column')];
    const inLine = columns.filter(one => {
      const box = one.getBoundingClientRect();
      return box.left <= x && x <= box.right;
    });
    const column = inLine.findLast(one => one.getBoundingClientRect().top <= y) ?? inLine[0];
    if (column !== undefined) surface.over(column, y);
    requestAnimationFrame(follow);
  };
  const timer = setTimeout(() => {
    if (!surface.start(card.dataset.key ?? '')) return;
    copy = liftCopy(card, root);
    follow();
  }, holdMs);
  const end = (isDropped: boolean): void => {
    clearTimeout(timer);
    ended.abort();
    copy?.remove();
    if (copy !== undefined) surface.end(isDropped && hasMoved);
  };

  // A touch keeps its target, even if someone else's change takes that out of the page.
  const touched = target as HTMLElement;
  const move = (event: TouchEvent): void => {
    finger = event.touches[0] ?? finger;
    hasMoved ||= Math.hypot(finger.clientX - first.clientX, finger.clientY - first.clientY) > slackPx;
    if (copy !== undefined) event.preventDefault();
    else if (hasMoved) end(false);
  };
  touched.addEventListener('touchmove', move, options);
  touched.addEventListener('touchend', () => end(true), options);
  touched.addEventListener('touchcancel', () => end(false), options);
  // Some browsers answer a long press with a menu, or with a drag of their own.
  for (const type of ['contextmenu', 'dragstart'])
    root.addEventListener(
      type,
      event => {
        event.preventDefault();
        event.stopPropagation();
      },
      { ...options, capture: true },
    );
}
