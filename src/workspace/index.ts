/** The library `peerloom/workspace`: the app's documents, for programs. Begin with docs/workspace.md. */
export { openWorkspace } from './workspace.ts';
export type { DocumentEntry } from './listing.ts';
export type { CreateOptions, DocumentHandles, Workspace } from './workspace.ts';
export type { DocumentKind } from '../base/document-kinds.ts';
export type { DocumentHandle } from './handles/document.ts';
export type { PageHandle, PageSnapshot } from './handles/page.ts';
export type {
  BoardHandle,
  BoardSnapshot,
  CardFields,
  CardSnapshot,
  ColumnSnapshot,
} from './handles/board.ts';
export type { FieldOptions, FieldSnapshot, FieldValue } from './handles/board-fields.ts';
export type { FieldType } from './model/cells.ts';
export type { AnswerSnapshot, PollHandle, PollSnapshot } from './handles/poll.ts';
export type {
  BookingOutcome,
  BookingSnapshot,
  BookOptions,
  SheetHandle,
  SheetSnapshot,
  SlotOptions,
  SlotSnapshot,
} from './handles/sheet.ts';
export { WorkspaceError } from './arguments.ts';
export type { Time } from './arguments.ts';
