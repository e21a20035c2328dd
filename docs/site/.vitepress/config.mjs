/** The manual's site. `npm run docs` fills its source folder first. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { defineConfig } from 'vitepress';
import { CONTENTS } from '../contents.mjs';
import { PAGES } from '../pages.mjs';

/** A longer group of the sidebar starts closed. */
const OPEN_ITEMS_MAX = 16;

/** Their many sections would bury the answers to everyday questions. */
const UNSEARCHED = /unexported-types|^docs\/protocols\//;

const read = page => readFileSync(join(PAGES, page), 'utf8');

function itemOf(entry) {
  const [page, text = /^# (.*)/m.exec(read(page))[1].replaceAll('`', '')] = [entry].flat();
  return { text, link: `/${page.replace(/\.md$/, '')}` };
}

const entryPoints = [...read('dist-lib/reference.md').matchAll(/\[(.*)\]\((.*)\)/g)].map(([, name, path]) => [
  `dist-lib/${path}`,
  name,
]);
const api = { 'API reference': [['dist-lib/reference.md', 'Entry points'], ...entryPoints] };

const nav = [];
const sidebar = {};
for (const [reader, groups] of Object.entries({ ...CONTENTS, API: api })) {
  const sections = Object.entries(groups).map(([text, entries]) => ({
    text,
    items: entries.map(itemOf),
    collapsed: entries.length > OPEN_ITEMS_MAX ? true : undefined,
  }));
  const links = sections.flatMap(({ items }) => items.map(({ link }) => link));
  nav.push({ text: reader, link: links[0], activeMatch: `^(${links.join('|')})$` });
  // Keys are prefixes of paths. Readers share the top of docs/ and src/; Reference has the rest.
  const keys = { Reference: ['/'], API: ['/dist-lib/'] }[reader] ?? links.map(link => `${link}.md`);
  for (const key of keys) sidebar[key] = sections;
}

export default defineConfig({
  title: 'Peerloom',
  description: 'A shared workspace that lives on its members’ devices.',
  base: process.env.PEERLOOM_DOCS_BASE,
  srcDir: PAGES,
  outDir: '../../dist-docs',
  metaChunk: true,
  ignoreDeadLinks: 'localhostLinks',
  transformHead: ({ siteData }) => [['link', { rel: 'icon', href: `${siteData.base}icon.svg` }]],
  markdown: {
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-default' },
    // The pages are written for GitHub: braces are text, and anchors are derived as there.
    attrs: { disable: true },
    anchor: {
      slugify: heading =>
        heading
          .toLowerCase()
          .replace(/[^\p{L}\p{N} _-]/gu, '')
          .replaceAll(' ', '-'),
    },
  },
  // The search index is one chunk, which loads with the first search.
  vite: { build: { chunkSizeWarningLimit: 3000 } },
  themeConfig: {
    logo: '/icon.svg',
    nav,
    sidebar,
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        _render: (source, env, markdown) =>
          UNSEARCHED.test(env.relativePath) ? '' : markdown.render(source, env),
        miniSearch: {
          searchOptions: {
            combineWith: 'AND',
            // Guides and topic pages come before the many sections of the reference.
            boostDocument: id => (/\/docs\/(?!testing|simulation|glossary)/.test(id) ? 3 : 1),
          },
        },
      },
    },
  },
});
