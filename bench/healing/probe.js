/** Runs in every measured page: the network switch of either side, and when words show in the editor. */
{
  const view = () => globalThis.findEditor()?.cmTile?.root?.view;
  /** All pages of a machine share this clock. */
  const nowMs = () => performance.timeOrigin + performance.now();
  /** The first bytes of the sync messages that bring a text. */
  const messages = { 1: 'hello', 3: 'clock', 4: 'request', 5: 'batches' };
  globalThis.healing = {
    trace(sinceMs) {
      const passed = globalThis.peerloom?.session.network.lastMinute().passed ?? [];
      const steps = passed.flatMap(({ type, atMs, bytes }) => {
        const what = bytes === undefined ? type : messages[bytes[0]] && `${type} ${messages[bytes[0]]}`;
        return what === undefined ? [] : [[performance.timeOrigin + atMs, what]];
      });
      return [...steps, [this.shownMs, 'shows the word']].filter(([atMs]) => atMs >= sinceMs);
    },
    isReady: () => view() !== undefined,
    type: word => view().dispatch({ changes: { from: 0, insert: word } }),
    has: word => view().state.sliceDoc(0, 200).includes(word),
    switchTo(isOn) {
      const atMs = nowMs();
      if (globalThis.yWebrtc === undefined) globalThis.peerloom.session.setNetwork(isOn);
      else globalThis.yWebrtc.setOnline(isOn);
      return atMs;
    },
    expect(word) {
      this.shownMs = undefined;
      const observer = new globalThis.MutationObserver(() => {
        if (!this.has(word)) return;
        this.shownMs = nowMs();
        observer.disconnect();
      });
      observer.observe(view().contentDOM, { childList: true, characterData: true, subtree: true });
    },
  };
}
