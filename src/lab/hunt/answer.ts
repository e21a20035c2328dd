/**
 * The handler of a planted bug's Worker: runs what the page asks for, as the plain one does, or hunts until it has
 * found a schedule that shows the bug. To cancel a hunt, terminate the Worker.
 */
import { answerWith, type Player } from '../answer.ts';
import type { PlayRequest } from '../../recording/recording.ts';
import { hunt, type Found, type Progress } from './hunt.ts';

export interface HuntRequest {
  /** Two Workers with different seeds try different schedules. */
  readonly huntSeed: string;
  readonly plant: string;
}
export type HuntMessage = ({ readonly type: 'progress' } & Progress) | ({ readonly type: 'found' } & Found);

const post = (message: HuntMessage): void => postMessage(message);

export function answerAndHuntWith(player: Player): void {
  addEventListener('message', event => {
    const { data } = event as MessageEvent<PlayRequest | HuntRequest>;
    if (!('huntSeed' in data)) return;
    event.stopImmediatePropagation();
    const found = hunt(
      data.huntSeed,
      data.plant,
      experiment => player.play(experiment),
      progress => post({ type: 'progress', ...progress }),
    );
    post({ type: 'found', ...found });
  });
  answerWith(player);
}
