import { unsafeCSS } from 'lit';
import text from '../../ui/technical.css?inline';

export const technicalStyles = unsafeCSS(text);
/** Empty until the typesetter has loaded. Each root that may show a formula adopts it. */
export const mathStyles = unsafeCSS('');
