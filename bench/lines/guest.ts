/** What is measured of the person behind the line. Each measure checks that both sides read the same text. */
import process from 'node:process';
import { setTimeout as wait } from 'node:timers/promises';
import type { Browser } from 'playwright';
import { throttle, watchNewWorkers } from '../processor.ts';
import { Device, type Request } from './device.ts';
import type { Room } from './rooms.ts';

/** Times are since the navigation. */
interface Arrival {
  readonly textMs: number;
  /** Until the member saw what the guest typed at `textMs`. */
  readonly editMs: number;
  /** Those of the page that were answered by `textMs`. */
  readonly requests: readonly Request[];
  /** Processor time of the page's Workers by `editMs`. */
  readonly workersMs: number;
}

interface JoinOptions {
  readonly locale?: string | undefined;
  /** How many times slower the page's thread runs. */
  readonly throttleRate?: number;
  /** Begins when the text shows, and is throttled too. */
  readonly afterText?: (device: Device) => Promise<void>;
}

/** Long enough for the member to give up the link. */
const sleepMs = 12_000;
const handoverMs = 1000;

let words = 0;
const newWord = (): string => `w${++words} `;

export class Guest {
  readonly device: Device;
  readonly arrival: Arrival;
  readonly #room: Room;
  readonly #browser: Browser;

  private constructor(browser: Browser, room: Room, device: Device, arrival: Arrival) {
    this.#browser = browser;
    this.#room = room;
    this.device = device;
    this.arrival = arrival;
  }

  /** `browser` must have no other page, since `sleep` stops them all. */
  static async join(browser: Browser, room: Room, options: JoinOptions = {}): Promise<Guest> {
    const { locale, throttleRate = 1, afterText } = options;
    const { line, member, invitation } = room;
    const device = await Device.open(browser, line, 'near', locale);
    const { length } = await member.text();
    const word = newWord();
    const endThrottling = await throttle(device.page, throttleRate);
    const workersMsNow = await watchNewWorkers(browser);
    const arriving = device.follow(invitation, length, word);
    const [[seenMs, workersMs], { beganMs, atMs, requests }] = await Promise.all([
      member.whenShown(word).then(async ms => [ms, await workersMsNow()] as const),
      arriving,
      arriving.then(() => afterText?.(device)),
    ]);
    await endThrottling();
    if (afterText !== undefined)
      await member.until(`probe.text() === ${JSON.stringify(await device.text())}`);
    const guest = new Guest(browser, room, device, {
      textMs: atMs - beganMs,
      editMs: seenMs - beganMs,
      requests,
      workersMs,
    });
    await guest.#check();
    return guest;
  }

  /** A key of the member's: how long it takes to the guest's editor. */
  async keyMs(): Promise<number> {
    const word = newWord();
    const [seenMs, typedMs] = await Promise.all([this.device.whenShown(word), this.#room.member.type(word)]);
    return seenMs - typedMs;
  }

  /** From Wi-Fi to mobile: another address, with `offline` and `online`. Returns how soon edits flow again. */
  async changeNetwork(): Promise<number> {
    const { line } = this.#room;
    line.disconnect();
    await this.device.setOnline(false);
    await wait(handoverMs);
    line.reconnect();
    const backMs = Date.now();
    await this.device.setOnline(true);
    return (await this.exchangeWords()) - backMs;
  }

  /** The page's process stops, and wakes at another address without any event. */
  async sleep(): Promise<number> {
    const { line } = this.#room;
    const session = await this.#browser.newBrowserCDPSession();
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    const renderers = processInfo.filter(({ type }) => type === 'renderer');
    line.disconnect();
    for (const { id } of renderers) process.kill(id, 'SIGSTOP');
    await wait(sleepMs);
    line.reconnect();
    const backMs = Date.now();
    for (const { id } of renderers) process.kill(id, 'SIGCONT');
    return (await this.exchangeWords()) - backMs;
  }

  /** Opens the space again on another line. Returns how soon after the navigation edits flow. */
  async reopen(roundTripMs: number): Promise<number> {
    const { page } = this.device;
    const url = page.url();
    await page.goto('about:blank');
    await this.#room.member.until('[...peerloom.session.replica.links].length === 0');
    this.#room.line.setRoundTripMs(roundTripMs);
    const beganMs = Date.now();
    await page.goto(url, { waitUntil: 'commit' });
    await this.device.whenShown('w');
    return (await this.exchangeWords()) - beganMs;
  }

  /** Both type for this long. Returns how often the member has lost the link; a direct one may replace a relayed one. */
  async countDrops(forMs: number): Promise<number> {
    const { page } = this.#room.member;
    await page.evaluate(`{
      const reasons = (globalThis.dropReasons = []);
      void peerloom.session.mesh.subscribe(({ type, reason }) => type === 'link-down' && reasons.push(reason));
    }`);
    const endMs = Date.now() + forMs;
    while (Date.now() < endMs) {
      await this.exchangeWords();
      await wait(5000);
    }
    return (await page.evaluate<string[]>('dropReasons')).length;
  }

  async leave(): Promise<void> {
    await this.#check();
    await this.device.page.close();
    await this.device.page.context().close();
  }

  /** Both type. Returns the time of day at which each had the other's word. */
  async exchangeWords(): Promise<number> {
    const pass = async (from: Device, to: Device): Promise<number> => {
      const word = newWord();
      await from.type(word);
      return to.whenShown(word);
    };
    const { member } = this.#room;
    return Math.max(...(await Promise.all([pass(member, this.device), pass(this.device, member)])));
  }

  async #check(): Promise<void> {
    if ((await this.device.text()) !== (await this.#room.member.text()))
      throw new Error('the guest reads another text');
  }
}
