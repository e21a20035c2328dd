/**
 * The person who types comes first. Each letter that someone else types, and each word of the
 * status that changes, causes a frame to be drawn, and a key that is pressed meanwhile waits for
 * the next frame. So while someone types here, others' changes are let in only when a letter of
 * their own has just been drawn: at that moment the next key press is farthest away.
 */
import { afterFrame } from './after-frame.ts';

/** Someone who has pressed no key for this long is not typing. Nothing waits longer. */
const typingMs = 200;
/** After the page has made a frame, it takes about this long to reach the screen. */
const drawnMs = 8;
/**
 * More than this are not single letters but a whole document that arrives, and its pieces are
 * better taken one by one.
 */
const waitingMax = 32;

const waiting: (() => void)[] = [];
let typing: number | undefined;

/**
 * Runs `task` now, or after the letter that is being typed. Tasks run in the order in which they
 * come.
 */
export function keysFirst(task: () => void): void {
  waiting.push(task);
  if (typing === undefined || waiting.length > waitingMax) letIn();
}

/** Runs everything that waits, now. */
export function letIn(): void {
  for (const task of waiting.splice(0)) {
    try {
      task();
    } catch (error) {
      // What others have sent is not lost because a word could not be drawn.
      reportError(error);
    }
  }
}

function pressed(): void {
  window.clearTimeout(typing);
  typing = window.setTimeout(() => {
    typing = undefined;
    letIn();
  }, typingMs);
  afterFrame(() => setTimeout(letIn, drawnMs));
}
globalThis.addEventListener('keydown', pressed, { capture: true });
