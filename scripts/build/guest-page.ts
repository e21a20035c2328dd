/** Builds the guests' page beside the app: one script and one style sheet, which share nothing with it. */
import { readdirSync } from 'node:fs';
import { build, type Plugin } from 'vite';
import { runsOnIos16 } from './ios-16.ts';
import { compiledMessages } from './messages.ts';

/** `plugins`: what every page of ours is built with. */
export function guestPageBeside(plugins: readonly Plugin[]): Plugin {
  return {
    name: 'peerloom-guest-page',
    apply: 'build',
    buildStart() {
      if (!this.meta.watchMode) return;
      for (const folder of ['src/guests', 'src/services/guest-links'])
        for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
          this.addWatchFile(`${folder}/${name}`);
    },
    async writeBundle() {
      const { outDir } = this.environment.config.build;
      await build({
        configFile: false,
        logLevel: 'warn',
        base: './',
        publicDir: false,
        plugins: [...plugins, compiledMessages('guest'), runsOnIos16],
        build: {
          outDir,
          emptyOutDir: false,
          modulePreload: false,
          reportCompressedSize: false,
          rolldownOptions: { input: 'guest.html', checks: { bundlerTimings: false } },
        },
      });
    },
  };
}
