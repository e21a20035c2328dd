// Unique ids without coordination: the node's name and a counter.
import { node, on } from '../node.mjs';

let count = 0;

on('generate', () => ({ id: `${node.id}-${count++}` }));
