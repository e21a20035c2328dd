import { expect, test } from 'vitest';
import { loadLanguage, tokensOf } from './highlight.ts';

test.for([
  ['py', 'return 1', 'return'],
  ['ts title="a"', 'const a = 1', 'const'],
  ['c++', 'while (1) {}', 'while'],
  ['bash', 'if true; then\n\nfi', 'if'],
  ['rust', 'fn main() {}', 'fn'],
  ['Dockerfile', 'FROM node', 'FROM'],
  ['sql', 'select 1', 'select'],
] as const)('code in %s gets colours once its language has loaded', async ([info, code, keyword]) => {
  await loadLanguage(info);
  const first = tokensOf(info, code).find(({ className }) => className === 'code-keyword');
  expect(code.slice(first?.from, first?.to).trim()).toBe(keyword);
});
