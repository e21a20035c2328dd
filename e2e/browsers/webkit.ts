/**
 * Debian's WebKitGTK, the engine of Safari, over plain WebDriver. Playwright drives only a WebKit of
 * its own. This build has no WebRTC, so its links go through the relay.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathOf } from '../../scripts/programs.mjs';
import { reportPageError } from '../support/page-errors.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { listens } from '../support/server.ts';
import { expect } from '../support/test.ts';
import '../support/writer.ts';

declare global {
  var uncaught: string[] | undefined;
}

/** Runs it in a process group that ends with our standard input, and so with this process. */
function leashed(command: string, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  return spawn(process.execPath, ['scripts/leash.mjs', command, ...args], {
    env: { ...process.env, ...env },
    stdio: ['pipe', 'pipe', 'ignore'],
  });
}

export class WebKit {
  readonly #processes: ChildProcess[] = [];
  #home: string | undefined;
  #url = '';
  #hasPage = false;

  async start(): Promise<void> {
    const home = (this.#home = await mkdtemp(join(tmpdir(), 'peerloom-webkit-')));
    const screen = leashed(pathOf('xvfb'), [
      '-displayfd',
      '1',
      '-nolisten',
      'tcp',
      '-screen',
      '0',
      '1280x800x24',
    ]);
    this.#processes.push(screen);
    const [display] = (await once(screen.stdout, 'data')) as [Buffer];
    const port = await freePort();
    const driver = leashed(pathOf('webkit2gtk-driver'), [`--port=${String(port)}`], {
      DISPLAY: `:${display.toString().trim()}`,
      HOME: home,
      XDG_DATA_HOME: home,
      XDG_CACHE_HOME: home,
      XDG_CONFIG_HOME: home,
      // There is no desktop here.
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      NO_AT_BRIDGE: '1',
      DBUS_SESSION_BUS_ADDRESS: 'disabled:',
      GTK_USE_PORTAL: '0',
      GIO_USE_NETWORK_MONITOR: 'base',
      GIO_USE_PROXY_RESOLVER: 'dummy',
    });
    driver.stdout.resume();
    this.#processes.unshift(driver);
    await expect.poll(() => listens(port)).toBe(true);
    this.#url = `http://127.0.0.1:${String(port)}/session`;
    const { sessionId } = await this.#post<{ sessionId: string }>('', { capabilities: {} });
    this.#url += `/${sessionId}`;
  }

  async #post<Value>(path: string, body: object): Promise<Value> {
    const answer = await fetch(this.#url + path, { method: 'POST', body: JSON.stringify(body) });
    const { value } = (await answer.json()) as { value: Value };
    if (!answer.ok) throw new Error(`WebDriver ${path}: ${JSON.stringify(value)}`);
    return value;
  }

  /** WebDriver gives null for undefined. */
  evaluate<Value>(run: () => Value): Promise<Value> {
    return this.#post('/execute/sync', { script: `return (${String(run)})()`, args: [] });
  }
  async goto(url: string): Promise<void> {
    await this.#navigate('/url', { url });
  }
  async reload(): Promise<void> {
    await this.#navigate('/refresh', {});
  }
  /** WebDriver has no event for errors and no init script, so they are collected from the load event on. */
  async #navigate(path: string, body: object): Promise<void> {
    await this.#reportErrors();
    await this.#post(path, body);
    await this.evaluate(() => {
      globalThis.uncaught = [];
      addEventListener('error', ({ message }) => uncaught?.push(message));
      addEventListener('unhandledrejection', ({ reason }) => uncaught?.push(String(reason)));
    });
    this.#hasPage = true;
  }
  async #reportErrors(): Promise<void> {
    if (this.#hasPage) (await this.evaluate(() => globalThis.uncaught ?? [])).forEach(reportPageError);
  }
  text(): Promise<string | undefined> {
    return this.evaluate(() => globalThis.peerloom?.session.page.text());
  }
  async kept(): Promise<void> {
    const keeping = () => this.evaluate(() => globalThis.peerloom?.session.status().keeping);
    await expect.poll(keeping).toEqual({ type: 'kept' });
  }

  /** Puts the caret behind everything and presses these keys. */
  async append(text: string): Promise<void> {
    const focus = (): boolean => {
      const find = (root: ParentNode): HTMLElement | undefined =>
        root.querySelector<HTMLElement>('.cm-content[contenteditable=true]') ??
        [...root.querySelectorAll('*')].map(one => one.shadowRoot && find(one.shadowRoot)).find(Boolean) ??
        undefined;
      const editor = find(document);
      editor?.focus();
      return editor !== undefined;
    };
    await expect.poll(() => this.evaluate(focus)).toBe(true);
    const [control, end] = ['\uE009', '\uE010'];
    const press = (value: string) => ['keyDown', 'keyUp'].map(type => ({ type, value }));
    const actions = [
      { type: 'keyDown', value: control },
      ...press(end),
      { type: 'keyUp', value: control },
      ...text.split('').flatMap(press),
    ];
    await this.#post('/actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }

  async stop(): Promise<void> {
    await this.#reportErrors().catch(reportPageError);
    for (const child of this.#processes.splice(0)) {
      child.stdin?.end();
      if (child.exitCode === null) await once(child, 'exit');
    }
    if (this.#home !== undefined) await rm(this.#home, { recursive: true, force: true, maxRetries: 5 });
  }
}
