module.exports = () => (globalThis.RTCPeerConnection ? globalThis : null);
