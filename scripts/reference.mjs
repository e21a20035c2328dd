/**
 * Writes the API reference from the package's declarations: every export of every entry point, and
 * the types that their signatures name.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { ROOT } from './run.mjs';

/** @returns {[title: string, file: string][]} `peerloom/space` first, since most readers want that. */
function entryPoints(folder) {
  const { exports } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const all = Object.entries(exports).flatMap(([path, target]) => {
    const name = `peerloom${path.slice(1)}`;
    return target.node === undefined
      ? [[name, target.types]]
      : [
          [name, target.default.types],
          [`${name} in Node`, target.node.types],
        ];
  });
  const ofSpace = ([, file]) => Number(file.includes('/space/'));
  return all
    .sort((a, b) => ofSpace(b) - ofSpace(a))
    .map(([title, file]) => [title, join(folder, file.replace('./dist-lib/', ''))]);
}

const oneLine = text => text.replace(/\s+/g, ' ').trim();
const signatureOf = node =>
  oneLine(node.getText().replace(/\/\*\*.*?\*\//gs, '')).replace(/^(?:export )?(?:declare )?|;$/g, '');
const docOf = node =>
  oneLine(ts.getTextOfJSDocComment(ts.getJSDocCommentsAndTags(node).findLast(ts.isJSDoc)?.comment) ?? '');
const hasMembers = node => ts.isClassDeclaration(node) || ts.isInterfaceDeclaration(node);
const isPublic = member =>
  !(member.name !== undefined && ts.isPrivateIdentifier(member.name)) &&
  (ts.getCombinedModifierFlags(member) & ts.ModifierFlags.NonPublicAccessibilityModifier) === 0;

function describe(node) {
  if (!hasMembers(node)) return ['```ts', signatureOf(node), '```', '', docOf(node), ''];
  const bases = node.heritageClauses?.map(clause => `\`${signatureOf(clause)}\`. `).join('') ?? '';
  const members = node.members.filter(isPublic).map(member => {
    const doc = docOf(member);
    return `- \`\` ${signatureOf(member)} \`\`${doc === '' ? '' : `: ${doc}`}`;
  });
  return [bases + docOf(node), '', ...members, ''];
}

/** Writes `folder`/reference.md; `folder` has the declarations. */
export function writeReference(folder) {
  const entries = entryPoints(folder);
  const program = ts.createProgram(
    entries.map(([, file]) => file),
    { module: ts.ModuleKind.NodeNext, noLib: true, types: [] },
  );
  const checker = program.getTypeChecker();
  const resolve = symbol => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol);
  const isOurs = node => !program.isSourceFileFromExternalLibrary(node.getSourceFile());
  const described = new Set();
  const lines = [
    '# API reference',
    '',
    'Generated from the types. Begin with [the manual](../docs/library.md).',
    '',
  ];
  for (const [title, file] of entries) {
    lines.push(`## ${title}`, '');
    const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)));
    const own = new Set(exported.map(resolve));
    // It grows while it is read.
    const symbols = new Set(own);
    const follow = node => {
      const name = ts.isTypeReferenceNode(node)
        ? node.typeName
        : ts.isExpressionWithTypeArguments(node) && node.expression;
      const symbol = name && checker.getSymbolAtLocation(name);
      if (symbol && !(symbol.flags & ts.SymbolFlags.TypeParameter)) symbols.add(resolve(symbol));
      if (!ts.isClassElement(node) || isPublic(node)) ts.forEachChild(node, follow);
    };
    for (const symbol of symbols) {
      const declarations = symbol.declarations?.filter(isOurs) ?? [];
      if (described.has(symbol) || declarations.length === 0) continue;
      described.add(symbol);
      lines.push(`### ${symbol.name}`, '', ...declarations.flatMap(describe));
      if (own.has(symbol)) declarations.forEach(follow);
    }
  }
  writeFileSync(join(folder, 'reference.md'), lines.join('\n').replace(/\n{3,}/g, '\n\n'));
}
