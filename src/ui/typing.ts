/** Keeps the screen out of the way of someone who types. */
import type { ReactiveControllerHost } from 'lit';

type Host = ReactiveControllerHost & Element;

/** Less than any on-screen keyboard, and more than a browser's own bars that slide in and out. */
const keyboardPxMin = 150;

function focusedField(): HTMLElement | undefined {
  let active = document.activeElement;
  while (active?.shadowRoot?.activeElement) active = active.shadowRoot.activeElement;
  return active instanceof HTMLElement && active.matches(':read-write') ? active : undefined;
}

function typedLine(): DOMRect | undefined {
  const field = focusedField();
  if (field === undefined) return undefined;
  const { focusNode = null, focusOffset = 0 } = getSelection() ?? {};
  if (focusNode === null || !field.contains(focusNode)) return field.getBoundingClientRect();
  const caret = new Range();
  caret.setStart(focusNode, focusOffset);
  // A caret in an empty line has no box.
  return (
    caret.getClientRects()[0] ?? (focusNode instanceof Element ? focusNode : field).getBoundingClientRect()
  );
}

function listen(host: Host, types: readonly string[], listener: () => void): void {
  host.addController({
    hostConnected: () => types.forEach(type => addEventListener(type, listener, true)),
    hostDisconnected: () => types.forEach(type => removeEventListener(type, listener, true)),
  });
}

/**
 * Moves a floating message to its other position, by toggling its `raised` attribute, when it would
 * cover the line being typed. It does not move back unprompted, which would pull its buttons from
 * under a finger. `find` returns the message while it is shown.
 */
export function keepOffTypedLine(host: Host, find: () => Element | null): void {
  let isDue = false;
  const place = (): void => {
    isDue = false;
    const message = find();
    const line = typedLine();
    if (message === null || line === undefined) return;
    const covers = (): boolean => {
      const { top, bottom } = message.getBoundingClientRect();
      return top < line.bottom && line.top < bottom;
    };
    if (!covers()) return;
    message.toggleAttribute('raised');
    // A tall field reaches both positions.
    if (covers()) message.toggleAttribute('raised');
  };
  const placeSoon = (): void => {
    if (isDue || find() === null) return;
    isDue = true;
    requestAnimationFrame(place);
  };
  listen(host, ['selectionchange', 'input', 'scroll', 'resize'], placeSoon);
  host.addController({ hostUpdated: placeSoon });
}

/** Gives the host a `typing` attribute while an on-screen keyboard has shrunk the window. */
export function watchKeyboard(host: Host): void {
  let full = { width: innerWidth, height: innerHeight };
  listen(host, ['resize'], () => {
    const mayBeOpen = focusedField() !== undefined && matchMedia('(pointer: coarse)').matches;
    if (!mayBeOpen || innerWidth !== full.width || innerHeight > full.height)
      full = { width: innerWidth, height: innerHeight };
    host.toggleAttribute('typing', full.height - innerHeight > keyboardPxMin);
  });
}
