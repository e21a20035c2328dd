/** Persons for the screens. A separate chunk, loaded with the first statement about a person. */
import type { DeviceId } from '../../base/ids.ts';
import type { Release } from '../../replica/group/persons.ts';
import { whenOf } from '../../ui/format.ts';
import { PersonBook as Model } from '../../workspace/model/person-book.ts';
import type { PersonSession } from '../session/group-session.ts';

/** Of one thing; all are kept. */
const tracesShown = 4;
const traceWords = (who: string, releaser: string, release: Release): string =>
  `${who} had it. Released by ${releaser}, ${whenOf(release.wallMs, Date.now())}`;

export class PersonBook extends Model implements PersonSession {
  tracesOf(
    wishes: readonly { readonly name: string; readonly who: string }[],
    nameOfSigner: (deviceId: DeviceId) => string,
  ): readonly string[] {
    return wishes
      .flatMap(({ name, who }) => {
        const release = this.releaseOf(name);
        return release === undefined ? [] : [traceWords(who, nameOfSigner(release.by), release)];
      })
      .slice(-tracesShown);
  }
}
