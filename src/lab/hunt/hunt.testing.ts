/** A hunt with all that it needs, to be bundled with a bug in it: scripts/plants/hunt.test.mjs. */
export { play } from '../world/play.ts';
export { hunt } from './hunt.ts';
export { scheduleOf } from './schedule.ts';
