/** Runs in every measured page: sends WebRTC through the line, and notes when text shows in the editor. */
{
  const { prototype } = RTCPeerConnection;
  const { addIceCandidate, setRemoteDescription } = prototype;
  prototype.addIceCandidate = async function ({ candidate, sdpMid, sdpMLineIndex }) {
    const [foundation, component, protocol, priority, address, port, ...rest] = candidate.split(' ');
    if (protocol?.toLowerCase() !== 'udp' || address.includes(':')) return;
    const proxy = await globalThis.udpPortFor(Number(port));
    const onLine = [foundation, component, protocol, priority, '127.0.0.1', proxy, ...rest].join(' ');
    await addIceCandidate.call(this, { candidate: onLine, sdpMid, sdpMLineIndex });
  };
  prototype.setRemoteDescription = function ({ type, sdp }) {
    return setRemoteDescription.call(this, { type, sdp: sdp.replace(/a=candidate.*\r\n/g, '') });
  };

  const view = () => globalThis.findEditor()?.cmTile?.root?.view;
  /** Resolves to the time of day, which all pages of a machine share. */
  const when = holds =>
    new Promise((resolve, reject) => {
      const giveUpMs = Date.now() + 150_000;
      const timer = setInterval(() => {
        const state = view()?.state;
        if (state !== undefined && holds(state)) resolve(Date.now());
        else if (Date.now() > giveUpMs) reject(new Error('the text did not arrive within 150 s'));
        else return;
        clearInterval(timer);
      }, 10);
    });

  // A task that is posted in a frame runs once that frame is drawn. An ordinary one would wait behind further keys.
  const keyDelaysMs = [];
  const afterFrame = run =>
    requestAnimationFrame(() => globalThis.scheduler.postTask(run, { priority: 'user-blocking' }));
  const noteKey = ({ timeStamp }) => afterFrame(() => keyDelaysMs.push(performance.now() - timeStamp));
  addEventListener('keypress', noteKey, { capture: true });

  globalThis.probe = {
    keyDelaysMs,
    text: () => view().state.doc.toString(),
    type(word) {
      const atMs = Date.now();
      view().dispatch({ changes: { from: 0, insert: word } });
      return atMs;
    },
    whenShown: word => when(state => state.sliceDoc(0, 200).includes(word)),
    /** Types `word` as soon as the editor has `length` characters. */
    expect(length, word) {
      this.arrival = when(state => state.doc.length >= length).then(atMs => {
        const requests = ['navigation', 'resource']
          .flatMap(type => performance.getEntriesByType(type))
          .map(({ name, startTime, responseEnd, encodedBodySize }) => ({
            path: new URL(name).pathname,
            fromMs: Math.round(startTime),
            toMs: Math.round(responseEnd),
            bytes: encodedBodySize,
          }));
        this.type(word);
        return { beganMs: performance.timeOrigin, atMs, requests };
      });
    },
    setOnline(value) {
      Object.defineProperty(navigator, 'onLine', { value, configurable: true });
      dispatchEvent(new Event(value ? 'online' : 'offline'));
    },
  };
}
