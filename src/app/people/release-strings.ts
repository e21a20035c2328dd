import { whenOf } from '../../ui/format.ts';
import { t } from '../../ui/messages.ts';

/** Who had a place before someone released it. */
export const traceText = (who: string, releaser: string, wallMs: number): string =>
  t('people.trace', '{who} had it. Released by {releaser}, {when}', {
    who,
    releaser,
    when: whenOf(wallMs, Date.now()),
  });
