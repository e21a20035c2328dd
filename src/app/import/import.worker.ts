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

const send = (message: FromWorker): void => postMessage(message);

let answered: (encoding: string | undefined) => void = () => undefined;
let converted: (page: FromFile | undefined) => void = () => undefined;
let parcel: Parcel | undefined;
let documents: Iterator<IncomingDocument, void> | undefined;

async function receive(message: ToWorker): Promise<void> {
  switch (message.type) {
    case 'open':
      parcel = new Parcel({
        asList: message.asList,
        attaches: true,
        blankPage: message.blankPage,
        labels: message.labels,
        progress: (done, all) => send({ type: 'read', done, all }),
        ask: (path, readings) => {
          send({ type: 'unsure', path, readings });
          return new Promise(resolve => (answered = resolve));
        },
        readHtml: html => {
          send({ type: 'html', html });
          return new Promise(resolve => (converted = resolve));
        },
      });
      await parcel.open(message.files);
      documents = parcel.documents();
      send({ type: 'opened', count: parcel.count, folders: parcel.folders, spaceName: parcel.spaceName });
      return;
    case 'encoding':
      answered(message.encoding);
      return;
    case 'markdown':
      converted(message.page);
      return;
    case 'next': {
      const next = documents?.next();
      if (next?.done === false) send({ type: 'document', document: next.value });
      else send({ type: 'end', leftOut: parcel?.leftOut ?? [] });
      return;
    }
    case 'picture':
      send({ type: 'picture', picture: await parcel?.picture(message.source) });
      return;
    case 'file':
      send({
        type: 'file',
        file: await parcel?.file(message.source).catch(reasonOf),
        listed: parcel?.attachment(message.source),
      });
      return;
    default:
      assertNever(message);
  }
}

addEventListener('message', ({ data }: MessageEvent<ToWorker>) => {
  receive(data).catch((error: unknown) => {
    // The main thread receives it as an error of the Worker, and reports it.
    setTimeout(() => {
      throw error;
    });
  });
});
