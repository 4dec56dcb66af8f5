import { createStore, useStore, type StoreApi } from 'zustand';
import { displayedConfiguration } from '../../../../teaching/explain/members/displayed-configuration.js';
import { withoutNodes, type NodeIds } from '../../../../teaching/explain/members/node-sets.js';
import {
  allVotersOfChange,
  quizOutcome,
  quizStartEvent,
  commandsToTryQuizAnswer,
  type QuorumQuiz,
} from '../../../../teaching/explain/members/quorum-quiz.js';
import { findVoterChange } from '../../../../teaching/explain/members/voter-change.js';
import { withNodeToggled } from '../../../../teaching/explain/members/membership-plan.js';
import type { Moment } from '../../../../core/history/moment.js';
import { isChangingMembers } from '../../../../core/raft/membership-change.js';
import type { World } from '../../../../core/simulation/world.js';
import type { Raftarium } from '../../../store/store.js';
import { useApp } from '../../../ui/app-context.js';
import { runningLeader, type MembershipDraft } from './draft-plan.js';
import { withServerPicked, type MajorityPair } from './majority-pair.js';

/** The servers that the user thinks are enough to commit an entry. */
export interface QuorumGuess {
  readonly kind: 'guess';
  readonly question: QuorumQuiz;
  readonly chosen: NodeIds;
  readonly isChecked: boolean;
  readonly tried: readonly NodeIds[];
  /** The branch and event from which the guess can be simulated; null for a live or recorded run. */
  readonly start: { readonly branch: number; readonly events: number } | null;
  readonly isRunning: boolean;
}

export type MemberSelection = MembershipDraft | QuorumGuess | MajorityPair | null;

/**
 * Holds each page's selection of servers, which the stage and the panel share. The selection cannot live in the active
 * `Tool`, because a lesson's tool stays active during a quiz in that lesson.
 */
const stores = new WeakMap<Raftarium, StoreApi<MemberSelection>>();

function storeOf(raftarium: Raftarium): StoreApi<MemberSelection> {
  const store = stores.get(raftarium) ?? createStore<MemberSelection>(() => null);
  stores.set(raftarium, store);
  return store;
}

export const useMemberSelection = (): MemberSelection => useStore(storeOf(useApp().raftarium));

export const memberSelectionOf = (raftarium: Raftarium): MemberSelection =>
  storeOf(raftarium).getState();

export const setMemberSelection = (raftarium: Raftarium, selection: MemberSelection): void =>
  storeOf(raftarium).setState(selection, true);

export function createQuorumGuess(
  question: QuorumQuiz,
  start: QuorumGuess['start'] = null,
): QuorumGuess {
  return {
    kind: 'guess',
    question,
    chosen: [question.leader],
    isChecked: false,
    tried: [],
    start,
    isRunning: false,
  };
}

export const withGuessChecked = (guess: QuorumGuess, chosen = guess.chosen): QuorumGuess => ({
  ...guess,
  chosen,
  isChecked: true,
  tried: [...guess.tried, chosen],
});

/** Adds a server to the selection, or removes it. */
export function toggleSelectedMember(raftarium: Raftarium, id: string, asLearner = false): void {
  const selection = memberSelectionOf(raftarium);
  if (selection?.kind === 'guess') {
    const { leader, change } = selection.question;
    if (id === leader || selection.isRunning || !allVotersOfChange(change).includes(id)) return;
    setMemberSelection(raftarium, {
      ...selection,
      chosen: withNodeToggled(selection.chosen, id),
      isChecked: false,
    });
  } else if (selection?.kind === 'majorities') {
    setMemberSelection(raftarium, withServerPicked(selection, id));
  } else if (selection !== null) {
    const { voters, learners } = selection.wanted;
    // A learner whose promotion is undone remains a learner.
    const staysLearner =
      voters.includes(id) &&
      displayedConfiguration(raftarium.playhead().moment.world).learners.includes(id);
    const wanted =
      asLearner || staysLearner
        ? { voters: withoutNodes(voters, [id]), learners: withNodeToggled(learners, id) }
        : { voters: withNodeToggled(voters, id), learners: withoutNodes(learners, [id]) };
    setMemberSelection(raftarium, { ...selection, wanted, isRunning: false });
  }
}

function isChangePending(moment: Moment): boolean {
  const leader = runningLeader(moment.world);
  return leader === null ? findVoterChange(moment, 0) !== null : isChangingMembers(leader);
}

