/** Persons for the screens. A separate chunk, loaded with the first statement about a person. */
import type { DeviceId } from '../../base/ids.ts';
import { PersonBook as Model } from '../../workspace/model/person-book.ts';
import type { PersonSession } from '../session/raft-group-session.ts';
import { traceWords } from './release-strings.ts';

/** Of one thing; all are kept. */
const tracesShown = 4;

export class PersonBook extends Model implements PersonSession {
  tracesOf(
    wishes: readonly { readonly name: string; readonly who: string }[],
    nameOfSigner: (deviceId: DeviceId) => string,
  ): readonly string[] {
    return wishes
      .flatMap(({ name, who }) => {
        const release = this.releaseOf(name);
        return release === undefined ? [] : [traceWords(who, nameOfSigner(release.by), release.wallMs)];
      })
      .slice(-tracesShown);
  }
}
