/** What simple-peer needs of a stream that nobody writes to and that is always flowing. */
exports.Duplex = class {
  _readableState = { ended: true };
  _writableState = { finished: true };
  /** @type {Map<string, readonly Function[]>} */
  #listeners = new Map();

  on(type, listener) {
    this.#listeners.set(type, [...(this.#listeners.get(type) ?? []), listener]);
    return this;
  }
  once(type, listener) {
    const wrapper = value => {
      this.removeListener(type, wrapper);
      listener(value);
    };
    return this.on(type, wrapper);
  }
  removeListener(type, listener) {
    const others = this.#listeners.get(type)?.filter(one => one !== listener);
    this.#listeners.set(type, others ?? []);
  }
  emit(type, value) {
    for (const listener of this.#listeners.get(type) ?? []) listener(value);
  }
  /** As in a stream, text becomes bytes and an empty chunk is dropped. */
  push(chunk) {
    if (chunk.length > 0)
      this.emit('data', typeof chunk === 'string' ? new TextEncoder().encode(chunk) : chunk);
  }
};
