/** The four users of `SpaceRuntime` behind one interface. Each is a device called Sam. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { cp, rm } from 'node:fs/promises';
import type { BrowserContext, Page } from '@playwright/test';
import type { DocumentId } from '../../src/base/ids.ts';
import type { SpaceRuntime } from '../../src/space/runtime/space-runtime.ts';

interface Opened {
  readonly runtime: SpaceRuntime;
  close(): Promise<void>;
}

/** One run of a device, in a page or a process that has a global `openSubject()`. */
interface Realm {
  evaluate(source: string): Promise<unknown>;
  kill(): Promise<void>;
}

export interface Subject {
  /** Without a link it founds a space. */
  launch(link: string | undefined): Promise<Realm>;
  /** Copies the disk of a device that is not running to a backup, or back. */
  copyDisk(to: 'backup' | 'disk'): Promise<void>;
}

export function append({ runtime }: Opened, { page, text }: { page: DocumentId; text: string }): void {
  const session = runtime.documents.textOf(page);
  const { length } = session.text();
  session.write([{ from: length, to: length, insert: text }]);
}

/** The space opens with the first `evaluate`, whose function runs in the turn in which opening ends. */
export async function start(subject: Subject, link?: string) {
  const realm = await subject.launch(link);
  const evaluate = <Value, Argument = undefined>(
    run: (opened: Opened, argument: Argument) => Value,
    argument?: Argument,
  ) =>
    realm.evaluate(
      `(globalThis.subject ??= openSubject()).then(opened => (${String(run)})(opened, ${JSON.stringify(argument)}))`,
    ) as Promise<Awaited<Value>>;
  return { evaluate, kill: realm.kill, close: () => evaluate(opened => opened.close()).then(realm.kill) };
}

export function inProcess(
  kind: 'library' | 'always-on',
  folder: string,
  server: string,
  ended: AbortSignal,
): Subject {
  return {
    launch: async (link = '') => {
      const child = fork('e2e/library/lifecycle-process.ts', [kind, folder, server, link], {
        execArgv: [],
      });
      const exit = once(child, 'exit');
      ended.addEventListener('abort', () => child.kill('SIGKILL'));
      return {
        evaluate: async source => {
          child.send(source);
          const answer = await Promise.race([once(child, 'message'), exit.then(() => undefined)]);
          if (answer === undefined) throw new Error('the process has ended');
          return answer[0].value;
        },
        kill: async () => {
          child.kill('SIGKILL');
          await exit;
        },
      };
    },
    copyDisk: async to => {
      const [source, target] = to === 'backup' ? [folder, `${folder}-backup`] : [`${folder}-backup`, folder];
      await rm(target, { recursive: true, force: true });
      await cp(source, target, { recursive: true });
    },
  };
}

/** `blank`: a page of the device's origin that opens no space. `load` defines `openSubject` in a new page. */
export function inPage(
  context: BrowserContext,
  blank: string,
  load: (page: Page, link?: string) => Promise<unknown>,
): Subject {
  return {
    launch: async link => {
      const page = await context.newPage();
      // The page gets no chance to say goodbye.
      await page.addInitScript(() =>
        addEventListener('pagehide', event => 'isKilled' in globalThis && event.stopImmediatePropagation()),
      );
      await load(page, link);
      return {
        evaluate: source => page.evaluate(source),
        kill: () => page.evaluate('globalThis.isKilled = true').then(() => page.close()),
      };
    },
    copyDisk: async to => {
      const page = await context.newPage();
      await page.goto(blank);
      await page.evaluate(copyDatabase, to);
      await page.close();
    },
  };
}

async function copyDatabase(to: 'backup' | 'disk'): Promise<void> {
  const result = <Value>(request: IDBRequest<Value>) =>
    new Promise<Value>(resolve => (request.onsuccess = () => resolve(request.result)));
  const { name } = (await indexedDB.databases()).find(one => one.name?.startsWith('peerloom-space-'))!;
  const disk = await result(indexedDB.open(name!));
  const stores = [...disk.objectStoreNames];
  const opening = indexedDB.open('backup');
  opening.onupgradeneeded = () => stores.forEach(store => opening.result.createObjectStore(store));
  const backup = await result(opening);
  const [source, target] = to === 'backup' ? [disk, backup] : [backup, disk];
  for (const store of stores) {
    const from = source.transaction(store).objectStore(store);
    const [keys, values] = await Promise.all([result(from.getAllKeys()), result(from.getAll())]);
    const into = target.transaction(store, 'readwrite').objectStore(store);
    into.clear();
    keys.forEach((key, at) => into.put(values[at], key));
    await new Promise(resolve => (into.transaction.oncomplete = resolve));
  }
}
