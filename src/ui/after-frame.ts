/**
 * Defers work until after the next frame, so that it does not delay that frame. Requesting a chunk uses the
 * main thread, and parsing it uses the processor. A hidden tab draws nothing, so there the work runs soon.
 */
export function afterFrame(run: () => void): void {
  if (document.hidden) setTimeout(run);
  // The callbacks run before the frame is drawn; a timer that they set runs after it.
  else requestAnimationFrame(() => setTimeout(run));
}

/** The longest wait, in case nothing counts as a paint, or the browser does not report it. */
const pictureWithinMs = 500;

/**
 * Runs `run` once the page's first paint is on the screen. All of it is new, so painting takes two or three
 * more frames.
 */
export function afterFirstPicture(run: () => void): void {
  const done = (): void => {
    clearTimeout(timer);
    painted.disconnect();
    run();
  };
  const timer = setTimeout(done, document.hidden ? 0 : pictureWithinMs);
  const painted = new PerformanceObserver(list => {
    if (list.getEntriesByName('first-contentful-paint').length > 0) done();
  });
  painted.observe({ type: 'paint', buffered: true });
}
