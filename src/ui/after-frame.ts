/**
 * Runs work that does not belong to a frame after that frame, so that it does not delay it. To ask
 * for code takes the page's thread, and to read the code takes the machine. A hidden tab draws
 * nothing, so there it runs soon.
 */
export function afterFrame(run: () => void): void {
  if (document.hidden) setTimeout(run);
  // The callbacks run before the frame is drawn; a timer that they set runs after it.
  else requestAnimationFrame(() => setTimeout(run));
}

/**
 * The longest wait, in case nothing is drawn that counts as a picture, or the browser does not
 * report it.
 */
const pictureWithinMs = 500;

/**
 * Runs `run` once the page's first picture is on the screen. All of that picture is new, so the
 * machine takes two or three more frames to paint it.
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
