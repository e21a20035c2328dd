import type { Traits } from '../../replica/group/messages.ts';

/** What the group's leader weighs when it chooses voters. */
export const tabTraits = (isPersisted: boolean): Traits => ({
  isAlwaysOn: false,
  isVisible: !document.hidden,
  isPersisted,
  isInstalled: matchMedia('(display-mode: standalone)').matches,
  isMobile: matchMedia('(pointer: coarse) and (max-width: 899px)').matches,
});
