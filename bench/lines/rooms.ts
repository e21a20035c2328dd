/** A member who has a page and stays, with servers that guests reach through a line. */
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import type { Browser } from 'playwright';
import { build } from 'vite';
import type { TextChange } from '../../src/crdt/text/messages.ts';
import { fill } from '../age/fill.ts';
import { ROOT } from '../report.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { startServer } from '../server.ts';
import { Device } from './device.ts';
import { Line, type LineSpeed } from './line.ts';

export interface Room {
  readonly line: Line;
  readonly member: Device;
  /** It leads through the line. */
  readonly invitation: string;
  readonly hasMailbox?: boolean;
}

export interface Setting {
  readonly browser: Browser;
  readonly speed: LineSpeed;
  /** The built checkout whose server and app are measured. */
  readonly checkout: string;
  /** Registers something to run when the benchmark ends. */
  readonly atEnd: (close: () => unknown) => void;
}

/** A server with mailboxes. Returns its port. */
export async function startHost({ checkout, atEnd }: Pick<Setting, 'checkout' | 'atEnd'>): Promise<number> {
  const port = await freePort();
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-lines-'));
  atEnd(() => rmSync(folder, { recursive: true }));
  const main = join(checkout, 'signaling-server', 'main.ts');
  const server = await startServer([main, '--host', '127.0.0.1', '--mailboxes', folder], port);
  atEnd(() => server.close());
  return port;
}

async function serve(setting: Setting) {
  const { atEnd, speed, browser } = setting;
  const port = await startHost(setting);
  const line = new Line(speed);
  atEnd(() => line.close());
  const member = await Device.open(browser, line, 'far');
  atEnd(() => member.page.context().close());
  return { line, member, port, linePort: await line.tcpPortFor(port) };
}

export async function peerloomRoom(
  setting: Setting,
  keys: readonly TextChange[],
  { hasMailbox }: { hasMailbox: boolean },
): Promise<Room> {
  const { line, member, port, linePort } = await serve(setting);
  await member.page.goto(`http://localhost:${port}/`);
  await fill(member.page, keys);
  await member.until('peerloom.session.mailbox?.status.isFirstFetchDone');
  if (hasMailbox) await fillMailbox(member);
  const link = await member.page.evaluate<string>('peerloom.session.shareLink()');
  return { line, member, hasMailbox, invitation: link.replace(`:${port}`, `:${linePort}`) };
}

async function fillMailbox(member: Device): Promise<void> {
  await member.page.evaluate('peerloom.session.mailbox.setOn(true)');
  await member.until('peerloom.session.mailbox.status.isCurrent');
  // Archiving goes on in steps, and no status says when it is done.
  const parts = () => member.page.evaluate<string>('peerloom.session.mailbox.partIds.join()');
  let before: string;
  do {
    before = await parts();
    await wait(3000);
  } while (before !== (await parts()));
}

export async function yWebrtcRoom(setting: Setting, keys: readonly TextChange[]): Promise<Room> {
  await build({ configFile: join(ROOT, 'bench', 'vite.config.ts'), logLevel: 'error' });
  const { line, member, port, linePort } = await serve(setting);
  const pagePort = await serveGzipped(join(ROOT, 'bench', 'typing', 'dist'), setting);
  const urlOf = (page: number, signaling: number) =>
    `http://localhost:${page}/index.html?signaling=ws://localhost:${signaling}&room=lines&peers=2&number=${page}`;
  await member.page.goto(urlOf(pagePort, port));
  await member.until("'yWebrtc' in globalThis");
  await member.page.evaluate(`yWebrtc.writeShort(); yWebrtc.edit(${JSON.stringify(keys)})`);
  return { line, member, invitation: urlOf(await line.tcpPortFor(pagePort), linePort) };
}

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.css': 'text/css',
  '.js': 'text/javascript',
};

/** With the compression of Peerloom's server. Returns the port. */
async function serveGzipped(folder: string, { atEnd }: Setting): Promise<number> {
  const files = new Map(
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter(name => statSync(join(folder, name)).isFile())
      .map(name => [`/${name}`, gzipSync(readFileSync(join(folder, name)), { level: 9 })]),
  );
  const server = createServer(({ url = '' }, response) => {
    const [path = ''] = url.split('?');
    const body = files.get(path);
    const headers = { 'content-encoding': 'gzip', 'content-type': types[extname(path)] ?? 'font/woff2' };
    if (body === undefined) response.writeHead(404).end();
    else response.writeHead(200, headers).end(body);
  });
  atEnd(() => server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}
