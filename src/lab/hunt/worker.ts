/**
 * The Worker of a planted bug: runs what the page asks for, as the plain one does, or hunts until it has
 * found a schedule that shows the bug. To cancel a hunt, terminate the Worker.
 */
import { answerWith } from '../answer.ts';
import type { PlayRequest } from '../../recording/recording.ts';
import { Standby } from '../standby.ts';
import { play } from '../world/play.ts';
import { hunt, type Found, type Progress } from './hunt.ts';

export interface HuntRequest {
  /** Two Workers with different seeds try different schedules. */
  readonly huntSeed: string;
  readonly plant: string;
}
export type HuntMessage = ({ readonly type: 'progress' } & Progress) | ({ readonly type: 'found' } & Found);

const post = (message: HuntMessage): void => postMessage(message);

addEventListener('message', event => {
  const { data } = event as MessageEvent<PlayRequest | HuntRequest>;
  if (!('huntSeed' in data)) return;
  event.stopImmediatePropagation();
  const found = hunt(data.huntSeed, data.plant, play, progress => post({ type: 'progress', ...progress }));
  post({ type: 'found', ...found });
});
answerWith(new Standby());
