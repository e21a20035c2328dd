import type { Space } from 'peerloom/space';
import * as z from 'zod';

const Site = z.object({ name: z.string(), notes: z.string(), rooms: z.number() });

export const sitesOf = (space: Space) => space.document('crew').collection('sites', { schema: Site });
