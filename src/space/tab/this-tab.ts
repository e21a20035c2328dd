/** This browser tab as a contender for the Web Locks that a device's tabs share. */
import type { Contender } from '../runtime/frozen-tabs.ts';
import { webSystem } from '../web/system.ts';
import { webLocks } from './web-locks.ts';

export const thisTab: Contender = { ...webSystem, locks: webLocks, isVisible: () => !document.hidden };
