// @module-tag slow
/*
 * Sends three writes to five servers that lose 30 % of their messages, watches the elections, and sends one more write.
 * What became of each write is read from the servers' logs, and what the page said from the headline's text.
 */
import { describe, expect, it } from 'vitest';
import { headlineInPageLanguage } from '../../src/app/diagrams/headline/page-headline.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { DEFAULT_SETTINGS } from '../../src/core/simulation/settings.js';
import { findLeader, type World } from '../../src/core/simulation/world.js';
import { FRAME_MS } from '../support/improvisations.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { runCount } from '../support/sample-size.js';
import { SEED } from '../support/seed.js';

const WATCHING_MS = 90_000;
const MIN_SHOWN_MS = 1000;
/** The headline has this long to tell a result. */
const RESULT_MS = 15_000;
/** In these runs, a write stays open, and one is lost. */
const STAGED_SEEDS = [6, 16];

interface Frame {
  readonly world: World;
  readonly text: string;
}

interface Write {
  readonly value: number;
  readonly index: number;
  readonly term: number;
  readonly frame: number;
}

function watch(seed: number) {
  const settings = { ...DEFAULT_SETTINGS, loss: 0.3 };
  const page = createRaftarium({ seed, nodes: 5, settings }, returningVisitorPreferences);
  page.seekBy(1000);
  page.waitForHeadlines(headlineInPageLanguage);
  page.play();
  const frames: Frame[] = [];
  const writes: Write[] = [];
  const dueMs = [0, 1500, 1500, WATCHING_MS, WATCHING_MS];
  for (let waitedMs = 0; writes.length < 4 || waitedMs < WATCHING_MS; waitedMs += FRAME_MS) {
    const leader = findLeader(page.playhead().moment.world)?.node;
    if (writes.length < 4 && waitedMs >= dueMs[writes.length]! && leader !== undefined) {
      const value = writes.length + 1;
      page.dispatch({ do: 'request', to: leader.id, command: `SET x = ${value}` });
      const { log, currentTerm: term } = page
        .playhead()
        .moment.world.servers.find(({ id }) => id === leader.id)!.node;
      if (log.last()?.command === `SET x = ${value}`)
        writes.push({ value, index: log.length, term, frame: frames.length });
      waitedMs = 0;
    }
    const state = page.store.getState();
    const { title, why = '' } = headlineInPageLanguage(state);
    frames.push({ world: state.moment.world, text: `${title}\n${why}` });
    page.tick(FRAME_MS, frames.length * FRAME_MS);
  }
  return { seed, frames, writes };
}

/** Returns what the servers' commit indexes prove about a write. */
function fateIn({ servers }: World, { index, term }: Write): 'committed' | 'lost' | 'open' {
  for (const { node } of servers) {
    const { log, commitIndex } = node;
    if (commitIndex >= index) return log.at(index).term === term ? 'committed' : 'lost';
    if (commitIndex > 0 && log.at(commitIndex).term > term) return 'lost';
  }
  return 'open';
}

const WORDS = {
  committed: /(?:is|are) committed|has committed|could mark it as committed|has taken effect/,
  lost: /(?:is|are) lost/,
  open: /waiting|safe on|survived|new write|missing from|not committed|as committed yet/,
};

function tells(text: string, write: Write, fate: keyof typeof WORDS): boolean {
  const { value, index } = write;
  return text.split(/[;\n]/).some((clause) => {
    const [, upTo] = /everything up to x = (\d)/.exec(clause) ?? [];
    const [, first, last] = /entries (\d) to (\d)/.exec(clause) ?? [];
    const isCounted =
      /^\d (?:uncommitted )?entries|other entries/.test(clause.trim()) ||
      /other entries/.test(clause);
    const isNamed =
      clause.includes(`x = ${value}`) ||
      Number(upTo) >= value ||
      (Number(first) <= index && index <= Number(last)) ||
      isCounted;
    return (
      isNamed &&
      (WORDS[fate].test(clause) || (fate === 'committed' && /could mark them/.test(clause)))
    );
  });
}

function judge({ seed, frames, writes }: ReturnType<typeof watch>) {
  const isShown = (from: number, to: number, write: Write, fate: keyof typeof WORDS) =>
    frames.slice(from, to).filter(({ text }) => tells(text, write, fate)).length * FRAME_MS >=
    MIN_SHOWN_MS;
  return writes.flatMap((write) => {
    const place = `seed ${seed}, x = ${write.value}`;
    const decided = frames.findIndex(
      ({ world }, i) => i >= write.frame && fateIn(world, write) !== 'open',
    );
    const nextAction = write.value < 4 ? writes[3]!.frame : frames.length;
    const results = [];
    // A question that is still on the screen needs no answer yet.
    if (
      (decided < 0 || decided > nextAction) &&
      !/Can .* (?:commit|survive)/.test(frames[nextAction - 1]!.text)
    )
      results.push({
        place,
        fate: 'open',
        isTold: isShown(write.frame, nextAction, write, 'open'),
      });
    if (decided < 0 || decided + RESULT_MS / FRAME_MS > frames.length) return results;
    const fate = fateIn(frames[decided]!.world, write);
    return [...results, { place, fate, isTold: isShown(decided, frames.length, write, fate) }];
  });
}

describe('After it has asked about the user’s writes under message loss, the headline', () => {
  it('says what became of each', { timeout: 0 }, () => {
    const seeds = Array.from({ length: runCount(12, 120) }, (_, i) => SEED * 10_000 + i);
    const results = [...STAGED_SEEDS, ...seeds].map(watch).flatMap(judge);
    expect(results.filter(({ isTold }) => !isTold)).toEqual([]);
    expect(new Set(results.map(({ fate }) => fate))).toEqual(
      new Set(['committed', 'lost', 'open']),
    );
  });
});
