/**
 * Gives local typing priority over remote updates. Each letter that someone else types, and each change of
 * the status, causes a frame, and a key that is pressed meanwhile waits for the next frame. So while the user
 * types, others' changes are applied only just after one of the user's letters has been drawn: the next key
 * press is then farthest away.
 */
import { afterFrame } from './after-frame.ts';

/** Someone who has pressed no key for this long is not typing. Nothing waits longer. */
const typingMs = 200;
/** For this long after a keystroke, its letter is still being drawn. */
const drawingMs = 30;
/** After the page has made a frame, it takes about this long to reach the screen. */
const drawnMs = 8;
/**
 * More than this are not single letters but a whole document that arrives, and its pieces are better applied
 * one by one.
 */
const waitingMax = 32;

const waiting: (() => void)[] = [];
let pressedMs = -Infinity;
/** Ends the wait if no further key does. */
let timer: number | undefined;

/**
 * Runs `task` now, or after the letter that is being typed. Tasks run in the order in which they
 * come.
 */
export function keysFirst(task: () => void): void {
  waiting.push(task);
  const sinceMs = performance.now() - pressedMs;
  if (sinceMs >= typingMs || waiting.length > waitingMax) letIn();
  else if (waiting.length === 1) {
    timer = window.setTimeout(letIn, typingMs - sinceMs);
    if (sinceMs < drawingMs) letInWhenDrawn();
  }
}

/** Runs everything that waits, now. */
export function letIn(): void {
  if (timer !== undefined) window.clearTimeout(timer);
  timer = undefined;
  for (const task of waiting.splice(0)) {
    try {
      task();
    } catch (error) {
      // What others have sent is not lost because one task failed.
      reportError(error);
    }
  }
}

/**
 * Resolves once no key has been pressed for `pauseMs`, or after `withinMs`. For work too long to fit between
 * keystrokes.
 */
export async function typingPause(pauseMs: number, withinMs: number): Promise<void> {
  const giveUpMs = performance.now() + withinMs;
  const remainingMs = (): number => Math.min(pressedMs + pauseMs, giveUpMs) - performance.now();
  while (remainingMs() > 0) await new Promise(resolve => setTimeout(resolve, remainingMs()));
}

const letInWhenDrawn = (): void => afterFrame(() => setTimeout(letIn, drawnMs));

/** Runs before the letter is written and sent, so it sets no timer unless something waits. */
function pressed(): void {
  pressedMs = performance.now();
  if (waiting.length === 0) return;
  window.clearTimeout(timer);
  timer = window.setTimeout(letIn, typingMs);
  letInWhenDrawn();
}
globalThis.addEventListener('keydown', pressed, { capture: true });
