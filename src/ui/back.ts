/**
 * On a phone, Back closes what covers the document: a dialog, a panel or a menu.
 *
 * Opening one pushes an extra history entry with the same address, for Back to consume. Closing it
 * in another way leaves that entry in place, because `history.back()` is asynchronous and would race
 * with the link that was just followed. A leftover entry is reused by the next overlay, and skipped
 * when Back reaches it.
 */
import { followKeyboard } from './follow-keyboard.ts';
import { phone } from './media-controller.ts';

interface Overlay {
  readonly isOpen: () => boolean;
  readonly close: () => void;
}

/** An extra entry has `over`, and the entry before it has the same number as `under`. */
interface Marks {
  readonly over?: number | undefined;
  readonly under?: number | undefined;
}
const marks = (): Marks => (history.state as Marks | null) ?? {};

/** The topmost is last. */
let overlays: readonly Overlay[] = [];
const stillOpen = (): readonly Overlay[] => (overlays = overlays.filter(({ isOpen }) => isOpen()));
/** `over` of the entry that was current before the latest `popstate`. */
let over = marks().over;

function pushEntry(): void {
  if (marks().over !== undefined) return;
  const state = marks();
  over = Math.random();
  history.replaceState({ ...state, under: over }, '');
  history.pushState({ ...state, under: undefined, over }, '');
}

addEventListener('popstate', () => {
  const isBack = over !== undefined && marks().under === over;
  over = marks().over;
  const top = stillOpen().at(-1);
  if (isBack && top === undefined) history.back();
  else if (isBack) top?.close();
  // Whatever is still open once the screen has followed needs an entry again.
  setTimeout(() => {
    if (stillOpen().length > 0) pushEntry();
  });
});

/** Call it when an overlay opens. It is forgotten once `isOpen` returns false. */
export function closeOnBack(overlay: Overlay): void {
  if (!matchMedia(`${phone}, (pointer: coarse)`).matches) return;
  overlays = [...stillOpen(), overlay];
  pushEntry();
}

/** Opens a modal dialog, unless it is open. Back does to it what Escape does. */
export function showModal(dialog: HTMLDialogElement | null | undefined): void {
  if (dialog?.open !== false) return;
  followKeyboard(dialog);
  dialog.showModal();
  closeOnBack({
    isOpen: () => dialog.isConnected && dialog.open,
    close: () => {
      if (dialog.dispatchEvent(new Event('cancel', { cancelable: true }))) dialog.close();
    },
  });
}

/** Call it when a popover has opened. Its `toggle` event is too late: on a busy device, Back can come first. */
export function closePopoverOnBack(popover: HTMLElement): void {
  closeOnBack({ isOpen: () => popover.matches(':popover-open'), close: () => popover.hidePopover() });
}