/** Opens a draft or a quiz until another tool or cluster replaces it, or safety is violated. */
export function startMembersTool(raftarium: Raftarium, initial: MemberSelection): void {
  const { store } = raftarium;
  const { getState: current } = storeOf(raftarium);
  // End any earlier draft or quiz first, because ending its tool clears the selection.
  if (store.getState().tool?.name === 'members') raftarium.setTool(null);
  const { baseTab, liveSource } = store.getState();
  const { capabilities } = store.getState().moment.world;
  if (liveSource === null) raftarium.pause();
  // A quiz draws its sets of voters around the servers.
  if (initial?.kind === 'draft') raftarium.showViewForTools();
  else raftarium.showView('cluster');
  raftarium.select(null);
  raftarium.setViewpoint(null);
  setMemberSelection(raftarium, initial);
  raftarium.setTool({
    name: 'members',
    isQuiz: initial?.kind === 'guess',
    actionForDigit(digit) {
      const selection = current();
      const isDrafted = selection?.kind === 'draft' && digit > 0 && digit <= selection.size;
      const id =
        store.getState().moment.world.servers[digit - 1]?.id ??
        (isDrafted ? `S${digit}` : undefined);
      return id === undefined || selection?.isRunning
        ? null
        : () => toggleSelectedMember(raftarium, id);
    },
    onNodePress(id) {
      const isChoosing = current()?.isRunning !== true;
      if (isChoosing) toggleSelectedMember(raftarium, id);
      return isChoosing;
    },
    // The highlight of the last event could cover a server that the user wants to choose.
    highlightTargetAt() {
      const selection = current();
      return selection?.kind === 'draft' && !selection.isRunning ? { servers: [] } : undefined;
    },
    // Only servers can be chosen.
    ignoresLinks: true,
    onMessagePress() {},
    // The first press of a presentation clicker checks the guess, and the second press simulates it.
    onAdvance() {
      const selection = current();
      if (selection?.kind !== 'guess' || selection.isRunning) return false;
      if (selection.isChecked) simulateQuorumGuess(raftarium, selection);
      else setMemberSelection(raftarium, withGuessChecked(selection));
      return true;
    },
  });
  raftarium.selectTab('story');
  const ownTool = store.getState().tool;
  const unsubscribe = store.subscribe(({ tool, moment }, before) => {
    const { world, safety } = moment;
    const isSameCluster =
      liveSource !== null ||
      (world.capabilities.join() === capabilities.join() &&
        world.servers.length === before.moment.world.servers.length);
    const noNewViolation = safety.violations.length <= before.moment.safety.violations.length;
    if (tool === ownTool && isSameCluster && noNewViolation) {
      const draft = current();
      if (draft?.kind !== 'draft' || !draft.isRunning) return;
      // A draft may need several single-server changes. When one change ends, reopen the draft to offer the next
      // change.
      const hasChangeEnded = isChangePending(before.moment) && !isChangePending(moment);
      if (!hasChangeEnded) return;
      setMemberSelection(raftarium, { ...draft, isRunning: false });
      if (liveSource === null) raftarium.pause();
      return;
    }
    unsubscribe();
    setMemberSelection(raftarium, null);
    if (tool === ownTool) raftarium.setTool(null);
    if (store.getState().tool === null && store.getState().tab === 'story')
      raftarium.selectTab(baseTab);
  });
}

export function startQuorumQuiz(raftarium: Raftarium, question: QuorumQuiz): void {
  const { liveSource, branch, moment } = raftarium.store.getState();
  const isSimulated = liveSource === null && !raftarium.run().isRecorded;
  const start = isSimulated
    ? { branch: branch.id, events: quizStartEvent(question, moment) }
    : null;
  startMembersTool(raftarium, createQuorumGuess(question, start));
}

/** The most events that `stepRunUntil` plays. It is enough for an election and for a learner to catch up. */
const MAX_SKIPPED_EVENTS = 400;

/** Steps a simulated run until the condition holds, or gives up after `MAX_SKIPPED_EVENTS`. */
export function stepRunUntil(raftarium: Raftarium, condition: (world: World) => boolean): void {
  for (let i = 0; i < MAX_SKIPPED_EVENTS && !condition(raftarium.playhead().moment.world); i++)
    raftarium.stepEvent();
}

/** Seeks to the moment when the entry that the quiz asks about was appended. Returns false if that is not possible. */
function rewind(raftarium: Raftarium, { start }: QuorumGuess): boolean {
  const { branches } = raftarium.store.getState();
  if (start === null || !branches.some(({ id }) => id === start.branch)) return false;
  raftarium.goToBranch(start.branch);
  raftarium.seekEvent(start.events);
  return true;
}

export function restartQuorumQuiz(raftarium: Raftarium, guess: QuorumGuess): void {
  rewind(raftarium, guess);
  setMemberSelection(raftarium, {
    ...createQuorumGuess(guess.question, guess.start),
    tried: guess.tried,
  });
}

/** Replays the run with only the chosen servers reachable. A live or recorded run just continues. */
export function simulateQuorumGuess(raftarium: Raftarium, guess: QuorumGuess): void {
  const { question, chosen } = guess;
  if (!rewind(raftarium, guess)) {
    raftarium.setTool(null);
    raftarium.play();
    return;
  }
  raftarium.dispatchAll(commandsToTryQuizAnswer(chosen, raftarium.playhead().moment.world));
  setMemberSelection(raftarium, { ...guess, isRunning: true });
  if (quizOutcome(question, chosen, raftarium.playhead().moment.world) === 'open') raftarium.play();
}
