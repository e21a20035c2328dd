/** What a mailbox needs from the world, on `fetch` and WebCrypto. */
import { fromBase64Url, toBase64Url, toHex } from '../../base/bytes.ts';
import { Ed25519Verifier, signEd25519 } from '../../net/webrtc/ed25519.ts';
import { roundTripTo } from '../../net/webrtc/server-round-trips.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { openBackup, encryptBackup } from '../backup/encrypted-backup.ts';
import { readAccessLists } from '../mailbox/access-lists.ts';
import type { MailboxAdapter } from '../mailbox/ports.ts';
import { requestOf, type Fetch } from './mailbox-http.ts';
import { aesGcm } from './aes-gcm.ts';

export function webMailbox(notes: MailboxAdapter['notes'], send?: Fetch): MailboxAdapter {
  const { subtle } = crypto;
  const verifier = new Ed25519Verifier();
  return {
    readAccessLists,
    notes,
    request: (server, request, closing, silenceMs) => requestOf(server, request, closing, send, silenceMs),
    roundTripMs: server => roundTripTo(server).ms,
    verify: (publicKey, message, signature) => verifier.verify(publicKey, message, signature),
    encrypt: (key, backup) => encryptBackup(nobleCrypto, key, backup),
    open: async (key, file) => {
      const opened = await openBackup(nobleCrypto, key, file);
      return opened.ok ? opened.backup : undefined;
    },
    cipher: aesGcm,
    newUploadKey: async () => {
      const pair = await subtle.generateKey('Ed25519', true, ['sign']);
      return {
        owner: toHex(new Uint8Array(await subtle.exportKey('raw', pair.publicKey))),
        secret: toBase64Url(new Uint8Array(await subtle.exportKey('pkcs8', pair.privateKey))),
      };
    },
    importUploadKey: async ({ owner, secret }) => {
      const bytes = fromBase64Url(secret) ?? new Uint8Array();
      const privateKey = await subtle.importKey('pkcs8', bytes, 'Ed25519', false, ['sign']);
      return { owner, sign: message => signEd25519(privateKey, message) };
    },
  };
}
