/**
 * Runs in every page before its own scripts. Says when the caret stood in a page that shows its text, and when each
 * keystroke was on the screen: in a message after the frame that draws it.
 */
globalThis.appRecorder = (() => {
  const caretMs = {};
  let isDrawing = false;
  let looking = true;
  const pressed = [];
  const painted = new MessageChannel();
  let waiting = [];
  const view = () => findEditor()?.cmTile?.root?.view;

  function look() {
    if (!looking) return;
    if (view()?.hasFocus) caretMs.any ??= performance.now();
    if (view()?.hasFocus && view().state.doc.length > 0) caretMs.inText = performance.now();
    else requestAnimationFrame(look);
  }
  requestAnimationFrame(look);

  function noteKey({ isTrusted, key, timeStamp }) {
    if (!isTrusted || key.length !== 1) return;
    waiting.push(timeStamp);
    requestAnimationFrame(() => painted.port2.postMessage(null));
  }
  function draw() {
    if (isDrawing) requestAnimationFrame(draw);
  }

  // A message posted in a frame is delivered once the frame was drawn.
  painted.port1.onmessage = () => {
    const now = performance.now();
    for (const at of waiting) pressed.push(now - at);
    waiting = [];
  };

  return {
    caretMs: () => caretMs,
    text: () => view()?.state.doc.toString(),
    focusAt(position) {
      view().focus();
      view().dispatch({ selection: { anchor: position }, scrollIntoView: true });
    },
    start() {
      // A recorder that looks in every frame has each key wait for the next one.
      looking = false;
      globalThis.addEventListener('keydown', noteKey, { capture: true });
    },
    /** While this is on, a frame is always under way. */
    keepDrawing(isOn) {
      isDrawing = isOn;
      draw();
    },
    take: () => pressed.splice(0),
  };
})();
