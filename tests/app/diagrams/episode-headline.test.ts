import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { en } from '../../../src/i18n/en/words.js';
import { EPISODE_RUNS, startEpisode, type EpisodeRun } from '../../support/episode-runs.js';
import {
  factPattern,
  openingPattern as opening,
  outcomePattern as outcome,
  situationPattern as situation,
} from '../../support/words.js';

function titlesOf(run: EpisodeRun, realMs = 45_000): readonly string[] {
  const { reader } = startEpisode(run, en);
  reader.watch(realMs);
  return reader.titles;
}

const matching = (patterns: readonly RegExp[]) =>
  patterns.map((pattern): unknown => expect.stringMatching(pattern));

const kept = outcome('named-kept', { commands: 'x = 1 and y = 2', count: 2 });
const caughtUp = outcome('have-stored-missing', { count: 1 });
const failedRound = [situation('split-without'), opening('timed-out-again')];

const TITLES: Record<keyof typeof EPISODE_RUNS, readonly RegExp[]> = {
  write: [opening('client-wrote'), outcome('write-committed')],
  'write to five servers': [opening('client-wrote'), outcome('write-committed')],
  'several writes': [opening('requests-came'), outcome('writes-committed')],
  election: [opening('leader-crashed'), kept],
  'election with a no-op': [opening('leader-crashed'), opening('can-commit-no-op'), kept],
  'frozen leader': [opening('leader-froze'), kept],
  timeout: [opening('term-began'), kept],
  handover: [opening('handover-began'), kept],
  'split vote': [opening('leader-crashed'), ...failedRound, ...failedRound, kept],
  partition: [opening('leader-cut-off'), kept],
  'write to the old leader': [outcome('write-blocked')],
  healing: [opening('links-repaired'), caughtUp],
  'catching up': [opening('came-back'), caughtUp],
  'read through the log': [opening('client-read'), outcome('read-answered')],
  'read with ReadIndex': [opening('client-read'), outcome('read-answered')],
  'joint change': [opening('change-began'), outcome('change-committed')],
  'new server': [opening('change-began'), outcome('change-committed')],
  'no majority': [situation('no-majority')],
  'no replies': [situation('hears-too-few')],
  'automatic requests': [outcome('keeps-committing')],
  'random faults': [opening('faults-are-on')],
};

describe('The headline of a playing run', () => {
  it.each(Object.entries(EPISODE_RUNS))('follows one episode: %s', (name, run) => {
    expect(titlesOf(run)).toEqual(matching(TITLES[name as keyof typeof TITLES]));
  });

  it('keeps its question during the beat that decides it', () => {
    const { reader } = startEpisode(EPISODE_RUNS.write, en);
    reader.watch(10_000, ({ beat }) => beat?.latest.fact.kind === 'committed');
    expect(reader.titles).toHaveLength(1);
    reader.watch(10_000, ({ isInBeat }) => !isInBeat);
    expect(reader.titles).toHaveLength(2);
  });

  it('leaves out the question at a high speed', () => {
    const { raftarium, reader } = startEpisode(EPISODE_RUNS.election, en);
    raftarium.setSpeed(1 / 10);
    reader.watch(10_000);
    expect(reader.titles).toEqual(matching([opening('leader-crashed'), kept]));
    expect(reader.titles[0]).not.toMatch(opening('who-takes-over'));
  });

  it('says why a request during an election is refused', () => {
    const actions = [...EPISODE_RUNS.election.actions, ...EPISODE_RUNS.write.actions];
    expect(titlesOf({ actions })).toEqual(matching([factPattern('no-leader'), kept]));
  });

  it('does not repeat an earlier refusal once it is paused', () => {
    const { raftarium } = startEpisode(
      { actions: [{ do: 'request', to: 'leader', command: 'hello' }] },
      en,
    );
    raftarium.seekBy(300);
    expect(currentHeadline(raftarium.store.getState(), en).title).toMatch(situation('is-leading'));
  });

  it('stops asking who wins if votes never arrive in time', () => {
    const slow = { do: 'link', from: 'S1', to: 'S2', latency: [500, 500], loss: null } as const;
    const actions = [slow, ...EPISODE_RUNS.election.actions];
    expect(titlesOf({ actions }, 120_000).at(-1)).toMatch(opening('elections-failed'));
  });

  it('says that a change was undone while its servers depose one leader after another', () => {
    const { origin, actions: change } = EPISODE_RUNS['joint change'];
    const { raftarium, reader } = startEpisode(
      { origin, actions: [{ do: 'partition', groups: [['S1', 'S2']] }, ...change] },
      en,
    );
    for (const command of [...EPISODE_RUNS.write.actions, { do: 'heal-all' } as const]) {
      raftarium.seekBy(600);
      raftarium.dispatch(command);
    }
    raftarium.seekBy(200);
    raftarium.play();
    reader.watch(60_000);
    expect(reader.titles).toEqual(
      matching([situation('change-was-undone', { nodes: 'S4 and S5' })]),
    );
  });
});
