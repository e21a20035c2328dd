import '../../ui/tokens.css';
import { compositionSuite } from './composition-suite.ts';
import { openEditor } from './editor.ts';

compositionSuite(openEditor);
