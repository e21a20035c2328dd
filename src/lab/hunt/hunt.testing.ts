/** A hunt with all that it needs, to be bundled with a bug in it: scripts/plants/hunt.test.mjs. */
export { playAny as play } from '../world/play-any.ts';
export { hunt } from './hunt.ts';
export { scheduleOf } from './schedule.ts';
