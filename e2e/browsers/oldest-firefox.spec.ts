/**
 * The oldest Firefox that the README promises, beside Chromium. PEERLOOM_OLDEST_FIREFOX names its program. Without
 * that, the installed one runs with the 256 streams of versions up to 140.
 */
import { PuppetWriter, startFirefox } from '../support/puppets.ts';
import { expect, needs, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { allowPageError } from '../support/page-errors.ts';

const preferences = {
  'media.peerconnection.ice.loopback': true,
  'media.peerconnection.ice.obfuscate_host_addresses': false,
  'media.peerconnection.sctp.use_dcsctp': false,
  'media.peerconnection.sctp.default_max_streams': 256,
};

/** Runs in a page. Each channel that gets a message is noted by its label, or as `data`. */
function noteChannels(): void {
  const heard = ((globalThis as { heard?: string[] }).heard = [] as string[]);
  const note = (channel: RTCDataChannel): RTCDataChannel => {
    const name = ['control', 'outbox'].includes(channel.label) ? channel.label : 'data';
    channel.addEventListener('message', () => heard.push(name), { once: true });
    return channel;
  };
  globalThis.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration?: RTCConfiguration) {
      super(configuration);
      this.addEventListener('datachannel', ({ channel }) => note(channel));
    }
    override createDataChannel(label: string, options?: RTCDataChannelInit): RTCDataChannel {
      const channel = super.createDataChannel(label, options);
      // Only a new channel can be handed to a Worker, so one that leaves must stay untouched for this task.
      setTimeout(() => note(channel));
      return channel;
    }
  };
}
const heardIn = (): string[] => [...new Set((globalThis as { heard?: string[] }).heard)].sort();

test('each channel of a direct link carries frames @slow', async ({ browser, server }) => {
  const program = process.env.PEERLOOM_OLDEST_FIREFOX;
  if (program === undefined) needs('firefox-esr');
  // Puppeteer's own script fails so while an older Firefox navigates.
  allowPageError(/__bidi_args/);
  const firefox = await startFirefox(undefined, preferences, program);
  try {
    const context = await browser.newContext();
    await context.addInitScript(noteChannels);
    const ana = await Writer.open(context, server.url, 'Ana');
    await ana.type('Club');
    const bo = await PuppetWriter.open(firefox, await ana.shareLink(), page => {
      // These versions do not report the end of this navigation.
      page.goto = url =>
        page.evaluate(to => void setTimeout(() => location.assign(to)), url).then(() => null);
      return Promise.resolve();
    });
    await bo.page.evaluate(noteChannels);
    await ana.page.reload();
    await ana.ready();
    await expect(async () => {
      await ana.append(' a');
      await bo.append(' b');
      expect(await bo.page.evaluate(heardIn)).toEqual(['control', 'data', 'outbox']);
      // An older Firefox cannot hand a channel to a Worker, so it has no outbox of its own.
      expect(await ana.page.evaluate(heardIn)).toEqual(expect.arrayContaining(['control', 'data']));
    }).toPass({ timeout: 90_000 });
    await expect.poll(async () => (await bo.text()) === (await ana.text())).toBe(true);
  } finally {
    await firefox.close();
  }
});
