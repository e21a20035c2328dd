/** Decodes a picture from a `data:` URL. */

/**
 * Undefined if the URL holds no picture. It does not use `fetch`, which the Content Security Policy would
 * block.
 */
export function pictureInUrl(address: string): Blob | undefined {
  const comma = address.indexOf(',');
  const [, type, base64] =
    /^data:(image\/[\w.+-]+)(?:;(?!base64)[^;,]*)*(;base64)?$/i.exec(address.slice(0, comma)) ?? [];
  if (type === undefined) return undefined;
  try {
    const text = decodeURIComponent(address.slice(comma + 1));
    if (base64 === undefined) return new Blob([text], { type: type.toLowerCase() });
    const binary = atob(text);
    const bytes = new Uint8Array(binary.length);
    for (let at = 0; at < bytes.length; at++) bytes[at] = binary.charCodeAt(at);
    return new Blob([bytes], { type: type.toLowerCase() });
  } catch {
    return undefined;
  }
}
