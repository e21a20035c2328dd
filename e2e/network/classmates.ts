/** The members of a class, in tabs and in Node, behind one interface. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import type { EditorView } from '@codemirror/view';
import type { ReplicaId } from '../../src/base/ids.ts';
import type { OpenOptions } from '../../src/space/node.ts';
import type { Commands, MemberState } from './classmate-process.ts';
import type { Writer } from '../support/writer.ts';

export interface Classmate {
  readonly name: string;
  state(): Promise<MemberState>;
  /** Key by key, at the end of the line that begins with its name. */
  type(keys: string): Promise<void>;
  setLinks(ids: readonly string[], on: boolean): Promise<void>;
}

export interface Call {
  readonly id: number;
  readonly command: keyof Commands;
  readonly args: readonly unknown[];
}
export interface Returned {
  readonly id: number;
  readonly value: unknown;
}

export function inTab(name: string, writer: Writer): Classmate {
  return {
    name,
    state: () =>
      writer.page.evaluate(() => {
        const { session } = globalThis.peerloom!;
        const there = session
          .status()
          .peers.filter(({ state }) => state === 'connected' || state === 'through');
        return { id: session.replica.replicaId, text: session.page.text(), others: there.length };
      }),
    type: async keys => {
      await writer.editor.evaluate((content, start) => {
        const { view } = (content as unknown as { cmTile: { view: EditorView } }).cmTile;
        const { doc } = view.state;
        view.focus();
        view.dispatch({
          selection: { anchor: doc.lineAt(doc.toString().indexOf(start)).to },
          scrollIntoView: true,
        });
      }, name);
      await writer.page.keyboard.type(keys, { delay: 300 });
    },
    setLinks: (ids, on) =>
      writer.page.evaluate(
        switched => {
          for (const id of switched.ids) globalThis.peerloom!.session.setLink(id as ReplicaId, switched.on);
        },
        { ids, on },
      ),
  };
}

export class ClassmateProcess {
  readonly #child = fork('e2e/network/classmate-process.ts', { execArgv: [] });
  readonly #exited = once(this.#child, 'exit');
  readonly #waiting: ((value: unknown) => void)[] = [];

  constructor() {
    this.#child.on('message', ({ id, value }: Returned) => this.#waiting[id]?.(value));
  }

  async open(name: string, options: OpenOptions): Promise<Classmate> {
    await this.#call('open', name, options);
    return {
      name,
      state: () => this.#call('state', name),
      type: keys => this.#call('type', name, keys),
      setLinks: (ids, on) => this.#call('setLinks', name, ids, on),
    };
  }

  async close(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#exited;
  }

  #call<Name extends keyof Commands>(command: Name, ...args: Parameters<Commands[Name]>) {
    return new Promise<unknown>((resolve, reject) => {
      this.#child.send({ id: this.#waiting.length, command, args } satisfies Call);
      this.#waiting.push(resolve);
      void this.#exited.then(() => reject(new Error('a process of classmates ended')));
    }) as Promise<Awaited<ReturnType<Commands[Name]>>>;
  }
}
