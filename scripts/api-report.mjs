/**
 * The reports in api/, from the package's declarations: every export of every entry
 * point, and the types that their signatures name.
 */
import { readFileSync, realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import ts from 'typescript';
import { ROOT } from './run.mjs';

/** @returns {[title: string, file: string][]} `peerloom/space` first, since most readers want that. */
export function entryPoints(folder) {
  const { exports } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const all = Object.entries(exports).flatMap(([path, target]) => {
    if (path === './package.json') return [];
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
const hasMembers = node => ts.isClassDeclaration(node) || ts.isInterfaceDeclaration(node);
const isPublic = member =>
  !(member.name !== undefined && ts.isPrivateIdentifier(member.name)) &&
  (ts.getCombinedModifierFlags(member) & ts.ModifierFlags.NonPublicAccessibilityModifier) === 0;

/** For each entry point, its exports by name, and the declarations of those and of the types they name. */
function readApi(folder) {
  const root = realpathSync(folder);
  const entries = entryPoints(root);
  const program = ts.createProgram(
    entries.map(([, file]) => file),
    { module: ts.ModuleKind.NodeNext, noLib: true, types: [] },
  );
  const checker = program.getTypeChecker();
  const resolve = symbol => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol);
  const isOurs = node => !relative(root, node.getSourceFile().fileName).startsWith('..');
  return entries.map(([title, file]) => {
    const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)));
    const own = new Set(exported.map(resolve));
    const symbols = new Set(own);
    const follow = node => {
      const name = ts.isTypeReferenceNode(node)
        ? node.typeName
        : ts.isExpressionWithTypeArguments(node) && node.expression;
      const symbol = name && checker.getSymbolAtLocation(name);
      if (symbol && !(symbol.flags & ts.SymbolFlags.TypeParameter)) symbols.add(resolve(symbol));
      if (!ts.isClassElement(node) || isPublic(node)) ts.forEachChild(node, follow);
    };
    const declarationsOf = symbol => symbol.declarations?.filter(isOurs) ?? [];
    [...own].flatMap(declarationsOf).forEach(follow);
    return {
      title,
      exports: new Map(exported.map(symbol => [symbol.name, resolve(symbol)])),
      declared: new Map(
        [...symbols].map(symbol => [symbol, declarationsOf(symbol)]).filter(([, nodes]) => nodes.length > 0),
      ),
    };
  });
}

/** A declaration without comments, with one member on each line. */
function outline(node) {
  if (!hasMembers(node)) return signatureOf(node);
  const head = oneLine(node.getSourceFile().text.slice(node.getStart(), node.members.pos));
  const members = node.members.filter(isPublic).map(member => `  ${signatureOf(member)}`);
  return [head.replace(/^(?:export )?(?:declare )?/, ''), ...members, '}'].join('\n');
}

/**
 * The report of each entry point. It is sorted and has no comments, so only a change of the API changes it.
 * @param {string} folder
 * @returns {{ title: string, names: string[], undocumented: string[], file: string, text: string }[]}
 */
export function apiReports(folder) {
  return readApi(folder).map(({ title, exports, declared }) => {
    const names = [...exports.keys()].sort();
    const listed = names.map(name => {
      const original = exports.get(name).name;
      return original === name ? `export ${name}` : `export ${name} = ${original}`;
    });
    const outlines = [...declared.values()].flat().map(outline).sort();
    const heading = `${title}\nWritten by \`npm run api\`. Declarations include the types that exports refer to.`;
    return {
      title,
      names,
      undocumented: names.filter(name => exports.get(name).getDocumentationComment(undefined).length === 0),
      file: `${title.replace('peerloom/', '').replace(' in Node', '-node')}.txt`,
      text: `${[heading, listed.join('\n'), ...outlines].join('\n\n')}\n`,
    };
  });
}
