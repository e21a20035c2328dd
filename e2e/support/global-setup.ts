/**
 * Before all end-to-end tests: the server is bundled as for the package. Nearly every test starts
 * one, and from its sources a start takes five times the processor time.
 */
import { buildCommands } from '../../scripts/build-package.mjs';

export default async (): Promise<void> => {
  // `npm test` has built it with the libraries.
  if (process.env.PEERLOOM_LIBRARIES === undefined) await buildCommands();
};
