/** simple-peer only wraps what arrives. */
exports.Buffer = { from: buffer => new Uint8Array(buffer) };
