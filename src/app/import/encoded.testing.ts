/** Text in encodings that a browser reads, but never writes. */

export function encodedIn(encoding: string, text: string): Uint8Array<ArrayBuffer> {
  if (encoding.startsWith('utf-16')) {
    const bytes = new Uint8Array(2 * text.length);
    const view = new DataView(bytes.buffer);
    for (let at = 0; at < text.length; at++)
      view.setUint16(2 * at, text.charCodeAt(at), encoding === 'utf-16le');
    return bytes;
  }
  const decoder = new TextDecoder(encoding);
  const codes = new Map<string, readonly number[]>();
  for (let byte = 255; byte >= 0; byte--) codes.set(decoder.decode(Uint8Array.of(byte)), [byte]);
  // Two bytes a letter, in the encodings of East Asia.
  if ([...text].some(letter => !codes.has(letter)))
    for (let lead = 0x81; lead < 0xff; lead++)
      for (let trail = 0x40; trail < 0xff; trail++) {
        const letter = decoder.decode(Uint8Array.of(lead, trail));
        if ([...letter].length === 1 && !codes.has(letter)) codes.set(letter, [lead, trail]);
      }
  return Uint8Array.from([...text].flatMap(letter => codes.get(letter) ?? [0x3f]));
}
