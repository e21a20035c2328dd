// CASPaxos (Rystsov 2018): each operation reads a key from a majority, and writes the result to a majority.
import { setTimeout as sleep } from 'node:timers/promises';
import { call, error, node, on } from '../node.mjs';

const registers = new Map();
const missing = error(20, 'no such key');
let highestBallot = 0;

// The acceptor.

function vote({ type, key, ballot, value }) {
  highestBallot = Math.max(highestBallot, ballot);
  const register = registers.get(key) ?? { promised: 0, accepted: 0 };
  if (ballot < register.promised) return { granted: false, promised: register.promised };
  const accepted = type === 'accept' ? { accepted: ballot, value } : register;
  registers.set(key, { ...accepted, promised: ballot });
  return { granted: true, ...register };
}
on('prepare', vote);
on('accept', vote);

// The proposer.

/** Resolves with the votes of a majority, or with undefined if there is none. */
function majority(request) {
  return new Promise(resolve => {
    const votes = [];
    let refusals = 0;
    node.ids.forEach(async id => {
      const reply = await call(id, request);
      highestBallot = Math.max(highestBallot, reply?.promised ?? 0);
      if (reply?.granted) votes.push(reply);
      else refusals++;
      if (votes.length > node.ids.length / 2) resolve(votes);
      if (refusals >= node.ids.length / 2) resolve(undefined);
    });
  });
}

/** Replaces the value with `update(value)`, and replies with `answer` of the old value. */
async function change(key, update, answer) {
  for (let attempt = 0; attempt < 3; attempt++) {
    await sleep(attempt * Math.random() * 100);
    // The remainder identifies the node, so no ballot is used twice.
    const ballot =
      (Math.floor(highestBallot / node.ids.length) + 1) * node.ids.length + node.ids.indexOf(node.id);
    highestBallot = ballot;
    const promises = await majority({ type: 'prepare', key, ballot });
    if (promises === undefined) continue;
    const old = promises.reduce((a, b) => (b.accepted > a.accepted ? b : a)).value;
    const value = update(old);
    // A read writes too: what it saw may be on a minority only.
    if (await majority({ type: 'accept', key, ballot, value })) return answer(old);
    // Another proposer may still adopt this value, so a retry could apply the change twice.
    if (value !== old) return error(0, 'the outcome is unknown');
  }
  return error(11, 'no majority');
}

on('read', ({ key }) =>
  change(
    key,
    old => old,
    value => (value === undefined ? missing : { value }),
  ),
);
on('write', ({ key, value }) =>
  change(
    key,
    () => value,
    () => ({}),
  ),
);
on('cas', ({ key, from, to }) =>
  change(
    key,
    old => (old === from ? to : old),
    old => {
      if (old === undefined) return missing;
      return old === from ? {} : error(22, 'the value differs');
    },
  ),
);
