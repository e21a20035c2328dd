/** The panes of the network view. Each has a file, and a line here. */
export { agreement } from './raft-group.ts';
export { copies } from './copies.ts';
export { lecture } from './lecture.ts';
export { links } from './links.ts';
export { diagram } from './diagram.ts';
export { mesh } from './mesh.ts';
