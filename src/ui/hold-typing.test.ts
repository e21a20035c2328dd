import { afterEach, expect, test } from 'vitest';
import { userEvent } from 'vitest/browser';
import { holdTyping } from './hold-typing.ts';

const fields: HTMLElement[] = [];
afterEach(() => {
  for (const field of fields.splice(0)) field.remove();
});

function focusedField(value: string): HTMLTextAreaElement {
  const field = Object.assign(document.createElement('textarea'), { value });
  fields.push(document.body.appendChild(field));
  field.focus();
  field.select();
  return field;
}

test('what is typed while a field loads goes into that field, and leaves the selection alone', async () => {
  const page = focusedField('word');
  let arrive = (): void => undefined;
  const opening = holdTyping(new Promise<void>(resolve => (arrive = resolve)).then(() => focusedField('')));
  await userEvent.keyboard('Whu{Backspace}y ');
  arrive();
  const comment = await opening;
  await userEvent.keyboard('not');
  expect([page.value, comment.value]).toEqual(['word', 'Why not']);
});

test('if the field does not load, the page is unchanged and takes keys again', async () => {
  const page = focusedField('word');
  let fail = (_: Error): void => undefined;
  const opening = holdTyping(new Promise((_, reject) => (fail = reject)));
  await userEvent.keyboard('a');
  fail(new Error('offline'));
  await expect(opening).rejects.toThrow('offline');
  expect(page.value).toBe('word');
  await userEvent.keyboard('b');
  expect(page.value).toBe('b');
});
