/**
 * Reads a command's flags and environment, and writes its help, from one table of options. It is plain JavaScript
 * because start.mjs runs it before anything is installed.
 */
import { parseArgs } from 'node:util';

/**
 * @template Settings
 * @typedef {object} Option
 * @property {string} [takes] Its values as the help names them, such as `CERT KEY`. A switch has none.
 * @property {string} [help] Without it, the help does not list the option.
 * @property {boolean} [repeats] Its variable may hold several values, separated by spaces.
 * @property {(settings: Settings, ...values: string[]) => unknown} [set] Stores the values. A missing one is ''.
 * @property {(...values: string[]) => unknown} [accepts] Truthy if the values are valid.
 * @property {string} [needs] Completes "--name needs …", if they are missing or not valid.
 */

/** Thrown by `set`, with a sentence for the person who typed the command. */
export class OptionError extends Error {
  /** @override */
  name = 'OptionError';
}

/** @param {{ takes?: string }} option */
const arityOf = ({ takes }) => takes?.split(' ').length ?? 0;

/**
 * The variables of these options, as arguments: `PEERLOOM_NO_STUN=1` is `--no-stun`.
 * @param {Readonly<Record<string, { takes?: string, repeats?: boolean }>>} options
 * @param {Readonly<Record<string, string | undefined>>} env
 * @returns {string[]}
 */
export function argsOfEnvironment(options, env) {
  return Object.entries(options).flatMap(([name, option]) => {
    const text = (env[`PEERLOOM_${name.toUpperCase().replaceAll('-', '_')}`] ?? '').trim();
    const arity = arityOf(option);
    if (text === '') return [];
    if (arity === 0) return text === '0' ? [] : [`--${name}`];
    const words = option.repeats || arity > 1 ? text.split(/\s+/) : [text];
    return words.flatMap((word, at) => (at % arity === 0 ? [`--${name}`, word] : [word]));
  });
}

/**
 * Applies the arguments to `settings` in order, so the last one wins. `given` names the options that were used.
 * @template Settings
 * @param {Readonly<Record<string, Option<Settings>>>} options
 * @param {readonly string[]} args
 * @param {Settings} settings
 * @param {(argument: string) => string} unknown The refusal of an argument that is no option.
 * @returns {{ ok: true, given: Set<string> } | { ok: false, reason: string }}
 */
export function readCommandLine(options, args, settings, unknown) {
  // Every option is a switch to parseArgs, which knows none with two values. The values follow as positionals.
  const { tokens } = parseArgs({ args: [...args], strict: false, tokens: true });
  const given = new Set();
  for (let token = tokens.shift(); token !== undefined; token = tokens.shift()) {
    const name = token.kind !== 'option' ? '' : token.rawName === '-h' ? 'help' : token.name;
    const option = Object.hasOwn(options, name) ? options[name] : undefined;
    const values = token.value === undefined ? [] : [token.value];
    if (option === undefined || values.length > arityOf(option))
      return { ok: false, reason: unknown(token.kind === 'option' ? token.rawName : args[token.index]) };
    while (values.length < arityOf(option))
      values.push(tokens[0]?.kind === 'positional' ? tokens.shift().value : '');
    if (!(option.accepts ?? (() => !values.includes('')))(...values))
      return { ok: false, reason: `--${name} needs ${option.needs ?? 'a value'}.` };
    try {
      option.set?.(settings, ...values);
    } catch (error) {
      if (error instanceof OptionError) return { ok: false, reason: error.message };
      throw error;
    }
    given.add(name);
  }
  return { ok: true, given };
}

/**
 * Each option with its help, in two columns.
 * @param {Readonly<Record<string, { takes?: string, help?: string }>>} options
 */
export function helpOf(options) {
  const rows = Object.entries(options).flatMap(([name, { takes = '', help }]) =>
    help === undefined ? [] : [[`  --${name} ${takes}`.trimEnd(), help]],
  );
  const column = Math.max(...rows.map(([flag]) => flag.length)) + 2;
  const lines = new RegExp(`\\S.{0,${115 - column}}(?= |$)`, 'g');
  return rows
    .map(([flag, help]) => flag.padEnd(column) + help.match(lines).join('\n'.padEnd(column + 1)))
    .join('\n');
}

/** @param {string} text */
export const isPort = text => /^[0-9]{1,5}$/.test(text) && Number(text) <= 65535;
