/** Defined and not assigned, since the `code` of a DOMException has only a getter. */
module.exports = (error, value) =>
  Object.defineProperty(error, 'code', { value, enumerable: true, configurable: true });
