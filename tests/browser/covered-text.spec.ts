import { randomLcg, range, shuffler } from 'd3';
import { factPriority } from '../../src/core/history/fact-priority.js';
import { LESSON_NAMES } from '../../src/teaching/scenarios/lesson-names.js';
import { isBuiltInChallenge } from '../../src/teaching/scenarios/challenge-names.js';
import { SCENARIO_NAMES, type ScenarioName } from '../../src/teaching/scenarios/scenario-names.js';
import { watchLoading } from '../views/loading.js';
import { visitLesson, visitScenario } from '../views/stop-views.js';
import { WINDOWS, type Camera } from '../views/tour.js';
import { IS_SOAK } from '../support/sample-size.js';
import { measureDiagrams } from './support/diagram-parts.js';
import { expect, test } from './support/fixtures.js';
import { hashOfRun, improviseRun } from './support/improvised-run.js';
import type { RaftariumPage } from './support/raftarium-page.js';
import { findCoveredText } from './support/stage-overlap.js';

const SCENARIOS: readonly ScenarioName[] = IS_SOAK
  ? SCENARIO_NAMES.filter((name) => !isBuiltInChallenge(name))
  : ['figure-8', 'stranger-vote'];
const LESSONS = IS_SOAK ? LESSON_NAMES : ['still-true', 'joint-consensus', 'figure-2'];
const SEEDS = range(1, IS_SOAK ? 9 : 2);
const TIMES_PER_RUN = 8;

/** A run is paused this many ms after an event, when its messages are on their way. */
const PAUSE_DELAY_MS = 4;

/** A leader of three is cut off and gets a write, so its messages start beside the note "no majority". */
const CUT_OFF_LEADER_RUN =
  'RYm7CoAwEAR_JVy9RTYPTApLwV674_4gigj-vxEFtxjYGSVI7FdrL1Rr6JBDwIyYUj_RzKByChKRKyHLtLrNjY6C-CUOCN7_KXT1pFlQUIo9uwE';

interface Subject {
  readonly hash: string;
  readonly visit: (app: RaftariumPage, camera: Camera) => Promise<void>;
}

const SUBJECTS: Readonly<Record<string, () => readonly Subject[] | Promise<readonly Subject[]>>> = {
  'scenario stops': () =>
    SCENARIOS.map((name) => ({ hash: `#scenario=${name}`, visit: visitScenario })),
  'lesson steps': () => LESSONS.map((name) => ({ hash: `#lesson=${name}`, visit: visitLesson })),
  'random moments': () => Promise.all(SEEDS.map((seed) => randomSubject(seed, 5))),
  'random moments of three servers': () => Promise.all(SEEDS.map((seed) => randomSubject(seed, 3))),
  'the stops of a partition of three servers': () => [
    { hash: `#class=run/Demo/${CUT_OFF_LEADER_RUN}`, visit: visitScenario },
  ],
};

/** Pauses a random run soon after some of its events, and takes one step from each pause. */
async function randomSubject(seed: number, nodes: number): Promise<Subject> {
  const run = improviseRun(seed, nodes);
  const eventTimes = run.facts.filter((fact) => factPriority(fact) > 0).map(({ at }) => at);
  const times = shuffler(randomLcg(seed))([...new Set(eventTimes)]).slice(0, TIMES_PER_RUN);
  return {
    hash: await hashOfRun(run),
    async visit(app, camera) {
      expect(await app.seed()).toBe(seed);
      for (const time of times.map((at) => at + PAUSE_DELAY_MS)) {
        await app.seek(time);
        await camera.takePicture(`paused-at-${time}`);
        await app.step();
        await camera.takePicture(`step-after-${time}`);
      }
    },
  };
}

/** Opens another subject, which is much quicker than loading the page again. */
async function switchSubject({ page }: RaftariumPage, hash: string): Promise<void> {
  // A scenario has its own path, a lesson its title, and a random run its seed.
  const origin = () =>
    page.evaluate<string>(
      `[location.pathname, document.querySelector('.lesson-card')?.ariaLabel, raftarium.world().seed].join()`,
    );
  const before = await origin();
  await page.evaluate(`location.hash = '${hash}'`);
  await expect.poll(origin, { intervals: [20] }).not.toBe(before);
}

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const device of ['projector', 'phone'] as const) {
  for (const [kind, listSubjects] of Object.entries(SUBJECTS)) {
    test(`no text overlaps a text, message or server in ${kind} on a ${device}`, async ({
      app,
      page,
    }, testInfo) => {
      const waitUntilLoaded = watchLoading(app);
      const pictures: { hash: string; name: string; covered: readonly string[] }[] = [];
      await page.setViewportSize(WINDOWS[device]);
      for (const [i, { hash, visit }] of (await listSubjects()).entries()) {
        if (i > 0) await switchSubject(app, hash);
        else await app.open(`/?play=no${device === 'projector' ? '&present=yes' : ''}${hash}`);
        await waitUntilLoaded();
        await visit(app, {
          waitUntilLoaded,
          async takePicture(name) {
            await waitUntilLoaded();
            const { parts } = await measureDiagrams(page);
            // Some steps of a lesson have no diagram.
            if (parts.length > 0) pictures.push({ hash, name, covered: findCoveredText(parts) });
          },
        });
      }
      await testInfo.attach('pictures', { body: JSON.stringify(pictures) });
      expect(pictures).not.toEqual([]);
      expect(pictures.filter(({ covered }) => covered.length > 0)).toEqual([]);
    });
  }
}
