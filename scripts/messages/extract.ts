/** Finds the calls of `t()` and `rich()` in strings files, for the catalogues and for the build. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath, parseSync, Visitor, type ESTree } from 'vite';
import { parametersOf } from './icu.ts';

/** .dependency-cruiser.cjs lets no other file import src/ui/messages.ts. */
export const stringsFile = /(?:^|[/-])strings\.ts$/;

export interface MessageCall {
  readonly id: string;
  readonly english: string;
  /** Where the id and the English are in the source. */
  readonly start: number;
  readonly end: number;
}

const literalOf = (node: ESTree.Node | undefined): string | undefined =>
  node?.type === 'Literal' && typeof node.value === 'string' ? node.value : undefined;

function keysOf(values: ESTree.Node | undefined): string[] {
  if (values === undefined) return [];
  if (values.type !== 'ObjectExpression' || values.properties.length === 0)
    throw new Error('the values must be an object literal that is not empty');
  return values.properties.map(property => {
    if (property.type === 'Property' && property.key.type === 'Identifier') return property.key.name;
    throw new Error('each value must be named in the call');
  });
}

function readCall({ arguments: [first, second, values] }: ESTree.CallExpression): MessageCall {
  const id = literalOf(first);
  const english = literalOf(second);
  if (!first || !second || id === undefined || english === undefined)
    throw new Error('the id and the English must be string literals');
  const needed = parametersOf(english).join(', ');
  const given = keysOf(values).sort().join(', ');
  if (needed !== given) throw new Error(`${id} has the parameters (${needed}), but is given (${given})`);
  return { id, english, start: first.start, end: second.end };
}

/** In source order. Throws at a call that could not be translated or formatted. */
export function callsIn(path: string, code: string): MessageCall[] {
  const calls: MessageCall[] = [];
  new Visitor({
    CallExpression(node) {
      if (node.callee.type !== 'Identifier' || !['t', 'rich'].includes(node.callee.name)) return;
      try {
        calls.push(readCall(node));
      } catch (cause) {
        const line = code.slice(0, node.start).split('\n').length;
        throw new Error(`${path}:${String(line)}: ${String(cause)}`, { cause });
      }
    },
  }).visit(parseSync(path, code).program);
  return calls;
}

/** The English of every message under `folder`, by id, in the order of the sources. */
export function extractMessages(folder = 'src'): Record<string, string> {
  const messages: Record<string, string> = {};
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map(name => normalizePath(join(folder, name)))
    .filter(path => stringsFile.test(path));
  for (const path of paths.sort())
    for (const { id, english } of callsIn(path, readFileSync(path, 'utf8'))) {
      if ((messages[id] ?? english) !== english)
        throw new Error(`${path}: ${id} is the id of another message`);
      messages[id] = english;
    }
  return messages;
}
