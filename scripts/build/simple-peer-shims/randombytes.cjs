/** simple-peer only asks for hex, to label its channel. */
module.exports = length => {
  const bytes = crypto.getRandomValues(new Uint8Array(length));
  return { toString: () => Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join('') };
};
