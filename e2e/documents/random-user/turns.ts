/**
 * The model compares what a person sees before and after an action, so nothing else may change the page in between.
 * During their turn, others' edits wait as on a slow link, and the ticks that start repairs are skipped.
 */
declare global {
  var turns: { begin(): void; end(): void };
}

/** Runs in the page, before the app. */
export function installTurns(): void {
  let release: (() => void) | undefined;
  const every = window.setInterval.bind(window);
  Object.assign(window, {
    setInterval: (tick: () => void, ms: number) =>
      every(() => {
        if (release === undefined) tick();
      }, ms),
  });
  globalThis.turns = {
    begin() {
      const driver = peerloom?.session.runtime.driver;
      if (driver === undefined || release !== undefined) return;
      const step = driver.step.bind(driver);
      const waiting: Parameters<typeof step>[0][] = [];
      driver.step = input => {
        if (/^(?:message|verified|link-up|link-down)$/.test(input.type)) waiting.push(input);
        else step(input);
      };
      release = () => {
        driver.step = step;
        for (const input of waiting) step(input);
      };
    },
    end() {
      release?.();
      release = undefined;
    },
  };
}
