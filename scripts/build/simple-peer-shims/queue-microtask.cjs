module.exports = task => globalThis.queueMicrotask(task);
