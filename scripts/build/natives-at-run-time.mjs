/**
 * A framework that renders on a server, such as Next.js, bundles the library for Node too, and fails on the
 * native packages. This turns their imports into ones that webpack and Turbopack leave to Node.
 */
const NATIVE_IMPORT = /^import (.+) from ("(?:classic-level|node-datachannel)[^"]*");$/gm;

/** @type {import('vite').Plugin} */
export const nativesAtRunTime = {
  name: 'natives-at-run-time',
  generateBundle(_, files) {
    for (const file of Object.values(files))
      if (file.type === 'chunk')
        file.code = file.code.replace(NATIVE_IMPORT, (_line, names, source) => {
          const pattern = names.startsWith('{') ? names.replaceAll(' as ', ': ') : `{ default: ${names} }`;
          return `const ${pattern} = await import(/* webpackIgnore: true */ ${source});`;
        });
  },
};
