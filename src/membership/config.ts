/**
 * The numbers of the protocol, each with its reason. `npm run bench -- membership` measures their
 * effect: on links of 5 to 60 ms a crash is suspected within 3 s, and known to everyone within 6 s.
 */

/** One per second and link: with six links that is about a hundred bytes a second. */
export const heartbeatEveryMs = 1000;
/**
 * A heartbeat that is due this soon goes with the present tick: the timers of a hidden tab fire
 * about once a second, not exactly.
 */
export const heartbeatSlackMs = 120;
/**
 * How many intervals judge a link: under two minutes' worth, so a change in the line shows soon.
 */
export const windowMax = 100;
/** The deviation never counts as less. Even on the best links, timers of 250 ms jitter. */
export const deviationMinMs = 100;
/** A pause this long is normal: one heartbeat was lost, or the page had a long task. */
export const pauseMs = 800;
/**
 * From here on we probe a link, and what we have received from it contradicts no accusation. By chance, one
 * in ten intervals would be as long, were it not for `pauseMs`, which makes all these odds much smaller.
 */
export const phiDoubt = 1;
/**
 * From here on we accuse the peer: nominally the chance is one in a hundred million. This is Pekko's own
 * default.
 */
export const phiSuspect = 8;
/**
 * An interval this improbable, nominally one in a thousand, was an outage. It says nothing about the line,
 * and as a sample it would excuse the next outage.
 */
export const phiOutage = 3;
/**
 * While in doubt, we probe this often ourselves: an answer over a line of 200 ms fits in between.
 */
export const probeEveryMs = 500;
/** … and ask others this often. By then they have answered with an ack or a nack. */
export const askEveryMs = 1000;
/** How many others we ask to probe in each round (SWIM, section 3.1). */
export const indirectProbesMax = 3;
/**
 * A member that was asked to probe reports after this time that nothing came. Then the asker knows
 * that it is not cut off itself.
 */
export const nackAfterMs = 250;
/** If somebody else has reached a peer, we do not accuse it for this long. */
export const vouchForMs = 2000;
/** We give up a link that has carried nothing for this long, whatever others say about the peer. */
export const linkSilentMaxMs = 10_000;

/** After this many confirmations we wait for no more (Lifeguard, section 3.2). */
export const confirmationsWanted = 3;
/**
 * From suspicion to death with all confirmations. A refutation crosses the overlay in half of this,
 * even if it is lost and repeated twice.
 */
export const suspicionMinMs = 2000;
/** … and with none. */
export const suspicionMaxMs = 15_000;
/** … and if nobody could confirm, as in a space of two. */
export const suspicionAloneMs = 5000;
/** Members that watch the suspect declare it dead first. Others do so only if no such report has arrived. */
export const bystanderWaitsMs = 1000;
/**
 * A witness may neither confirm nor make the suspect answer. We wait for it this many times the
 * longest suspicion.
 */
export const witnessPatience = 3;

/**
 * Dead members and those that left stay in the table this long, so the app can show that they have
 * gone. After that only their tombstones stay.
 */
export const reapAfterMs = 30_000;
/**
 * No gossip from before a death travels for longer than this. A tab that slept for half of it
 * starts afresh.
 */
export const tombstoneMs = 24 * 3_600_000;

/** How many heartbeats judge a neighbour's slowness. */
export const latenessWindow = 30;
/** A heartbeat that is one tick late is no sign of slowness. */
export const punctualMs = 250;
/**
 * Slowness grows by one for each of these beyond that. It is steep, since heartbeats show only a part of each stall,
 * and the next stall may be longer.
 */
export const slownessStepMs = 150;
/** Beyond this, a link would be given up before an election. */
export const slownessMax = 8;

/** A tick this late means that we slept, not the others. */
export const wakeAfterMs = 5000;
/** Ticks come every 250 ms. If one comes later than this, we are probably slow ourselves. */
export const lateTickMs = 700;
/**
 * How bad our own health can get. Every timeout is stretched by at most 1 + this (Lifeguard: 8).
 */
export const healthScoreMax = 8;

/** Rumours of life and death go at once. Those that follow within this time share one message. */
export const urgentGapMs = 25;

/** Two tables are compared after they have differed for this many heartbeats. */
export const mismatchesMax = 2;
/** … but not while news is on its way, … */
export const tableCalmMs = 1500;
/** … unless the news never ends, … */
export const mismatchesPatience = 6;
/** … nor again before the last comparison has had its effect, … */
export const compareEveryMs = 3000;
/**
 * … and seldom while the news never ends: the difference is then news, and a table of a thousand is
 * 150 kB.
 */
export const compareBusyEveryMs = 15_000;
/**
 * If only the neighbours in a record have changed, it waits for further changes of the view. Everyone
 * receives every record. So the wait grows with the number of members, and what each one receives per second
 * stays the same.
 */
export function recordGatherMsOf(presentCount: number): number {
  return Math.max(2000, 20 * presentCount);
}

/** Links in a space of more than `fullMeshMax` members: fewer are topped up to `activeTarget` … */
export const activeMin = 5;
export const activeTarget = 6;
/** … and no member ever holds more. */
export const activeMax = 8;
/**
 * Members to turn to when a link ends (HyParView: active × c, with c = 6, less what is never
 * needed).
 */
export const passiveMax = 30;
/** How many links may be in the making at once. */
export const diallingMax = 3;
/**
 * We give up a dial that has not connected after this time, and leave its peer alone for as long
 * again.
 */
export const dialPatienceMs = 8000;
/** … which doubles with each failure, up to this many times. */
export const dialFailuresMax = 2;
/** In a crowd a newcomer has this long to make its own links before members dial it … */
export const strangerAfterMs = 2000;
/** … and then one of them does so about this often, however many there are. */
export const strangerTurnMs = 500;
/**
 * If nobody within reach watches a member, we dial it, and suspect it this long after records have had time
 * to show who does.
 */
export const islandAfterMs = 6000;
