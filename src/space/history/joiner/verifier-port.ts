/** Runs a `Verifier`, which replays a joiner's history, in another thread or in this one. */
import type { DocumentEngine } from '../../../replica/documents/document-engine.ts';
import {
  Verifier,
  type PackOutline,
  type Verdict,
  type VerifierSetup,
} from '../../../replica/history/verifier.ts';

/** Calls are answered in order, and reject if the thread has failed. */
export interface VerifierPort {
  outline(pack: Uint8Array): Promise<PackOutline | undefined>;
  replay(items: readonly Uint8Array[]): Promise<Verdict>;
  close(): void;
}

export type ToVerifier =
  | { readonly type: 'setup'; readonly setup: VerifierSetup }
  | { readonly type: 'outline'; readonly pack: Uint8Array }
  | { readonly type: 'replay'; readonly items: readonly Uint8Array[] };

export function verifierInThread(setup: VerifierSetup, engine: DocumentEngine): VerifierPort {
  const verifier = Promise.resolve(new Verifier(setup, engine));
  return {
    outline: async pack => (await verifier).outline(pack),
    replay: async items => (await verifier).replay(items),
    close: () => undefined,
  };
}
