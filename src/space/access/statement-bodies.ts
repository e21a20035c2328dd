/** What devices sign about a space and about their person (docs/protocols/recovery.md). */
import type { DeviceKind } from './device-kind.ts';

/** A recovery code's public keys, in hex. */
interface CodeKeys {
  readonly signingKey: string;
  readonly sealingKey: string;
  readonly place: string;
}

/**
 * `Statements.find` matches the start of the JSON, so `type` is always written first.
 * Pinned: stored by field name.
 */
export type StatementBody =
  // In a space's catalogue.
  // Its other fields are `Terms`.
  | { readonly type: 'terms'; readonly lock: string }
  | { readonly type: 'found'; readonly report: string }
  | { readonly type: 'lost'; readonly device: string; readonly wallMs: number }
  | { readonly type: 'ended'; readonly code: string; readonly chain: readonly string[] | undefined }
  | {
      readonly type: 'anchor';
      readonly key?: CodeKeys;
      readonly chain?: readonly string[];
      readonly same?: string;
      readonly room?: string;
      readonly listing?: unknown;
      readonly root: string;
      readonly founder: string;
      readonly depth: number;
    }
  // In a person's record. `device` is in both.
  | {
      readonly type: 'device';
      readonly kind: DeviceKind;
      readonly sealingKey: string;
      readonly inbox?: string;
    }
  | { readonly type: 'mine'; readonly code: string; readonly device: string }
  | { readonly type: 'copy'; readonly statements: readonly string[] }
  | { readonly type: 'spaces'; readonly ids: readonly string[]; readonly number: number }
  | {
      readonly type: 'code';
      readonly key: CodeKeys | undefined;
      readonly version: number | undefined;
      readonly number: number;
    }
  | { readonly type: 'add'; readonly device: string }
  | { readonly type: 'found'; readonly losses: readonly string[] }
  | {
      readonly type: 'lost';
      readonly device: string;
      readonly keeps: readonly string[];
      readonly number: number;
    };
