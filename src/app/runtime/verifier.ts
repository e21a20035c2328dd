/** Starts `verifier.worker.ts`. A chunk that only a joiner of a space with a long history loads. */
import type { VerifierSetup } from '../../replica/history/verifier.ts';
import type { ToVerifier, VerifierPort } from '../../space/history/joiner/verifier-port.ts';
import { scriptUrl } from '../../ui/trusted.ts';
import workerUrl from './verifier.worker.ts?worker&url';
import { TransientFailure } from '../../space/runtime/failures.ts';

export function verifierInWorker(setup: VerifierSetup): VerifierPort {
  const worker = new Worker(scriptUrl(workerUrl), { type: 'module' });
  const waiting: { resolve(answer: unknown): void; reject(error: Error): void }[] = [];
  let failure: Error | undefined;
  const close = (): void => {
    worker.terminate();
    failure = new TransientFailure('the verifier has stopped');
    for (const call of waiting.splice(0)) call.reject(failure);
  };
  const ask = <Answer>(message: ToVerifier): Promise<Answer> =>
    new Promise((resolve, reject) => {
      if (failure !== undefined) throw failure;
      waiting.push({ resolve, reject });
      worker.postMessage(message);
    });
  worker.onmessage = ({ data }) => waiting.shift()?.resolve(data);
  worker.onerror = close;
  worker.postMessage({ type: 'setup', setup } satisfies ToVerifier);
  // A view would be cloned with its whole buffer.
  return {
    outline: pack => ask({ type: 'outline', pack: pack.slice() }),
    replay: items => ask({ type: 'replay', items: items.map(item => item.slice()) }),
    close,
  };
}
