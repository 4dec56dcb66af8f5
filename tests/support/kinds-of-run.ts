import { openBugRepro } from '../../src/app/features/panels/violations/open-bug-repro.js';
import { deliverMessages } from '../../src/app/features/controls/faults/deliver-messages.js';
import { startManualMode } from '../../src/app/features/controls/faults/fault-tools.js';
import {
  continueFromLogs,
  playRunProducingLogs,
} from '../../src/app/features/explore/log-questions/open-witness.js';
import {
  startAddServerDraft,
  startDraftedMembershipChange,
} from '../../src/app/features/controls/members/draft-actions.js';
import type { MembershipDraft } from '../../src/app/features/controls/members/draft-plan.js';
import { memberSelectionOf } from '../../src/app/features/controls/members/member-selection.js';
import { openBundledRecording } from '../../src/app/features/course/scenarios/open-recording.js';
import { openScenario } from '../../src/app/features/course/scenarios/open-scenario.js';
import type { Raftarium } from '../../src/app/store/store.js';
import type { LineEdits } from '../../src/core/edits/editable-lines.js';
import { ETCD_CAPABILITIES } from '../../src/core/raft/capabilities.js';
import { listNextEventChoices } from '../../src/core/simulation/next-event-choices.js';
import { findLeader, type World } from '../../src/core/simulation/world.js';
import type { PossibleLogs } from '../../src/teaching/log-questions/log-question.js';
import { answerLogQuestion } from '../../src/teaching/log-questions/solver/answer-log-question.js';
import { searchForCounterexample } from '../../src/teaching/model-check/find-counterexample.js';
import { logsFromDigits } from './continued-logs.js';
import { BrowserTab } from './browser-tab.js';

export type RunMaker = (page: Raftarium) => void | Promise<void>;

export const worldOf = (page: Raftarium): World => page.playhead().moment.world;

export async function pageWith(makeRun: RunMaker): Promise<Raftarium> {
  const { page } = new BrowserTab();
  await makeRun(page);
  page.pause();
  return page;
}

function crashLeader(page: Raftarium): void {
  page.dispatch({ do: 'kill', node: findLeader(worldOf(page))!.id });
}

function deliverEverything(page: Raftarium): void {
  for (;;) {
    const { messages } = listNextEventChoices(worldOf(page));
    if (messages.length === 0) return;
    deliverMessages(page, messages);
  }
}

function playScript(page: Raftarium): void {
  page.seekBy(worldOf(page).agenda.at(-1)!.at - page.playhead().time);
}

function showCounterexample(page: Raftarium, edits: LineEdits): void {
  for (const { broken } of searchForCounterexample({ edits, capabilities: [], nodes: [3] })) {
    if (broken === null) continue;
    page.showCounterexample(broken.origin);
    return playScript(page);
  }
  throw new Error('The search found no counterexample.');
}

/** The ways in which a user gets a simulated run. Each one ends at a moment that is worth sharing. */
export const SIMULATED_RUNS = {
  'free play'(page) {
    page.startNewRun({ seed: 1, nodes: 5 });
    for (const command of ['SET x = 1', 'SET y = 2']) {
      page.seekBy(500);
      page.sendClientRequest(command);
    }
    page.dispatch({ do: 'partition', groups: [['S1', 'S2']] });
    page.seekBy(100);
  },
  'a run by hand'(page) {
    page.startNewRun({ seed: 1 });
    startManualMode(page);
    page.dispatch({ do: 'time-out', node: 'S1' });
    deliverEverything(page);
    page.sendClientRequest('SET x = 1');
    deliverEverything(page);
    crashLeader(page);
    page.dispatch({ do: 'time-out', node: 'S2' });
    deliverEverything(page);
    page.seekEvent(11);
  },
  'an unsafe counterexample': (page) => showCounterexample(page, { majority: '⌊n / 2⌋' }),
  'a counterexample with a crash': (page) =>
    showCounterexample(page, { 'follower-commit': 'leaderCommit' }),
  'a ready-made bug'(page) {
    openBugRepro(page, 'reply-success-ignored');
    page.seekBy(45);
  },
  async 'Show how'(page) {
    const question = { logs: logsFromDigits('12|12|12|1|13') };
    const goal = { kind: 'lose', entry: { index: 2, term: 2 } } as const;
    await playRunProducingLogs(page, question, answerLogQuestion(question) as PossibleLogs, goal);
    playScript(page);
    page.seekBy(100);
  },
  async 'Continue from Figure 7'(page) {
    const question = {
      logs: logsFromDigits(
        '1114455666|111445566|1114|11144556666|111445566677|1114444|11122233333',
      ),
    };
    await continueFromLogs(page, question, answerLogQuestion(question) as PossibleLogs);
    page.seekBy(400);
  },
  async 'an added server'(page) {
    page.startNewRun({ seed: 1, capabilities: ETCD_CAPABILITIES, settings: { snapshotAfter: 1 } });
    page.seekBy(1000);
    startAddServerDraft(page);
    await startDraftedMembershipChange(page, memberSelectionOf(page) as MembershipDraft);
    page.seekBy(500);
  },
  'a second branch'(page) {
    page.seekBy(1000);
    page.seekTime(600);
    crashLeader(page);
    page.seekBy(100);
  },
  'a detour from a scenario'(page) {
    openScenario(page, 'figure-8');
    playScript(page);
    crashLeader(page);
    page.seekBy(100);
  },
} satisfies Record<string, RunMaker>;

export const openRecording: RunMaker = async (page) => {
  await openBundledRecording(page, 'real-etcd');
};
