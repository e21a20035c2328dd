/**
 * UI strings: the labels of the editor's menus and buttons. Code refers to an action by its id, never by its
 * label.
 */
import { t } from '../../ui/messages.ts';

export const labels = {
  text: t('editor.action.text', 'Text'),
  heading: t('editor.action.heading', 'Heading'),
  subheading: t('editor.action.subheading', 'Subheading'),
  smallHeading: t('editor.action.smallHeading', 'Small heading'),
  checklist: t('editor.action.checklist', 'Checklist'),
  list: t('editor.action.list', 'List'),
  numbered: t('editor.action.numbered', 'Numbered list'),
  quote: t('editor.action.quote', 'Quote'),
  table: t('editor.action.table', 'Table'),
  link: t('editor.action.link', 'Link'),
  pageLink: t('editor.action.pageLink', 'Page, heading or card'),
  picture: t('editor.action.picture', 'Picture'),
  file: t('editor.action.file', 'File'),
  code: t('editor.action.code', 'Code'),
  formula: t('editor.action.formula', 'Formula'),
  callout: t('editor.action.callout', 'Callout'),
  line: t('editor.action.line', 'Line'),
  addRowAbove: t('editor.action.addRowAbove', 'Add row above'),
  addRowBelow: t('editor.action.addRowBelow', 'Add row below'),
  moveRowUp: t('editor.action.moveRowUp', 'Move row up'),
  moveRowDown: t('editor.action.moveRowDown', 'Move row down'),
  deleteRow: t('editor.action.deleteRow', 'Delete row'),
  addColumnLeft: t('editor.action.addColumnLeft', 'Add column left'),
  addColumnRight: t('editor.action.addColumnRight', 'Add column right'),
  moveColumnLeft: t('editor.action.moveColumnLeft', 'Move column left'),
  moveColumnRight: t('editor.action.moveColumnRight', 'Move column right'),
  deleteColumn: t('editor.action.deleteColumn', 'Delete column'),
  deleteTable: t('editor.action.deleteTable', 'Delete table'),
  exportTable: t('editor.action.exportTable', 'Export table…'),
  convertTable: t('editor.action.convertTable', 'Turn into a document…'),
  insert: t('editor.action.insert', 'Insert'),
  textStyle: t('editor.action.textStyle', 'Text style'),
  row: t('editor.action.row', 'Row'),
  column: t('editor.action.column', 'Column'),
  undo: t('editor.action.undo', 'Undo'),
  redo: t('editor.action.redo', 'Redo'),
  outdent: t('editor.action.outdent', 'Outdent'),
  indent: t('editor.action.indent', 'Indent'),
  bold: t('editor.action.bold', 'Bold'),
  italic: t('editor.action.italic', 'Italic'),
  comment: t('editor.action.comment', 'Comment'),
};
export type ActionId = keyof typeof labels;

/** What people also call the entries of the Insert menu. */
export const synonyms = {
  text: t('editor.synonyms.text', 'paragraph normal plain'),
  heading: t('editor.synonyms.heading', 'title header h1 heading 1'),
  subheading: t('editor.synonyms.subheading', 'subtitle h2 heading 2'),
  smallHeading: t('editor.synonyms.smallHeading', 'h3 heading 3'),
  checklist: t('editor.synonyms.checklist', 'todo to-do to do tasks checkbox tick'),
  list: t('editor.synonyms.list', 'bullets bulleted list bullet list points unordered ul'),
  numbered: t('editor.synonyms.numbered', 'numbers ordered ol'),
  quote: t('editor.synonyms.quote', 'blockquote quotation citation'),
  table: t('editor.synonyms.table', 'grid columns rows spreadsheet'),
  link: t('editor.synonyms.link', 'url hyperlink website address'),
  pageLink: t('editor.synonyms.pageLink', 'link document wiki'),
  picture: t('editor.synonyms.picture', 'photo image img screenshot camera'),
  file: t('editor.synonyms.file', 'attachment upload pdf video audio'),
  code: t('editor.synonyms.code', 'snippet monospace'),
  formula: t('editor.synonyms.formula', 'equation maths math tex latex'),
  callout: t('editor.synonyms.callout', 'note tip warning box admonition'),
  line: t('editor.synonyms.line', 'divider separator horizontal rule hr'),
};

export const barStrings = {
  formatting: t('editor.bar.formatting', 'Formatting'),
  selectedText: t('editor.bar.selectedText', 'Selected text'),
  currentStyle: (style: string): string => t('editor.bar.currentStyle', 'Text style: {style}', { style }),
  insertHere: t('editor.bar.insertHere', 'Insert here'),
  insertHelp: t('editor.bar.insertHelp', 'Insert a heading, list, table or picture (or type /)'),
  people: t('editor.bar.people', 'People'),
};

export const linkFormStrings = {
  address: t('editor.link.address', 'Address'),
  addressLabel: t('editor.link.addressLabel', 'Address of the link'),
  paste: t('editor.link.paste', 'Paste an address'),
  invalid: t('editor.link.invalid', 'Enter an address such as example.org'),
  text: t('editor.link.text', 'Text'),
  textLabel: t('editor.link.textLabel', 'Text of the link'),
  remove: t('editor.link.remove', 'Remove link'),
  cancel: t('editor.link.cancel', 'Cancel'),
  save: t('editor.link.save', 'Save'),
  create: t('editor.link.create', 'Link'),
};

export const findStrings = {
  title: t('editor.find.title', 'Find on this page'),
  find: t('editor.find.find', 'Find'),
  none: t('editor.find.none', 'None'),
  many: (count: number): string => t('editor.find.many', 'more than {count}', { count }),
  position: (at: number, count: number): string =>
    t('editor.find.position', '{at} of {count}', { at, count }),
  positionOfMany: (at: number, count: number): string =>
    t('editor.find.positionOfMany', '{at} of more than {count}', { at, count }),
  previous: t('editor.find.previous', 'Previous'),
  next: t('editor.find.next', 'Next'),
  matchCase: t('editor.find.matchCase', 'Match case'),
  close: t('editor.find.close', 'Close'),
  replace: t('editor.find.replace', 'Replace'),
  replaceWith: t('editor.find.replaceWith', 'Replace with'),
  replaceOne: t('editor.find.replaceOne', 'Replace this one'),
  replaceAll: t('editor.find.replaceAll', 'Replace all'),
  all: t('editor.find.all', 'All'),
  variants: (texts: string): string =>
    t('editor.find.variants', 'Spelled differently, and left out of All: {texts}', { texts }),
  replaceVariants: t('editor.find.replaceVariants', 'Replace these too'),
};
