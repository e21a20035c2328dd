/** Verifies the history that a joiner's checkpoint covers, while the page is free for typing. */
import { documentEngine } from '../../replica/documents/document-engine.ts';
import { Verifier } from '../../replica/history/verifier.ts';
import type { ToVerifier } from '../../space/history/joiner/verifier-port.ts';

let verifier: Verifier | undefined;

addEventListener('message', ({ data }: MessageEvent<ToVerifier>) => {
  if (data.type === 'setup') verifier = new Verifier(data.setup, documentEngine);
  else postMessage(data.type === 'outline' ? verifier?.outline(data.pack) : verifier?.replay(data.items));
});
