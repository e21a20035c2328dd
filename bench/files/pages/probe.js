/** Runs in both pages of `npm run bench -- files`: the source file, the bare channel, and the stopwatches. */
{
  const pieceBytes = 256 * 1024;
  const frameBytes = 16 * 1024;
  const now = () => performance.timeOrigin + performance.now();
  const pause = ms => new Promise(resolve => setTimeout(resolve, ms));
  const once = (target, type) =>
    new Promise(resolve => target.addEventListener(type, resolve, { once: true }));
  const session = () => globalThis.peerloom.session;
  const chosen = () => document.querySelector('#source').files[0];
  let connection;
  let channel;

  async function describe() {
    await connection.setLocalDescription();
    while (connection.iceGatheringState !== 'complete') await once(connection, 'icegatheringstatechange');
    return connection.localDescription.toJSON();
  }
  function connect() {
    connection?.close();
    connection = new RTCPeerConnection();
    channel = connection.createDataChannel('bare', { negotiated: true, id: 0 });
    channel.binaryType = 'arraybuffer';
  }

  globalThis.probe = {
    addInput() {
      document.body.append(
        Object.assign(document.createElement('input'), { type: 'file', id: 'source', hidden: true }),
      );
    },

    // ── The bare channel: frames of 16 KiB, at most 1 MiB buffered ─────────────────────────────────
    offer() {
      connect();
      return describe();
    },
    async answer(offer) {
      connect();
      await connection.setRemoteDescription(offer);
      return describe();
    },
    async accept(answer) {
      await connection.setRemoteDescription(answer);
      if (channel.readyState !== 'open') await once(channel, 'open');
    },
    async sendBare() {
      const file = chosen();
      const read = at => file.slice(at, at + pieceBytes).arrayBuffer();
      channel.bufferedAmountLowThreshold = 512 * 1024;
      for (let at = 0, next = read(0); at < file.size; at += pieceBytes) {
        const piece = new Uint8Array(await next);
        next = read(at + pieceBytes);
        if (channel.bufferedAmount > 1024 * 1024) await once(channel, 'bufferedamountlow');
        for (let from = 0; from < piece.length; from += frameBytes)
          channel.send(piece.subarray(from, from + frameBytes));
      }
    },
    /** Hashes each piece, and stores it as a Blob in a strict transaction. `this.bare` resolves with the time. */
    async receiveBare(size) {
      const request = indexedDB.open(`bare ${String(now())}`);
      request.addEventListener('upgradeneeded', () => request.result.createObjectStore('pieces'));
      await once(request, 'success');
      const store = async (piece, key) => {
        await crypto.subtle.digest('SHA-256', piece);
        const transaction = request.result.transaction('pieces', 'readwrite', { durability: 'strict' });
        transaction.objectStore('pieces').put(new Blob([piece]), key);
        await once(transaction, 'complete');
      };
      const stored = [];
      let [piece, received, beganMs] = [new Uint8Array(pieceBytes), 0, undefined];
      this.bare = new Promise(resolve => {
        channel.addEventListener('message', ({ data }) => {
          beganMs ??= now();
          piece.set(new Uint8Array(data), received % pieceBytes);
          received += data.byteLength;
          if (received % pieceBytes !== 0 && received < size) return;
          stored.push(store(piece, received));
          piece = new Uint8Array(pieceBytes);
          if (received === size) resolve(Promise.all(stored).then(() => now() - beganMs));
        });
      });
    },

    // ── Peerloom ───────────────────────────────────────────────────────────────────────────────────
    async add() {
      return (await (await session().files()).add(chosen())).id;
    },
    /** Resolves with the time from the first slice to the last piece on disk. */
    async receive(name) {
      const files = await session().files();
      const isSlice = event => event.type === 'message' && event.bytes[0] === 0xe2;
      await new Promise(resolve => {
        const unsubscribe = session().mesh.subscribe(event => {
          if (!isSlice(event)) return;
          unsubscribe();
          resolve();
        });
      });
      const beganMs = now();
      const file = files.list().find(one => one.name === name);
      while (file.status.local !== 'here') await pause(50);
      return { beganMs, endedMs: now() };
    },
    /** Reads the received copy back, which verifies every piece. */
    async sizeOf(id) {
      return (await (await session().files()).get(id).blob()).size;
    },

    // ── Keystrokes: from the key's event in one page to the text in the other ───────────────────────
    watchKeys() {
      const times = (this.times = { pressed: [], seen: [] });
      const { length } = session().page.text();
      this.watching?.abort();
      const { signal } = (this.watching = new AbortController());
      addEventListener('keydown', event => times.pressed.push(performance.timeOrigin + event.timeStamp), {
        capture: true,
        signal,
      });
      const unsubscribe = session().page.subscribe(() => {
        while (times.seen.length < session().page.text().length - length) times.seen.push(now());
      });
      signal.addEventListener('abort', unsubscribe);
    },
  };
}
