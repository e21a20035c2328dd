/** `npm run messages`: extracts locales/en.json, puts the other catalogues in its order, and lists their faults. */
import process from 'node:process';
import { checkCatalogue, readCatalogue, translatedLanguages, writeCatalogue } from './catalogues.ts';
import { extractMessages } from './extract.ts';

const english = extractMessages();
writeCatalogue('en', english);
const problems = checkCatalogue('en', english, english);
for (const language of translatedLanguages()) {
  const messages = readCatalogue(language);
  const ids = Object.keys(english).filter(id => id in messages);
  // Messages that left the sources go last, so that a renamed id loses no translation.
  writeCatalogue(language, { ...Object.fromEntries(ids.map(id => [id, ''])), ...messages });
  problems.push(...checkCatalogue(language, messages, english));
}
const summary = `${String(Object.keys(english).length)} messages, ${String(problems.length)} problems\n`;
process.stdout.write([...problems, summary].join('\n'));
process.exitCode = problems.length > 0 ? 1 : 0;
