/** The app in Chromium behind a line, beside Yjs with y-webrtc. */
import { randomBytes } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { launchBrowser } from '../browser.ts';
import { Guest } from '../lines/guest.ts';
import type { LineSpeed } from '../lines/line.ts';
import { peerloomRoom, yWebrtcRoom } from '../lines/rooms.ts';
import { ROOT } from '../report.ts';
import type { Cell } from './cell.ts';
import {
  afterPortal,
  flap,
  orInfinity,
  recoveryMsMax,
  speedOf,
  speeds,
  timeTransfer,
  type Pair,
  type TransferLine,
} from './faults.ts';

export type Route = 'direct' | 'relayed';

const keys = Array.from('The ferry leaves at nine. ', (insert, at) => ({ from: at, to: at, insert }));
/** The page has loaded the rest of itself by then, and its link has gone direct. */
const settleMs = 8000;

/** Without a mailbox, which could carry the edits while there is no link. */
async function join({ checkout, atEnd }: Cell, speed: LineSpeed, route: Route) {
  // With mDNS names, each candidate would be announced on the machine's real network.
  const launch = () => launchBrowser(['WebRtcHideLocalIpsWithMdns']);
  const [browser, guests] = await Promise.all([launch(), launch()]);
  atEnd(() => Promise.all([browser.close(), guests.close()]));
  const setting = { browser, speed, checkout: checkout ?? ROOT, atEnd };
  const room = await (checkout === undefined
    ? yWebrtcRoom(setting, keys)
    : peerloomRoom(setting, keys, { hasMailbox: false }));
  room.line.blocksUdp = route === 'relayed';
  const guest = await Guest.join(guests, room);
  const pair: Pair = { line: room.line, exchangeWords: () => guest.exchangeWords() };
  return { ...pair, guest, member: room.member };
}

async function settled(cell: Cell, route: Route, speed: LineSpeed = speeds.mobile) {
  const joined = await join(cell, speed, route);
  if (cell.checkout !== undefined) await joined.guest.device.cacheApp();
  await wait(settleMs);
  return joined;
}

export async function handover(cell: Cell, route: Route): Promise<void> {
  const { guest } = await settled(cell, route);
  cell.add('edits flow', 'ms', await orInfinity(recoveryMsMax, guest.changeNetwork()));
}
export async function waking(cell: Cell, route: Route): Promise<void> {
  const { guest } = await settled(cell, route);
  cell.add('edits flow', 'ms', await orInfinity(recoveryMsMax + 12_000, guest.sleep()));
}
export async function portal(cell: Cell, route: Route): Promise<void> {
  cell.add('edits flow', 'ms', await afterPortal(await settled(cell, route), cell.run));
}
export async function windows(cell: Cell, route: Route): Promise<void> {
  cell.addWindows(await flap(await settled(cell, route), cell.run, cell.windows));
}

/** The member pastes 1.5 MB in fifteen pieces, since y-webrtc cannot send more than 256 KiB at once. */
export async function pastes(cell: Cell, lineName: TransferLine): Promise<void> {
  const { line, guest, member } = await settled(cell, 'direct', speedOf(lineName));
  const { ms, bytes } = await timeTransfer(line, lineName, async () => {
    for (let paste = 0; paste < 15; paste++) {
      await member.type(randomBytes(74_000).toString('base64').replace(/.{76}/g, '$&\n'));
      await wait(300);
    }
    await member.type('pasted ');
    await guest.device.whenShown('pasted ');
  });
  cell.add(`time, ${lineName}`, 'ms', ms);
  cell.add(`bytes, ${lineName}`, 'bytes', bytes);
}

/** From the first text until the app loads without the server. */
export async function offlineCopy(cell: Cell, lineName: TransferLine): Promise<void> {
  const { line, guest } = await join(cell, speedOf(lineName), 'direct');
  const { ms, bytes } = await timeTransfer(line, lineName, () => guest.device.cacheApp(Infinity));
  cell.add(`time, ${lineName}`, 'ms', ms);
  cell.add(`bytes, ${lineName}`, 'bytes', bytes);
}

/** From the navigation of a second tab until it shows what the first then types. */
export async function twoTabs(cell: Cell): Promise<void> {
  const { line, guest } = await settled(cell, 'direct');
  for (const isSilent of [false, true]) {
    line.disconnect({ isSilent });
    await wait(15_000);
    const [word, beganMs] = [`tab-${String(isSilent)} `, Date.now()];
    const tab = await guest.device.openTab();
    await tab.whenShown('w');
    await guest.device.type(word);
    const ms = (await orInfinity(recoveryMsMax, tab.whenShown(word))) - beganMs;
    cell.add(isSilent ? 'beside a silent server' : 'without a server', 'ms', ms);
    await tab.page.close();
  }
}
