/** Notifies a component of each change to a document of named values, and who made it. */
import type { ReactiveControllerHost } from 'lit';
import type { DocumentChange } from '../../crdt/document/messages.ts';
import type { ValuesSession } from '../session/document-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { Following } from '../../ui/following.ts';

type Changed = (changes: readonly DocumentChange[], author: Profile | undefined) => void;

export class ValuesController {
  readonly #following: Following<ValuesSession>;

  constructor(host: ReactiveControllerHost, changed: Changed = () => undefined) {
    this.#following = new Following(host, values => {
      // The document may have changed before we listened.
      changed([], undefined);
      return values.subscribe((changes, author) => {
        changed(changes, author);
        host.requestUpdate();
      });
    });
  }

  follow(values: ValuesSession): void {
    this.#following.follow(values);
  }
}
