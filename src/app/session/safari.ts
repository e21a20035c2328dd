/**
 * Safari deletes what a page has stored after seven days without a visit, unless it is installed
 * (webkit.org/blog/10218). Every browser on an iPhone has its engine and its vendor.
 */
export const isSafariTab = (): boolean =>
  navigator.vendor.startsWith('Apple') && !matchMedia('(display-mode: standalone)').matches;
