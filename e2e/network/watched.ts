/**
 * What a tab's screen says of its network, frame after frame, beside what was done to it: both in
 * one list, in the order in which they happened in that page. Frames are the page's own measure of
 * time, which a busy machine stretches as well.
 */
import type { Writer } from '../support/writer.ts';

/** Ten frames a second. */
export const framesPerS = 10;

export interface Frame {
  readonly type: 'frame';
  /** Milliseconds since 1970, on the clock that all pages of this machine share. */
  readonly atMs: number;
  readonly pill: string;
  /** By name: the line in People and the words in the network view. */
  readonly people: Readonly<Record<string, string>>;
  readonly links: Readonly<Record<string, string>>;
}
export interface Action {
  readonly type: 'action';
  /** A peer's name, or the tab itself. */
  readonly what: string;
  readonly on: boolean;
}
/** What this page’s disk has, noted within 20 ms of every change. */
export interface Held {
  readonly type: 'held';
  readonly atMs: number;
  /** How many batches of each log. */
  readonly durable: Readonly<Record<string, number>>;
}
export type Watched = Frame | Action | Held;

declare global {
  var watched: Watched[] | undefined;
}

/** From now on; the network view and People are open. */
export async function watch(writer: Writer): Promise<void> {
  await writer.page.evaluate(everyMs => {
    const watched: Watched[] = (globalThis.watched = []);
    const inside = (
      root: ParentNode | null | undefined,
      ...path: readonly string[]
    ): ShadowRoot | undefined => {
      let at: ParentNode | null | undefined = root;
      for (const name of path) at = at?.querySelector(name)?.shadowRoot;
      return at instanceof ShadowRoot ? at : undefined;
    };
    const words = (element: Element | null | undefined) =>
      (element?.textContent ?? '').replace(/\s+/g, ' ').trim();
    const table = (rows: Iterable<Element>, line: string) =>
      Object.fromEntries(
        Array.from(rows, row => [words(row.querySelector('.name')), words(row.querySelector(line))]),
      );
    setInterval(() => {
      const people = inside(document, 'ws-space', 'ws-panel', 'ws-people');
      const links = inside(document, 'ws-space', 'ws-network');
      watched.push({
        type: 'frame',
        atMs: performance.timeOrigin + performance.now(),
        pill: words(inside(document, 'ws-space', 'ws-topbar', 'ws-pill')?.querySelector('.words')),
        people: table(people?.querySelectorAll('.person:not(.self)') ?? [], '.line'),
        links: table(links?.querySelectorAll('.links tbody tr') ?? [], '.words'),
      });
    }, everyMs);
    // Oftener than the others' screens can tell of it: those gather for 60 ms.
    let last = '';
    setInterval(() => {
      const durable = Object.fromEntries(globalThis.peerloom?.session.replica.durableClock ?? []);
      if (JSON.stringify(durable) === last) return;
      last = JSON.stringify(durable);
      watched.push({ type: 'held', atMs: performance.timeOrigin + performance.now(), durable });
    }, 20);
  }, 1000 / framesPerS);
}

/** Pulls a switch of this page's screen and takes it down, in one turn of the page. */
export async function pull(writer: Writer, what: string, on: boolean): Promise<void> {
  const { page } = writer;
  const control = page
    .getByRole('region', { name: 'Network view' })
    .getByRole('switch', { name: what === 'tab' ? 'Network of this tab' : `Link to ${what}` });
  await control.evaluate(
    (element, action) => {
      if (element.getAttribute('aria-checked') === String(action.on))
        throw new Error(`${action.what} is so already`);
      (element as HTMLElement).click();
      globalThis.watched?.push(action);
    },
    { type: 'action' as const, what, on },
    { timeout: 60_000 },
  );
}

export async function watchedOf(writer: Writer): Promise<readonly Watched[]> {
  return writer.page.evaluate(() => globalThis.watched ?? []);
}
