/** Some of the phones in a lecture: phones.ts asks, and is answered. */
import process from 'node:process';
import { Phone, type PhoneState } from './phone.ts';

/** `index`: which of this process's phones. */
export type Ask =
  | {
      readonly type: 'open';
      readonly link: string;
      readonly port: number;
      readonly seed: number;
      readonly row: number;
    }
  | { readonly type: 'write'; readonly index: number; readonly words: string }
  | { readonly type: 'states' };
export interface Asked {
  readonly id: number;
  readonly ask: Ask;
}
/** Once it is done; `states`: of all its phones. */
export interface Answer {
  readonly id: number;
  readonly states: readonly PhoneState[];
}

const phones: Phone[] = [];

process.on('message', ({ id, ask }: Asked) => {
  void perform(ask).then(() => {
    const answer: Answer = { id, states: phones.map(({ state }) => state) };
    process.send?.(answer);
  });
});
// Nobody is left to ask.
process.on('disconnect', () => process.exit());

async function perform(ask: Ask): Promise<void> {
  if (ask.type === 'open') phones.push(await Phone.open(ask.link, ask.port, ask.seed, ask.row));
  else if (ask.type === 'write') phones[ask.index]?.write(ask.words);
}
