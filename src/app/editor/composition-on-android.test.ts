// @module-tag rest
import { expect, test } from 'vitest';
import '../../ui/tokens.css';
import { compositionSuite, devtools } from './composition-suite.ts';

const { userAgent } = navigator;
const beAgent = (agent: string): Promise<unknown> =>
  devtools().send('Emulation.setUserAgentOverride', { userAgent: agent });
await beAgent(userAgent.replace(/\(.*?\)/, '(Linux; Android 15; Pixel 9)'));
const [{ openEditor }, { EditorView }, { preview }, { codeBlocks }] = await Promise.all([
  import('./editor.ts'),
  import('@codemirror/view'),
  import('./preview/preview.ts'),
  import('./code-blocks.ts'),
]);
// CodeMirror has read it by now. A hook would not run in a tier that skips these tests, and later files would inherit it.
await beAgent(userAgent);

test('CodeMirror detects the test browser as Android', () => {
  const { contentDOM } = new EditorView();
  expect(contentDOM).toHaveProperty('editContext', expect.any(EventTarget));
});

compositionSuite(openEditor, [preview, codeBlocks]);
