/**
 * AES-GCM with a nonce of zeros, for a key that encrypts one plaintext only. Decrypting rejects if a byte has
 * changed.
 */
export async function aesGcm(
  operation: 'encrypt' | 'decrypt',
  key: Uint8Array,
  bytes: Uint8Array,
): Promise<Uint8Array> {
  const { subtle } = crypto;
  const imported = await subtle.importKey('raw', new Uint8Array(key), 'AES-GCM', false, [operation]);
  return new Uint8Array(
    await subtle[operation]({ name: 'AES-GCM', iv: new Uint8Array(12) }, imported, new Uint8Array(bytes)),
  );
}
