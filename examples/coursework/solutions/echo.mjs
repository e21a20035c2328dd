// Returns what it is sent.
import { on } from '../node.mjs';

on('echo', ({ echo }) => ({ echo }));
