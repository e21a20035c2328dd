/** The languages whose code gets colours. Each tokenizer is a chunk of its own, loaded on first use. */
import type { StreamParser } from '@codemirror/streamparser';

export interface CodeLanguage {
  readonly name: string;
  readonly load: () => Promise<StreamParser<unknown>>;
}

const clike = () => import('@codemirror/legacy-modes/mode/clike');
const script = () => import('@codemirror/legacy-modes/mode/javascript');
const markup = () => import('@codemirror/legacy-modes/mode/xml');

/** Its name, the other words that a fence may have for it, and its tokenizer. */
const table: readonly (readonly [string, string, CodeLanguage['load']])[] = [
  ['C', 'h', async () => (await clike()).c],
  ['C++', 'cpp cc hpp', async () => (await clike()).cpp],
  ['C#', 'cs csharp', async () => (await clike()).csharp],
  ['Java', '', async () => (await clike()).java],
  ['Kotlin', 'kt', async () => (await clike()).kotlin],
  ['Scala', '', async () => (await clike()).scala],
  ['Dart', '', async () => (await clike()).dart],
  ['JavaScript', 'js jsx mjs', async () => (await script()).javascript],
  ['TypeScript', 'ts tsx', async () => (await script()).typescript],
  ['JSON', 'jsonc json5', async () => (await script()).json],
  ['HTML', '', async () => (await markup()).html],
  ['XML', 'svg', async () => (await markup()).xml],
  ['CSS', 'scss', async () => (await import('@codemirror/legacy-modes/mode/css')).css],
  ['Diff', 'patch', async () => (await import('@codemirror/legacy-modes/mode/diff')).diff],
  ['Dockerfile', 'docker', async () => (await import('@codemirror/legacy-modes/mode/dockerfile')).dockerFile],
  ['Go', 'golang', async () => (await import('@codemirror/legacy-modes/mode/go')).go],
  ['PowerShell', 'ps1', async () => (await import('@codemirror/legacy-modes/mode/powershell')).powerShell],
  ['Python', 'py', async () => (await import('@codemirror/legacy-modes/mode/python')).python],
  ['R', '', async () => (await import('@codemirror/legacy-modes/mode/r')).r],
  ['Ruby', 'rb', async () => (await import('@codemirror/legacy-modes/mode/ruby')).ruby],
  ['Rust', 'rs', async () => (await import('@codemirror/legacy-modes/mode/rust')).rust],
  ['Shell', 'sh bash zsh console', async () => (await import('@codemirror/legacy-modes/mode/shell')).shell],
  ['SQL', '', async () => (await import('@codemirror/legacy-modes/mode/sql')).standardSQL],
  ['Swift', '', async () => (await import('@codemirror/legacy-modes/mode/swift')).swift],
  ['TOML', 'ini', async () => (await import('@codemirror/legacy-modes/mode/toml')).toml],
  ['YAML', 'yml', async () => (await import('@codemirror/legacy-modes/mode/yaml')).yaml],
];

const byWord = new Map(
  table.flatMap(([name, words, load]) => {
    const language: CodeLanguage = { name, load };
    return `${name.toLowerCase()} ${words}`
      .trim()
      .split(' ')
      .map(word => [word, language] as const);
  }),
);

/** `info`: what follows a block's opening fence. */
const wordOf = (info: string): string => /[\w+#-]{1,24}/.exec(info)?.[0] ?? '';

export const languageOf = (info: string): CodeLanguage | undefined => byWord.get(wordOf(info).toLowerCase());
export const languageName = (info: string): string => languageOf(info)?.name ?? wordOf(info);
