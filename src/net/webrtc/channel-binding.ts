/**
 * Which two certificates a connection is between; the handshake's proofs cover them. They come from
 * the descriptions that the browser itself holds, with one fingerprint each. Where the browser
 * shows the certificate that the other end really used, they are compared with it. Chromium and
 * Safari show it; Firefox and libdatachannel check the same inside.
 */
import { equalBytes } from '../../base/bytes.ts';
import type { Crypto } from '../../base/ports.ts';
import { fingerprintOf } from '../handshake/fingerprint.ts';

export type BindingRefusal =
  | 'no-fingerprint'
  | 'several-fingerprints'
  | 'bad-fingerprint'
  | 'other-certificate';

export type Binding =
  | { readonly ok: true; readonly local: Uint8Array; readonly remote: Uint8Array }
  | { readonly ok: false; readonly reason: BindingRefusal };

/** The part of an RTCPeerConnection that we read. */
export interface Described {
  readonly localDescription: { readonly sdp: string } | null;
  readonly remoteDescription: { readonly sdp: string } | null;
  readonly sctp?: { readonly transport: { getRemoteCertificates?(): ArrayBuffer[] } } | null;
}

/** For a connection whose channels are open. */
export function bindingOf(connection: Described, crypto: Pick<Crypto, 'sha256'>): Binding {
  const local = fingerprintOf(connection.localDescription?.sdp ?? '');
  const remote = fingerprintOf(connection.remoteDescription?.sdp ?? '');
  if (!local.ok) return local;
  if (!remote.ok) return remote;
  const [shown] = connection.sctp?.transport.getRemoteCertificates?.() ?? [];
  // node-datachannel shows an empty certificate if it has none: DTLS itself knows no empty one.
  if (
    shown !== undefined &&
    shown.byteLength > 0 &&
    !equalBytes(crypto.sha256(new Uint8Array(shown)), remote.fingerprint)
  )
    return { ok: false, reason: 'other-certificate' };
  return { ok: true, local: local.fingerprint, remote: remote.fingerprint };
}
