/** The services that a runtime has at most one of, and that others look for without loading their code. */
import type { Files } from '../files/files.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { NamesService } from './names.ts';

export const startedNames = new WeakMap<SpaceRuntime, NamesService>();
export const startedFiles = new WeakMap<SpaceRuntime, Files>();
