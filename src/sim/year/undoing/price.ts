/** A price that culprits type over, and that others write directly beside, as in "about 120 €" (WHO12). */
import type { DocumentId } from '../../../base/ids.ts';
import { addDocument } from '../../../workspace/model/catalogue.ts';
import type { VirtualDevice } from '../device.ts';
import { sessionOf } from './session.ts';
import type { Action, Spot } from './spots.ts';

const pricesId = 'a3'.repeat(16) as DocumentId;
const head = 'Prices\nPay ';
const tail = '\nBring maps';
const prefixes = ['about ', '~'];
const suffixes = [' €', ' each', '!', ' (cash)'];

/** Its value is the number alone, as long as all that was written beside it stands on its side, in its order. */
export class PriceSpot implements Spot {
  readonly name = 'the price';
  readonly subjects = [pricesId];
  #before = head;
  #after = tail;

  constructor(founder: VirtualDevice) {
    const { catalogue, pageOf } = sessionOf(founder);
    catalogue.transact(document => addDocument(document, pricesId, 'page', ''));
    pageOf(pricesId).replace(0, 0, `${head}120${tail}`);
  }

  read(device: VirtualDevice): string {
    const text = sessionOf(device).pageOf(pricesId).text();
    const isInOrder = text.startsWith(this.#before) && text.endsWith(this.#after);
    return isInOrder ? text.slice(this.#before.length, -this.#after.length) : text;
  }

  act({ device, choice, fresh }: Pick<Action, 'device' | 'choice' | 'fresh'>): string {
    const page = sessionOf(device).pageOf(pricesId);
    const from = this.#before.length;
    const to = page.text().length - this.#after.length;
    // New text lands before or behind what it replaces.
    const typesBehind = choice % 2 === 1;
    page.transact(transaction => {
      const last = transaction.idAt(to - 1);
      transaction.replace(from, to, typesBehind ? '' : fresh);
      if (typesBehind) transaction.insertBehind(from, fresh, last);
    });
    return 'types over';
  }

  /** Returns what was written. */
  writeBeside(device: VirtualDevice, choice: number): string {
    const page = sessionOf(device).pageOf(pricesId);
    const texts = [...prefixes, ...suffixes];
    const text = texts[choice % texts.length] as string;
    const isPrefix = prefixes.includes(text);
    const at = isPrefix ? this.#before.length : page.text().length - this.#after.length;
    page.replace(at, at, text);
    if (isPrefix) this.#before += text;
    else this.#after = text + this.#after;
    return text;
  }
}
