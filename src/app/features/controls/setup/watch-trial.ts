import { RUN_FILE_DEFAULTS } from '../../../../core/history/run-validators.js';
import { clusterSetupWords } from '../../../../i18n/catalogs/cluster-setup.js';
import { inAllLanguages } from '../../../../i18n/catalogs/in-all-languages.js';
import type { ClusterSetupWords } from '../../../../i18n/en/cluster-setup.js';
import type { ScenarioDocument } from '../../../../teaching/scenarios/scenario-document.js';
import type { CrashTrial } from '../../../../teaching/trials/crash-trials.js';
import { DEFAULT_PLAYBACK_SPEED, PLAYBACK_SPEEDS } from '../../../store/state/playback-speeds.js';
import { openRunDocumentWithProgress } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { SELECTED_TRIAL_DRAFT_KEY } from './setup-draft.js';

/** How long before the crash playback starts, in simulated ms. */
const TIME_BEFORE_CRASH = 30;
/** A long run plays faster, so that it takes about this many real ms at most. */
const MAX_WATCHING_TIME = 60_000;

/** Plays a trial from just before its crash. Exit returns to Setup. */
export async function watchTrial(
  raftarium: Raftarium,
  trial: CrashTrial,
  position: number,
): Promise<void> {
  const { liveSource } = raftarium.store.getState();
  if (liveSource !== null) return liveSource.showUnsupportedNotice();
  const suspended = raftarium.captureRun();
  const problems = await openRunDocumentWithProgress(raftarium, scenarioOfTrial(trial));
  if (problems === null) return;
  raftarium.showProblems(problems);
  if (problems.length > 0) return;
  allowFolds(raftarium, trial);
  raftarium.showDemonstration(suspended, { sheet: 'setup' });
  raftarium.drafts.write(SELECTED_TRIAL_DRAFT_KEY, position);
  raftarium.selectTab('story');
  raftarium.play();
}

/** Treats the open trial as a recorded run. The waits of a script are not folded, because an author intends them. */
function allowFolds(raftarium: Raftarium, { crashAt, duration }: CrashTrial): void {
  const { runDescription } = raftarium.store.getState();
  if (runDescription?.outline === undefined) return;
  const [start, recordedUntil] = [raftarium.playhead().time, crashAt + duration];
  const outline = { ...runDescription.outline, recordedUntil };
  raftarium.setRunDescription({ ...runDescription, outline });
  // Record the whole trial, so that its folds are known from the start.
  raftarium.seekBy(recordedUntil - start);
  raftarium.seekTime(start);
}

const write = (text: (words: ClusterSetupWords['newLeader']) => string) =>
  inAllLanguages(clusterSetupWords, ({ newLeader }) => text(newLeader));

export function scenarioOfTrial(trial: CrashTrial): ScenarioDocument {
  const { origin, crashed, crashAt, duration, waited } = trial;
  const minSpeed = Math.max(DEFAULT_PLAYBACK_SPEED, (duration - waited) / MAX_WATCHING_TIME);
  const speed = PLAYBACK_SPEEDS.find((one) => one >= minSpeed) ?? minSpeed;
  return {
    run: { origin, branches: [RUN_FILE_DEFAULTS.branch] },
    view: { ...RUN_FILE_DEFAULTS.view, speed },
    from: Math.max(0, crashAt - TIME_BEFORE_CRASH),
    runDescription: {
      name: null,
      title: write((words) => words.outcome(trial)),
      watch: write((words) => words.crash(crashed, crashAt)),
      expect: null,
      stops: [],
      end: { at: crashAt + duration, title: write((words) => words.end(trial)) },
    },
  };
}
