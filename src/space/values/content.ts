/**
 * An object whose state is private prints as empty in a console, and equals any other under a test runner's
 * `toEqual`. This gives it what both look at: an own, enumerable property `content`.
 */
export function exposeContent<Value extends { toJSON(): unknown }>(value: Value): Value {
  return Object.defineProperties(value, {
    content: { enumerable: true, get: () => value.toJSON() },
    // Node does not call getters.
    [Symbol.for('nodejs.util.inspect.custom')]: { value: () => value.toJSON() },
  });
}
