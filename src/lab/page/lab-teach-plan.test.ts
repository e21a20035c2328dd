import { expect, test } from 'vitest';
import { stories } from '../experiments/stories.ts';
import { bugs } from '../hunt/bugs.ts';
import { lessonMinutes, partsOf, plan } from './lab-teach-plan.ts';

const parts = partsOf(stories);

test('the parts of the lesson take ninety minutes, one after the other', () => {
  expect(lessonMinutes).toBe(90);
  expect(parts.reduce((sum, { minutes }) => sum + minutes, 0)).toBe(lessonMinutes);
  for (const [n, { fromMinute, minutes }] of parts.entries())
    expect(parts[n + 1]?.fromMinute ?? lessonMinutes).toBe(fromMinute + minutes);
});

test('each part has something to ask, with an answer, and what it names is there', () => {
  for (const { questions, story, href } of parts) {
    expect(questions.length).toBeGreaterThan(0);
    for (const { asks, answer } of questions)
      expect([asks, answer].map(({ length }) => length > 0)).toEqual([true, true]);
    if (story !== undefined) expect(href).toBe(`#/${story.id}`);
  }
  for (const one of plan) if ('bug' in one) expect(bugs.map(({ name }) => name)).toContain(one.bug);
  expect(() => partsOf([])).toThrow('does not ship');
});
