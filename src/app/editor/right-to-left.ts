/**
 * Letters of Hebrew, Arabic and the other scripts that run from right to left. The last four are surrogates.
 */
export const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\ud802\ud803\ud83a\ud83b]/;

/** A text runs in the direction of its first letter. */
export const runsRightToLeft = (text: string): boolean => rightToLeft.test(/\p{L}/u.exec(text)?.[0] ?? '');
