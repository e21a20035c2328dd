/** A browser on a network where WebRTC does not get through. */
import type { Browser, BrowserContext } from '@playwright/test';

/** `no way`: connections may use TURN only, and there is none. `forbidden`: none can be made. */
export async function withoutWebRtc(
  browser: Browser,
  how: 'no way' | 'forbidden' = 'no way',
): Promise<BrowserContext> {
  const context = await browser.newContext();
  await context.addInitScript(how => {
    const Native = RTCPeerConnection;
    globalThis.RTCPeerConnection = class extends Native {
      constructor(configuration?: RTCConfiguration) {
        if (how === 'forbidden') throw new DOMException('Not allowed here.', 'NotAllowedError');
        super({ ...configuration, iceTransportPolicy: 'relay' });
      }
    };
  }, how);
  return context;
}
