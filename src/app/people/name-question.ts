/** Asks a member who has no name yet for one. */
import { html } from 'lit';
import { nameLengthMax } from '../../base/limits.ts';
import { isOtherDevice } from '../../replica/status.ts';
import { askFor } from '../../ui/ask.ts';
import { nameOf } from '../../ui/names.ts';
import { words } from './words.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { isDrawnName } from './first-profile.ts';

/** Only once there are others. A second tab is nobody else. */
export const needsName = (session: SpaceSession): boolean =>
  !session.isReader &&
  isDrawnName(session.profile().name) &&
  (session.met().size > 0 ||
    session.status().peers.some(isOtherDevice) ||
    session.status().devices.length > 0);

export async function askName(session: SpaceSession): Promise<void> {
  const form = await askFor(
    words.nameQuestion(nameOf(session.profile().name)),
    html`<label
      >${words.name}<input name="name" required pattern=".*\\S.*" maxlength=${nameLengthMax}
    /></label>`,
  );
  if (form) session.setProfile({ ...session.profile(), name: (form.get('name') as string).trim() });
}
