/**
 * Updates a component on each change of the Raft group that decides bookings, and once a second, because a
 * member becomes unreachable without any event.
 */
import type { ReactiveControllerHost } from 'lit';
import type { RaftGroupView } from '../../../replica/raft-group/view.ts';
import type { RaftGroupSession } from '../../session/raft-group-session.ts';
import { Following } from '../../../ui/following.ts';

const pollEveryMs = 1000;

export class RaftGroupController {
  readonly #following: Following<RaftGroupSession>;

  constructor(host: ReactiveControllerHost) {
    this.#following = new Following(host, group => {
      const unsubscribe = group.subscribe(() => host.requestUpdate());
      const timer = window.setInterval(() => {
        if (!document.hidden) host.requestUpdate();
      }, pollEveryMs);
      return () => {
        unsubscribe();
        window.clearInterval(timer);
      };
    });
  }
  get view(): RaftGroupView | undefined {
    return this.#following.target?.view();
  }

  follow(group: RaftGroupSession): void {
    this.#following.follow(group);
  }
}
