/** What the library exports about files, in a browser and in Node. */
export type { FilePolicy } from '../../services/files/placement.ts';
export type { ReleaseOutcome } from '../../services/files/releases.ts';
export { FileFailure } from './failure.ts';
export type { FileFailureReason } from './failure.ts';
export type { AddOptions, Files } from './files.ts';
export type { FileOptions, FileStatus, SpaceFile } from './space-file.ts';
