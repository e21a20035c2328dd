import { unsafeCSS } from 'lit';
import text from '../../ui/technical.css?inline';

export const technicalStyles = unsafeCSS(text);
