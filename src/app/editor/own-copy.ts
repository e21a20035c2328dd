/** Written into the HTML of what is copied from a page: the text beside it is the exact Markdown. */
export const ownMark = 'data-peerloom';
export const isOurs = ({ html }: { readonly html: string }): boolean => html.includes(` ${ownMark}=`);
