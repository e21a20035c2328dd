/**
 * Lets a component follow the group that decides: told of each change, and once a second, since who
 * is reachable changes by silence.
 */
import type { ReactiveControllerHost } from 'lit';
import type { GroupView } from '../../../replica/raft-group/view.ts';
import type { GroupSession } from '../../session/raft-group-session.ts';
import { Following } from '../../../ui/following.ts';

const lookEveryMs = 1000;

export class GroupController {
  readonly #following: Following<GroupSession>;

  constructor(host: ReactiveControllerHost) {
    this.#following = new Following(host, group => {
      const unsubscribe = group.subscribe(() => host.requestUpdate());
      const timer = window.setInterval(() => {
        if (!document.hidden) host.requestUpdate();
      }, lookEveryMs);
      return () => {
        unsubscribe();
        window.clearInterval(timer);
      };
    });
  }
  get view(): GroupView | undefined {
    return this.#following.target?.view();
  }

  follow(group: GroupSession): void {
    this.#following.follow(group);
  }
}
