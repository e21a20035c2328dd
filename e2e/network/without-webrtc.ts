/** A browser on a network where WebRTC does not get through. */
import type { Browser, BrowserContext, BrowserContextOptions } from '@playwright/test';

/**
 * `no way`: connections may use TURN only, and there is none. `forbidden`: none can be made.
 * `absent`: the interfaces are not there, as when it is switched off in Firefox.
 */
export async function withoutWebRtc(
  browser: Browser,
  how: 'no way' | 'forbidden' | 'absent' = 'no way',
  options: BrowserContextOptions = {},
): Promise<BrowserContext> {
  const context = await browser.newContext(options);
  await context.addInitScript(how => {
    const Native = RTCPeerConnection;
    globalThis.RTCPeerConnection = class extends Native {
      constructor(configuration?: RTCConfiguration) {
        if (how === 'forbidden') throw new DOMException('Not allowed here.', 'NotAllowedError');
        super({ ...configuration, iceTransportPolicy: 'relay' });
      }
    };
    if (how === 'absent')
      for (const name of Object.getOwnPropertyNames(globalThis))
        if (/^(?:webkit)?RTC/.test(name)) Reflect.deleteProperty(globalThis, name);
  }, how);
  return context;
}
