/** The field for one's own name. */
import { nameLengthMax } from '../../base/limits.ts';
import { field } from '../../ui/field.ts';
import type { SpaceSession } from '../session/space-session.ts';

/** `label`: undefined if a `<label>` is around it. */
export function nameField(
  session: Pick<SpaceSession, 'profile' | 'setProfile'> | undefined,
  className: string,
  label?: string,
): unknown {
  return field(
    {
      id: 'own-name',
      read: () => session?.profile().name ?? '',
      write: name => session?.setProfile({ ...session.profile(), name: name.trim() }),
    },
    { className, label, lengthMax: nameLengthMax, isName: true, isRequired: true, isCancellable: true },
  );
}
