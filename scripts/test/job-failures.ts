/** A program only logs an unexpected error in a background job. In a test it is uncaught, which fails the run. */
const wrapped = Symbol.for('peerloom job failures');

// Test files share a process, and this runs before each.
if (!(wrapped in console.error)) {
  const log = console.error.bind(console);
  const error = (...args: unknown[]): void => {
    const failure = args.find(one => one instanceof Error && one.name === 'JobFailure');
    if (!(failure instanceof Error)) log(...args);
    else
      queueMicrotask(() => {
        throw failure;
      });
  };
  console.error = Object.assign(error, { [wrapped]: true });
}

export {};
