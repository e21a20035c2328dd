/** The cheap driver: the app's editors, upkeep and Review on real replicas, all in this page and on virtual time. */
import { forceParsing } from '@codemirror/language';
import { EditorView, keymap } from '@codemirror/view';
import { html, render } from 'lit';
import { page as documentId, type End } from '../../../replica/line.testing.ts';
import { clipboard } from '../../clipboard/clipboard.ts';
import { asMarkdown } from '../../documents/page/content.ts';
import { openEditor, type PageEditor } from '../../editor/editor.ts';
import { openFind } from '../../editor/find.ts';
import { focusCaret } from '../../editor/preview/cell-editor.ts';
import { ImageStore, preview } from '../../editor/preview/preview.ts';
import { letGo } from '../../editor/preview/touch.ts';
import { conflictItem } from '../../merge/conflict-list.ts';
import { markConflicts } from '../../merge/conflict-marks.ts';
import { openConflicts } from '../../../space/pages/conflicts.ts';
import { resolveConflict } from '../../../workspace/merge/conflicts.ts';
import { entriesFor } from '../../merge/own-entries.ts';
import '../../merge/ws-review-list.ts';
import { textAids } from '../../page/writing-aids.ts';
import '../../page/ws-reading.ts';
import type { ContentSession } from '../../session/space-session.ts';
import { PlainValues } from '../plain-values.ts';
import { deviceOn } from '../two-devices.ts';
import { drawnIn } from './drawn.ts';
import {
  selectors,
  type CellAddress,
  type Control,
  type Device,
  type Snapshot,
  type OpenDriver,
  type Views,
  type PasteSource,
} from './driver.ts';
import { htmlOfExport } from './exported.ts';
import { press, type, compose } from './keyboard.ts';
import { Mesh } from './mesh.ts';
import { microtasks } from './microtasks.ts';
import {
  copy,
  keysIn,
  snapshotOf,
  paste,
  selectInField,
  drag,
  find,
  pasteText,
  type Copied,
} from './probe.ts';

const tickMs = 250;
/** Longer than a delivery and the pause that upkeep waits for. */
const restMs = 3000;
const roundsMax = 12;

class InPageDevice implements Device {
  readonly session: ContentSession;
  /** What the editor has caught. */
  readonly errors: unknown[] = [];
  readonly #mesh: Mesh;
  readonly #end: End;
  readonly #host = document.createElement('div');
  readonly #review = document.createElement('div');
  readonly #imageStore: ImageStore;
  #editor: PageEditor;
  #clipboard: Copied = {};

