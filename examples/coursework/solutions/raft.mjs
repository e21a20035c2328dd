// A key-value store on Raft (Ongaro and Ousterhout 2014, figure 2). Reads go through the log too.
import { call, error, node, on, send } from '../node.mjs';

const heartbeatMs = 200;
const electionMs = 600;

let role = 'follower';
let term = 0;
let votedFor;
let leader;
let electionTimer;
const votes = new Set();
/** The entry at index 0 is a placeholder that all nodes share. */
const log = [{ term: 0 }];
let commitIndex = 0;
let lastApplied = 0;
const nextIndex = new Map();
const matchIndex = new Map();
const data = new Map();
/** By the id of an entry, the function that answers its client. */
const waiting = new Map();
let lastId = 0;

const isMajority = count => count > node.ids.length / 2;

// Elections.

function resetElectionTimer() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(campaign, electionMs * (1 + Math.random()));
}

function observeTerm(seen) {
  if (seen <= term) return;
  term = seen;
  role = 'follower';
  votedFor = undefined;
  leader = undefined;
}

function campaign() {
  resetElectionTimer();
  if (role === 'leader' || node.id === '') return;
  observeTerm(term + 1);
  role = 'candidate';
  votedFor = node.id;
  votes.clear();
  const request = { type: 'request_vote', term, lastIndex: log.length - 1, lastTerm: log.at(-1).term };
  for (const peer of node.peers) send(peer, request);
  countVote(node.id);
}

function countVote(voter) {
  votes.add(voter);
  if (!isMajority(votes.size)) return;
  role = 'leader';
  leader = node.id;
  for (const peer of node.peers) {
    nextIndex.set(peer, log.length);
    matchIndex.set(peer, 0);
  }
  replicate();
}

on('request_vote', (body, candidate) => {
  observeTerm(body.term);
  const lastTerm = log.at(-1).term;
  const isUpToDate = body.lastTerm === lastTerm ? body.lastIndex >= log.length - 1 : body.lastTerm > lastTerm;
  const isFree = votedFor === undefined || votedFor === candidate;
  const isGranted = body.term === term && isFree && isUpToDate;
  if (isGranted) {
    votedFor = candidate;
    resetElectionTimer();
  }
  send(candidate, { type: 'vote', term, isGranted });
});

on('vote', (body, voter) => {
  observeTerm(body.term);
  if (role === 'candidate' && body.term === term && body.isGranted) countVote(voter);
});

// Replication.

function sendEntries(peer) {
  const prevIndex = nextIndex.get(peer) - 1;
  const entries = log.slice(prevIndex + 1, prevIndex + 33);
  send(peer, { type: 'append', term, prevIndex, prevTerm: log[prevIndex]?.term, entries, commitIndex });
}

function replicate() {
  if (role !== 'leader') return;
  node.peers.forEach(sendEntries);
  advanceCommit();
}

on('append', (body, sender) => {
  observeTerm(body.term);
  const refuse = () => send(sender, { type: 'appended', term, isOk: false, index: commitIndex });
  if (body.term < term) return refuse();
  role = 'follower';
  leader = sender;
  resetElectionTimer();
  if (log[body.prevIndex]?.term !== body.prevTerm) return refuse();
  let index = body.prevIndex;
  for (const entry of body.entries) {
    index++;
    if (index < log.length && log[index].term !== entry.term) log.length = index;
    if (index === log.length) log.push(entry);
  }
  commit(Math.min(body.commitIndex, index));
  return send(sender, { type: 'appended', term, isOk: true, index });
});

on('appended', (body, peer) => {
  observeTerm(body.term);
  if (role !== 'leader' || body.term !== term) return;
  if (body.isOk) {
    matchIndex.set(peer, Math.max(matchIndex.get(peer), body.index));
    nextIndex.set(peer, matchIndex.get(peer) + 1);
    advanceCommit();
  } else nextIndex.set(peer, Math.max(1, Math.min(body.index + 1, nextIndex.get(peer) - 1)));
});

function advanceCommit() {
  for (let index = log.length - 1; index > commitIndex; index--) {
    const copies = 1 + node.peers.filter(peer => matchIndex.get(peer) >= index).length;
    if (isMajority(copies) && log[index].term === term) commit(index);
  }
}

// The state machine.

function commit(index) {
  commitIndex = Math.max(commitIndex, index);
  while (lastApplied < Math.min(commitIndex, log.length - 1)) {
    const { id, request } = log[++lastApplied];
    const reply = execute(request);
    waiting.get(id)?.(reply);
    waiting.delete(id);
  }
}

function execute({ type, key, value, from, to }) {
  if (type !== 'write' && !data.has(key)) return error(20, 'no such key');
  if (type === 'read') return { value: data.get(key) };
  if (type === 'cas' && data.get(key) !== from) return error(22, 'the value differs');
  data.set(key, type === 'cas' ? to : value);
  return {};
}

function propose(request) {
  const id = `${node.id}-${++lastId}`;
  return new Promise(resolve => {
    waiting.set(id, resolve);
    log.push({ term, id, request });
    replicate();
  });
}

async function serve(request, sender) {
  if (role === 'leader') return propose(request);
  if (leader === undefined || node.ids.includes(sender)) return error(11, 'no leader');
  return (await call(leader, request)) ?? error(0, 'the outcome is unknown');
}

for (const type of ['read', 'write', 'cas']) on(type, serve);
resetElectionTimer();
setInterval(replicate, heartbeatMs);
