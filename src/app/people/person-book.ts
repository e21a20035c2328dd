/**
 * Tells the UI which devices belong to which person. A separate chunk, loaded with the first statement about
 * a person.
 */
import type { DeviceId } from '../../base/ids.ts';
import { PersonBook as Model } from '../../workspace/model/person-book.ts';
import type { PersonSession } from '../session/raft-group-session.ts';
import { traceText } from './release-strings.ts';

/** Notes on who released a booking, per slot; all of them are stored. */
const tracesShown = 4;

export class PersonBook extends Model implements PersonSession {
  tracesOf(
    requests: readonly { readonly name: string; readonly who: string }[],
    nameOfSigner: (deviceId: DeviceId) => string,
  ): readonly string[] {
    return requests
      .flatMap(({ name, who }) => {
        const release = this.releaseOf(name);
        return release === undefined ? [] : [traceText(who, nameOfSigner(release.by), release.wallMs)];
      })
      .slice(-tracesShown);
  }
}