  constructor(mesh: Mesh, end: End, name: string) {
    const device = deviceOn(end, name);
    const upkeep = device.upkeep();
    const tick = (): void => {
      upkeep.tick(mesh.nowMs);
      mesh.after(tickMs, tick);
    };
    tick();
    this.#mesh = mesh;
    this.#end = end;
    this.session = device.session;
    this.#imageStore = new ImageStore(this.session);
    this.#host.style.cssText = 'position: fixed; inset: 0; contain: strict; opacity: 0';
    this.#host.className = 'device';
    this.#review.hidden = true;
    document.body.append(this.#host, this.#review);
    this.#editor = this.#open();
  }

  #open(): PageEditor {
    const editor = openEditor({
      parent: this.#host,
      page: this.session.pageOf(documentId),
      values: new PlainValues(),
      onComment: () => undefined,
      onTitle: () => undefined,
      onPlain: () => this.errors.push(new Error('the preview failed')),
      extensions: EditorView.exceptionSink.of(error => this.errors.push(error)),
      preview,
    });
    editor.extend([
      textAids(this.session),
      clipboard({ imageStore: this.#imageStore, report: () => undefined }),
    ]);
    // The binding lays out the page after each edit that it receives, to keep the scroll position. Nobody scrolls here.
    Object.defineProperty(editor.view, 'contentHeight', { value: 0 });
    return editor;
  }

  get #view(): EditorView {
    return this.#editor.view;
  }

  /** Does what the app does between two of a person's actions. */
  async #draw(): Promise<void> {
    await this.#mesh.run(0);
    forceParsing(this.#view, this.#view.state.doc.length, Infinity);
    markConflicts(this.#view, openConflicts(this.session), () => undefined);
    await microtasks();
  }

  async focus(): Promise<void> {
    // Only one editor can have the focus, and laying out the others at each delivery is slow.
    for (const host of document.querySelectorAll<HTMLElement>('.device'))
      host.style.contentVisibility = host === this.#host ? 'visible' : 'hidden';
    // No frame passes, so this makes CodeMirror find what is visible.
    if (this.#view.viewport.to - this.#view.viewport.from < this.#view.state.doc.length) {
      this.#view.requestMeasure();
      this.#view.lineBlockAtHeight(0);
    }
    await this.#draw();
    if (!this.#view.contentDOM.contains(document.activeElement)) focusCaret(this.#view);
  }

  async snapshot(): Promise<Snapshot> {
    await this.#draw();
    return snapshotOf(this.#view, this.session);
  }

  async views(): Promise<Views> {
    const { session } = this;
    const reading = Object.assign(document.createElement('ws-reading'), {
      session,
      page: session.pageOf(documentId),
    });
    await this.focus();
    this.#view.dispatch({ selection: { anchor: 0 }, effects: letGo.of(null) });
    this.#host.append(reading);
    await reading.updateComplete;
    await this.#draw();
    const exported = new DOMParser().parseFromString(
      htmlOfExport(asMarkdown(session, documentId)),
      'text/html',
    );
    const views = {
      editor: drawnIn(this.#view.contentDOM),
      reading: drawnIn(reading.renderRoot.querySelector('article') ?? reading),
      export: drawnIn(exported.body),
    };
    reading.remove();
    return views;
  }

  async select(anchor: number, head: number): Promise<void> {
    this.#view.dispatch({ selection: { anchor, head }, userEvent: 'select.pointer' });
    await this.focus();
  }

  async openCell({ table, row, column }: CellAddress, where: 'start' | 'end' | 'all'): Promise<void> {
    const cell = this.#host.querySelectorAll('table')[table]?.rows[row]?.cells[column];
    for (const name of ['mousedown', 'mouseup'])
      cell?.dispatchEvent(new MouseEvent(name, { bubbles: true, cancelable: true }));
    await microtasks();
    selectInField(where);
  }

  keys(): Promise<string[]> {
    return Promise.resolve(keysIn(this.#view.state.facet(keymap).flat()));
  }
  readonly press = press;
  readonly type = type;

  async copy(isCut: boolean): Promise<string> {
    this.#clipboard = await copy(isCut);
    return this.#clipboard['text/plain'] ?? '';
  }
  paste(text?: string, source?: PasteSource): Promise<void> {
    return text === undefined ? paste(this.#clipboard) : pasteText(text, source);
  }

  compose(word: string): Promise<void> {
    return compose(this.#view, word);
  }

  find(text: string, replacement?: string): ReturnType<Device['find']> {
    openFind(this.#view);
    return find(this.#view, text, replacement);
  }

  drag(to: number): Promise<string> {
    return drag(this.#view, to);
  }

  async #controls(control: Control): Promise<HTMLElement[]> {
    if (control !== 'review') return [...this.#host.querySelectorAll<HTMLElement>(selectors[control])];
    const { session } = this;
    const conflicts = openConflicts(session).map(conflict =>
      conflictItem(
        session,
        conflict,
        () => '',
        text => resolveConflict(session, conflict.key, text),
      ),
    );
    render(
      html`${conflicts}<ws-review-list .session=${session} .entries=${entriesFor(session)}></ws-review-list>`,
      this.#review,
    );
    const list = this.#review.querySelector('ws-review-list');
    await list?.updateComplete;
    return [this.#review, list?.renderRoot].flatMap(root => [
      ...(root?.querySelectorAll<HTMLElement>('button:not([hidden])') ?? []),
    ]);
  }
  async actionIds(control: Control): Promise<string[]> {
    return (await this.#controls(control)).map(one => one.dataset.action ?? one.textContent.trim());
  }
  async click(control: Control, index: number): Promise<void> {
    (await this.#controls(control))[index]?.click();
    await microtasks();
  }

  async submitLink(address: string, label: string): Promise<void> {
    const [addressField, textField] = this.#host.querySelectorAll<HTMLInputElement>('.cm-bar input');
    if (!addressField || !textField) return;
    addressField.value = address;
    if (textField.value.trim() === '') textField.value = label;
    addressField.form?.requestSubmit();
    await microtasks();
  }

  setOnline(isOnline: boolean): Promise<void> {
    if (isOnline) this.#mesh.connect(this.#end);
    else this.#mesh.disconnect(this.#end);
    return microtasks();
  }

  /** Only the editor starts anew: these replicas have no disk. */
  reload(): Promise<void> {
    this.#editor.close();
    this.#editor = this.#open();
    return this.focus();
  }

  close(): void {
    this.#editor.close();
    this.#imageStore.close();
    this.#host.remove();
    this.#review.remove();
    localStorage.removeItem(`peerloom/searched/${this.session.spaceId}`);
  }
}

export const openInPage: OpenDriver = async (count, text) => {
  let mesh = new Mesh(count);
  const open = () => mesh.ends.map((end, n) => new InPageDevice(mesh, end, `Person ${String(n)}`));
  const devices = open();
  const settle = async (): Promise<void> => {
    for (const end of mesh.ends) mesh.connect(end);
    const lengths = (): number[] => mesh.ends.map(({ replica }) => replica.delivered.length);
    for (let round = 0; round < roundsMax; round++) {
      const before = lengths();
      await mesh.run(restMs);
      for (const { errors } of devices) if (errors.length > 0) throw errors[0];
      if (new Set([...before, ...lengths()]).size === 1) return;
    }
    throw new Error('repairs do not come to rest');
  };
  devices[0]?.session.pageOf(documentId).insertUntracked(0, text);
  await settle();
  for (const device of devices) await device.select(text.length, text.length);
  return {
    devices,
    sharesFocus: true,
    setDelay(delayMs) {
      mesh.setDelay(delayMs);
      return microtasks();
    },
    wait: forMs => mesh.run(forMs),
    settle,
    async erase() {
      for (const device of devices) device.close();
      mesh = mesh.erased();
      devices.splice(0, count, ...open());
      await settle();
    },
    close: async () => {
      for (const device of devices) device.close();
      await new Promise(resolve => setTimeout(resolve));
    },
  };
};
