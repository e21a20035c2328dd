/** The icons of the screens about access. */
import { svg } from 'lit';
import { icon } from '../../ui/icons.ts';

export const lockIcon = icon(
  svg`<rect width="18" height="11" x="3" y="11" rx="2"/><path d="M7 11V7a5 5 0 0 1 10 0v4"/>`,
);
export const eyeIcon = icon(
  svg`<path d="M2 12s3.5-7 10-7 10 7 10 7-3.5 7-10 7S2 12 2 12z"/><circle cx="12" cy="12" r="3"/>`,
);
