/** Where in a page's text there are changes that its person has not seen. A deletion is an empty range. */
export type UnseenRanges = readonly { readonly from: number; readonly to: number }[];

export const hasUnseen = (ranges: UnseenRanges, start: number, end = Infinity): boolean =>
  ranges.some(({ from, to }) => from < end && (from >= start || to > start));
