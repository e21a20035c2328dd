/** The field for one's own name. It is empty until they choose one: nobody is a "Member 905" to themselves. */
import { nameLengthMax } from '../../base/limits.ts';
import { field } from '../../ui/field.ts';
import { isNumberedName } from '../../base/stored-names.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { firstProfile } from './first-profile.ts';
import { frameStrings } from '../session/frame-strings.ts';

/** `label`: undefined if a `<label>` is around it. */
export function nameField(
  session: Pick<SpaceSession, 'profile' | 'setProfile'> | undefined,
  className: string,
  label?: string,
): unknown {
  return field(
    {
      id: 'own-name',
      read: () => {
        const name = session?.profile().name ?? '';
        return isNumberedName(name) ? '' : name;
      },
      // Cancelling an edit writes the old text back, which is empty if the person has never chosen a name.
      write: name => session?.setProfile({ ...session.profile(), name: name.trim() || firstProfile().name }),
    },
    {
      className,
      label,
      placeholder: frameStrings.yourName,
      lengthMax: nameLengthMax,
      isName: true,
      isRequired: true,
      isCancellable: true,
    },
  );
}
