/** The oldest browsers that the README promises. The guests' page has an older floor (ios-16.ts). */
export const browsers = ['chrome137', 'edge137', 'firefox136', 'safari18.4'];
