/** The Worker that searches: it indexes a space of many long pages while people go on writing. */
import { assertNever } from '../../base/assert.ts';
import { Finder } from './finder.ts';
import type { FoundMessage, SearchMessage } from './messages.ts';

const finder = new Finder();

addEventListener('message', ({ data: message }: MessageEvent<SearchMessage>) => {
  switch (message.type) {
    case 'put':
      finder.put(message.document);
      break;
    case 'drop':
      finder.drop(message.documentId);
      break;
    case 'find':
      postMessage({
        ask: message.ask,
        findings: finder.find(message.query, message.limit, message.titled),
      } satisfies FoundMessage);
      break;
    default:
      assertNever(message);
  }
});
