/** Reads a text's past out of the log. A separate chunk: nobody looks back on most pages. */
import { assert } from '../../base/assert.ts';
import type * as Timeline from './timeline.ts';

let loaded: typeof Timeline | undefined;

/** Wait for this before asking for a page's history. */
export async function loadTimeline(): Promise<void> {
  loaded = await import('./timeline.ts');
}

export function timelineEngine(): typeof Timeline {
  assert(loaded !== undefined, 'the past is asked for after its chunk has come');
  return loaded;
}
