/**
 * The editor's base extensions, not yet bound to a page: Markdown and the theme; undo comes with the page
 * (undo.ts). The benchmark puts other bindings on exactly this list, so that it compares only the bindings.
 */
import { defaultKeymap } from '@codemirror/commands';
import { EditorState, Transaction, type Extension, type TransactionSpec } from '@codemirror/state';
import { EditorView, keymap, placeholder } from '@codemirror/view';
import { cleanText } from '../documents/markdown-files.ts';
import { caret } from './caret.ts';
import { links } from './links.ts';
import { markdown } from './markdown.ts';
import { theme } from './theme.ts';
import { contentStrings } from './content-strings.ts';

const loneSurrogate = /[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g;
const replacementCharacter = '\ufffd';

/**
 * A lone surrogate can also come from a keyboard. It is replaced in the same transaction, unit for unit, so
 * no position moves, and undo reverts both together.
 */
const wholeCharacters = EditorState.transactionFilter.of(transaction => {
  if (!transaction.docChanged || transaction.annotation(Transaction.remote) === true) return transaction;
  const repairs: { from: number; to: number; insert: string }[] = [];
  transaction.changes.iterChanges((_fromA, _toA, fromB, toB) => {
    const from = Math.max(0, fromB - 1);
    const around = transaction.newDoc.sliceString(from, toB + 1, '\n');
    if (!/[\ud800-\udfff]/.test(around)) return;
    for (const match of around.matchAll(loneSurrogate)) {
      const at = from + match.index;
      if (at >= fromB && at < toB) repairs.push({ from: at, to: at + 1, insert: replacementCharacter });
    }
  });
  if (repairs.length === 0) return transaction;
  const specs: readonly TransactionSpec[] = [transaction, { changes: repairs, sequential: true }];
  return specs;
});

/**
 * CodeMirror maps a selection inside replaced text to one that ends before it begins, on which the next
 * keystroke throws.
 */
const orderedSelection = EditorState.transactionFilter.of(transaction => {
  const { from, to } = transaction.newSelection.main;
  return from > to ? [transaction, { selection: { anchor: from }, sequential: true }] : transaction;
});

/**
 * Bindings of Alt with a letter or a sign, which types a character on some keyboards (keys.ts). CodeMirror
 * has a few of these for programmers.
 */
const typesCharacter = /(?:^| |Mod-|Shift-)Alt-\S(?: |$)/;

/** The space above the title. Scrolling to the caret leaves at least this much above it. */
export const spaceAbove = 48;

/** `presentation`: how the text is shown, and the keys for that. */
export function editorExtensions(presentation: Extension = markdown, label = contentStrings.page): Extension {
  return [
    // A `\r` that someone else's device wrote is a character like any other, so positions stay equal on both
    // sides.
    EditorState.lineSeparator.of('\n'),
    EditorView.clipboardInputFilter.of(cleanText),
    wholeCharacters,
    orderedSelection,
    links,
    presentation,
    keymap.of(defaultKeymap.filter(({ key = '', mac = '' }) => !typesCharacter.test(`${key} ${mac}`))),
    // This listener does nothing, but it must exist. The browser reports changed text whenever a
    // listener has finished, and otherwise only after everything that it does for the key itself.
    // Without it, one letter in ten was drawn a frame later.
    EditorView.domEventObservers({ input: () => undefined }),
    caret,
    EditorView.lineWrapping,
    placeholder(contentStrings.placeholder),
    EditorView.contentAttributes.of({
      'aria-label': label,
      spellcheck: 'true',
      autocorrect: 'on',
      autocapitalize: 'sentences',
      // By its rules the browser breaks long words. Most people write in the language they read in.
      lang: navigator.language,
    }),
    // Ctrl+Home goes to the very top, with the space above the title.
    EditorView.scrollMargins.of(() => ({ top: spaceAbove })),
    theme,
  ];
}
