/**
 * Does work that may wait in the pauses of drawing and typing. If a browser does not report pauses,
 * this makes some.
 */

/** The longest wait, even if the page is never idle. */
const patienceMs = 1000;
/** The pause between two pieces of work, if the browser does not say when there is time. */
const pauseMs = 30;

export function whenIdle(run: () => void): void {
  if ('requestIdleCallback' in window) requestIdleCallback(run, { timeout: patienceMs });
  else setTimeout(run, pauseMs);
}

/** A hidden tab delays timers and idle callbacks, but not messages. */
export function nextTask(run: () => void): void {
  const { port1, port2 } = new MessageChannel();
  port1.addEventListener('message', () => {
    port1.close();
    run();
  });
  port1.start();
  port2.postMessage(undefined);
}
