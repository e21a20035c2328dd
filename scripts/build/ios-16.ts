/**
 * Fails the guests' page if it uses something that Safari 16.0 lacks: an iPhone 8 or X gets no later major version.
 * The build's target lowers syntax, but knows nothing of functions. This list has the later ones that such a page might use.
 */
import type { Plugin } from 'vite';

const later = [
  /\bURL\.(?:canParse|parse)\b/,
  /\b(?:Object|Map)\.groupBy\b/,
  /\bPromise\.(?:withResolvers|try)\b/,
  /\b(?:Array\.fromAsync|AbortSignal\.any|RegExp\.escape|Error\.isError|Response\.json|Iterator\.from|Intl\.DurationFormat)\b/,
  /\b(?:CompressionStream|DecompressionStream|OffscreenCanvas|Temporal|requestIdleCallback)\b/,
  /\.(?:union|intersection|difference|symmetricDifference|isSubsetOf|isSupersetOf|isDisjointFrom|getOrInsert\w*)\(/,
  /\.(?:isWellFormed|toWellFormed|checkVisibility|showPopover|togglePopover|attachInternals|startViewTransition|setHTMLUnsafe)\(/,
  // Iterator helpers.
  /\.(?:keys|values|entries)\(\)\.(?:map|filter|flatMap|forEach|find|some|every|reduce|take|drop|toArray)\(/,
  // Lookbehind.
  /\(\?<[=!]/,
  /\b(?:color-mix|light-dark)\(|@(?:property|scope|starting-style)\b/,
];

export const tooNewIn = (code: string): string[] => later.flatMap(pattern => pattern.exec(code)?.[0] ?? []);

export const runsOnIos16: Plugin = {
  name: 'peerloom-runs-on-ios-16',
  config: () => ({ build: { target: ['es2022', 'ios16', 'safari16'] } }),
  writeBundle(_options, bundle) {
    for (const file of Object.values(bundle)) {
      const found = tooNewIn(file.type === 'chunk' ? file.code : Buffer.from(file.source).toString());
      if (found.length > 0)
        this.error(`The guests’ page must run on iOS 16, but ${file.fileName} uses ${found.join(', ')}`);
    }
  },
};
