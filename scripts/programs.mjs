/**
 * Programs that some tests need beside Chromium, by the names of Debian's packages.
 * `node scripts/programs.mjs` installs all that are missing, so that no test spends its time on it.
 */
import { existsSync } from 'node:fs';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { installWithApt } from './apt.mjs';

const PROGRAMS = {
  'firefox-esr': '/usr/bin/firefox-esr',
  nftables: '/usr/sbin/nft',
  coturn: '/usr/bin/turnserver',
  nginx: '/usr/sbin/nginx',
  caddy: '/usr/bin/caddy',
  'nats-server': '/usr/sbin/nats-server',
};

/**
 * Its path; installed first where it is missing and root may, and undefined when it is not there
 * after that.
 * @param {keyof typeof PROGRAMS} name
 * @returns {string | undefined}
 */
export function findProgram(name) {
  const program = PROGRAMS[name];
  if (!existsSync(program)) installWithApt(name);
  return existsSync(program) ? program : undefined;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href)
  for (const name of Object.keys(PROGRAMS)) findProgram(name);
