/**
 * People who work with the keyboard stay where they are. An edit, their own or someone else's, may
 * remove the element with the focus: a thread is resolved, a booking released, an answer deleted, a
 * card moved. The browser then starts again at the top of the page. This code puts the focus back
 * on the element that had it, if that is still there. Otherwise it goes to what came after that
 * element, or before it, or to anything that is there now.
 */
import type { ReactiveControllerHost } from 'lit';

const focusable =
  'button:not([tabindex="-1"]), input, select, textarea, summary, a[href], [tabindex="0"], ws-menu, ws-switch';

/** How many elements are remembered on either side. One edit removes fewer, or else everything. */
const besideMax = 64;

/** The elements after `from`, or before it, that could have the focus; the nearest first. */
function beside(root: ShadowRoot, from: HTMLElement, step: 'nextNode' | 'previousNode'): HTMLElement[] {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_ELEMENT);
  walker.currentNode = from;
  const found: HTMLElement[] = [];
  while (found.length < besideMax && walker[step]() !== null)
    if (walker.currentNode instanceof HTMLElement && walker.currentNode.matches(focusable))
      found.push(walker.currentNode);
  return found;
}

/** From now on the focus stays inside the shadow root of `host` when `host` updates. */
export function keepFocus(host: ReactiveControllerHost & HTMLElement): void {
  let had: HTMLElement | undefined;
  /** Where the focus goes if its element is gone after the update. */
  let next: readonly HTMLElement[] = [];
  host.addController({
    hostUpdate: () => {
      const root = host.shadowRoot;
      const focused = root?.activeElement;
      had = focused instanceof HTMLElement ? focused : undefined;
      next =
        root && had !== undefined
          ? [had, ...beside(root, had, 'nextNode'), ...beside(root, had, 'previousNode')]
          : [];
    },
    hostUpdated: () => {
      const now = host.shadowRoot?.activeElement;
      // Nothing happened to it, or something else has already decided where the focus goes.
      if (had === undefined || (now instanceof HTMLElement && isThere(now))) return;
      if (document.activeElement !== document.body && !host.matches(':focus-within')) return;
      const others = (): HTMLElement[] => [
        ...(host.shadowRoot?.querySelectorAll<HTMLElement>(focusable) ?? []),
      ];
      (next.find(isThere) ?? others().find(isThere))?.focus();
    },
  });
}

function isThere(element: HTMLElement): boolean {
  return element.isConnected && !element.matches(':disabled') && element.checkVisibility();
}
