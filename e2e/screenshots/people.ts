/** The people of the pictures: always the same, in the same colours. */
import type { Browser } from '@playwright/test';
import { expect } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';

export const plan = `# Plan for Saturday

The ferry leaves at 9:20 from the north pier. The first to arrive holds the long table, the rest bring the bags.

If the wind turns west we take *the inner route* and lose an hour; tell Mika **before nine**.

## Before we go

- [x] Book the boat for four
- [ ] Charge both radios
- [ ] Print the tide table

## Supper

Two votes for the smokehouse, one for cooking on board.
`;

export type Look = NonNullable<Parameters<Browser['newContext']>[0]>;

/** Everyone in their own colour, in which they are drawn by chance else. */
const colours = { Yoko: 1, Ana: 2, Bo: 3, Mika: 4 };
export type Name = keyof typeof colours;

export async function open(browser: Browser, url: string, name: Name, look: Look = {}): Promise<Writer> {
  const writer = await Writer.open(await browser.newContext({ deviceScaleFactor: 2, ...look }), url);
  await writer.page.evaluate(profile => globalThis.peerloom?.session.setProfile(profile), {
    name,
    colour: colours[name],
  });
  return writer;
}

/** Puts the caret behind these words and types there. */
export async function typeBehind(writer: Writer, words: string, text: string): Promise<void> {
  await writer.editor.evaluate((content, behind) => {
    const { cmTile } = content as unknown as {
      cmTile: { view: { state: { doc: { toString(): string } }; dispatch(to: object): void; focus(): void } };
    };
    const { view } = cmTile;
    const anchor = view.state.doc.toString().indexOf(behind) + behind.length;
    view.dispatch({ selection: { anchor } });
    // The element's own focus() would let the browser choose a place.
    view.focus();
  }, words);
  await writer.type(text);
}

/** Four people on one page, one of them out of reach; `looks` are how the first two see it. */
export async function fourPeople(browser: Browser, url: string, ...looks: readonly [Look, Look?]) {
  const yoko = await open(browser, url, 'Yoko', looks[0]);
  await yoko.page.keyboard.insertText(plan);
  const link = await yoko.shareLink();
  const [ana, bo, mika] = [
    await open(browser, link, 'Ana', looks[1]),
    await open(browser, link, 'Bo'),
    await open(browser, link, 'Mika'),
  ];
  await allEqual([yoko, ana, bo, mika], text => text === plan);
  await yoko.connectedTo(3);
  await mika.switchNetwork(false);
  await yoko.connectedTo(2);
  await typeBehind(ana, 'the long table', ' by the window');
  await typeBehind(bo, 'both radios', ' and the lamp');
  await expect(yoko.editor).toContainText('lamp');
  await typeBehind(yoko, 'the tide table', ', twice');
  await expect(yoko.pill).toContainText('on 3 of 4 devices');
  return { yoko, ana };
}
