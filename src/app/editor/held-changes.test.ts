import { EditorState, type ChangeSpec } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import type { ReplicaId } from '../../base/ids.ts';
import { applyChanges, PlainPage } from '../testing/plain-page.ts';
import { boundTo, showFrom } from '../../space/codemirror/binding.ts';
import { remoteCursors } from '../../space/codemirror/remote-cursors.ts';
import { changesForPage, heldChanges, setHeld, splitAt } from '../../space/codemirror/held-changes.ts';
import { composedChanges } from '../../space/codemirror/text-changes.ts';

const someText = fc.string({ unit: fc.constantFrom('a', 'b', '\n', '😀', '字'), maxLength: 4 });
const someEdit = fc.record({ at: fc.nat(), removed: fc.nat(4), insert: someText });

/** In whole characters, as a page has them. */
function editOf(text: string, { at, removed, insert }: { at: number; removed: number; insert: string }) {
  const places = [...text].reduce((all, letter) => [...all, all.at(-1)! + letter.length], [0]);
  const first = at % places.length;
  return { from: places[first]!, to: places[Math.min(places.length - 1, first + removed)]!, insert };
}

/** The page's text decides; the editor's text is what it shows of that. */
class Pair {
  state: EditorState;
  page: string;
  isComposing = false;
  constructor(text: string) {
    this.page = text;
    this.state = EditorState.create({
      doc: text,
      extensions: [heldChanges, EditorState.lineSeparator.of('\n')],
    });
  }
  write(changes: ChangeSpec): void {
    const transaction = this.state.update({ changes, selection: { anchor: 0 } });
    this.page = applyChanges(this.page, changesForPage(transaction));
    this.state = transaction.state;
  }
  receive(edit: { from: number; to: number; insert: string }): void {
    this.page = applyChanges(this.page, [edit]);
    const held = this.state.field(heldChanges);
    const { doc, selection } = this.state;
    const changes = composedChanges([edit], held?.changes.newLength ?? doc.length);
    const all = held?.changes.compose(changes) ?? changes;
    const line = doc.lineAt(selection.main.head);
    const [elsewhere, here] = this.isComposing ? splitAt(all, line) : [all, undefined];
    const next = here && { changes: here, author: undefined };
    this.state = this.state.update({ changes: elsewhere, effects: setHeld.of(next) }).state;
    if (this.isComposing) expect(this.state.doc.toString()).toContain(line.text);
  }
  end(): void {
    this.isComposing = false;
    const held = this.state.field(heldChanges);
    if (held === undefined) return;
    this.state = this.state.update({ changes: held.changes, effects: setHeld.of(undefined) }).state;
  }
}

test('the texts converge after any local and remote edits during an IME composition', async () => {
  const step = fc.oneof(
    { weight: 4, arbitrary: fc.record({ type: fc.constant('write' as const), edit: someEdit }) },
    { weight: 4, arbitrary: fc.record({ type: fc.constant('receive' as const), edit: someEdit }) },
    {
      weight: 1,
      arbitrary: fc.record({ type: fc.constantFrom('begin' as const, 'end' as const), edit: someEdit }),
    },
  );
  await fc.assert(
    fc.property(fc.array(someText, { maxLength: 6 }), fc.array(step, { maxLength: 30 }), (texts, steps) => {
      const pair = new Pair(texts.join('\n'));
      for (const one of steps) {
        if (one.type === 'begin') pair.isComposing = true;
        else if (one.type === 'end') pair.end();
        else if (one.type === 'write') pair.write(editOf(pair.state.doc.toString(), one.edit));
        else pair.receive(editOf(pair.page, one.edit));
        if (!pair.isComposing) expect(pair.state.doc.toString()).toBe(pair.page);
      }
      pair.end();
      expect(pair.state.doc.toString()).toBe(pair.page);
    }),
    { numRuns: 400 },
  );
});

test('a caret in text that the page has not reported yet does not stop a history from arriving', async () => {
  const page = Object.assign(new PlainPage('one'), { isUnpacking: true });
  const view = new EditorView({ doc: page.text(), extensions: [boundTo(page), remoteCursors] });
  const end = showFrom(page, view);
  onTestFinished(() => {
    end();
    view.destroy();
  });
  page.receive([{ from: 3, to: 3, insert: ' two' }]);
  const head = 'one two three'.length;
  page.setCursors([{ replicaId: 'bo' as ReplicaId, profile: { name: 'Bo', colour: 1 }, anchor: head, head }]);
  page.receive([{ from: 7, to: 7, insert: ' three' }]);
  await expect.poll(() => view.state.doc.toString()).toBe('one two three');
});
