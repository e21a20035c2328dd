/**
 * Dispatches a typed custom event from a component. The event bubbles through all ancestors, so nothing in
 * between has to pass it on. The component that needs the event listens for it, and declares it under a noun
 * and a participle: `document-moved`.
 */
type Detail<Name extends keyof HTMLElementEventMap> =
  HTMLElementEventMap[Name] extends CustomEvent<infer D> ? D : never;

export function tell<Name extends keyof HTMLElementEventMap>(
  part: HTMLElement,
  name: Name,
  ...[detail]: [Detail<Name>] extends [null] ? [] : [detail: Detail<Name>]
): void {
  part.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
}
