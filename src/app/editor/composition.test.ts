import '../../ui/tokens.css';
import { codeBlocks } from './code-blocks.ts';
import { compositionSuite } from './composition-suite.ts';
import { openEditor } from './editor.ts';
import { preview } from './preview/preview.ts';

compositionSuite(openEditor, [preview, codeBlocks]);
