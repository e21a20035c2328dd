/**
 * Runs in a newcomer's page before its own scripts: notes when it first has a link, when its editor holds the text that the others have, when
 * that is on the screen, and when all that was signed is here and checked as well. Milliseconds since the navigation began; undefined until then.
 */
globalThis.newcomerRecorder = (() => {
  let wantedLength;
  let linkedMs;
  let heldMs;
  let shownMs;
  let verifiedMs;
  const viewOf = () => globalThis.findEditor()?.cmTile?.root?.view;
  const statusOf = () => globalThis.peerloom?.session.status();

  // The same for both sides: the first connection that WebRTC calls connected.
  const Connection = globalThis.RTCPeerConnection;
  globalThis.RTCPeerConnection = class extends Connection {
    constructor(...configuration) {
      super(...configuration);
      this.addEventListener('connectionstatechange', () => {
        if (this.connectionState === 'connected') linkedMs ??= performance.now();
      });
    }
  };

  // Told at the end of the very task that wrote it. A timer would run behind whatever else has come meanwhile.
  new MutationObserver((_, observer) => {
    if (wantedLength === undefined || viewOf()?.state.doc.length !== wantedLength) return;
    heldMs = performance.now();
    observer.disconnect();
  }).observe(document, { childList: true, subtree: true });

  // The text is the largest thing on either page, and the browser says itself when it was on the screen.
  new PerformanceObserver(list => {
    for (const { renderTime } of list.getEntries()) if (renderTime > heldMs) shownMs ??= renderTime;
  }).observe({ type: 'largest-contentful-paint', buffered: true });

  /** A library that signs nothing has nothing to check. */
  function isVerified() {
    const status = statusOf();
    if (status === undefined) return true;
    return status.verification.type === 'verified' && status.peers.every(({ ahead }) => ahead === 0);
  }

  return {
    text: () => viewOf()?.state.doc.toString(),
    times: () => ({ linkedMs, heldMs, shownMs, verifiedMs }),
    awaitLength(length) {
      wantedLength = length;
      const looking = setInterval(() => {
        if (shownMs === undefined || !isVerified()) return;
        verifiedMs = statusOf() === undefined ? shownMs : performance.now();
        clearInterval(looking);
      }, 20);
    },
  };
})();
