/** In the document that a floor's hash names: written after its first states. */
export const publishedKey = 'published';
