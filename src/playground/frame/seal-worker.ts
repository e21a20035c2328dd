/** Runs first in each Worker of a frame. If it throws, the app's Worker does not run. */
import { sealScope, type Prefixes } from '../seal.ts';

sealScope(JSON.parse(self.name) as Prefixes);
