/** The panes of the network view. Each has a file, and a line here. */
export { diagram } from './diagram.ts';
export { events } from './events.ts';
export { membership } from './membership.ts';
export { mesh } from './mesh.ts';
export { raft } from './raft-group.ts';
export { replication } from './replication.ts';
