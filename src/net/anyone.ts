import { idBytes } from '../base/ids.ts';
import type { LinkId } from './transport.ts';

export const anyone: LinkId = '0'.repeat(2 * idBytes);
