/** Queries parsed XML by local names: programs differ in the prefixes that they write. */
import { XmlElement, parseXml } from '@rgrove/parse-xml';

export type Element = XmlElement | undefined;

export const localName = (name: string): string => name.slice(name.indexOf(':') + 1);
export const rootOf = (xml: string | undefined): Element =>
  xml === undefined
    ? undefined
    : (parseXml(xml.replace(/[^\P{Cc}\t\n\r]/gu, '').trimStart(), { ignoreUndefinedEntities: true }).root ??
      undefined);

/** The elements at the end of a path of names. */
export function select(parent: Element, ...path: readonly string[]): XmlElement[] {
  return path.reduce(
    (found, name) =>
      found.flatMap(({ children }) =>
        children.filter(
          (child): child is XmlElement => child instanceof XmlElement && localName(child.name) === name,
        ),
      ),
    parent ? [parent] : [],
  );
}
export const attribute = (element: Element, name: string): string | undefined =>
  element?.attributes[name] ??
  Object.entries(element?.attributes ?? {}).find(([key]) => localName(key) === name)?.[1];

export const escaped = (text: string): string =>
  text.replace(/[&<>"]/g, mark => `&#${String(mark.charCodeAt(0))};`);

export function xmlOf({ name, attributes, children }: XmlElement): string {
  const written = Object.entries(attributes).map(([key, value]) => ` ${key}="${escaped(value)}"`);
  const inner = children.map(child =>
    child instanceof XmlElement ? xmlOf(child) : 'text' in child ? escaped(child.text) : '',
  );
  return `<${name}${written.join('')}>${inner.join('')}</${name}>`;
}
