/** The parts of a platform that are the same in every Node process, whatever its disk and network. */
import { Ed25519Verifier } from '../../net/webrtc/ed25519.ts';
import { nobodyThere, type Reach } from '../../storage/failpoints.ts';
import type { Platform } from '../runtime/platform.ts';
import { webSystem } from '../web/system.ts';
import { AddressWatch } from './addresses.ts';

const tickEveryMs = 250;
const addressWatch = new AddressWatch();

/** `reach`: for crash tests. */
export function processPlatform(
  isAlwaysOn = false,
  reach: Reach = nobodyThere,
): Omit<Platform, 'device' | 'disk' | 'network' | 'load'> {
  const verifier = new Ed25519Verifier();
  return {
    ...webSystem,
    verify: ({ deviceKey, message, signature }, answer) =>
      void verifier.verify(deviceKey, message, signature).then(async holds => {
        await reach('verify.done');
        answer(holds);
      }),
    pipelines: false,
    scheduler: {
      startTicks: tick => {
        const ticking = setInterval(tick, tickEveryMs);
        return () => clearInterval(ticking);
      },
      idle: run => void setImmediate(run),
    },
    host: {
      isOnline: () => true,
      isVisible: () => true,
      traits: () => ({ isAlwaysOn, isInstalled: isAlwaysOn, isMobile: false }),
      watch: (notify, signal) => addressWatch.add(() => notify('connectivity'), signal),
    },
  };
}
