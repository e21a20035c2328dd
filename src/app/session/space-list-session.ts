/** The spaces of this device, and where the user left off in each. */
import type { DocumentId, SpaceId } from '../../base/ids.ts';

/** What a device remembers about a space, beside its log. */
export interface LastPosition {
  readonly lastDocument: DocumentId;
  /** The name of the space, or of its first document. */
  readonly name: string;
  readonly documents: number;
  /** The one opened last comes first. */
  readonly recent: readonly RecentDocument[];
}

/** A document that was open on this device. */
export interface RecentDocument {
  readonly documentId: DocumentId;
  /** Its name at that time. */
  readonly title: string;
  readonly kind: string;
  /** Milliseconds since 1970. */
  readonly openedMs: number;
}

/** A space of this device, in a list of them. */
export interface ListedSpace {
  readonly spaceId: SpaceId;
  readonly href: string;
  /** Empty until the space has been shown once. */
  readonly name: string;
  readonly documents: number;
  /** Milliseconds since 1970. */
  readonly openedMs: number;
  /** The space is open in this tab. */
  readonly isOpen: boolean;
  readonly recent: readonly (RecentDocument & { readonly href: string })[];
}

/** All spaces of this device. */
export interface SpaceList {
  /** The one opened last comes first. */
  spaces(): Promise<readonly ListedSpace[]>;
  /** Makes an empty space and goes there. */
  create(): Promise<void>;
}
