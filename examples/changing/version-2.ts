import type { Space } from 'peerloom/space';
import * as z from 'zod';

const Site = z.object({
  title: z.string(), // was `name`
  notes: z.string(), // merges now
  rooms: z.number().min(1), // stricter
  urgent: z.boolean().default(false), // new
});

export const sitesOf = (space: Space) =>
  space.document('crew').collection('sites', { schema: Site, storedAs: { title: 'name' }, texts: ['notes'] });

/** An earlier version kept the crew's tools in a list. Every device runs this, at each start. */
export function toolsOf(space: Space) {
  const crew = space.document<{ tools: string[]; 'tools-2': { id: string; name: string }[] }>('crew');
  const [list, tools] = [crew.list('tools'), crew.collection('tools-2')];
  for (const [index, name] of list.toArray().entries()) {
    const { replicaId, counter } = list.idAt(index);
    tools.ensure(`${replicaId}.${counter}`, { name });
  }
  return tools;
}
