import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { en } from '../../../src/i18n/en/words.js';
import { EPISODE_RUNS, startEpisode, type EpisodeRun } from '../../support/episode-runs.js';
import {
  actionPattern as action,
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

const kept = outcome('committed-kept');
const caughtUp = outcome('have-stored-missing', { count: 1 });
const rivals = action('servers-timed-out', { nodes: 'S1 and S2' });
const failedRound = [
  rivals,
  outcome('split-without'),
  action('servers-timed-out', { nodes: 'S2' }),
];

const TITLES: Record<keyof typeof EPISODE_RUNS, readonly RegExp[]> = {
  write: [action('client-wrote'), outcome('write-committed')],
  'write to five servers': [action('client-wrote'), outcome('write-committed')],
  'several writes': [action('requests-came'), outcome('writes-committed')],
  election: [action('user-killed-leader'), kept],
  'election with a no-op': [
    action('user-killed-leader'),
    opening('can-commit-no-op'),
    /committed its no-op/,
  ],
  'frozen leader': [action('user-frozen-leader'), kept],
  timeout: [action('servers-timed-out'), kept],
  handover: [opening('can-take-over'), kept],
  'split vote': [...failedRound, ...failedRound, kept],
  partition: [action('user-cut-off-leader'), kept],
  'cut-off leader': [action('user-cut-off-leader'), kept],
  'write to the old leader': [action('is-stuck', { count: 1 })],
  healing: [factPattern('you-healed-network'), caughtUp],
  'catching up': [action('user-restarted'), caughtUp],
  'read through the log': [action('client-wrote'), outcome('read-returned')],
  'read with ReadIndex': [action('client-wrote'), outcome('read-returned')],
  'joint change': [action('change-began'), outcome('change-committed')],
  'new server': [action('change-began'), outcome('change-committed')],
  'no majority': [action('too-few-run')],
  'no replies': [action('client-wrote')],
  'automatic requests': [factPattern('stream-to-leader')],
  'random faults': [
    opening('faults-are-on'),
    factPattern('link-is-cut'),
    action('run-killed-leader'),
    action('run-restarted'),
    factPattern('link-is-cut'),
    action('run-killed'),
    factPattern('link-is-healed'),
    factPattern('link-is-healed'),
    action('run-restarted'),
  ],
};

describe('The headline of a playing run', () => {
  it.each(Object.entries(EPISODE_RUNS))(
    'shows the expected sequence of titles: %s',
    { tags: 'slow' },
    (name, run) => {
      expect(titlesOf(run)).toEqual(matching(TITLES[name as keyof typeof TITLES]));
    },
  );

  it('keeps its question until the deciding event’s animation ends', () => {
    const { reader } = startEpisode(EPISODE_RUNS.write, en);
    reader.watch(10_000, ({ highlight }) => highlight?.latest.fact.kind === 'committed');
    expect(reader.titles).toHaveLength(1);
    reader.watch(10_000, ({ isAnimatingHighlight }) => !isAnimatingHighlight);
    expect(reader.titles).toHaveLength(2);
  });

  it('names an entry by its index too where the cells show no commands', () => {
    const { raftarium, reader } = startEpisode(EPISODE_RUNS.write, en);
    raftarium.store.setState({ cellsShowCommands: false });
    reader.watch(10_000);
    expect(reader.titles.at(-1)).toMatch(
      outcome('write-committed', { command: 'x = 5 (entry 3)' }),
    );
  });

  it('leaves out the question at a high speed', { tags: 'slow' }, () => {
    const { raftarium, reader } = startEpisode(EPISODE_RUNS.election, en);
    raftarium.setSpeed(1 / 10);
    reader.watch(10_000);
    expect(reader.titles).toEqual(matching([action('user-killed-leader'), kept]));
    expect(reader.titles[0]).not.toMatch(opening('who-takes-over'));
  });

  it('says why a request during an election is refused', { tags: 'slow' }, () => {
    const actions = [...EPISODE_RUNS.election.actions, ...EPISODE_RUNS.write.actions];
    expect(titlesOf({ actions })).toEqual(matching([action('no-leader-took', { count: 1 }), kept]));
  });

  it('does not repeat an earlier refusal once it is paused', () => {
    const { raftarium } = startEpisode(
      { actions: [{ do: 'request', to: 'leader', command: 'hello' }] },
      en,
    );
    raftarium.seekBy(300);
    expect(currentHeadline(raftarium.store.getState(), en).title).toMatch(/^S3 leads term\s1\.$/);
  });

  it('stops asking who wins if votes never arrive in time', { tags: 'slow' }, () => {
    const slow = { do: 'link', from: 'S1', to: 'S2', latency: [500, 500], loss: null } as const;
    const actions = [slow, ...EPISODE_RUNS.election.actions];
    expect(titlesOf({ actions }, 120_000).at(-1)).toBe(
      'S2 keeps starting elections that nobody wins.',
    );
  });

  it(
    'says that a change was undone while its servers depose one leader after another',
    { tags: 'slow' },
    () => {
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
        matching([
          factPattern('you-healed-network'),
          situation('change-was-undone', { nodes: 'S4 and S5' }),
        ]),
      );
    },
  );
});
