import { expect, test } from 'vitest';
import { Listeners } from './listeners.ts';

test('a notification reaches those who were subscribed when it began, and still are', () => {
  const listeners = new Listeners<[word: string]>();
  const heard: string[] = [];
  listeners.subscribe(word => {
    heard.push(`first ${word}`);
    unsubscribe();
    listeners.subscribe(() => heard.push('late'));
  });
  const unsubscribe = listeners.subscribe(() => heard.push('gone'));
  listeners.subscribe(word => heard.push(`last ${word}`));
  listeners.notify('hello');
  expect(heard).toEqual(['first hello', 'last hello']);
});

test('a listener that throws stops no other, and no error is lost', () => {
  const listeners = new Listeners();
  const errors = [new Error('one'), new Error('two')];
  let calls = 0;
  listeners.subscribe(() => {
    throw errors[0] as Error;
  });
  listeners.subscribe(() => calls++);
  expect(() => listeners.notify()).toThrow(errors[0]);
  listeners.subscribe(() => {
    throw errors[1] as Error;
  });
  expect(() => listeners.notify()).toThrow(expect.objectContaining({ errors }));
  expect(calls).toBe(2);
});
