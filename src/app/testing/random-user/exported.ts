/** An export as other programs read it: by another parser than the editor's. */
import { micromark } from 'micromark';
import { gfmStrikethrough, gfmStrikethroughHtml } from 'micromark-extension-gfm-strikethrough';
import { gfmTable, gfmTableHtml } from 'micromark-extension-gfm-table';
import { gfmTaskListItem, gfmTaskListItemHtml } from 'micromark-extension-gfm-task-list-item';

/** GitHub's Markdown has no empty task, and no empty item below a paragraph, so those get an invisible word. */
const emptyItem = /^[> ]*(?:-|\d+\.) +(?:\[[ x]\] +)?$/gm;

export const htmlOfExport = (markdown: string): string =>
  micromark(markdown.replace(emptyItem, '$&\u200b'), {
    allowDangerousHtml: true,
    extensions: [gfmTable(), gfmTaskListItem(), gfmStrikethrough()],
    htmlExtensions: [gfmTableHtml(), gfmTaskListItemHtml(), gfmStrikethroughHtml()],
  });
