/** Runs in every measured page: the network switch of either side, and when words show in the editor. */
{
  const view = () => globalThis.findEditor()?.cmTile?.root?.view;
  /** All pages of a machine share this clock. */
  const nowMs = () => performance.timeOrigin + performance.now();
  globalThis.healing = {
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
