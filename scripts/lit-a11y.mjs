/**
 * The rules of eslint-plugin-lit-a11y, for Oxlint. They keep notes about a file in
 * `parserServices`, which Oxlint freezes, so each gets an object of its own there.
 */
import plugin from 'eslint-plugin-lit-a11y';

const withNotes = rule => ({
  ...rule,
  create(context) {
    const sourceCode = Object.create(context.sourceCode, { parserServices: { value: {} } });
    return rule.create(Object.create(context, { sourceCode: { value: sourceCode } }));
  },
});

export default {
  meta: { name: 'lit-a11y' },
  rules: Object.fromEntries(Object.entries(plugin.rules).map(([name, rule]) => [name, withNotes(rule)])),
};
