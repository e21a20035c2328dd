/** What each kind of document can do, by the kind's name in kinds.ts. */
import { knownKinds, type DocumentKind } from '../../base/document-kinds.ts';
import type { IconName } from '../../ui/all-icons.ts';
import type { Content, Kind, Variant } from './kind.ts';
import * as all from './kinds.ts';
import { kindStrings } from './kind-strings.ts';

export const kinds: Readonly<Record<DocumentKind, Kind>> = all;
/** In the order of menus. */
export const documentKinds = knownKinds.toSorted((a, b) => kinds[a].order - kinds[b].order);
export const kindOfVariant: Readonly<Record<Variant, DocumentKind>> = { table: 'board' };

export const iconOf = (kind: DocumentKind | 'unknown'): IconName =>
  kind === 'unknown' ? 'unknown' : kinds[kind].icon;

/** Undefined for a kind that this version does not know. */
export const contentOf = async (kind: DocumentKind | 'unknown'): Promise<Content | undefined> =>
  kind === 'unknown' ? undefined : kinds[kind].content();

/** What a document is called until it has a name of its own. */
export const untitledOf = (kind: DocumentKind | 'unknown'): string =>
  kind === 'unknown' ? kindStrings.unknown : kinds[kind].untitled;

/** A listed document's title for exports and storage. */
export const storedTitleOf = (listed: { readonly shown: string; readonly placeholder?: string }): string =>
  listed.placeholder ?? listed.shown;
