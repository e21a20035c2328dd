/**
 * The Worker that reads imported files, so that typing continues meanwhile, and so that the import can be
 * stopped whatever a file makes it do.
 */
import { assertNever } from '../../base/assert.ts';
import type { FromFile } from '../clipboard/formatted.ts';
import type { IncomingDocument } from '../documents/incoming.ts';
import type { FromWorker, ToWorker } from './messages.ts';
import { reasonOf } from './member.ts';
import { Parcel } from './parcel.ts';

const say = (message: FromWorker): void => postMessage(message);

let answered: (encoding: string | undefined) => void = () => undefined;
let converted: (page: FromFile | undefined) => void = () => undefined;
let parcel: Parcel | undefined;
let documents: Iterator<IncomingDocument, void> | undefined;

async function hear(message: ToWorker): Promise<void> {
  switch (message.type) {
    case 'open':
      parcel = new Parcel({
        asList: message.asList,
        attaches: message.attaches,
        labels: message.labels,
        progress: (done, all) => say({ type: 'read', done, all }),
        ask: (path, readings) => {
          say({ type: 'unsure', path, readings });
          return new Promise(resolve => (answered = resolve));
        },
        readHtml: html => {
          say({ type: 'html', html });
          return new Promise(resolve => (converted = resolve));
        },
      });
      await parcel.open(message.files);
      documents = parcel.documents();
      say({ type: 'opened', count: parcel.count, folders: parcel.folders });
      return;
    case 'encoding':
      answered(message.encoding);
      return;
    case 'markdown':
      converted(message.page);
      return;
    case 'next': {
      const next = documents?.next();
      if (next?.done === false) say({ type: 'document', document: next.value });
      else say({ type: 'end', leftOut: parcel?.leftOut ?? [] });
      return;
    }
    case 'picture':
      say({ type: 'picture', picture: await parcel?.picture(message.source) });
      return;
    case 'file':
      say({ type: 'file', file: await parcel?.file(message.source).catch(reasonOf) });
      return;
    default:
      assertNever(message);
  }
}

addEventListener('message', ({ data }: MessageEvent<ToWorker>) => {
  hear(data).catch((error: unknown) => {
    // The main thread receives it as an error of the Worker, and reports it.
    setTimeout(() => {
      throw error;
    });
  });
});
